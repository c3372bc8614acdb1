#include "features/studio/emoji.h"

#include <string.h>

#include "base/utf8.h"

/* No font of a kiosk has emoji, and the hub has no fonts to ask. */
const char *studio_find_emoji(const char *text, struct arena *arena)
{
    static const uint32_t in_fonts[] = {0x2600, 0x2605, 0x2606, 0x260e, 0x2640,
                                        0x2642, 0x2665, 0x26a0, 0x2713};
    for (size_t at = 0, len = strlen(text), bytes = 0; at < len; at += bytes) {
        uint32_t point = utf8_next(text + at, len - at, &bytes);
        bool is = (point >= 0x2600 && point <= 0x27bf) || (point >= 0x2b00 && point <= 0x2bff) ||
                  (point >= 0x231a && point <= 0x23ff) || (point >= 0x1f000 && point <= 0x1faff) ||
                  (point >= 0xf000 && point <= 0xf0ff); /* Word's symbols */
        for (size_t i = 0; i < sizeof in_fonts / sizeof in_fonts[0]; i++) {
            is = is && point != in_fonts[i];
        }
        if (is) {
            return arena_strndup(arena, text + at, bytes);
        }
    }
    return NULL;
}
