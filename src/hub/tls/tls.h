/* The key of the hub's own TLS. It has a file of its own beside the hub's keys, made on first use;
 * kiosks know it by the word that the hub signs for it (service/sync/line.h). Whoever loses the
 * file, or thinks that somebody has read it, deletes it: a new one gets a higher number, which
 * replaces the old key at every kiosk. The certificate around it is made anew at each start and
 * says nothing that a clock could judge. */
#ifndef HUB_TLS_TLS_H
#define HUB_TLS_TLS_H

#include <stddef.h>

#include "base/env.h"
#include "base/status.h"
#include "core/store/store.h"
#include "hub/http/http.h"
#include "service/sync/line.h"

struct hub_tls {
    struct http_tls pem;
    struct line_word word;
};

/* hub_key_path is the file of the hub's keys; the store counts the keys there were. On failure
 * `why` has a sentence for the operator. */
enum status hub_tls_open(const char *hub_key_path, struct store *store, const struct env *env,
                         struct hub_tls *out, char *why, size_t why_size) MUST_CHECK;
/* Wipes the key; a zeroed struct is fine. */
void hub_tls_close(struct hub_tls *tls);

#endif
