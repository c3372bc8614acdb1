/* The results of the acceptance test are stored in the file `acceptance` in the data folder, so
 * that a kiosk without a hub has them too. Each line is a word and a number: "machine", "boot",
 * "first", "last", or a word of ACCEPT_LIST with an enum accept_result. Other lines are ignored. */
#ifndef KIOSK_SCREENS_MAINTENANCE_ACCEPTANCE_FILE_H
#define KIOSK_SCREENS_MAINTENANCE_ACCEPTANCE_FILE_H

#include "base/env.h"
#include "kiosk/app/machine_state.h"

/* Reads the acceptance test's results from the data folder `dir`. If the file is unreadable or was
 * written on another machine, no step has a result. */
void acceptance_file_read(const char *dir, const struct env *env, struct acceptance *out);
/* Writes the results to the file, and sets is_unsaved if that fails. */
void acceptance_file_keep(const char *dir, const struct env *env, struct acceptance *acceptance);

#endif
