/* An enrolled kiosk that exists only as the sender of ops: it has no database and no connection,
 * and hands each op to the hub's store as sync would. */
#ifndef SYSTEM_RECOUNT_SENDER_H
#define SYSTEM_RECOUNT_SENDER_H

#include <stdint.h>

#include "core/store/store.h"

struct sender {
    char id[KIOSK_ID_SIZE];
    uint32_t number, tickets;
    int64_t seq;
    unsigned char chain[HASH_SIZE];
};

enum status sender_enrol(struct sender *sender, struct store *hub, const char *station,
                         const unsigned char key[HASH_SIZE], instant now) MUST_CHECK;
/* Applies the op at the hub as if this kiosk had sent it. The caller sets the op's kind, body and
 * revision. If the op needs a scanned receipt as proof, that counts as genuine. `envelope`, its
 * encrypted personal data, may be NULL. */
enum status sender_send(struct sender *sender, struct store *hub, const struct env *env,
                        struct op *op, const struct envelope *envelope,
                        struct verdict *out) MUST_CHECK;

#endif
