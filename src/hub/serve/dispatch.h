/* Carries a request through the steps of its route (hub/route/route.h): from the listener to a
 * reader, to the writer, to the journal and back to a reader. */
#ifndef HUB_SERVE_DISPATCH_H
#define HUB_SERVE_DISPATCH_H

#include <stdatomic.h>

#include "hub/route/route.h"
#include "hub/threads/readers.h"
#include "hub/threads/recorder.h"
#include "hub/threads/shell.h"

/* The number of one service's changes that may wait for the writer. The rest of the writer's queue
 * is for kiosks. */
enum { DISPATCH_WRITES_MAX = 16 };

struct dispatch;

/* Everything that this struct points to must outlive the dispatcher. */
struct dispatch_setup {
    const struct route *const *table; /* ends with NULL */
    struct route_host host;
    struct shell *shell;
    struct readers *readers;
    struct recorder *recorder;
};

void dispatch_create(const struct dispatch_setup *setup, struct dispatch **out);
/* Sets the array in which the dispatcher counts HTTP responses, indexed by the first digit of their
 * status. Call it before the first request. */
void dispatch_count_in(struct dispatch *dispatch, atomic_ullong *answers);
/* Frees the dispatcher; NULL is ignored. Call it after the reader threads have ended. */
void dispatch_destroy(struct dispatch *dispatch);

/* Returns the context that the service's `open` callback created. The service must have a route in
 * the table. */
void *dispatch_find_context(struct dispatch *dispatch, const struct route_service *service);
/* Returns whether the hub's journal cannot be written, so that clients are told that their changes
 * were not stored. */
bool dispatch_lacks_journal(const struct dispatch *dispatch);
/* Returns the route for this path, or NULL if there is none. */
const struct route *dispatch_find(const struct dispatch *dispatch, const char *path);
/* Handles a request, and answers it now or later. Call it on a listener's thread. */
void dispatch_handle(struct dispatch *dispatch, const struct route *route,
                     struct http_request *request, uint64_t client);

#endif
