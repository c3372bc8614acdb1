/* Translates an HTTP request into a request for the staff web page or for one of its files. */
#ifndef HUB_SERVE_ASKED_H
#define HUB_SERVE_ASKED_H

#include "hub/html/files.h"
#include "hub/http/http.h"
#include "hub/web/counter.h"

/* The compiled-in file at the request's path, or NULL. */
const struct counter_file *asked_find_file(const struct http_request *request);
/* Builds the staff page request from the HTTP request. Its strings live as long as the HTTP
 * request. */
struct counter_request asked_read(struct http_request *request, bool is_for_all);
/* Returns whether the request is an open page refreshing itself, so that no person is waiting for
 * the answer. */
bool asked_is_refresh(const struct counter_request *asked);

#endif
