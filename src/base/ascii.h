/* Tells whether a byte or a code point is an ASCII digit or letter, whatever the locale is. */
#ifndef BASE_ASCII_H
#define BASE_ASCII_H

#include <stdint.h>
#include <string.h>

static inline bool ascii_is_digit(int64_t c)
{
    return c >= '0' && c <= '9';
}

static inline bool ascii_is_letter(int64_t c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/* Returns the number of digits at the start of the text. */
static inline size_t ascii_count_digits(const char *text)
{
    return strspn(text, "0123456789");
}

#endif
