/* Lists the work orders from outside offices that were merged into a request, for its page and its
 * row in the list. */
#ifndef HUB_WEB_REQUESTS_MERGED_ORDERS_H
#define HUB_WEB_REQUESTS_MERGED_ORDERS_H

#include "hub/web/requests/view.h"

/* A work order from an outside office that was merged into another request, and has not been
 * withdrawn. */
struct merged_order {
    const char *ticket;
    struct work_order order;
    const struct merged_order *next;
};

/* Returns the work orders that were merged into this request, oldest first, or NULL. */
const struct merged_order *merged_orders_list(const struct html *html,
                                              const struct request_summary *lead);
/* Returns the order's source, number and deadline as one line, or "". */
const char *merged_orders_say(const struct html *html, const struct work_order *order);

#endif
