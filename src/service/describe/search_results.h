/* Chooses which hits of a search a visitor is shown, in which order, and describes each. */
#ifndef SERVICE_DESCRIBE_SEARCH_RESULTS_H
#define SERVICE_DESCRIBE_SEARCH_RESULTS_H

#include "service/describe/description.h"
#include "service/describe/offer_news.h"
#include "service/search/search.h"
#include "service/staff_api/agenda.h"

struct results_reader {
    const struct describer *by;
    /* the source of the events' sessions, which is needed because an event without a free place is
     * ranked lower */
    struct agenda_source sessions;
    size_t most;
    /* Whether this kiosk or phone can open the hit. */
    bool (*can_open)(const void *ctx, const struct search_hit *hit);
    const void *ctx;
};

struct search_results {
    struct search_hit *hits; /* in the describer's arena, the best first */
    size_t n;
    size_t more; /* how many further, weaker hits there are */
    /* If false, the station lacks what was searched for, and any hits are only related to it. */
    bool is_found;
};

/* Returns the search hits to show, best first. It leaves out what is not on offer now, and lists
 * each offer once. */
struct search_results search_results_choose(const struct results_reader *reader,
                                            const struct search_hit *hits, size_t n);
/* Adds the neighbours' best offers, from the hits of search_ask_elsewhere, unless the station has
 * such a thing itself. They count as found, and replace any results that were only related. */
void search_results_add_elsewhere(const struct results_reader *reader,
                                  struct search_results *results, const struct search_hit *hits,
                                  size_t n);
/* Returns the title of the hit's entry, or "" for a notice. */
const char *search_results_name(const struct describer *by, const struct search_hit *hit);
/* Returns the list entry for a search hit. It has no label if the content no longer has the item.
 * The hit must outlive the entry. */
struct description_line describe_search_result(const struct describer *by,
                                               const struct offer_news *news,
                                               const struct search_hit *hit);

#endif
