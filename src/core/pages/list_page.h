/* One page of a list that is longer than a kiosk holds. The question names the page with "page";
 * the answer says which page it is, and how many rows follow it. */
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

/* The rows of the wanted page, or of the last page if the list has become shorter. The staff web
 * page asks for the text "all", and gets every row. */
struct list_range list_page_select(const struct json_t *question, size_t rows, size_t size);
/* Appends the page as members of the answer, and reads it from there. */
void list_page_put(struct list_page page, struct buf *out);
struct list_page list_page_take(const struct json_t *answer);

#endif
