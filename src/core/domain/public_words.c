#include "core/domain/public_words.h"

#include <stdint.h>
#include <string.h>

#include "base/utf8.h"

enum { WIDE_ZERO = 0xFF10, WIDE_DASH = 0xFF0D, WIDE_SPACE = 0x3000 };
enum { GROUP_LEAST = 3, PHONE_DIGITS_LEAST = 7 };

size_t public_words_count_digits(const char *words)
{
    size_t most = 0, before = 0, group = 0;
    for (size_t len = strlen(words), bytes = 0; len > 0; words += bytes, len -= bytes) {
        uint32_t point = utf8_next(words, len, &bytes);
        bool parts = point == ' ' || point == '-' || point == WIDE_DASH || point == WIDE_SPACE;
        if ((point >= '0' && point <= '9') || (point >= WIDE_ZERO && point <= WIDE_ZERO + 9)) {
            group++;
        } else {
            before = parts && (group == 0 || group >= GROUP_LEAST) ? before + group : 0;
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
