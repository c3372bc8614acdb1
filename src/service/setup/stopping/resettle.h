/* Works out a station's content after the end of a pause or a trial, or after a stop or a restart
 * was taken back (features/publishing/completion.h). The result is what the buttons for stopping
 * and restarting would give. */
#ifndef SERVICE_SETUP_STOPPING_RESETTLE_H
#define SERVICE_SETUP_STOPPING_RESETTLE_H

#include "service/setup/installer.h"

/* `ended` has begun on the content that the end has left, and `undoing` is from
 * completion_list_undoing. A programme stays as it was if changing it would reverse a later
 * decision about another one. Taking back a stop at the hub is itself the latest decision, so it
 * restarts the programmes that are needed. The caller owns the result. */
json_t *resettle_content(const struct installer *ended, const json_t *undoing, bool is_taken_back);
/* The same with the shipped examples and the hub's store. Returns NULL, and logs why, if the result
 * would have errors; the content then stays as the end has left it. */
json_t *resettle_station(struct store *store, const char *station, const json_t *content,
                         const json_t *undoing, bool is_taken_back, day_number today);

#endif
