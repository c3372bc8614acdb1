/* The API for other systems, without HTTP and threads. src/hub/api/openapi.json describes it.
 *
 * A call goes through these steps until it has an answer. A call that stores something, which
 * includes the record of a personal reading, needs all of them:
 *
 *   api_authenticate, api_read   with one state of a read-only store
 *   api_change                   in the writer's transaction
 *   api_finish                   with a read-only store, after the journal has been written
 *
 * api_end follows in every case. */
#ifndef SERVICE_API_API_H
#define SERVICE_API_API_H

#include "service/api/call.h"

#define API_ROOT "/api/v1"

struct api_endpoint {
    const char *method;     /* NULL ends the list. */
    const char *path;       /* as in the OpenAPI file; {number} stands for a ticket's number */
    int right;              /* an enum api_right, or -1 if any key will do */
    const char *parameters; /* of the query, each followed by a space */
    /* It answers, or leaves the call unanswered for the two other steps. */
    void (*read)(struct api_call *call);
    void (*change)(struct api_call *call);
    void (*finish)(struct api_call *call);
};
extern const struct api_endpoint api_endpoints[];

/* Sets the call's key, or answers it and returns false. */
bool api_authenticate(struct api_call *call, struct store *reader);
void api_read(struct api_call *call, struct store *reader);
void api_change(struct api_call *call, struct store *store);
/* It keeps an answer that api_change has given. */
void api_finish(struct api_call *call, struct store *reader);
void api_end(struct api_call *call);

#endif
