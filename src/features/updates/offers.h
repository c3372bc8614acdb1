/* The hub's side of updates. For each platform it offers at most two: one to all kiosks, and one to
 * the kiosks that were chosen to go first. Call the functions that write within a batch, whose
 * commit reports their failure. */
#ifndef FEATURES_UPDATES_OFFERS_H
#define FEATURES_UPDATES_OFFERS_H

#include "base/arena.h"
#include "base/lang.h"
#include "features/updates/update_file.h"

/* Replaces the platform's update for the first kiosks. Nobody is offered the new one yet. */
void update_add(struct store *store, const struct update *update, const char *bytes);
void update_choose_first(struct store *store, const struct update *update, const char *kiosk);
/* Offers it to all kiosks, and deletes the update that it supersedes. */
void update_release(struct store *store, const struct update *update);
void update_withdraw(struct store *store, const struct update *update);

size_t update_list(struct store *store, struct arena *arena, struct update **out);
bool update_find_for(struct store *store, const char *kiosk, const char *platform,
                     struct update *out);
/* How far the kiosk with these vitals has come with the update that it is offered. */
enum update_state update_find_state(const struct update *update, const struct vitals *vitals);
/* Says the same for staff, or that the kiosk takes no updates. Returns "" if there is no news. */
const char *update_describe_kiosk(struct store *store, struct arena *arena, enum lang lang,
                                  const char *kiosk, const struct vitals *vitals);

/* ---- for the sync protocol ---- */

/* Appends the field `update` to a sync's answer if the kiosk is offered one. */
void update_put_offer(struct store *store, const char *kiosk, const char *platform,
                      struct buf *out);
/* Appends the answer to the question `update`. */
void update_put_part(struct store *store, const struct json_t *question, struct buf *out);

#endif
