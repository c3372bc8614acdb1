/* The link from a chat message to a request's page for staff. That page asks for a login, so the
 * link holds no secret. */
#ifndef FEATURES_NOTIFICATIONS_REQUEST_LINK_H
#define FEATURES_NOTIFICATIONS_REQUEST_LINK_H

#include "base/buf.h"
#include "core/store/store.h"

/* Appends the link. Returns false and appends nothing if the staff web page is off, or if the hub
 * knows no address for it that another machine could open. */
bool request_link_put(struct store *store, const char *station, const char *ticket,
                      struct buf *out);

#endif
