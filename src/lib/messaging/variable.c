#include "lib/messaging/variable.h"

#include <string.h>

#include "base/utf8.h"

const char *variable_shorten(struct arena *arena, const char *value, size_t most)
{
    char *copy = arena_strdup(arena, value);
    if (utf8_count(copy) > most) {
        copy[strcspn(copy, " ")] = '\0';
    }
    while (utf8_count(copy) > most) {
        utf8_drop_last(copy);
    }
    return copy;
}
