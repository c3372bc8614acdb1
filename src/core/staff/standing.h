/* How a request stands at this terminal. */
#ifndef CORE_STAFF_STANDING_H
#define CORE_STAFF_STANDING_H

#include <stdbool.h>

#include "core/domain/request.h"
#include "core/store/store.h"

/* How a request stands with what was done at this terminal and the hub has not heard. */
struct request_standing {
    enum request_state state;
    char owner[CONTENT_ID_SIZE];
    bool is_pending; /* it differs from what the hub has told */
    bool is_referred;
};
/* state, owner: as the table has them. */
void request_stands(struct store *store, const char *ticket, const char *state, const char *owner,
                    struct request_standing *out);

#endif
