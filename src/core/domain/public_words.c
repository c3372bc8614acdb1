#include "core/domain/public_words.h"

#include <stdint.h>
#include <string.h>

#include "base/utf8.h"

constexpr int WIDE_ZERO = 0xFF10;
constexpr int WIDE_DASH = 0xFF0D;
constexpr int WIDE_SPACE = 0x3000;
constexpr int GROUP_LEAST = 3;
constexpr int PHONE_DIGITS_LEAST = 7;
constexpr int PHONE_END = 4;
constexpr int DATE_DIGITS_MOST = 8;

static bool is_digit(uint32_t point)
{
    return (point >= '0' && point <= '9') || (point >= WIDE_ZERO && point <= WIDE_ZERO + 9);
}

static bool is_gap(uint32_t point)
{
    return point == ' ' || point == '-' || point == WIDE_DASH || point == WIDE_SPACE;
}

size_t public_words_count_digits(const char *words)
{
    size_t most = 0, before = 0, group = 0;
    for (size_t len = strlen(words), bytes = 0; len > 0; words += bytes, len -= bytes) {
        uint32_t point = utf8_next(words, len, &bytes);
        if (is_digit(point)) {
            group++;
        } else {
            before = is_gap(point) && (group == 0 || group >= GROUP_LEAST) ? before + group : 0;
            group = 0;
        }
        if (group >= GROUP_LEAST && before + group > most) {
            most = before + group;
        }
    }
    return most;
}

bool public_words_have_phone(const char *words)
{
    return public_words_count_digits(words) >= PHONE_DIGITS_LEAST;
}

void public_words_shorten_phones(const char *words, char *out)
{
    static const char dots[] = "\xe2\x80\xa6";
    /* where in `out` the current number's last digits and its first digit are */
    char *last[PHONE_END], *first = out;
    size_t digits = 0, group = 0;
    bool has_short_group = false; /* a short group of digits marks a date, not a phone number */
    for (size_t len = strlen(words) + 1, bytes = 0; len > 0; words += bytes, len -= bytes) {
        uint32_t point = utf8_next(words, len, &bytes);
        has_short_group = has_short_group || (!is_digit(point) && group > 0 && group < GROUP_LEAST);
        group = is_digit(point) ? group + 1 : 0;
        if (is_digit(point)) {
            first = digits == 0 ? out : first;
            last[digits++ % PHONE_END] = out;
        } else if (!is_gap(point) && point != '.') {
            if (digits >= (has_short_group ? DATE_DIGITS_MOST + 1 : PHONE_DIGITS_LEAST)) {
                const char *end = last[digits % PHONE_END];
                size_t kept = (size_t)(out - end);
                memcpy(first, dots, sizeof dots - 1);
                memmove(first + sizeof dots - 1, end, kept);
                out = first + sizeof dots - 1 + kept;
            }
            digits = 0;
            has_short_group = false;
        }
        memcpy(out, words, bytes);
        out += bytes;
    }
}
