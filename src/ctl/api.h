/* The command yizhanctl api. */
#ifndef CTL_API_H
#define CTL_API_H

int ctl_api(int argc, char **argv);

#endif
