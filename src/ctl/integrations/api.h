/* The command yizhanctl api. */
#ifndef CTL_INTEGRATIONS_API_H
#define CTL_INTEGRATIONS_API_H

int ctl_api(int argc, char **argv);

#endif
