/* Tests the public pages' rate limits, their parsing of posted forms, and their check for posts
 * from other sites, without a hub. */
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "hub/public/frame/limits.h"
#include "hub/public/frame/posted.h"
#include "support/check.h"
#include "support/fixture.h"

#define NONCE "nonce=0123456789abcdef0123456789abcdef"
#define PLAIN "application/x-www-form-urlencoded"

static int take(struct public_limits *limits, enum public_limit kind, const char *key)
{
    return public_limits_take(limits, &(struct public_use){kind, key}, 1);
}

static void test_limits(void)
{
    struct test_clock clock = {.wall = TEST_NOW, .mono_ms = -5000};
    struct env env = fixture_env(&clock);
    struct public_limits *limits = public_limits_create(&env);
    for (int i = 0; i < 10; i++) {
        CHECK_INT(take(limits, LIMIT_PHONE, "13800000001"), 0);
    }
    CHECK_INT(take(limits, LIMIT_PHONE, "13800000001"), 1800);
    CHECK_INT(take(limits, LIMIT_PHONE, "13800000002"), 0);
    CHECK_INT(take(limits, LIMIT_POSTER, "13800000001"), 0);

    /* When one limit refuses a request, the request is not counted against the other limits. */
    const struct public_use both[] = {{LIMIT_POSTER, "p"}, {LIMIT_PHONE, "13800000001"}};
    for (int i = 0; i < 100; i++) {
        CHECK_INT(public_limits_take(limits, both, 2), 1800);
        CHECK_INT(take(limits, LIMIT_PHONE, ""), 0);
        CHECK_INT(public_limits_peek(limits, both[0]), 0);
    }

    /* A flood of other keys does not make the hub forget the one that is over its limit. */
    for (int i = 0; i < 20000; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "%d", i);
        CHECK_INT(take(limits, LIMIT_PHONE, key), 0);
    }
    clock.mono_ms += INT64_C(1799) * 1000;
    CHECK_INT(take(limits, LIMIT_PHONE, "13800000001"), 1);
    clock.mono_ms += 1000;
    CHECK_INT(take(limits, LIMIT_PHONE, "13800000001"), 0);
    CHECK_INT(take(limits, LIMIT_PHONE, "13800000001"), 1800);
    public_limits_destroy(limits);
}

static void test_origins(void)
{
    static const struct {
        const char *fetch_site, *origin;
        bool is_own;
    } cases[] = {
        {"same-origin", "null", true},
        {"cross-site", "https://hub.example", false},
        {"same-site", nullptr, false},
        {nullptr, nullptr, true},
        {nullptr, "null", false},
        {nullptr, "", false},
        {nullptr, "http://127.0.0.1:8080", true},
        {nullptr, "http://127.0.0.1:8081", false},
        {nullptr, "https://hub.example", true}, /* A proxy has replaced the Host header. */
        {nullptr, "https://hub.example.other.example", false},
        {nullptr, "https://hub.exampl", false},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct public_origin headers = {
            cases[i].fetch_site, cases[i].origin, "127.0.0.1:8080", nullptr, nullptr, nullptr};
        CHECK_INT(public_origin_is_own(&headers, "HTTPS://HUB.EXAMPLE/STATIONS"), cases[i].is_own);
    }
}

static bool parses(const char *type, const char *body, size_t len)
{
    SCOPED_ARENA arena = {};
    struct public_posted form;
    return public_posted_parse(type, body, len, &arena, &form);
}

static void test_forms(void)
{
    static char large[PUBLIC_FORM_MAX + 2] = NONCE "&a=";
    static const char words[] = NONCE "&words=+a%0D%0Ab%00%FF+";
    SCOPED_ARENA arena = {};
    struct public_posted form;
    CHECK(public_posted_parse(PLAIN "; charset=UTF-8", words, strlen(words), &arena, &form));
    const char *text = public_posted_text(&form, "words", &arena);
    CHECK(text[0] == 'a' && strchr(text, 'b') != nullptr && strpbrk(text, "\r\n\xFF") == nullptr);
    CHECK_STR(public_posted_text(&form, "missing", &arena), "");
    CHECK(!parses(nullptr, NONCE, strlen(NONCE)));
    CHECK(!parses("text/plain", NONCE, strlen(NONCE)));
    CHECK(!parses("multipart/form-data", NONCE, strlen(NONCE)));
    CHECK(!parses(PLAIN, "nonce=01", strlen("nonce=01")));
    CHECK(!parses(PLAIN, NONCE "\0a", strlen(NONCE) + 2));
    memset(large + strlen(large), 'x', PUBLIC_FORM_MAX - strlen(large));
    CHECK(parses(PLAIN, large, PUBLIC_FORM_MAX));
    large[PUBLIC_FORM_MAX] = 'x';
    CHECK(!parses(PLAIN, large, PUBLIC_FORM_MAX + 1));
}

int main(void)
{
    test_limits();
    test_origins();
    test_forms();
    return check_done();
}
