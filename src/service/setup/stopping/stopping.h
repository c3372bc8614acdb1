/* Stops, restarts and adds programmes in a copy of one station's content. Nothing is stored here.
 *
 * Each change first puts back all that earlier stops have removed, and then removes what only the
 * stopped programmes need. So programmes that share a page or a tile can stop and restart in any
 * order, and everything returns with its id and the station's own changes. */
#ifndef SERVICE_SETUP_STOPPING_STOPPING_H
#define SERVICE_SETUP_STOPPING_STOPPING_H

#include "service/setup/installed.h"

/* Emergency help, messages to staff and the main home screen cannot be stopped. Of the objects that
 * stations share, only forms can. */
bool stopping_is_possible(const json_t *content, const struct installed *installed);

/* The functions below take an installer on which installer_begin has been called, and reuse its
 * examples for a second installer. The caller releases the result with addition_fini. */

/* Stops a programme, and those that cannot do without it. `by` is the name of the staff member who
 * stops it. */
struct addition stopping_stop(const struct installer *now, const char *key, const char *by);
/* Restarts the stopped programme `key`, or installs it from the shipped examples if the station
 * does not have it. The stopped programmes that it needs restart with it. The examples are left as
 * installer_take leaves them. */
struct addition stopping_start(const struct installer *now, const char *key);
/* Stops the programme, or starts it if `by` is NULL. Here a programme counts as stopped whenever
 * its record says so, even if some of its objects are back already. */
struct addition stopping_switch(const struct installer *now, const char *key, const char *by);

#endif
