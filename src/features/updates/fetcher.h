/* The kiosk program's side of updates, on the link's thread. It only downloads, and leaves the rest
 * to yizhan-kiosk-update, which runs as root. The two talk through files:
 *
 *   DATA/update/ID       the download, which is continued after any interruption
 *   DATA/update/request  "ID HUB", while a complete download is to be installed
 *   DATA/update/online   made after the first sync of each start
 *   INSTALLER/platform   such as "bookworm-arm64"; without it the kiosk takes no updates
 *   INSTALLER/status     "ID STATE"
 *   INSTALLER/reason     a line that explains the state
 *   INSTALLER/job/phase  exists until the trial or the rollback has ended */
#ifndef FEATURES_UPDATES_FETCHER_H
#define FEATURES_UPDATES_FETCHER_H

#include "features/updates/update_file.h"

struct update_fetcher;

/* Returns NULL if the kiosk takes no updates. `installer` may be NULL. The arguments outlive it. */
struct update_fetcher *update_fetcher_open(const char *data, const char *installer,
                                           const struct env *env);
void update_fetcher_close(struct update_fetcher *fetcher);

/* The installer asks this address whether the hub is up, if a new version does not get online. */
void update_fetcher_set_hub(struct update_fetcher *fetcher, const char *url);
void update_fetcher_fill_vitals(const struct update_fetcher *fetcher, struct vitals *vitals);
/* Takes the field `update` of each sync's answer, which is NULL if nothing is offered. */
void update_fetcher_take_offer(struct update_fetcher *fetcher, const struct json_t *offer);
/* Whether the download has kept the kiosk from syncing for long enough. */
bool update_fetcher_is_sync_due(const struct update_fetcher *fetcher);
/* Replaces `out` with the question for the next part. False: none is needed now. */
bool update_fetcher_put_question(struct update_fetcher *fetcher, struct buf *out);
/* An answer without bytes pauses the download. */
void update_fetcher_take_part(struct update_fetcher *fetcher, const struct json_t *answer);

#endif
