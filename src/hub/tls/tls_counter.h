/* TLS for the counter's page, which an ordinary browser judges. The hub is an authority of its own
 * for that: its certificate, PATH.counter.crt, is installed once on the counter's PC. All it can
 * vouch for there is this hub's address, so a PC that trusts it trusts nobody else more than
 * before. Its key stands beside the hub's others (KEYS.counter, 0600).
 *
 * What the browser is shown is a certificate of some months, whose key is in memory alone; it is
 * made anew at each start and before it ends, also where the clock was set. */
#ifndef HUB_TLS_TLS_COUNTER_H
#define HUB_TLS_TLS_COUNTER_H

#include <stddef.h>

#include "base/env.h"
#include "base/status.h"
#include "hub/http/http.h"

struct tls_counter;

/* address: where browsers connect. Another address than before gets another authority, which has to
 * be installed anew. The former one is kept beside it, and returns when its address does.
 * On failure `why` has a sentence for the operator. */
enum status tls_counter_open(const char *hub_key_path, const char *authority_path,
                             const struct http_address *address, const struct env *env,
                             struct tls_counter **out, char *why, size_t why_size) MUST_CHECK;
/* For http_start; lives as long as the tls. */
const struct http_tls *tls_counter_pem(const struct tls_counter *tls);
/* After http_destroy. Wipes the keys; NULL is fine. */
void tls_counter_close(struct tls_counter *tls);

#endif
