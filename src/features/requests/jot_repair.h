/* Repairs the hashed keys by which kiosks find requests by phone number. Release 9652cf89 used the
 * wrong hashing cost for requests entered on the staff web page, so kiosks could not find those.
 * These functions derive such keys again, one request at a time, because a key takes tens of
 * milliseconds. The database records how far the repair has come; it continues after a restart, and
 * is done again after an old backup is restored. */
#ifndef FEATURES_REQUESTS_JOT_REPAIR_H
#define FEATURES_REQUESTS_JOT_REPAIR_H

#include "core/crypto/personal.h"
#include "core/domain/op.h"
#include "core/domain/phone.h"
#include "core/store/store.h"

/* The state of the repair. Zero it before the first step, and wipe it afterwards, because it holds
 * a phone number. */
struct jot_repair {
    int64_t op; /* the row of the request being repaired, or 0 */
    char phone[PHONE_SIZE];
    unsigned char salt[SALT_SIZE];
    unsigned char contact[HASH_SIZE];
    bool has_contact;
};

/* Whether the hub's database has any request left to look at. It only reads. */
bool jot_repair_is_needed(struct store *store);
/* Inside a transaction: stores the new phone lookup key of the request being repaired, and moves on
 * to the next request. */
void jot_repair_advance(struct store *store, const struct hub_keys *keys,
                        struct jot_repair *repair);
/* Derives the phone lookup key, which is the slow part and needs no store. Returns ERR_LIMIT if
 * there is not enough memory. */
enum status jot_repair_derive(struct jot_repair *repair,
                              const struct contact_cost *cost) MUST_CHECK;

#endif
