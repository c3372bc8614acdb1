/* Where a hub listens. Its operator names an address and perhaps a reserve; both reach every
 * terminal as settings, so a hub that is going to move can say so while it is still heard. An
 * address proves nothing: whoever answers there must show the hub's key (service/sync/line.h). */
#ifndef CORE_FLEET_ADDRESS_H
#define CORE_FLEET_ADDRESS_H

#include <stdbool.h>

#include "base/status.h"
#include "core/store/store.h"

enum { ADDRESS_SIZE = 272 }; /* the longest name of a host, with scheme, port and slash */

#define ADDRESS_EXPECTED                                                                           \
    "expected https://HOST:PORT, or http://127.0.0.1:PORT; plain HTTP is allowed on this machine " \
    "only"

/* https://HOST[:PORT], HOST a name, an IPv4 address, or an IPv6 one in brackets; or plain HTTP to a
 * port of this machine. */
bool address_is_valid(const char *url);

struct addresses {
    char first[ADDRESS_SIZE], reserve[ADDRESS_SIZE]; /* "": none */
};

/* As the hub has them, or has told them; what is no address counts as none. */
void addresses_read(struct store *store, struct addresses *out);
/* At the hub, outside a batch: both or neither. */
enum status addresses_write(struct store *store, const struct addresses *addresses) MUST_CHECK;

#endif
