/* Repairs the keys by which kiosks find requests by phone number. Release 9652cf89 derived the
 * contact key of a request noted on the staff web page at the wrong cost, so kiosks could not find
 * it by its phone number. These steps derive such keys again, one request at a time, because a key
 * takes tens of milliseconds. The database records how far the repair has come; it continues after
 * a restart, and is done again after an old backup is restored. */
#ifndef FEATURES_REQUESTS_JOT_REPAIR_H
#define FEATURES_REQUESTS_JOT_REPAIR_H

#include "core/crypto/personal.h"
#include "core/domain/op.h"
#include "core/domain/phone.h"
#include "core/store/store.h"

/* Zeroed before the first step. It holds a phone number: wipe it. */
struct jot_repair {
    int64_t op; /* the row of the request in hand; 0: none */
    char phone[PHONE_SIZE];
    unsigned char salt[SALT_SIZE];
    unsigned char contact[HASH_SIZE];
    bool has_contact;
};

/* Whether the hub's database has any request left to look at. It only reads. */
bool jot_repair_is_needed(struct store *store);
/* Within a batch: stores the key of the request in hand, and takes the next request. */
void jot_repair_advance(struct store *store, const struct hub_keys *keys,
                        struct jot_repair *repair);
/* The slow part, which needs no store. ERR_LIMIT: there is no memory for it. */
enum status jot_repair_derive(struct jot_repair *repair,
                              const struct contact_cost *cost) MUST_CHECK;

#endif
