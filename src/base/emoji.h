/* Chooses the plain signs that screens and slips draw in place of emoji, which the kiosk's fonts
 * lack. Content editors are warned of missing characters by the same rules. The rules are tables,
 * because the hub has no fonts in which to look characters up. */
#ifndef BASE_EMOJI_H
#define BASE_EMOJI_H

#include <stdint.h>

#include "base/arena.h"

/* Returns the text that is drawn for this character: a plain sign, or "" if it is left out.
 * Returns NULL if the character is drawn as itself, as every letter is. */
const char *emoji_find_substitute(uint32_t point);
/* Returns the visible characters of the text that the kiosk cannot show, each listed once, or
 * "". */
const char *emoji_list_unshown(const char *text, struct arena *arena);
/* Returns the text's first word in a script that the kiosk's fonts lack, such as Uyghur, Tibetan or
 * Mongolian, or "". It is drawn as boxes. */
const char *emoji_find_unshown_word(const char *text, struct arena *arena);

#endif
