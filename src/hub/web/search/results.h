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
    /* The reader's `shown` collects the rows of every kind for the access log. */
    struct request_reader reader;
};

/* Writes one search result as an <li> for a <ul class="rows wraps">. */
void results_put_row(const struct results_page *page, enum record_kind kind,
                     const struct record_hit *hit);
/* Writes the result row for a lendable item that was found but has no loan to show. */
void results_put_unlent(struct html *html, const struct record_results *results);

#endif
