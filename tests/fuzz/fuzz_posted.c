/* Links: hub */
#include "fuzz.h"

#include <assert.h>
#include <string.h>

#include "base/scope.h"
#include "base/utf8.h"
#include "hub/public/frame/posted.h"

static void check_form(const char *type, const char *body, size_t len, struct arena *arena)
{
    struct public_posted form;
    if (!public_posted_parse(type, body, len, arena, &form)) {
        return;
    }
    assert(strspn(form.nonce, "0123456789abcdef") == PUBLIC_NONCE_SIZE - 1);
    assert(form.files_n <= PUBLIC_FILES_MAX);
    for (size_t i = 0; i < form.files_n; i++) {
        assert(form.files[i].data >= body && form.files[i].data + form.files[i].len <= body + len);
    }
    const char *text = public_posted_text(&form, "move", arena);
    assert(utf8_is_valid(text, strlen(text)) && strpbrk(text, "\r\n") == nullptr);
}

/* Parses the input as a form that a phone has posted, both URL-encoded and multipart, and also as
 * each of its headers. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
    SCOPED_ARENA arena = {};
    char *text = arena_alloc(&arena, len + 1);
    if (len > 0) {
        memcpy(text, data, len);
    }
    check_form("application/x-www-form-urlencoded", text, len, &arena);
    check_form("multipart/form-data", text, len, &arena);
    check_form(text, text, len, &arena);
    const struct public_origin headers = {.origin = text, .host = "hub.example"};
    if (public_origin_is_own(&headers, "HTTPS://HUB.EXAMPLE/A")) {
        assert(strlen(strstr(text, "://")) == strlen("://hub.example"));
    }
    return 0;
}
