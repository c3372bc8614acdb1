/* Counts how many visits searched in vain for the same words. */
#ifndef FEATURES_MISSED_WORDS_TALLY_H
#define FEATURES_MISSED_WORDS_TALLY_H

#include "features/missed_words/missed_words.h"

struct tally {
    const char *words;
    const char *id;      /* stands for the words in a path: MISSED_WORDS_PATH/ID */
    const char *station; /* one at which the words were missed, and still find nothing */
    int visits;
    instant last_at;
};

/* Adds up the searches at all stations where the reader works. Returns the words that enough visits
 * used, that nobody has dismissed and that still lack an answer, the most used first. */
struct tally *tally_count(const struct ledger_asker *reader, struct arena *arena, size_t *n);
/* Returns cleaned words as staff read them, with spaces for the hyphens. */
const char *tally_spell(const char *words, struct arena *arena);

#endif
