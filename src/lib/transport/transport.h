/* Sends messages (lib/messaging) with libcurl, many at once and without blocking. It speaks only
 * HTTP and HTTPS, checks certificates, follows no redirect and reads at most 64 KB of an answer.
 * The variables https_proxy, http_proxy and no_proxy are obeyed, except for loopback addresses.
 * SSL_CERT_FILE names a file of certificates to trust. One thread uses a transport. */
#ifndef LIB_TRANSPORT_TRANSPORT_H
#define LIB_TRANSPORT_TRANSPORT_H

#include <stddef.h>
#include <stdint.h>

#include "base/env.h"
#include "lib/messaging/messaging.h"

enum { TRANSPORT_TIMEOUT_MS = 15000, TRANSPORT_FDS_MAX = 2 };

struct transport;

/* Creates a transport. `env` must outlive it. libcurl is loaded only when the first message is
 * started. */
struct transport *transport_create(const struct env *env, int timeout_ms);
/* Drops the messages that are under way and the results that were not taken. NULL is ignored. */
void transport_destroy(struct transport *transport);

/* Starts sending a message, and copies the arguments that it needs. Every start leads to exactly
 * one result with the same tag. */
void transport_start(struct transport *transport, int64_t tag,
                     const struct messaging_account *account,
                     const struct messaging_message *message);
/* The number of messages that were started and whose results were not yet taken. */
size_t transport_count(const struct transport *transport);
/* Drives the transfers that are under way. It sleeps until one of them has activity or one of `fds`
 * can be read, and at most for most_ms, unless that is negative. */
void transport_wait(struct transport *transport, const int *fds, size_t fds_len, int most_ms);
/* Ends all messages now. Their results say whether they may have been delivered. */
void transport_abort(struct transport *transport);
/* Takes the result of one finished message. Returns false if none has finished. */
bool transport_take(struct transport *transport, int64_t *tag, struct messaging_result *out);

/* Sends one message and waits for the result. */
struct messaging_result transport_send(const struct env *env,
                                       const struct messaging_account *account,
                                       const struct messaging_message *message);

#endif
