#include "core/parse/numerals.h"

#include <string.h>

#include "core/i18n/msg/common.h"
#include "core/i18n/text.h"

/* Reads one Chinese numeral, moves `*at` past it, and returns its value from 0 to 10. Returns -1 if
 * there is none. */
static int take_numeral(const char **at)
{
    static const int values[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 2, 0};
    const char *numeral = text_get(LANG_ZH, MSG_TYPED_DIGITS);
    for (size_t i = 0; (unsigned char)**at >= 0x80 && i < sizeof values / sizeof values[0]; i++) {
        size_t len = strcspn(numeral, "|");
        if (len > 0 && strncmp(*at, numeral, len) == 0) {
            *at += len;
            return values[i];
        }
        numeral += len + (numeral[len] != '\0');
    }
    return -1;
}

int numerals_take(const char **at)
{
    const char *from = *at;
    int value = 0;
    bool is_tens = false;
    for (int one; value < 1000 && (one = take_numeral(at)) >= 0; is_tens = one == 10) {
        if (one == 10) {
            value = (value > 0 ? value : 1) * 10;
        } else if (is_tens) {
            value += one;
        } else {
            value = value * 10 + one;
        }
    }
    return *at != from ? value : -1;
}
