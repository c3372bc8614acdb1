/* Counts how many visits searched in vain for the same words. */
#ifndef FEATURES_MISSED_WORDS_TALLY_H
#define FEATURES_MISSED_WORDS_TALLY_H

#include "features/missed_words/missed_words.h"

struct tally {
    const char *words;
    const char *id; /* identifies the search words in the URL path MISSED_WORDS_PATH/ID */
    /* a station at which the words were searched in vain, and still find nothing */
    const char *station;
    int visits;
    instant last_at;
};

/* Adds up the failed searches at all stations where the staff member `reader` works. Returns the
 * search words that enough visits used, that staff have not dismissed and that still find nothing,
 * the most used first. */
struct tally *tally_count(const struct ledger_asker *reader, struct arena *arena, size_t *n);
/* Returns cleaned words as staff read them, with spaces for the hyphens. */
const char *tally_spell(const char *words, struct arena *arena);

#endif
