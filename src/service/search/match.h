/* The phrases of the index, or parts of them, that the typed text contains. Private to this
 * folder. */
#ifndef SERVICE_SEARCH_MATCH_H
#define SERVICE_SEARCH_MATCH_H

#include "service/search/typed.h"

struct match {
    const struct phrase *phrase;
    /* How likely it is that the visitor meant this: the letters that it explains, less a cost for
     * being a word of its own and for each slip. */
    float fit;
    float value;   /* how much it says about the phrase's owner; about 1 for a whole word */
    bool is_whole; /* It is the whole phrase, typed without a slip. */
    const struct match *next;
};

/* The matches from one position of the typed text to another. */
struct span {
    const struct match *matches;
    float fit; /* the best of them, or of a filler */
    bool is_word, is_filler;
};

struct matches {
    struct span spans[POSITIONS][POSITIONS];
};

const struct matches *matches_find(struct arena *arena, const struct search_index *index,
                                   struct typed *typed);

#endif
