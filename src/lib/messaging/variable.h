/* Limits the length, in characters, of the values that fill a provider's message template. */
#ifndef LIB_MESSAGING_VARIABLE_H
#define LIB_MESSAGING_VARIABLE_H

#include <stddef.h>

#include "base/arena.h"

enum {
    /* The limit for a name. With longer names, a text message would be charged as two. */
    VARIABLE_NAME_MAX = 12,
    /* The description of an alarm may be longer so that it can name the place, even if that costs
     * two text messages. */
    VARIABLE_WHAT_MAX = 20,
    /* Tencent Cloud refuses longer values in a text message, but not in a call. */
    VARIABLE_TENCENT_TEXT_MAX = 6,
};

/* Shortens a value to `most` characters. It cuts at the first space, and within a word only if the
 * value is still too long. */
const char *variable_shorten(struct arena *arena, const char *value, size_t most);

#endif
