/* The open requests to which a confirmed phone number leads. */
#ifndef SERVICE_PUBLIC_OWN_REQUESTS_H
#define SERVICE_PUBLIC_OWN_REQUESTS_H

#include "base/buf.h"
#include "core/store/store.h"

/* Appends a JSON array, the newest first. Each request has its "title" and its status, but neither
 * its number nor its replies. Confidential ones are left out without a trace. */
void own_requests_put(struct store *store, const unsigned char contact[HASH_SIZE], struct buf *out);

#endif
