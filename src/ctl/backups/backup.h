/* What other commands need of yizhanctl backup. */
#ifndef CTL_BACKUPS_BACKUP_H
#define CTL_BACKUPS_BACKUP_H

#include "ctl/common/sealed.h"

/* Renews the backup copy that the hub gives to kiosks and managers, if it serves one. The recorded
 * time of the last backup is not updated. Prints only failures, and returns the exit status. */
int backup_renew_kiosks_copy(const struct hub_place *place);

#endif
