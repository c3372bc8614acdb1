/* Counts what a station's manager has to review after changes of post. Hub only. */
#ifndef FEATURES_POSTS_REVIEW_H
#define FEATURES_POSTS_REVIEW_H

#include "features/roster/mentions.h"
#include "features/wardens/link.h"

struct review_counts {
    int64_t uncovered, other_grid; /* care files (features/care/steward.h) */
    int64_t places;                /* of mentions_list_pressing */
    int64_t unlinked;              /* wardens about whose cards the manager is asked */
};

/* The search must name a station. */
struct review_counts review_count(const struct mention_search *search,
                                  struct mention_accounts accounts);
int64_t review_sum(struct review_counts counts);
/* Says in one line what was counted. */
const char *review_describe(const struct mention_search *search, struct review_counts counts);
/* Whether the manager of this station is asked which card is this warden's. */
bool review_asks_about(const struct catalogue *catalogue, const struct warden_link *link,
                       const char *station);

#endif
