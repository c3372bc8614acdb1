#include "base/utf8.h"

#include <glib.h>
#include <string.h>

enum { REPLACEMENT = 0xfffd, POINT_MAX = 0x10ffff };

uint32_t utf8_next(const char *text, size_t len, size_t *bytes)
{
    unsigned char lead = (unsigned char)text[0];
    *bytes = 1;
    if (len > 0 && lead < 0x80) {
        return lead;
    }
    uint32_t point = g_utf8_get_char_validated(text, (gssize)len);
    if (point > POINT_MAX) {
        return REPLACEMENT;
    }
    *bytes = (size_t)g_utf8_skip[lead];
    return point;
}

/* GLib's own check would refuse a NUL. */
bool utf8_is_valid(const char *text, size_t len)
{
    for (size_t i = 0, n = 0; i < len; i += n) {
        if (utf8_next(text + i, len - i, &n) == REPLACEMENT && n == 1) {
            return false;
        }
    }
    return true;
}

size_t utf8_count(const char *text)
{
    size_t count = 0;
    size_t len = strlen(text);
    for (size_t i = 0; i < len; count++) {
        size_t n;
        utf8_next(text + i, len - i, &n);
        i += n;
    }
    return count;
}

bool utf8_is_chinese(uint32_t point)
{
    return point == 0x3007 || (point >= 0x3400 && point <= 0x9FFF) ||
           (point >= 0xF900 && point <= 0xFAFF) || (point >= 0x20000 && point <= 0x3FFFF);
}

size_t utf8_put(uint32_t point, char *to)
{
    return (size_t)g_unichar_to_utf8(point <= POINT_MAX ? point : REPLACEMENT, to);
}

static bool is_control(uint32_t point)
{
    return point < 0x20 || (point >= 0x7f && point < 0xa0) ||
           (point >= 0x200b && point <= 0x200f) || (point >= 0x2028 && point <= 0x202e) ||
           (point >= 0x2060 && point <= 0x206f) || point == 0xfeff || point == 0xfffd;
}

void utf8_strip_controls(char *text, bool keep_newline)
{
    size_t len = strlen(text);
    size_t out = 0;
    for (size_t i = 0; i < len;) {
        size_t n;
        uint32_t point = utf8_next(text + i, len - i, &n);
        if (!is_control(point) || (keep_newline && point == '\n')) {
            memmove(text + out, text + i, n);
            out += n;
        }
        i += n;
    }
    text[out] = '\0';
}

void utf8_tidy_typed(char *text)
{
    size_t len = strlen(text), out = 0, end = 0;
    for (size_t i = 0; i < len;) {
        size_t n;
        uint32_t point = utf8_next(text + i, len - i, &n);
        bool is_wide = point >= 0xff01 && point <= 0xff5e;
        bool is_space = point == ' ' || point == 0x3000;
        if (is_wide || is_space) {
            text[out] = is_space ? ' ' : (char)(point - 0xff01 + '!');
        } else {
            memmove(text + out, text + i, n);
        }
        i += n;
        if (out > 0 || !is_space) {
            out += is_wide || is_space ? 1 : n;
        }
        end = is_space ? end : out;
    }
    text[end] = '\0';
}

void utf8_drop_last(char *text)
{
    size_t len = strlen(text);
    while (len > 0) {
        len--;
        if (!utf8_is_continuation(text[len])) {
            break;
        }
    }
    text[len] = '\0';
}
