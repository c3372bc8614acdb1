/* Within intent/: an op's body, member by member as core/domain/op.h lists them. */
#ifndef SERVICE_INTENT_BODY_H
#define SERVICE_INTENT_BODY_H

#include "base/buf.h"
#include "service/intent/intent.h"

/* Appends a JSON object. Only BOOK has a pool. */
void intent_put_body(const struct intent *intent, const char *ticket, const char *pool,
                     struct buf *out);

#endif
