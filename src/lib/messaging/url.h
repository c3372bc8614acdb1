/* The parts of a channel's URL. */
#ifndef LIB_MESSAGING_URL_H
#define LIB_MESSAGING_URL_H

#include <stddef.h>

struct url_parts {
    const char *host; /* with its port, if the URL names one */
    size_t host_len;
    const char *rest; /* the path and the query; it may be empty */
};

/* Splits the URL into parts that point into it. Returns false if messaging_url_is_valid refuses the
 * URL. */
bool url_split(const char *url, struct url_parts *out);

#endif
