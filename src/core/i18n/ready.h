/* Ready sentences for what a visitor reads of a move (its result, or why), at the terminal and at
 * the counter alike. They are written down in Chinese; readers get theirs by text_said. */
#ifndef CORE_I18N_READY_H
#define CORE_I18N_READY_H

#include <stdbool.h>

#include "core/domain/op.h"
#include "core/i18n/text.h"

enum { READY_WORDS = 4 };

/* Whether this move takes a sentence at all. */
bool ready_is_for(enum op_kind kind);
/* The n-th for such a move, 0 … READY_WORDS - 1. */
enum msg ready_words(enum op_kind kind, int n);
/* Whether these words of a refusal begin with the sentence that refers the visitor elsewhere. */
bool ready_is_referral(enum op_kind kind, const char *words);

#endif
