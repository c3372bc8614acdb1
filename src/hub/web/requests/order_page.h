/* A request's work order on its page, and the short page that corrects it: /matter/NUMBER/order. */
#ifndef HUB_WEB_REQUESTS_ORDER_PAGE_H
#define HUB_WEB_REQUESTS_ORDER_PAGE_H

#include "hub/web/requests/view.h"

/* The last path segment of the work order's page, which is also the value of its form's field
 * `move`. */
#define ORDER_PAGE "order"

/* These write the work order's entries in the list of facts, and its menu item. Each writes nothing
 * if it does not apply. */
void order_page_put_facts(const struct request_view *view);
void order_page_put_menu_item(const struct request_view *view);
/* Writes the form for correcting the work order, with the stored values or with the posted ones and
 * their errors. */
void order_page_put(const struct request_view *view);
/* Signs the posted form's op for turn->job->ticket. Returns false if the form has errors. */
bool order_page_sign(struct turn *turn);

#endif
