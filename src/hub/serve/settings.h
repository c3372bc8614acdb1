/* The command line of yizhan-hub. */
#ifndef HUB_SERVE_SETTINGS_H
#define HUB_SERVE_SETTINGS_H

#include "base/options.h"
#include "core/crypto/ticket.h"
#include "hub/http/http.h"

struct settings {
    const char *db, *content, *key, *counter, *heartbeat;
    struct http_address address, tls_address, public_address, television_address;
    bool has_tls, has_public, has_television, takes_phones;
    uint64_t proxy;
    char public_url[PUBLIC_URL_MAX + 1];
};

/* Parses the hub's command line into `out`, whose strings then point into argv. */
enum options_result settings_parse(int argc, char **argv, struct settings *out);

#endif
