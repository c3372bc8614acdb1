/* The photos of a request. Each is an op whose envelope holds a JPEG (lib/image/photo.h), so it is
 * backed up, journalled and erased like other personal data. No kiosk is told of it.
 *
 *   photo  ticket op by   `op` is the step of the request that the photo came with: its `done`.
 *
 * A photo is erased with the request's own envelope, `erase_days` after the request was closed. */
#ifndef FEATURES_REQUESTS_PHOTOS_H
#define FEATURES_REQUESTS_PHOTOS_H

#include "base/arena.h"
#include "base/buf.h"
#include "core/crypto/keys.h"
#include "core/store/store.h"

enum { REQUEST_PHOTOS_MAX = 3 }; /* with one step */

struct request_photo {
    char id[2 * OP_ID_SIZE + 1];
    char ticket[TICKET_SIZE];
    int64_t op;
    instant at;
};

/* The request's photos that are not erased, the oldest first. Returns how many there are. */
size_t request_photos_list(struct store *store, const char *ticket, struct arena *arena,
                           struct request_photo **out);
/* `id` may be any text. False: there is no such photo, or it is erased. */
bool request_photo_find(struct store *store, const char *id, struct request_photo *out);
/* Decrypts the JPEG into the arena. The caller has checked the right, and records the look. */
enum status request_photo_open(struct store *store, const struct hub_keys *keys,
                               const struct request_photo *photo, struct arena *arena, char **jpeg,
                               size_t *len) MUST_CHECK;

/* Appends the body of an op, without its signature. */
void request_photo_put_body(const char *ticket, const struct op_id *step, const char *member,
                            struct buf *out);

#endif
