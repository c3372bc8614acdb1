/* The hub's side of software updates. For each platform it offers at most two updates: one to all
 * kiosks, and one to the kiosks that were chosen to try it first. Call the writing functions within
 * a database transaction (batch), whose commit reports their failure. */
#ifndef FEATURES_UPDATES_OFFERS_H
#define FEATURES_UPDATES_OFFERS_H

#include "base/arena.h"
#include "base/lang.h"
#include "features/updates/update_file.h"

/* Stores an update as its platform's trial update, for the kiosks that are chosen to install it
 * first. It replaces the previous trial update, and is not offered to any kiosk yet. */
void update_add(struct store *store, const struct update *update, const char *bytes);
void update_choose_first(struct store *store, const struct update *update, const char *kiosk);
/* Offers the update to all kiosks, and deletes the update that it supersedes. */
void update_release(struct store *store, const struct update *update);
void update_withdraw(struct store *store, const struct update *update);

size_t update_list(struct store *store, struct arena *arena, struct update **out);
bool update_find_for(struct store *store, const char *kiosk, const char *platform,
                     struct update *out);
/* Returns a kiosk's progress with the offered update, according to the status report `vitals` that
 * the kiosk sent. */
enum update_state update_find_state(const struct update *update, const struct vitals *vitals);
/* Returns a sentence for staff on the kiosk's progress with its update, or that it takes no
 * updates. Returns "" if there is nothing to report. */
const char *update_describe_kiosk(struct store *store, struct arena *arena, enum lang lang,
                                  const char *kiosk, const struct vitals *vitals);

/* ---- for the sync protocol ---- */

/* Appends the field `update` to a sync response if the kiosk is offered a software update. */
void update_put_offer(struct store *store, const char *kiosk, const char *platform,
                      struct buf *out);
/* Appends the response to a kiosk's `update` request, which asks for one part of the update
 * file. */
void update_put_part(struct store *store, const struct json_t *question, struct buf *out);

#endif
