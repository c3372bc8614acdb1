#include "lib/messaging/chat_text.h"

#include <assert.h>
#include <string.h>

#include "base/ascii.h"
#include "base/utf8.h"

/* One byte grows to at most three: a full-width sign, or U+FFFD for a byte that is not UTF-8. */
constexpr int GROWTH_MAX = 3;
constexpr int FULL_WIDTH_OFFSET = 0xFEE0;
constexpr int CHAT_TEXT_SIZE_MIN = 16;

/* Copies the text as valid UTF-8, with each character that is in `signs` replaced by its full-width
 * form. */
static char *rewrite(struct arena *arena, const char *text, const char *signs)
{
    size_t len = strlen(text);
    char *out = arena_array(arena, len + 1, GROWTH_MAX);
    char *end = out;
    for (size_t at = 0, bytes = 0; at < len; at += bytes) {
        uint32_t point = utf8_next(text + at, len - at, &bytes);
        bool is_sign = point < 0x80 && strchr(signs, (int)point) != nullptr;
        end += utf8_put(is_sign ? point + FULL_WIDTH_OFFSET : point, end);
    }
    utf8_strip_controls(out, true);
    return out;
}

char *chat_text_clean(struct arena *arena, const char *text)
{
    return rewrite(arena, text, "");
}

/* Returns whether this character would make a chat see a link: the colon of a scheme, the dot
 * before a domain's ending, or the first dot of an IP address. */
static bool makes_link(const char *at)
{
    if (*at != '.') {
        return strncmp(at, "://", 3) == 0;
    }
    int numbers = 0;
    for (const char *c = at; numbers < 3 && *c == '.' && ascii_count_digits(c + 1) > 0;) {
        c += 1 + ascii_count_digits(c + 1);
        numbers++;
    }
    return numbers == 3 || (ascii_is_letter(at[1]) && ascii_is_letter(at[2]));
}

const char *chat_text_disarm_links(struct arena *arena, const char *text)
{
    char *out = arena_array(arena, strlen(text) + 1, GROWTH_MAX);
    char *end = out;
    for (const char *at = text; *at != '\0'; at++) {
        if (makes_link(at)) {
            end += utf8_put((uint32_t)*at + FULL_WIDTH_OFFSET, end);
        } else {
            *end++ = *at;
        }
    }
    return out;
}

const char *chat_text_make(struct arena *arena, const char *text, size_t size_max)
{
    static const char ellipsis[] = "…";
    assert(size_max >= CHAT_TEXT_SIZE_MIN);
    /* A chat would read these characters as markup: <@user>, <at …>, <a href=…>, @all,
     * [words](link), [emoji], **bold** and so on. */
    const char *safe = rewrite(arena, text, "<>@[]*`~");
    if (strlen(safe) <= size_max) {
        return safe;
    }
    const char *tail = strrchr(safe, '\n');
    if (tail == nullptr || strstr(tail, "://") == nullptr || strlen(tail) > size_max / 2) {
        tail = "";
    }
    size_t len = size_max - strlen(tail) - strlen(ellipsis);
    while (len > 0 && utf8_is_continuation(safe[len])) {
        len--;
    }
    return arena_printf(arena, "%.*s%s%s", (int)len, safe, ellipsis, tail);
}
