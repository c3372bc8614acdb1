/* What staff may read without a network: of a request that was filed at this terminal its personal
 * part once more, sealed to each member of the station whose role may ever read it. A stolen
 * terminal opens nothing without badge and PIN. It never leaves the terminal and goes when the
 * request is closed (features/requests/request.c).
 *
 * It has a key of its own, which is sealed to the members. Where one of them gets a new badge, is
 * new or ended, the terminal shows it to the hub, to which it is sealed, too, and gets it back
 * sealed to all who are entitled by now. The keys of core/store/vault.h take the same way. */
#ifndef SERVICE_STAFF_API_COPY_H
#define SERVICE_STAFF_API_COPY_H

#include "base/arena.h"
#include "base/buf.h"
#include "base/env.h"
#include "core/crypto/member.h"
#include "core/store/store.h"

struct desk;
struct json_t;

/* In the transaction that commits the op; personal is its sealed part in clear. */
void copy_keep(struct store *store, const struct env *env, const struct op_id *op,
               const char *personal, size_t len);
/* Appends ,"box":HEX,"key":HEX: what only this member opens; false: there is none. */
bool copy_put(struct store *store, const char *ticket, const char *member, struct buf *out);
/* Terminal: the question to the hub about the next copy whose members are not those of today;
 * false: there is none. */
bool copy_ask_anew(struct store *store, struct op_id *op, struct buf *question);
/* Takes the answer over; one without keys leaves the copy as it is, for good. */
enum status copy_take_anew(struct store *store, const struct op_id *op,
                           const struct json_t *answer) MUST_CHECK;
/* Hub: the answer to this kiosk. desk->member is nobody. */
void copy_answer_anew(const struct desk *desk, const char *kiosk, const char *station,
                      const struct json_t *question, struct buf *out);

/* On the screen's side; NULL: not for these keys. In the arena. */
const char *copy_open(const struct member_keys *keys, const char *box, const char *key,
                      struct arena *arena, size_t *len);

#endif
