/* Finds the address by which a client is counted, also behind a proxy. */
#ifndef HUB_HTTP_HTTP_CLIENT_H
#define HUB_HTTP_HTTP_CLIENT_H

#include "hub/http/http.h"

bool http_peer_is_loopback(uint64_t peer);
/* Reads an IPv4 or IPv6 address, with or without a port, as a number like those of http_peer. */
bool http_client_parse(const char *text, uint64_t *out);
/* A proxy on this machine, or the one whose number is `proxy`, names its client last in
 * X-Forwarded-For. Anybody else could invent that header, so their own address counts. */
uint64_t http_client(struct http_request *request, uint64_t proxy);

#endif
