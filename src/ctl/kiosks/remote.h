/* yizhanctl remote: remote help for a kiosk. */
#ifndef CTL_KIOSKS_REMOTE_H
#define CTL_KIOSKS_REMOTE_H

int ctl_remote(int argc, char **argv);

#endif
