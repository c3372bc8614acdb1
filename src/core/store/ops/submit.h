/* Own ops whose id is given, as time makes them and as staff sign them. */
#ifndef CORE_STORE_OPS_SUBMIT_H
#define CORE_STORE_OPS_SUBMIT_H

#include "core/store/store.h"

/* Under whose name this store makes an op of this kind: its kiosk's, or "hub"; false: nobody's. */
bool submit_origin(struct store *store, enum op_kind kind, char kiosk[KIOSK_ID_SIZE]);

enum status store_submit_as(struct store *store, enum op_kind kind, const char *body,
                            const struct op_id *id, const struct envelope *envelope,
                            const struct apply_context *context, struct verdict *out) MUST_CHECK;

#endif
