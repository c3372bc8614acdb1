/* Reads an HTTP request's headers and the query parameters of its URL. */
#include "hub/http/http_fields.h"

#include <string.h>

#include <microhttpd.h>

const char *http_header(struct http_request *request, const char *name)
{
    return MHD_lookup_connection_value(http_connection_of(request), MHD_HEADER_KIND, name);
}

bool http_is_browser(struct http_request *request)
{
    const char *accepted = http_header(request, MHD_HTTP_HEADER_ACCEPT);
    return accepted != nullptr && strstr(accepted, "text/html") != nullptr;
}

const char *http_query(struct http_request *request, const char *name)
{
    return MHD_lookup_connection_value(http_connection_of(request), MHD_GET_ARGUMENT_KIND, name);
}

struct query_reader {
    void (*take)(void *ctx, const char *name, const char *value);
    void *ctx;
};

static enum MHD_Result read_query(void *ctx, [[maybe_unused]] enum MHD_ValueKind kind,
                                  const char *name, const char *value)
{
    const struct query_reader *reader = ctx;
    reader->take(reader->ctx, name, value != nullptr ? value : "");
    return MHD_YES;
}

void http_each_query(struct http_request *request,
                     void (*take)(void *ctx, const char *name, const char *value), void *ctx)
{
    struct query_reader reader = {take, ctx};
    (void)MHD_get_connection_values(http_connection_of(request), MHD_GET_ARGUMENT_KIND, read_query,
                                    &reader);
}
