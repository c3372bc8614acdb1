/* One GET request that tests an address and its certificate. It uses no proxy and follows no
 * redirect. */
#ifndef LIB_TRANSPORT_PROBE_H
#define LIB_TRANSPORT_PROBE_H

#include "base/instant.h"
#include "lib/transport/link_curl.h"

enum { PROBE_BODY_SIZE = 1024 };

struct probe {
    const char *url;
    bool checks_certificate;
    const char *authority; /* a file of trusted certificates, or NULL for this machine's */
};

enum probe_outcome { PROBE_ANSWERED, PROBE_NO_ANSWER, PROBE_BAD_CERTIFICATE };

struct probe_result {
    enum probe_outcome outcome; /* An HTTP server error counts as no answer. */
    char reason[CURL_ERROR_SIZE];
    char body[PROBE_BODY_SIZE]; /* the beginning of the response's body */
    long http_status;           /* 0 without an answer */
    instant certificate_ends;   /* when the server's certificate expires; 0 without TLS */
};

struct probe_result probe_run(const struct link_curl *curl, const struct probe *probe);

#endif
