/* The phrases of the index, or parts of them, that the typed text contains. Private to this
 * folder. */
#ifndef SERVICE_SEARCH_MATCH_H
#define SERVICE_SEARCH_MATCH_H

#include "service/search/typed.h"

struct match {
    const struct phrase *phrase;
    /* How likely it is that the visitor meant this match: the number of letters that it explains,
     * less a cost for starting a new word and for each typing error. */
    float fit;
    /* how much the match says about the phrase's item or subject; about 1 for a whole word */
    float value;
    bool is_whole; /* The match is the whole phrase, typed without an error. */
    const struct match *next;
};

/* The matches from one position of the typed text to another. */
struct span {
    const struct match *matches;
    float fit; /* the best fit among these matches, or that of a filler word */
    bool is_word, is_filler;
};

struct matches {
    struct span spans[POSITIONS][POSITIONS];
};

const struct matches *matches_find(struct arena *arena, const struct search_index *index,
                                   struct typed *typed);

#endif
