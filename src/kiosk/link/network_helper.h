/* Sends requests to the privileged helper yizhan-kiosk-network, whose --help describes the
 * protocol, and reads this machine's addresses. Each request has its own thread, so no thread runs
 * between requests. */
#ifndef KIOSK_LINK_NETWORK_HELPER_H
#define KIOSK_LINK_NETWORK_HELPER_H

#include "kiosk/app/network_state.h"

struct network_call;
typedef void network_listener(void *ctx, const struct network_news *news);

/* Starts a request to the network helper on a new thread. The listener is called exactly once,
 * usually on that thread. socket_path must outlive the call; NULL means that there is no helper.
 * The request is copied. */
struct network_call *network_call_start(const char *socket_path,
                                        const struct network_request *request,
                                        network_listener *listener, void *ctx);
/* Stops waiting for the answer, and frees the call. The helper finishes a join that it has begun.
 * NULL is ignored. */
void network_call_end(struct network_call *call);

#endif
