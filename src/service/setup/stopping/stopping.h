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

/* These take an installer that has begun, and use its examples for another one. The caller ends the
 * result with addition_fini. */

/* The programmes that cannot do without this one stop with it. `by` is a member's name. */
struct addition stopping_stop(const struct installer *now, const char *key, const char *by);
/* Restarts a stopped programme, or else adds the one on offer. The stopped programmes that it needs
 * restart with it. The examples are left as installer_take leaves them. */
struct addition stopping_start(const struct installer *now, const char *key);
/* Stops the programme, or starts it if `by` is NULL. Here a programme counts as stopped whenever
 * its record says so, even if some of its objects are back already. */
struct addition stopping_switch(const struct installer *now, const char *key, const char *by);

#endif
