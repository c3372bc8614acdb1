/* Finds Chinese text by its pinyin: whole (zhaosongbai), by initials (zsb), or mixed (zhaosb).
 * Every reading of a character counts. The characters are read while they are compared, so the
 * index holds no pinyin. */
#ifndef FEATURES_RECORD_SEARCH_SPELT_H
#define FEATURES_RECORD_SEARCH_SPELT_H

#include "base/arena.h"

struct spelt;

/* Prepares a pinyin word for matching. Returns NULL unless it is 2 to 63 lower-case letters. The
 * result reveals the word, so wipe the arena. */
const struct spelt *spelt_make(const char *word, struct arena *arena);
/* Returns whether the pinyin spells consecutive characters anywhere in the text. */
bool spelt_is_in(const struct spelt *spelt, const char *text);
/* Returns whether the pinyin spells the whole text up to the first occurrence of the character
 * `end`. */
bool spelt_is_whole(const struct spelt *spelt, const char *text, char end);

#endif
