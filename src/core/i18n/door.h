/* What somebody says at a door to be let in (上门口令): two things that everybody knows, out of a
 * list in the catalogues. Words and not digits, for who hears badly guesses a word of two syllables
 * from half of it, and keeps it in mind until the day; two of them, so that a stranger who has read
 * this list says the wrong ones. It is said in Chinese: English readers get how it sounds. */
#ifndef CORE_I18N_DOOR_H
#define CORE_I18N_DOOR_H

#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "base/lang.h"

/* "苹果 月亮", by a number that nobody can guess. */
void door_word_make(uint32_t random, char *out, size_t size);
/* As a reader of this language says it; what the list does not have (any more) stays as it is. */
const char *door_word_in(struct arena *arena, enum lang lang, const char *word);

#endif
