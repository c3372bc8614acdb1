#include "kiosk/layout/sentences.h"

#include <string.h>

#include "base/utf8.h"

static bool ends_sentence(uint32_t point, char next)
{
    enum { FULL_STOP = 0x3002, WIDE_EXCLAMATION = 0xFF01, WIDE_QUESTION = 0xFF1F };
    return point == FULL_STOP || point == WIDE_EXCLAMATION || point == WIDE_QUESTION ||
           ((point == '.' || point == '!' || point == '?') && next == ' ');
}

size_t sentences_len(const char *text, size_t most)
{
    size_t sentences = 0, words = 0, at = 0, bytes = 0;
    for (size_t len = strlen(text); at < len; at += bytes) {
        uint32_t point = utf8_next(text + at, len - at, &bytes);
        if (at + bytes > most) {
            break;
        }
        if (ends_sentence(point, text[at + bytes]) || text[at + bytes] == '\n') {
            sentences = at + bytes;
        }
        if (point >= 0x80 || text[at + bytes] == ' ') {
            words = at + bytes;
        }
    }
    return sentences > most / 2 ? sentences : words > 0 ? words : at;
}
