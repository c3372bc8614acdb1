/* yizhanctl update: the updates that the hub offers to its kiosks. */
#ifndef CTL_KIOSKS_UPDATE_H
#define CTL_KIOSKS_UPDATE_H

int ctl_update(int argc, char **argv);

#endif
