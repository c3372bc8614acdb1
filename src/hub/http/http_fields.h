/* Gives http_fields.c access to a request's libmicrohttpd connection, which http.c holds. */
#ifndef HUB_HTTP_HTTP_FIELDS_H
#define HUB_HTTP_HTTP_FIELDS_H

#include "hub/http/http.h"

struct MHD_Connection *http_connection_of(struct http_request *request);

#endif
