/* Finds the IP address that identifies a client for rate limits, also behind a proxy. */
#ifndef HUB_HTTP_HTTP_CLIENT_H
#define HUB_HTTP_HTTP_CLIENT_H

#include "hub/http/http.h"

bool http_peer_is_loopback(uint64_t peer);
/* Reads an IPv4 or IPv6 address, with or without a port, as a number like those of http_peer. */
bool http_client_parse(const char *text, uint64_t *out);
/* Returns the client's IP address as a number. For a request from a proxy on this machine, or from
 * the address `proxy`, it uses the last entry of X-Forwarded-For. Anybody else could forge that
 * header, so their connection's own address is used. */
uint64_t http_client(struct http_request *request, uint64_t proxy);

#endif
