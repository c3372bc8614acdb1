/* What http_fields.c needs from http.c. */
#ifndef HUB_HTTP_HTTP_FIELDS_H
#define HUB_HTTP_HTTP_FIELDS_H

#include "hub/http/http.h"

struct MHD_Connection *http_connection_of(struct http_request *request);

#endif
