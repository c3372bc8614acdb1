#include "core/content/facts/mention.h"

#include <ctype.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/common.h"
#include "core/parse/sign.h"
#include "core/parse/value.h"

#define DIGITS "0123456789"

constexpr int SIGN_BYTES_MAX = 4;

/* Returns the UTF-8 character at `*at` and advances past it, or returns 0 at the end of the text. A
 * look-alike of an ASCII character, such as a full-width digit, is returned as that ASCII
 * character. */
static uint32_t take_sign(const char **at)
{
    size_t len = strnlen(*at, SIGN_BYTES_MAX), bytes = 0;
    uint32_t sign = len > 0 ? sign_meant(utf8_next(*at, len, &bytes)) : 0;
    *at += bytes;
    return sign;
}

static bool is_digit(const char *at)
{
    uint32_t sign = take_sign(&at);
    return sign >= '0' && sign <= '9';
}

static bool is_within_sign(const char *at)
{
    return ((unsigned char)*at & 0xC0U) == 0x80U;
}

/* Returns whether `at` lies inside a UTF-8 character or between two digits. A match must not begin
 * or end at such a position. */
static bool splits(const char *text, const char *at)
{
    if (at == text || !is_digit(at)) {
        return is_within_sign(at);
    }
    do {
        at--;
    } while (at > text && is_within_sign(at));
    return is_digit(at);
}

/* Skips leading spaces, dashes and joining words such as 至 (to). Authors write these separators in
 * many ways, so they are ignored when phone numbers, addresses and times are matched. */
static const char *skip_joining(const char *text)
{
    for (enum lang lang = LANG_COUNT; lang-- > 0;) {
        for (const char *word = text_get(lang, MSG_FACTS_JOINING); *word != '\0';) {
            size_t len = strcspn(word, "|");
            if (strncmp(text, word, len) == 0) {
                return skip_joining(text + len);
            }
            word += len + (word[len] == '|');
        }
    }
    return text;
}

size_t mention_read_words(const char *text, const char *at, const char *words)
{
    if (words == nullptr || *words == '\0' || splits(text, at)) {
        return 0;
    }
    const char *end = at, *next = at;
    bool is_in_brackets = take_sign(&next) == '(' && *words == '0';
    end = is_in_brackets ? next : at;
    while (take_sign(&end) == take_sign(&words)) {
        if (*words == '\0') {
            return splits(text, end) || is_in_brackets ? 0 : (size_t)(end - at);
        }
        next = end;
        if (is_in_brackets && take_sign(&next) == ')') {
            end = next;
            is_in_brackets = false;
        }
        end = skip_joining(end);
        words = skip_joining(words);
        if (*end == '\0') {
            break;
        }
    }
    return 0;
}

/* Returns whether the character `sign`, whose bytes run from `at` to `end`, suggests a time of day:
 * a colon, the "m" of "am" or "pm", or a Chinese word for the hour such as 点 (o'clock). */
static bool marks_clock(const char *at, const char *end, uint32_t sign)
{
    char word[SIGN_BYTES_MAX + 1] = "";
    memcpy(word, at, (size_t)(end - at));
    return sign == ':' || sign == 'm' ||
           (utf8_is_chinese(sign) && strstr(text_get(LANG_ZH, MSG_TYPED_HOUR), word) != nullptr);
}

/* Parses the longest time of day that begins at `at` into `*out`, as seconds after midnight, and
 * returns its length or 0. An ambiguous early time such as 2:30 is read as an afternoon time. */
static size_t read_clock(const char *text, const char *at, int32_t *out)
{
    constexpr int SIGNS_MAX = 10;
    SCOPED_ARENA arena = {};
    const char *end = at;
    size_t len = 0;
    bool is_marked = false;
    for (int n = 1; n <= SIGNS_MAX && *end != '\0' && !splits(text, at); n++) {
        const char *last = end;
        uint32_t sign = take_sign(&end);
        if (sign == '#' || sign == '\n' || (sign == ' ' && n == 1)) {
            break;
        }
        is_marked = is_marked || marks_clock(last, end, sign);
        /* Skips prefixes that cannot be a whole time. Two characters count only if the first is a
         * digit, because 一点 (one o'clock) also means "a little", and 三点 "three points". */
        if (!is_marked || sign == ' ' || splits(text, end) || (n == 2 && !is_digit(at))) {
            continue;
        }
        int32_t second = 0;
        enum typed_result result =
            typed_clock(typed_word(&arena, arena_strndup(&arena, at, (size_t)(end - at))), &second);
        if (result == TYPED_READ || result == TYPED_AMBIGUOUS) {
            *out = second + (result == TYPED_AMBIGUOUS ? 12 * HOUR_S : 0);
            len = (size_t)(end - at);
        }
    }
    return len;
}

size_t mention_read_hours(const char *text, const char *at, struct mentioned_hours *out)
{
    *out = (struct mentioned_hours){};
    size_t first = read_clock(text, at, &out->from_s);
    const char *next = first > 0 ? skip_joining(at + first) : at;
    size_t second = next > at + first ? read_clock(text, next, &out->until_s) : 0;
    if (second > 0 && out->until_s < out->from_s && out->until_s < 12 * HOUR_S) {
        out->until_s += 12 * HOUR_S;
    }
    return second > 0 ? (size_t)(next - at) + second : first;
}

/* Returns the address up to its house number, without the floor or room. A Chinese address is cut
 * after the character that follows the number (usually 号), and an English one at the first comma.
 * The whole address is returned if no street with a number is found. */
const char *mention_cut_address(const char *address, enum lang lang, struct arena *arena)
{
    size_t len = strcspn(address, lang == LANG_ZH ? DIGITS : ","), sign = 0;
    if (lang == LANG_ZH && address[len] != '\0') {
        len += strspn(address + len, DIGITS " -");
        if (address[len] != '\0') {
            (void)utf8_next(address + len, strlen(address + len), &sign);
        }
    }
    const char *street = arena_strndup(arena, address, len + sign);
    bool names_street = lang != LANG_ZH || !isdigit((unsigned char)street[0]);
    return names_street && strpbrk(street, DIGITS) != nullptr ? street : address;
}
