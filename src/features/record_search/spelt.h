/* Finds Chinese text by its pinyin: whole (zhaosongbai), by initials (zsb), or mixed (zhaosb).
 * Every reading of a character counts. The characters are read while they are compared, so the
 * index holds no pinyin. */
#ifndef FEATURES_RECORD_SEARCH_SPELT_H
#define FEATURES_RECORD_SEARCH_SPELT_H

#include "base/arena.h"

struct spelt;

/* NULL: the word is not 2 to 63 small letters. The result reveals the word, so wipe the arena. */
const struct spelt *spelt_make(const char *word, struct arena *arena);
/* Whether consecutive characters anywhere in the text are spelt so. */
bool spelt_is_in(const struct spelt *spelt, const char *text);
/* Whether all the characters before the first `end` are spelt so. */
bool spelt_is_whole(const struct spelt *spelt, const char *text, char end);

#endif
