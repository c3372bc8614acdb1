/* The requests of a grid officer's day. Hub only. */
#ifndef SERVICE_STAFF_API_OFFICER_DAY_H
#define SERVICE_STAFF_API_OFFICER_DAY_H

#include "service/staff_api/requests/request_summary.h"

enum officer_list {
    OFFICER_TODAY,   /* She has taken them. They are urgent, marked, or due or agreed by tonight. */
    OFFICER_WAITING, /* They were passed to her, or are in her grids and are nobody's. */
    OFFICER_LATER,   /* She has taken them, and they can wait. */
    OFFICER_TO_RING, /* Their residents are unhappy, or are to be asked how it went. */
    OFFICER_WITHDRAWN, /* She had them, and they were withdrawn since yesterday. */
    OFFICER_HELD,      /* For a manager: their visits are on hold. */
    OFFICER_LISTS
};

enum { OFFICER_LIST_MAX = 6 };

/* Each list has the urgent requests first, and the others by due time. */
struct officer_day {
    struct officer_requests {
        struct request_summary *items;
        size_t n;     /* of `items`; at most OFFICER_LIST_MAX, and all with a visit or 有补充 */
        size_t total; /* with those that were left out */
    } lists[OFFICER_LISTS];
    size_t untaken; /* at the whole station */
};

struct officer_day officer_day_read(const struct request_reader *reader);

#endif
