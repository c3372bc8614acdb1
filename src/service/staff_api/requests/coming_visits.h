/* Finds the agreed visits that a staff member's start page 今天 (Today) must show, however long its
 * lists are. Hub only. */
#ifndef SERVICE_STAFF_API_REQUESTS_COMING_VISITS_H
#define SERVICE_STAFF_API_REQUESTS_COMING_VISITS_H

#include "service/staff_api/requests/request_summary.h"

enum { COMING_VISITS_MAX = 24 };

/* Each list has requests, sorted by their next visit. A merged duplicate's visit counts for the
 * request that it was merged into. */
struct coming_visits {
    struct visit_tickets {
        const char *all[COMING_VISITS_MAX];
        size_t n;
        /* Only a manager gets `held`, the visits that are on hold (core/domain/agreed_visit.h). */
    } own, held;
};

struct coming_visits coming_visits_find(const struct request_reader *reader);
bool visit_tickets_have(const struct visit_tickets *tickets, const char *ticket);

#endif
