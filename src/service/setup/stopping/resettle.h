/* Works out a station's content after a programme's pause or trial period has ended, or after
 * stopping or restarting a programme was undone (features/publishing/completion.h). The result is
 * what the buttons for stopping and restarting would give. */
#ifndef SERVICE_SETUP_STOPPING_RESETTLE_H
#define SERVICE_SETUP_STOPPING_RESETTLE_H

#include "service/setup/installer.h"

/* Returns the settled content, which the caller owns. `ended` is an installer on the content as the
 * end of the pause or trial left it, and `undoing` is from completion_list_undoing. A programme is
 * left as it was if changing it would reverse a later decision about another one. Taking back a
 * stop at the hub is itself the latest decision, so it restarts the programmes that are needed. */
json_t *resettle_content(const struct installer *ended, const json_t *undoing, bool is_taken_back);
/* Works like resettle_content, with the shipped examples and the hub's store. Returns NULL, and
 * logs why, if the result would have errors; the content then stays unchanged. */
json_t *resettle_station(struct store *store, const char *station, const json_t *content,
                         const json_t *undoing, bool is_taken_back, day_number today);

#endif
