/* From matches to a ranked list of items. Private to this folder. */
#ifndef KIOSK_SEARCH_RANK_H
#define KIOSK_SEARCH_RANK_H

#include "kiosk/search/match.h"

/* Returns a score for each item of the index, in the arena. */
const float *rank_items(struct arena *arena, const struct search_index *index,
                        const struct typed *typed, const struct matches *matches);
/* Returns the items that score well enough to be shown, the best first, in the arena. */
struct search_hit *rank_list_hits(struct arena *arena, const struct search_index *index,
                                  const float *scores, size_t *n);

#endif
