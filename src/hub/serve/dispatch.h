/* Carries a request through the steps of its route (hub/route/route.h): from the listener to a
 * reader, to the writer, to the journal and back to a reader. */
#ifndef HUB_SERVE_DISPATCH_H
#define HUB_SERVE_DISPATCH_H

#include <stdatomic.h>

#include "hub/route/route.h"
#include "hub/threads/readers.h"
#include "hub/threads/recorder.h"
#include "hub/threads/shell.h"

/* So many changes of one service may wait for the writer. The rest of its queue is for kiosks. */
enum { DISPATCH_WRITES_MAX = 16 };

struct dispatch;

/* Everything that it points to outlives the dispatch. */
struct dispatch_setup {
    const struct route *const *table; /* NULL ends it */
    struct route_host host;
    struct shell *shell;
    struct readers *readers;
    struct recorder *recorder;
};

void dispatch_create(const struct dispatch_setup *setup, struct dispatch **out);
/* Names the counters of answers, by the first digit of their status. Call it before anybody asks.
 */
void dispatch_count_in(struct dispatch *dispatch, atomic_ullong *answers);
/* Call it after the readers have ended. NULL is fine. */
void dispatch_destroy(struct dispatch *dispatch);

/* The context of a service that has a route in the table. */
void *dispatch_find_context(struct dispatch *dispatch, const struct route_service *service);
/* Whether changes are answered as not stored, because the journal cannot be written. */
bool dispatch_lacks_journal(const struct dispatch *dispatch);
/* NULL: no route has this path. */
const struct route *dispatch_find(const struct dispatch *dispatch, const char *path);
/* On a listener's thread. It answers the request, now or later. */
void dispatch_handle(struct dispatch *dispatch, const struct route *route,
                     struct http_request *request, uint64_t client);

#endif
