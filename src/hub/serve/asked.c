#include "hub/serve/asked.h"

#include <string.h>

#include "base/str.h"
#include "hub/web/shell/html.h"

const struct counter_file *asked_find_file(const struct http_request *request)
{
    const char *name = request->path + strlen(COUNTER_ROOT);
    for (const struct counter_file *file = counter_files; file->name != nullptr; file++) {
        if (name[0] == '/' && str_equal(name + 1, file->name)) {
            return file;
        }
    }
    return nullptr;
}

static void add_query(void *ctx, const char *name, const char *value)
{
    struct counter_request *asked = ctx;
    if (asked->query_len < COUNTER_QUERY_MAX) {
        asked->query[asked->query_len] = (struct counter_query){name, value};
    }
    asked->query_len++;
}

struct counter_request asked_read(struct http_request *request, bool is_for_all)
{
    const char *scheme = http_header(request, "X-Forwarded-Proto");
    bool is_form = str_equal(request->method, "POST");
    const char *body = request->body != nullptr ? request->body : "";
    struct counter_request asked = {
        .path = request->path + strlen(COUNTER_ROOT),
        .cookies = http_header(request, "Cookie"),
        .host = http_header(request, "Host"),
        .agent = http_header(request, "User-Agent"),
        .has_own_certificate = request->is_tls,
        .form = is_form ? body : nullptr,
        .form_len = request->body != nullptr ? request->body_len : 0,
        .is_secure = request->is_tls || (scheme != nullptr && str_equal(scheme, "https")),
        .is_by_itself = http_header(request, "Yizhan-Refresh") != nullptr,
        .is_for_all = is_for_all,
    };
    http_each_query(request, add_query, &asked);
    return asked;
}

bool asked_is_refresh(const struct counter_request *asked)
{
    return asked->is_by_itself && asked->form == nullptr &&
           !str_equal(asked->path, COUNTER_PULSE) && !str_equal(asked->path, COUNTER_ALERTS) &&
           !str_equal(asked->path, "/here");
}
