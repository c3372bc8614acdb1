#include "core/parse/sign.h"

#include <stddef.h>

uint32_t sign_meant(uint32_t point)
{
    enum { FULL_WIDTH_FIRST = 0xFF01, FULL_WIDTH_LAST = 0xFF5E };
    static const struct {
        uint32_t first, last;
        char sign;
    } likes[] = {
        {0x00A0, 0x00A0, ' '}, {0x2002, 0x200B, ' '}, {0x2010, 0x2015, '-'}, {0x2018, 0x2019, '\''},
        {0x201C, 0x201D, '"'}, {0x202F, 0x202F, ' '}, {0x2212, 0x2212, '-'}, {0x2236, 0x2236, ':'},
        {0x3000, 0x3000, ' '}, {0x3001, 0x3001, ','}, {0x3002, 0x3002, '.'}, {0x3010, 0x3010, '['},
        {0x3011, 0x3011, ']'}, {0xFE55, 0xFE55, ':'},
    };
    if (point < 0x80 || (point >= 0x4E00 && point <= 0x9FFF)) {
        return point; /* ASCII and Chinese characters, which are nearly all of a file */
    }
    if (point >= FULL_WIDTH_FIRST && point <= FULL_WIDTH_LAST) {
        return point - FULL_WIDTH_FIRST + '!';
    }
    for (size_t i = 0; i < sizeof likes / sizeof likes[0]; i++) {
        if (point >= likes[i].first && point <= likes[i].last) {
            return (uint32_t)likes[i].sign;
        }
    }
    return point;
}

bool sign_is_unseen(uint32_t point)
{
    return (point >= 0x200C && point <= 0x200F) || (point >= 0x202A && point <= 0x202E) ||
           (point >= 0x2060 && point <= 0x2069) || point == 0xFEFF;
}
