/* Counts what a station's manager has to review after staff have left or changed roles. Hub
 * only. */
#ifndef FEATURES_POSTS_REVIEW_H
#define FEATURES_POSTS_REVIEW_H

#include "features/roster/mentions.h"
#include "features/wardens/link.h"

struct review_counts {
    /* the care files that no suitable staff member has, and those whose staff member works in
     * another area (features/care/steward.h) */
    int64_t uncovered, other_grid;
    int64_t places; /* the number of entries from mentions_list_pressing */
    /* the building reps for whom the manager has yet to choose a card on the public roster */
    int64_t unlinked;
};

/* Counts what the manager has to review. The search must name a station. */
struct review_counts review_count(const struct mention_search *search,
                                  struct mention_accounts accounts);
int64_t review_sum(struct review_counts counts);
/* Says in one line what was counted. */
const char *review_describe(const struct mention_search *search, struct review_counts counts);
/* Returns whether this station's manager is asked which card on the public roster belongs to this
 * building rep. */
bool review_asks_about(const struct catalogue *catalogue, const struct warden_link *link,
                       const char *station);

#endif
