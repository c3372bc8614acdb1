/* Pages through a list that is longer than a kiosk holds. The kiosk's request names the page with
 * "page", and the hub's answer says which page it is and how many rows follow it. */
#ifndef CORE_PAGES_LIST_PAGE_H
#define CORE_PAGES_LIST_PAGE_H

#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"

struct json_t;

struct list_page {
    int64_t index; /* from 0 */
    int64_t more;
};

struct list_range {
    size_t from, until;
    struct list_page page;
};

/* Returns the range of rows on the page that the kiosk's request `question` names, or on the last
 * page if the list has become shorter. `size` is the number of rows on a page. The staff web page
 * sends the text "all" as the page, and gets every row. */
struct list_range list_page_select(const struct json_t *question, size_t rows, size_t size);
/* list_page_put appends the page's index and the number of rows after it to the hub's JSON
 * response, and list_page_take reads them from that response. */
void list_page_put(struct list_page page, struct buf *out);
struct list_page list_page_take(const struct json_t *answer);

#endif
