/* Lists the requests that a community worker (officer) has to deal with today. Hub only. */
#ifndef SERVICE_STAFF_API_OFFICER_DAY_H
#define SERVICE_STAFF_API_OFFICER_DAY_H

#include "service/staff_api/requests/request_summary.h"

enum officer_list {
    /* Requests that the officer has taken, and that are urgent, have new remarks, or are due or
     * have a visit agreed by tonight. */
    OFFICER_TODAY,
    /* Requests that were passed to the officer, or are untaken in the officer's areas. */
    OFFICER_WAITING,
    OFFICER_LATER,     /* Requests that the officer has taken, and that can wait. */
    OFFICER_TO_RING,   /* Requests whose residents are unhappy, or are to be asked how it went. */
    OFFICER_WITHDRAWN, /* The officer's requests that were withdrawn since yesterday. */
    OFFICER_HELD,      /* For a manager: requests whose visits are on hold. */
    OFFICER_LISTS
};

enum { OFFICER_LIST_MAX = 6 };

/* Each list has the urgent requests first, and the others by due time. */
struct officer_day {
    struct officer_requests {
        struct request_summary *items;
        /* the length of `items`: at most OFFICER_LIST_MAX, except that every request with a home
         * visit or a new remark (有补充) is included */
        size_t n;
        size_t total; /* including the requests that were left out */
    } lists[OFFICER_LISTS];
    size_t untaken; /* the number of untaken requests at the whole station */
};

struct officer_day officer_day_read(const struct request_reader *reader);

#endif
