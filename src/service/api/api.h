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
    const char *method; /* NULL ends the list. */
    const char *path;   /* as in the OpenAPI file; {number} stands for a ticket number */
    int right;          /* an enum api_right, or -1 if any key will do */
    /* the names of the allowed query parameters, each followed by a space */
    const char *parameters;
    /* The endpoint's steps. `read` runs first. It either sets the response, or leaves the call to
     * `change`, which runs on the writer thread, and then `finish`. */
    void (*read)(struct api_call *call);
    void (*change)(struct api_call *call);
    void (*finish)(struct api_call *call);
};
extern const struct api_endpoint api_endpoints[];

/* Stores the request's API key in the call. If there is no valid key, it answers the call and
 * returns false. */
bool api_authenticate(struct api_call *call, struct store *reader);
void api_read(struct api_call *call, struct store *reader);
void api_change(struct api_call *call, struct store *store);
/* Runs the endpoint's `finish` step. An HTTP response that api_change has already set is kept. */
void api_finish(struct api_call *call, struct store *reader);
void api_end(struct api_call *call);

#endif
