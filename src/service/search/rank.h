/* Adds up what the matches say about each item. Private to this folder. */
#ifndef SERVICE_SEARCH_RANK_H
#define SERVICE_SEARCH_RANK_H

#include "service/search/match.h"

struct ranking {
    const float *scores; /* for each of the index's items, in the arena */
    float rest;          /* the letters beside the longest word and the fillers */
    float width;         /* of the whole text, in letters */
};

struct ranking rank_items(struct arena *arena, const struct search_index *index,
                          const struct typed *typed, const struct matches *matches);
/* Returns the items that score well enough, the best first. */
struct search_hit *rank_list_hits(struct arena *arena, const struct search_index *index,
                                  struct ranking ranking, size_t *n);

#endif
