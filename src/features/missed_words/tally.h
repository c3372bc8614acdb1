/* Counts how many visits used the same words. Private to this folder. */
#ifndef FEATURES_MISSED_WORDS_TALLY_H
#define FEATURES_MISSED_WORDS_TALLY_H

#include "features/missed_words/missed_words.h"

struct tally {
    const char *words;
    int64_t op; /* the row of the first op with these words; it stands for them in a path */
    int visits;
    instant last_at;
};

/* Returns the station's words that enough visits used and that nobody has dismissed, the most used
 * first, in the call's arena. */
struct tally *tally_count(struct ledger_call *call, size_t *n);

#endif
