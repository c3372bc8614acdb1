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

/* Creates the kiosk's downloader of software updates. Returns NULL if the kiosk takes no updates.
 * `installer` may be NULL. The arguments must outlive the fetcher. */
struct update_fetcher *update_fetcher_open(const char *data, const char *installer,
                                           const struct env *env);
void update_fetcher_close(struct update_fetcher *fetcher);

/* Stores the hub's URL for the installer. If a new version does not get online, the installer uses
 * the URL to check whether the hub is up. */
void update_fetcher_set_hub(struct update_fetcher *fetcher, const char *url);
void update_fetcher_fill_vitals(const struct update_fetcher *fetcher, struct vitals *vitals);
/* Tells the fetcher which update the hub offers. `offer` is the field `update` of a sync response,
 * or NULL if nothing is offered. */
void update_fetcher_take_offer(struct update_fetcher *fetcher, const struct json_t *offer);
/* Returns whether the kiosk should interrupt the download to sync, because it has not synced for
 * too long. */
bool update_fetcher_is_sync_due(const struct update_fetcher *fetcher);
/* Replaces `out` with the request for the next part of the download. Returns false if no part is
 * needed now. */
bool update_fetcher_put_question(struct update_fetcher *fetcher, struct buf *out);
/* Stores the next part of the download from the hub's response. A response without bytes pauses the
 * download. */
void update_fetcher_take_part(struct update_fetcher *fetcher, const struct json_t *answer);

#endif
