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
    /* the most photos that one entry in a request's history can have */
    REQUEST_PHOTOS_MAX = 3,
    REQUEST_VISITOR_PHOTOS_MAX = 9, /* the most photos that a visitor can add to one request */
};

struct request_photo {
    char id[2 * OP_ID_SIZE + 1];
    char ticket[TICKET_SIZE];
    int64_t op;
    instant at;
    bool is_visitors;
    /* whether the ticket's page shows the photo; a visitor's own photo is always shown */
    bool is_shown;
};

/* The request's photos that are not erased, the oldest first. Returns how many there are. */
size_t request_photos_list(struct store *store, const char *ticket, struct arena *arena,
                           struct request_photo **out);
/* Finds a photo by its id, which may be any text. Returns false if there is no such photo or it is
 * erased. */
bool request_photo_find(struct store *store, const char *id, struct request_photo *out);
/* Decrypts the JPEG into the arena. The caller has checked the member's right, and records the
 * access. */
enum status request_photo_open(struct store *store, const struct hub_keys *keys,
                               const struct request_photo *photo, struct arena *arena, char **jpeg,
                               size_t *len) MUST_CHECK;

/* Appends the JSON body of the op that adds a photo to the history entry `step`, without its
 * signature. */
void request_photo_put_body(const char *ticket, const struct op_id *step, const char *member,
                            bool is_shown, struct buf *out);
/* Returns whether the ticket's page may show photos. It may not for a confidential kind, or one of
 * which the hub has no version, whatever staff chose. */
bool request_photos_may_be_shown(struct store *store, const char *ticket);
/* Returns whether a photo that the visitor added to this request has been removed. */
bool request_photos_were_removed(struct store *store, const char *ticket);
/* How many photos the visitor may add now. */
size_t request_photos_count_room(struct store *store, const char *ticket);

#endif
