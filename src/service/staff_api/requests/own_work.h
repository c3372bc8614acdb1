/* Lists the requests on which one member of staff has worked in a period, including those passed on
 * since. They are found by that member's ops. Merged requests count as one, as in the figures. Hub
 * only. */
#ifndef SERVICE_STAFF_API_REQUESTS_OWN_WORK_H
#define SERVICE_STAFF_API_REQUESTS_OWN_WORK_H

#include "service/staff_api/requests/request_summary.h"

#define OWN_ACTION_LIST(X)                                                                         \
    X(NOTED, "noted")                                                                              \
    X(FOUND, "found")                                                                              \
    X(TAKEN, "taken")                                                                              \
    X(FOLLOWED, "followed") X(PASSED, "passed") X(REFUSED, "refused") X(DONE, "done")
#define OWN_ACTION_ENUM(name, word) OWN_##name,
enum own_action { OWN_ACTION_LIST(OWN_ACTION_ENUM) OWN_ACTIONS };
#undef OWN_ACTION_ENUM

struct own_row {
    const char *ticket;
    instant at;       /* the time of the member's last action */
    unsigned actions; /* a set of enum own_action */
    bool is_readable; /* The reader may still open the request. */
};

struct own_work {
    struct own_row *rows; /* the latest first; discreet requests get no row */
    size_t n;
    int64_t handled, discreet, visits;
    /* the requests that the member has completed and that have a bad rating */
    int64_t unhappy;
    int64_t counts[OWN_ACTIONS]; /* the number of requests with each action */
};

/* Returns whether `reader` may see the work of `worker`. Members may read their own work, and a
 * manager that of the station's staff. */
bool own_work_may_read(const struct member *reader, const struct member *worker);
struct own_work own_work_read(const struct request_reader *reader, const char *worker, instant from,
                              instant until);
/* Returns the names of the actions in this set of enum own_action, joined into one text. */
const char *own_work_say(unsigned actions, enum lang lang, struct arena *arena);

#endif
