/* Matches text against a word list, which is a Chinese message with "|" between the words. */
#ifndef FEATURES_SIGNUPS_WORDS_H
#define FEATURES_SIGNUPS_WORDS_H

#include "core/i18n/msg/written_lists.h"
#include "core/i18n/text.h"

/* Moves past the longest listed word with which the text begins. Returns false if it begins with
 * none. */
bool signup_words_take(const char **at, enum msg list);
/* Whether the whole text is one of the words. */
bool signup_words_have(const char *text, enum msg list);
bool signup_words_occur(const char *text, enum msg list);

#endif
