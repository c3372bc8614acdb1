/* Finds the open requests that belong to a confirmed phone number. */
#ifndef SERVICE_PUBLIC_OWN_REQUESTS_H
#define SERVICE_PUBLIC_OWN_REQUESTS_H

#include "base/buf.h"
#include "core/store/store.h"

/* Appends a JSON array of the open requests of this phone number's contact key, the newest first.
 * Each has its "title" and its status, but neither its ticket number nor its replies. Confidential
 * ones are left out without a trace. */
void own_requests_put(struct store *store, const unsigned char contact[HASH_SIZE], struct buf *out);

#endif
