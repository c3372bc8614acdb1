/* Builds the description of one request for staff. The kiosk and the web page only lay it out.
 * Pure. */
#ifndef FEATURES_TICKETS_STAFF_H
#define FEATURES_TICKETS_STAFF_H

#include "features/tickets/description.h"

struct staff_reading {
    /* The staff API's response to the query "matter", which reads one request
     * (service/staff_api/desk.h). It holds only what the staff member may know, so the description
     * withholds nothing. */
    const struct json_t *answer;
    /* Leave out the facts that a kiosk already shows in its heading or notice. */
    bool is_brief;
    bool has_job_card; /* The page has a separate card for the outside party's job. */
    enum lang lang;
    instant now;
    struct arena *arena;
};

struct staff_description {
    struct ticket_line lines[TICKET_LINES_MAX];
    size_t lines_n;
    bool moves[OP_KIND_COUNT];
    /* The request page's main button, labelled `step`, leads to the staff page `step_path`. If the
     * path is "", the button performs the action `main_move`, unless that is OP_KIND_COUNT. */
    const char *step, *step_path;
    enum op_kind main_move;
    const char *if_done; /* a warning for the page that completes the request, or "" */
};

/* Returns the action of a request's main button, both on its page and in lists, or OP_KIND_COUNT if
 * there is none. */
enum op_kind ticket_choose_main_move(const struct request_status *status, bool may_take,
                                     bool may_complete);

/* Builds the staff's description of a request. The result is allocated in `reading->arena`, and
 * points into the JSON `reading->answer`. */
const struct staff_description *ticket_describe_for_staff(const struct staff_reading *reading);

#endif
