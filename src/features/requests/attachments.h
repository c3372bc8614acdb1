/* The notes and photos of a request are erased like its other personal data. */
#ifndef FEATURES_REQUESTS_ATTACHMENTS_H
#define FEATURES_REQUESTS_ATTACHMENTS_H

#include "core/store/store.h"

/* Schedules the erasure of a request's notes and photos. Their retention time runs only while the
 * request is closed, so the hub calls this whenever it closes or reopens one. */
void request_attachments_schedule(struct store *store, const char *ticket);

#endif
