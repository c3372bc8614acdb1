/* Tells whether a visitor used English for a request or when calling staff for help. The op then
 * has "lang":"en". Confidential requests and bookings have that only in their encrypted part. */
#ifndef FEATURES_REQUESTS_ENGLISH_H
#define FEATURES_REQUESTS_ENGLISH_H

#include "core/store/store.h"

/* Both functions return false if this database lacks the op, as a kiosk lacks those of other
 * kiosks. */
bool english_was_used_for_request(struct store *store, const char *ticket);
bool english_was_used_for_op(struct store *store, const struct op_id *op);

#endif
