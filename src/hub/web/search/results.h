/* The rows of the search's results. */
#ifndef HUB_WEB_SEARCH_RESULTS_H
#define HUB_WEB_SEARCH_RESULTS_H

#include "features/record_search/find.h"
#include "hub/web/counter_private.h"
#include "hub/web/requests/rows.h"

struct results_page {
    struct turn *turn;
    struct html *html;
    const struct record_search *search;
    struct request_reader reader; /* Its `shown` collects the rows of every kind. */
};

/* One <li> of a <ul class="rows wraps">. */
void results_put_row(const struct results_page *page, enum record_kind kind,
                     const struct record_hit *hit);
/* The row of an item that has no loan to show. */
void results_put_unlent(struct html *html, const struct record_results *results);

#endif
