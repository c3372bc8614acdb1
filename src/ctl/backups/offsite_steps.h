/* The steps that the script yizhan-backup takes through yizhanctl offsite. Each returns the exit
 * status. */
#ifndef CTL_BACKUPS_OFFSITE_STEPS_H
#define CTL_BACKUPS_OFFSITE_STEPS_H

#include "ctl/common/sealed.h"

/* Prints "standby" if a hub on another machine is the leader. Otherwise it waits until no other
 * process does the job ("backup" or "journal"), prints "go", and keeps others waiting until stdout
 * has no reader. */
int offsite_take_turn(const struct program *program, const char *db, const char *job);

/* A receipt is the text "PART OP TIME": the name of a part of the journal's off-site copy, and the
 * op and time at which that part ends (core/store/journal/journal_part.h). The part with the number
 * 0 is the backup itself. */

/* Prints the hub's present position in its op log as "OP TIME": the newest op's id and the current
 * time. */
int offsite_print_mark(struct ctl *ctl, const struct program *program);
/* offsite_write_part writes the journal's next part and prints its receipt. If there is nothing
 * new, it does neither. It returns OFFSITE_NO_BACKUP if no off-site backup can be continued. */
enum { OFFSITE_NO_BACKUP = 3 };
int offsite_write_part(struct ctl *ctl, const struct hub_place *place, const char *path);
/* Records that the journal part with this receipt has arrived at the off-site place. */
int offsite_record_part(struct ctl *ctl, const struct program *program, const char *receipt);
/* Stops the writing of journal parts until there is a new off-site backup. If parts were being
 * sent, `reason` is recorded as why that has failed. A NULL `reason` means that no more parts are
 * expected. */
enum status offsite_end_parts(struct store *store, instant now, const char *reason) MUST_CHECK;

#endif
