#include "base/url.h"

#include <ctype.h>
#include <string.h>

void url_put_encoded(struct buf *out, const char *bytes, size_t len, const char *keep)
{
    for (size_t i = 0; i < len; i++) {
        unsigned char byte = (unsigned char)bytes[i];
        if (byte != 0 && byte < 0x80 &&
            (isalnum(byte) || strchr("-_.~", byte) != nullptr || strchr(keep, byte) != nullptr)) {
            buf_putc(out, bytes[i]);
        } else {
            buf_printf(out, "%%%02X", byte);
        }
    }
}

char *url_encode(struct arena *arena, const char *text, const char *keep)
{
    struct buf out = {};
    size_t len = strlen(text);
    buf_reserve(&out, 3 * len);
    url_put_encoded(&out, text, len, keep);
    char *encoded = arena_strndup(arena, out.data, out.len);
    buf_wipe(&out);
    return encoded;
}
