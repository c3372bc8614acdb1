/* Judges whether a request is on time, for a ticket's description, the staff's pages and lists, and
 * the export. core/store/records/promised.h has the SQL for these facts and for the statistics. The
 * functions are pure. */
#ifndef FEATURES_TICKETS_TIMELINESS_H
#define FEATURES_TICKETS_TIMELINESS_H

#include "core/domain/request.h"

/* The state and times from which a request is judged on time or late. A time that does not apply is
 * 0. */
struct timeliness_facts {
    enum request_state state;
    instant due_at, first_due_at, closed_at;
    instant came_at; /* when staff first arrived or replied, if that is what was promised */
    bool has_come;   /* Staff have arrived or replied since the current time limit began. */
};

struct timeliness {
    instant deadline; /* the deadline that is still running or has been missed, or 0 */
    /* the time compared with the first due time: of arrival or reply, else of closing, else now */
    instant judged_at;
    /* Any request can be late, but only a completed one counts as on time, as in the statistics. */
    bool is_late, is_on_time;
};

struct timeliness timeliness_judge(const struct timeliness_facts *facts, instant now);

#endif
