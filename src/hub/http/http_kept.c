#include "hub/http/http_kept.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <microhttpd.h>

#include "base/arena.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/keys.h"
#include "hub/http/http_pack.h"

#define LOG_MODULE "http"
#include "base/log.h"

void http_kept_copy(struct http_kept *kept, const struct http_answer *answer)
{
    kept->answer = *answer;
    kept->body = answer->file == 0 ? xalloc(answer->body_len) : nullptr;
    if (kept->body != nullptr && answer->body_len > 0) {
        memcpy(kept->body, answer->body, answer->body_len);
    }
    if (answer->mac != nullptr && !str_copy(kept->mac, sizeof kept->mac, answer->mac)) {
        assert(false);
    }
    kept->location = answer->location != nullptr ? xstrdup(answer->location) : nullptr;
    kept->disposition = answer->disposition != nullptr ? xstrdup(answer->disposition) : nullptr;
    kept->cookies[0] = answer->cookie != nullptr ? xstrdup(answer->cookie) : nullptr;
    kept->cookies[1] = answer->second_cookie != nullptr ? xstrdup(answer->second_cookie) : nullptr;
}

void http_kept_explain(struct http_kept *kept, struct http_request *request,
                       http_explainer *explain)
{
    const struct http_answer plain = kept->answer;
    SCOPED_SECRET_ARENA arena = {};
    struct http_answer page;
    if (explain != nullptr && plain.status >= MHD_HTTP_BAD_REQUEST && plain.type != nullptr &&
        str_starts(plain.type, "text/plain") && explain(request, plain.status, &arena, &page)) {
        page.retry_after_s = plain.retry_after_s;
        page.allow = plain.allow;
        http_kept_fini(kept);
        http_kept_copy(kept, &page);
    }
}

static void add_header(struct MHD_Response *response, const char *name, const char *value)
{
    if (MHD_add_response_header(response, name, value) != MHD_YES) {
        LOG_WARN("cannot add the HTTP header %s to a response", name);
    }
}

static const char *choose_cache_control(const struct http_answer *answer)
{
    if (answer->is_immutable) {
        return "max-age=604800, immutable";
    }
    if (answer->is_kept_for_back) {
        return "private, max-age=0";
    }
    return "no-store";
}

static void add_headers(struct MHD_Response *response, const struct http_kept *kept, bool is_last)
{
    const struct http_answer *answer = &kept->answer;
    char number[16];
    if (answer->type != nullptr) {
        add_header(response, MHD_HTTP_HEADER_CONTENT_TYPE, answer->type);
    }
    add_header(response, MHD_HTTP_HEADER_CACHE_CONTROL, choose_cache_control(answer));
    add_header(response, "X-Content-Type-Options", "nosniff");
    if (answer->retry_after_s > 0) {
        snprintf(number, sizeof number, "%d", answer->retry_after_s);
        add_header(response, MHD_HTTP_HEADER_RETRY_AFTER, number);
    }
    if (answer->refresh_s > 0) {
        snprintf(number, sizeof number, "%d", answer->refresh_s);
        add_header(response, "Refresh", number);
    }
    if (answer->allow != nullptr) {
        add_header(response, MHD_HTTP_HEADER_ALLOW, answer->allow);
    }
    if (answer->mac != nullptr) {
        add_header(response, "Yizhan-Mac", kept->mac);
    }
    if (answer->policy != nullptr) {
        add_header(response, "Content-Security-Policy", answer->policy);
        /* A ticket page's URL contains its secret token, which must not reach other sites in a
         * Referer header. */
        add_header(response, "Referrer-Policy", "no-referrer");
    }
    if (kept->location != nullptr) {
        add_header(response, MHD_HTTP_HEADER_LOCATION, kept->location);
    }
    if (kept->disposition != nullptr) {
        add_header(response, MHD_HTTP_HEADER_CONTENT_DISPOSITION, kept->disposition);
    }
    for (size_t i = 0; i < 2; i++) {
        if (kept->cookies[i] != nullptr) {
            add_header(response, MHD_HTTP_HEADER_SET_COOKIE, kept->cookies[i]);
        }
    }
    if (is_last) {
        add_header(response, MHD_HTTP_HEADER_CONNECTION, "close");
    }
}

struct MHD_Response *http_kept_make_response(struct http_kept *kept, const char *encodings,
                                             bool is_last)
{
    /* Compress only responses to kiosks, which are the ones with a MAC. On a page where a visitor
     * controls part of the text, the compressed length would leak the rest. */
    bool is_packed =
        kept->answer.mac != nullptr && http_pack(encodings, &kept->body, &kept->answer.body_len);
    struct MHD_Response *response =
        kept->answer.file != 0
            ? MHD_create_response_from_fd64(kept->answer.body_len, kept->answer.file)
            : MHD_create_response_from_buffer(kept->answer.body_len, kept->body,
                                              MHD_RESPMEM_PERSISTENT);
    if (response == nullptr) {
        return nullptr;
    }
    kept->answer.file = 0; /* libmicrohttpd now owns the file, and closes it. */
    add_headers(response, kept, is_last);
    if (is_packed) {
        add_header(response, MHD_HTTP_HEADER_CONTENT_ENCODING, "gzip");
    }
    return response;
}

void http_kept_fini(struct http_kept *kept)
{
    if (kept->body != nullptr) {
        keys_wipe(kept->body, kept->answer.body_len);
    }
    if (kept->answer.file != 0) {
        close(kept->answer.file);
    }
    free(kept->body);
    free(kept->location);
    free(kept->disposition);
    for (size_t i = 0; i < 2; i++) {
        if (kept->cookies[i] != nullptr) {
            keys_wipe(kept->cookies[i], strlen(kept->cookies[i]));
        }
        free(kept->cookies[i]);
    }
}
