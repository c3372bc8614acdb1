#include "core/parse/encoding.h"

#include <glib.h>
#include <iconv.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>

#include "base/utf8.h"

enum { MARK_LEN = sizeof ENCODING_BOM - 1 };

static bool begins(const char *bytes, size_t len, const char *with)
{
    return len >= strlen(with) && memcmp(bytes, with, strlen(with)) == 0;
}

/* False: out has what stands before the first byte that is not in that encoding. */
static bool convert(struct arena *arena, const char *from, const char *bytes, size_t len,
                    struct encoding_text *out)
{
    size_t room = 3 * len;
    char *text = arena_alloc(arena, MARK_LEN + room + 1), *to = text + MARK_LEN;
    char *in = (char *)bytes;
    iconv_t converter = iconv_open("UTF-8", from);
    bool is_whole = false;
    if ((intptr_t)converter != -1) {
        is_whole = iconv(converter, &in, &len, &to, &room) != (size_t)-1;
        iconv_close(converter);
    }
    memcpy(text, ENCODING_BOM, MARK_LEN);
    if (strncmp(text + MARK_LEN, ENCODING_BOM, MARK_LEN) == 0) {
        text += MARK_LEN;
    }
    *out = (struct encoding_text){text, (size_t)(to - text)};
    return is_whole;
}

/* GB 18030 takes nearly any pair of bytes, those of Big5 and of European code pages too. Those
 * often have a second byte of ASCII, which it has only for some rare and traditional characters;
 * and they have no pair of high bytes with one below A1, as most others of these are. */
static bool looks_like_gb(const char *bytes, size_t len)
{
    size_t pairs = 0, doubtful = 0;
    bool has_own = false;
    for (size_t i = 0; i + 1 < len; i++) {
        unsigned char first = (unsigned char)bytes[i], second = (unsigned char)bytes[i + 1];
        if (first > 0x80) {
            pairs++;
            doubtful += second > '9' && second < 0x80; /* a digit is of one of four bytes */
            has_own = has_own || (second >= 0x80 && (first < 0xA1 || second < 0xA1));
            i++;
        }
    }
    return (has_own ? 2 : 5) * doubtful <= pairs;
}

/* Returns whether a whole line is Chinese in UTF-8. GB 18030 would garble that line. */
static bool has_utf8_line(const char *text, size_t len)
{
    size_t chinese = 0;
    bool is_good = true;
    for (size_t i = 0, bytes = 0; i < len; i += bytes) {
        uint32_t point = utf8_next(text + i, len - i, &bytes);
        if (point == '\n' && is_good && chinese >= 2) {
            return true;
        }
        is_good = point == '\n' || (is_good && (bytes > 1 || point < 0x80));
        chinese = point == '\n' ? 0 : chinese + utf8_is_chinese(point);
    }
    return false;
}

/* A few characters of GB 2312 can be valid UTF-8: 一 is a letter of Kazakh. Returns whether the
 * text has such a letter, and no character that is longer or that GB 2312 could not have made. */
static bool is_utf8_by_chance(const char *text, size_t len)
{
    enum { LATIN_END = 0x250 };
    bool has_odd = false;
    for (size_t i = 0, bytes = 0; i < len; i += bytes) {
        uint32_t point = utf8_next(text + i, len - i, &bytes);
        bool is_in_word = (i > 0 && g_ascii_isalpha(text[i - 1])) ||
                          (i + bytes < len && g_ascii_isalpha(text[i + bytes]));
        if (bytes > 2 || (bytes == 2 && (is_in_word || (unsigned char)text[i + 1] < 0xA1))) {
            return false;
        }
        has_odd = has_odd || point >= LATIN_END;
    }
    return has_odd;
}

enum encoding_result encoding_read(struct arena *arena, const char *bytes, size_t len,
                                   struct encoding_text *out)
{
    /* CP936 is the GBK of Windows, which has a byte of its own for the euro sign. */
    static const char *const chinese[] = {"GB18030", "CP936"}, *const wide[] = {"UTF-16LE",
                                                                                "UTF-16BE"};
    if (begins(bytes, len, "PK\3\4") || begins(bytes, len, "\xd0\xcf\x11\xe0") ||
        begins(bytes, len, "{\\rtf") || begins(bytes, len, "%PDF")) {
        *out = (struct encoding_text){"", 0};
        return ENCODING_DOCUMENT;
    }
    if (begins(bytes, len, "\xff\xfe") || begins(bytes, len, "\xfe\xff")) {
        return convert(arena, wide[bytes[0] == '\xfe'], bytes, len, out) ? ENCODING_READ
                                                                         : ENCODING_DAMAGED;
    }
    const char *end = bytes;
    bool is_valid = g_utf8_validate_len(bytes, len, &end);
    bool is_utf8 = is_valid ? !is_utf8_by_chance(bytes, len)
                            : begins(bytes, len, ENCODING_BOM) || has_utf8_line(bytes, len);
    bool is_wide = !is_valid && memchr(bytes, '\0', len) != NULL;
    for (size_t i = 0; !is_utf8 && i < 2; i++) {
        /* UTF-16 in the other byte order has no line end. */
        if (is_wide ? convert(arena, wide[i], bytes, len, out) && strpbrk(out->text, "\r\n") != NULL
                    : looks_like_gb(bytes, len) && convert(arena, chinese[i], bytes, len, out)) {
            return ENCODING_READ;
        }
    }
    size_t good = (size_t)(end - bytes);
    *out = (struct encoding_text){arena_strndup(arena, bytes, good), good};
    return is_valid ? ENCODING_READ : is_utf8 ? ENCODING_DAMAGED : ENCODING_UNKNOWN;
}
