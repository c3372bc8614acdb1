/* Ops of the register that are made at the hub itself: by an import. */
#ifndef FEATURES_RESIDENTS_ENTER_H
#define FEATURES_RESIDENTS_ENTER_H

#include "core/store/store.h"

struct json_t;

/* Takes over `body` and `personal`, which may be NULL, and is sealed. `member` signs it; NULL: the
 * hub's operator. `id` may be NULL. ERR_NOT_FOUND: the hub has no key yet. */
enum status people_enter(struct store *store, const char *member, enum op_kind kind,
                         struct json_t *body, struct json_t *personal, struct op_id *id,
                         struct verdict *out) MUST_CHECK;

#endif
