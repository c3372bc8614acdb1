/* The IP addresses of this machine. A host is written as in a URL, with IPv6 in brackets. */
#ifndef CTL_MACHINE_HOST_H
#define CTL_MACHINE_HOST_H

#include "base/arena.h"

bool host_is_numeric(const char *host);
/* Whether one of this machine's network interfaces has that address. */
bool host_is_local(const char *host);
/* Returns the first IPv4 address that other machines might reach, or "". */
const char *host_guess(struct arena *arena);
/* Returns the host of a URL or of HOST:PORT. */
const char *host_of(struct arena *arena, const char *address);

#endif
