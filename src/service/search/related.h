/* Chooses how many weak hits to show when a search has found no answer. */
#ifndef SERVICE_SEARCH_RELATED_H
#define SERVICE_SEARCH_RELATED_H

#include "service/search/search.h"

/* Returns how many of the first hits are worth showing below "nothing was found". */
static inline size_t related_count(const struct search_hit *hits, size_t n)
{
    enum { RELATED_MAX = 2 };
    static const float score_least = 0.2F;
    size_t related = 0;
    while (related < n && related < RELATED_MAX && hits[related].score >= score_least) {
        related++;
    }
    return related;
}

#endif
