/* The photos of an activity record (features/teams/recap.h). Each is an op whose envelope holds a
 * JPEG, so it is encrypted, backed up and erased like other personal data. No kiosk is told of it.
 *
 *   recap       {"event", "station", "photo": true, "by"} adds the photo in its envelope.
 *   recap_drop  {"event", "station", "photo": true, "op", "by"} erases the photo of that op.
 *
 * Dropping the record erases its photos. A confidential or an imported event takes none. */
#ifndef FEATURES_TEAMS_RECAP_PHOTOS_H
#define FEATURES_TEAMS_RECAP_PHOTOS_H

#include "core/crypto/keys.h"
#include "features/teams/recap.h"

constexpr size_t RECAP_PHOTOS_MAX = 6;
/* Photos are kept for two years, so that those from January still exist when the annual report is
 * written in the next spring. */
constexpr int RECAP_PHOTO_KEPT_DAYS = 731;

struct recap_photo {
    char id[2 * OP_ID_SIZE + 1];
    int64_t op;
};

/* Lists the event's photos that are not erased, oldest first, and returns their number. Hub
 * only. */
size_t recap_photos_list(struct store *store, const char *event,
                         struct recap_photo out[RECAP_PHOTOS_MAX]);
/* Finds one of the event's photos by its id. `id` need not be validated first. */
bool recap_photo_find(struct store *store, const char *event, const char *id,
                      struct recap_photo *out);
/* Decrypts the JPEG into the arena. The caller must check the viewer's right and log the access. */
enum status recap_photo_open(struct store *store, const struct hub_keys *keys,
                             const struct recap_photo *photo, struct arena *arena, char **jpeg,
                             size_t *len) MUST_CHECK;
/* Returns whether photos may be added to this event: staff have written its record at this station,
 * and it is not confidential. */
bool recap_takes_photos(struct store *store, const struct catalogue *catalogue, const char *station,
                        const char *event);

/* ---- for recap_ops.c ---- */
bool recap_photo_is_in_op(const struct application *a);
void recap_photo_judge(struct application *a);
void recap_photo_effect(struct application *a);
void recap_photos_erase(struct application *a, const char *event);

#endif
