/* What is large goes over the line in parts, so that it holds up nothing that is behind it.
 *
 * A large box follows its op: a spoken note. The op has its effect at once; the hub knows what it
 * lacks and asks for it, also after a restart of either side, and staff have an item `arriving`
 * until the box is whole.
 *
 * A picture follows the content that names it by its hash. A terminal knows what it lacks and asks
 * for it; until it is whole the plan that names it waits, and the one before it stays. A photo
 * does not wait: it is left out until then.
 *
 * A recording goes the same way, after the pictures, and is called one in the table, on the line
 * and here. Nothing waits for it: until it is whole the voice says its text. */
#ifndef CORE_STORE_OPS_PARTS_H
#define CORE_STORE_OPS_PARTS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/hash.h"
#include "core/domain/op.h"
#include "core/store/store.h"

struct parts_place {
    struct op_id op;
    int64_t from; /* how many bytes of its box are there */
};

/* ---- on the hub, in the caller's batch ---- */
/* What it lacks of this kiosk; false: nothing. */
bool parts_wanted(struct store *store, const char *kiosk, struct parts_place *out);
/* Takes what joins what is there and passes over anything else. */
void parts_take(struct store *store, const char *kiosk, const struct parts_place *place,
                const unsigned char *bytes, size_t len, instant now);
/* The kiosk has it no more: staff are told that it will not come. */
void parts_give_up(struct store *store, const char *kiosk, const struct op_id *op, instant now);

/* ---- on a kiosk ---- */
/* Appends the next OUTBOX_BOX_MAX bytes of the box at most, as a JSON text; ERR_NOT_FOUND: it is
 * not here. */
enum status parts_read(struct store *store, const struct parts_place *place,
                       struct buf *out) MUST_CHECK;

/* ---- pictures ---- */
/* At most so many bytes of one at a time: a booking waits for one part on a line of 5 KB/s, and for
 * a moment on a good one. */
enum { PICTURE_PART = 4 * 1024, PICTURE_PART_MAX = 64 * 1024 };

/* Appends its bytes from there on, at most max; *size: how many the whole has. False: it is not
 * here.
 */
bool picture_get(struct store *store, const char *hash, int64_t from, int64_t max, struct buf *out,
                 int64_t *size);
bool picture_is_here(struct store *store, const char *hash);
/* Kiosk: a picture for which a plan waits, else a photo or recording that it lacks; false: there is
 * none. */
bool picture_wanted(struct store *store, char hash[HASH_NAME_SIZE]);
/* Kiosk: before content that names pictures is merged. Those of the content before it stay until
 * then: a visit ends on what it began with. */
void pictures_forget_unnamed(struct store *store);
/* Kiosk: it is whole, and what waited for it comes into force. ERR_PARSE: these are other bytes. */
enum status picture_take(struct store *store, const char *hash, const void *bytes,
                         size_t len) MUST_CHECK;

#endif
