#include "base/str.h"

#include <errno.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

bool str_copy(char *to, size_t size, const char *text)
{
    size_t len = strlen(text);
    if (len >= size) {
        if (size > 0) {
            to[0] = '\0';
        }
        return false;
    }
    memcpy(to, text, len + 1);
    return true;
}

bool str_equal(const char *a, const char *b)
{
    return a[0] == b[0] && strcmp(a, b) == 0;
}

bool str_starts(const char *text, const char *prefix)
{
    return prefix[0] == '\0' ||
           (text[0] == prefix[0] && strncmp(text, prefix, strlen(prefix)) == 0);
}

bool str_to_int(const char *text, int64_t min, int64_t max, int64_t *out)
{
    if (text[0] != '-' && (text[0] < '0' || text[0] > '9')) {
        return false;
    }
    char *end = NULL;
    errno = 0;
    long long value = strtoll(text, &end, 10);
    if (errno != 0 || end == text || *end != '\0' || value < min || value > max) {
        return false;
    }
    *out = value;
    return true;
}

void hex_encode(const unsigned char *data, size_t len, char *to)
{
    sodium_bin2hex(to, 2 * len + 1, data, len);
}

bool hex_decode(const char *text, unsigned char *to, size_t len)
{
    return strspn(text, "0123456789abcdef") == 2 * len && text[2 * len] == '\0' &&
           sodium_hex2bin(to, len, text, 2 * len, NULL, NULL, NULL) == 0;
}
