/* Adds up what the matches say about each item. Private to this folder. */
#ifndef SERVICE_SEARCH_RANK_H
#define SERVICE_SEARCH_RANK_H

#include "service/search/match.h"

struct ranking {
    const float *scores; /* a score for each of the index's items, in the arena */
    float rest;          /* how many letters belong neither to the longest word nor to a filler */
    float width;         /* the length of the whole text, in letters */
};

struct ranking rank_items(struct arena *arena, const struct search_index *index,
                          const struct typed *typed, const struct matches *matches);
/* Returns the items that score well enough, the best first. */
struct search_hit *rank_list_hits(struct arena *arena, const struct search_index *index,
                                  struct ranking ranking, size_t *n);

#endif
