/* The photos of a request. Each is an op whose envelope holds a JPEG (lib/image/photo.h), so it is
 * backed up, journalled and erased like other personal data. No kiosk is told of it.
 *
 *   photo          ticket op by   `op` is the step of the request that the photo came with: its
 *                                 `done`, a `job_finish`, a `request_note` or a finding's `file`.
 *                                 With "number": 1 the ticket's page shows it.
 *   photo_show     ticket op by   `op` is a photo of staff, which "number" shows (1) or hides (0).
 *   visitor_photo  ticket         It comes from the phone of a visitor who has the signed code,
 *                                 while the request is open. Only the hub makes this op.
 *   photo_remove   ticket op      The visitor erases a photo that she sent, at any time.
 *
 * A photo is erased with the request's own envelope, `erase_days` after the request was closed. */
#ifndef FEATURES_REQUESTS_PHOTOS_H
#define FEATURES_REQUESTS_PHOTOS_H

#include "base/arena.h"
#include "base/buf.h"
#include "core/crypto/keys.h"
#include "core/store/store.h"

enum {
    REQUEST_PHOTOS_MAX = 3,         /* with one step */
    REQUEST_VISITOR_PHOTOS_MAX = 9, /* of one request */
};

struct request_photo {
    char id[2 * OP_ID_SIZE + 1];
    char ticket[TICKET_SIZE];
    int64_t op;
    instant at;
    bool is_visitors;
    bool is_shown; /* on the ticket's page; a visitor's own photo always is */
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
                            bool is_shown, struct buf *out);
/* False for a discreet kind, and for one of which the hub has no version. The ticket's page then
 * shows no photo, whatever staff chose. */
bool request_photos_may_be_shown(struct store *store, const char *ticket);
/* Whether a photo that the visitor sent is gone. */
bool request_photos_were_removed(struct store *store, const char *ticket);
/* How many photos the visitor may add now. */
size_t request_photos_count_room(struct store *store, const char *ticket);

#endif
