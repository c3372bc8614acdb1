/* How a request stands at this terminal. */
#ifndef CORE_STAFF_STANDING_H
#define CORE_STAFF_STANDING_H

#include "core/store/records/request_status.h"
#include "core/store/store.h"

/* How a request stands with what was done at this terminal and the hub has not heard. */
struct request_standing {
    struct request_status status;
    char owner[CONTENT_ID_SIZE];
    bool is_pending; /* it differs from what the hub has told */
};
/* If this store does not have the request, the waiting moves are applied to `*out` as it is. */
void request_stands(struct store *store, const char *ticket, struct request_standing *out);

#endif
