/* What other commands need of yizhanctl backup. */
#ifndef CTL_BACKUPS_BACKUP_H
#define CTL_BACKUPS_BACKUP_H

#include "ctl/common/sealed.h"

/* Makes a backup only as the copy that the hub gives to kiosks and managers, if it serves any. That
 * does not count as the last backup. It prints only failures, and returns the exit status. */
int backup_renew_kiosks_copy(const struct hub_place *place);

#endif
