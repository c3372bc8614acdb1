/* The URL parameters of the list of requests: the tab, the filters and the page.
 *
 *   view   a word of service/staff_api/requests/request_list.h
 *   grid   kind   who      ids; also station, for a member of all stations
 *   source   of a work order
 *   date   today, week, month, last_month, quarter, or own with `from` and `to` as YYYY-MM-DD
 *   q      words of the search, encrypted (hub/web/forms/typed.h)
 *   page   from 1 */
#ifndef HUB_WEB_REQUESTS_CHOICE_H
#define HUB_WEB_REQUESTS_CHOICE_H

#include "service/staff_api/requests/request_list.h"

struct turn;

/* The last page of the request list. Later pages would be slow, and a filter finds those requests
 * sooner. */
enum { REQUEST_CHOICE_PAGE_MAX = 100 };

/* The allowed values of the URL parameter `date`, ending with NULL. */
extern const char *const request_choice_dates[];

struct request_choice {
    enum request_tab tab;
    struct request_filter filter;
    const char *date, *from, *to;  /* each is "" if not chosen */
    const char *encrypted, *words; /* the search words, encrypted and plain; "" if there are none */
    /* The search words were not matched against all older requests. */
    bool lacks_older;
    size_t page;
    bool is_filtered;
    const char *day_problem; /* why a typed date could not be parsed, or NULL */
    bool is_wrong;           /* A parameter in the URL was invalid, and was ignored. */
};

struct request_choice request_choice_read(struct turn *turn, instant now);
/* Returns the URL query, from its "?" on, for this tab and page of the request list with the same
 * filters. It is not escaped for HTML. */
const char *request_choice_query(struct arena *arena, const struct request_choice *choice,
                                 enum request_tab tab, size_t page);

#endif
