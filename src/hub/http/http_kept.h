/* Keeps a copy of an HTTP response until libmicrohttpd has sent it. */
#ifndef HUB_HTTP_HTTP_KEPT_H
#define HUB_HTTP_HTTP_KEPT_H

#include "hub/http/http.h"

enum { HTTP_MAC_TEXT_SIZE = 129 };

struct MHD_Response;

/* A copy of an HTTP response. Zero it before its first use. */
struct http_kept {
    /* The response. Its pointer fields are not used; the copies below replace them. */
    struct http_answer answer;
    char *body;
    char mac[HTTP_MAC_TEXT_SIZE];
    char *location, *cookies[2], *disposition;
};

void http_kept_copy(struct http_kept *kept, const struct http_answer *answer);
/* Builds the libmicrohttpd response, or returns NULL if memory runs out. `encodings` is the
 * request's Accept-Encoding or NULL, and `is_last` closes the connection. The response reads the
 * kept body until the request is completed. */
struct MHD_Response *http_kept_make_response(struct http_kept *kept, const char *encodings,
                                             bool is_last);
/* http_kept_explain replaces a plain-text error answer with the page that `explain` makes;
 * `explain` may be NULL. http_kept_fini wipes the body and the cookies, and frees all copies. */
void http_kept_explain(struct http_kept *kept, struct http_request *request,
                       http_explainer *explain);
void http_kept_fini(struct http_kept *kept);

#endif
