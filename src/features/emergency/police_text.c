#include "features/emergency/police_text.h"

#include <string.h>

#include "base/ascii.h"
#include "features/emergency/content.h"

const char *police_text_insert(struct arena *arena, const struct catalogue *catalogue,
                               const char *station, const char *words)
{
    const char *found = strstr(words, POLICE_TEXT_NATIONAL);
    if (found == nullptr) {
        return words;
    }
    const char *end = found + ascii_count_digits(found);
    bool is_whole = end == found + strlen(POLICE_TEXT_NATIONAL) &&
                    (found == words || ascii_count_digits(found - 1) == 0);
    const char *rest = police_text_insert(arena, catalogue, station, end);
    if (!is_whole) {
        return arena_printf(arena, "%.*s%s", (int)(end - words), words, rest);
    }
    return arena_printf(arena, "%.*s%s%s", (int)(found - words), words,
                        emergency_find_police_text(catalogue, station), rest);
}
