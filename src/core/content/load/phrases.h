/* Finds numbers, weekdays and set phrases in the sentences of content. The phrases of each language
 * are messages (assets/lang/content_checks). */
#ifndef CORE_CONTENT_LOAD_PHRASES_H
#define CORE_CONTENT_LOAD_PHRASES_H

#include <stdint.h>

#include "core/i18n/text.h"

struct sentence {
    const char *text;
    enum lang lang;
};

/* Finds the next of these phrases from sentence->text on, moves sentence->text past it, and returns
 * whether one was found. *number is the number in the phrase, if it has one. */
bool phrase_next(struct sentence *sentence, enum msg phrases, int64_t *number);
bool phrase_is_in(struct sentence sentence, enum msg phrases);
/* Whether the sentence is one of these phrases and nothing else. */
bool phrase_is_all(struct sentence sentence, enum msg phrases);
/* Returns the weekdays that the sentence names, with bit 0 for Monday. Returns 0 if it may name
 * them as exceptions or deadlines. */
uint32_t phrase_weekdays(struct sentence sentence);
/* Returns the weekdays that the sentence names, even as exceptions or deadlines. */
uint32_t phrase_any_weekdays(struct sentence sentence);

#endif
