/* Tests that a plain-text HTTP error becomes an HTML page for people, and stays as it is for
 * programs. */
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/scope.h"
#include "hub/client.h"
#include "hub/http/http_sieve.h"
#include "hub/public/frame/refusal.h"
#include "support/check.h"

#define FORM "Content-Type: application/x-www-form-urlencoded\r\n"
#define NONCE "nonce=0123456789abcdef0123456789abcdef"
#define PART(name, value)                                                                          \
    "--edge\r\nContent-Disposition: form-data; name=\"" name "\"\r\n\r\n" value

constexpr int BODY_MAX = 100;

static size_t body_max([[maybe_unused]] void *ctx, [[maybe_unused]] const char *method,
                       [[maybe_unused]] const char *path)
{
    return BODY_MAX;
}

static void refuse([[maybe_unused]] void *ctx, struct http_request *request)
{
    http_answer_text(request, (int)strtol(http_query(request, "status"), nullptr, 10), "bare");
}

static void test_pages(unsigned port)
{
    static const struct {
        const char *path, *headers, *body;
        int status;
        const char *has, *lacks;
    } rows[] = {
        {"/S/demo?status=503", "", nullptr, 503, "忙不过来", "is busy"},
        {"/S/demo?status=503&lang=en", "", nullptr, 503, "is busy", "忙不过来"},
        {"/S/demo/a?status=503", FORM, NONCE "&f.name=%22%3E%3Cb", 503,
         "name=\"f.name\" value=\"&quot;&gt;&lt;b\"", "lang=en"},
        {"/S/demo/a?status=503", FORM "Sec-Fetch-Site: cross-site\r\n", NONCE "&f.name=Zhou", 503,
         "刷新这一页", "Zhou"},
        {"/S/demo/a?status=0&lang=en", FORM, NONCE NONCE NONCE, 413, "text is too long",
         "photos may"},
        {"/T/1?status=405", "", nullptr, 405, "没找到这一页", "bare"},
        {"/counter/jot?status=503", FORM, "token=1&what=Lamp", 503, "value=\"Lamp\"", "bare"},
        {"/counter/in?status=503", FORM, "token=1&new_pin=908172", 503, "Reload", "908172"},
        {"/counter/in?status=429", FORM, "badge=YZB", 429, "30 seconds", "YZB"},
        {"/counter/jot?status=0", FORM, NONCE NONCE NONCE, 413, "内容太长", "bare"},
        {"/typo?status=404", "Accept: text/html\r\n", nullptr, 404, "find this page", "bare"},
        /* These errors stay plain text, because programs, the technician, and the script that
         * uploads a picture read them. */
        {"/typo?status=404", "", nullptr, 404, "bare", "<html"},
        {"/healthz?status=503", "Accept: text/html\r\n", nullptr, 503, "bare", "<html"},
        {"/counter/picture?status=422", FORM, "a=1", 422, "bare", "<html"},
    };
    static struct reply reply;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        client_ask(port, rows[i].body != nullptr ? "POST" : "GET", rows[i].path, rows[i].headers,
                   rows[i].body, &reply);
        CHECK_INT(reply.status, rows[i].status);
        CHECK_STR(strstr(reply.body, rows[i].has) != nullptr ? rows[i].has : reply.body,
                  rows[i].has);
        CHECK_STR(strstr(reply.body, rows[i].lacks) == nullptr ? "" : rows[i].lacks, "");
        CHECK((strstr(reply.head, "default-src 'none'") != nullptr) == (reply.body[0] == '<'));
    }
}

static void test_the_sieve_takes_pieces_of_any_size(void)
{
    SCOPED_BUF form = {};
    buf_puts(&form, PART("before", "a\r\n") PART("photo", ""));
    for (int i = 0; i < SIEVE_PART_MAX; i++) {
        buf_puts(&form, "\r\r\n--edgx");
    }
    buf_puts(&form, "\r\r\n" PART("after", "b\r\n") "--edge--\r\n");
    for (size_t step = 1; step < form.len; step = 3 * step + 1) {
        struct http_sieve sieve = {};
        for (size_t at = 0; at < form.len; at += step) {
            http_sieve_feed(&sieve, form.data + at, step < form.len - at ? step : form.len - at);
        }
        CHECK_STR(sieve.text, PART("before", "a\r\n") PART("after", "b\r\n") "--edge--\r\n");
        CHECK(sieve.lacks_files && !sieve.is_overfull);
        http_sieve_fini(&sieve);
    }
    struct http_sieve sieve = {};
    /* Without its first two bytes, the body is no longer a multipart form. */
    http_sieve_feed(&sieve, form.data + 2, form.len - 2);
    CHECK(sieve.is_overfull);
    http_sieve_fini(&sieve);
}

int main(void)
{
    struct http_address address;
    struct http_limits limits = http_limits_usual;
    const struct http_handler handler = {.body_max = body_max, .handle = refuse};
    struct http *http = nullptr;
    char why[256] = "";
    limits.explain = public_explain_refusal;
    CHECK(http_address_parse("127.0.0.1:0", &address));
    CHECK_INT(http_start(&address, &limits, &handler, &http, why, sizeof why), OK);
    if (http != nullptr) {
        test_pages(port_of_url(http_url(http)));
        http_stop(http);
        http_join(http);
        http_destroy(http);
    }
    test_the_sieve_takes_pieces_of_any_size();
    return check_done();
}
