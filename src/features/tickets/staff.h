/* Builds the description of one request for staff. The kiosk and the web page only lay it out.
 * Pure. */
#ifndef FEATURES_TICKETS_STAFF_H
#define FEATURES_TICKETS_STAFF_H

#include "features/tickets/description.h"

struct staff_reading {
    /* The answer to the question "matter" (service/staff_api/desk.h). It has only what the member
     * may know, so nothing is withheld here. */
    const struct json_t *answer;
    bool is_brief;     /* It leaves out the facts that a kiosk's heading or notice has. */
    bool has_job_card; /* The page describes the outside party's job by itself. */
    enum lang lang;
    instant now;
    struct arena *arena;
};

struct staff_description {
    struct ticket_line lines[TICKET_LINES_MAX];
    size_t lines_n;
    bool moves[OP_KIND_COUNT];
    /* The main button leads to the staff page `step_path`, unless that is "". Otherwise it is
     * `main_move`, unless that is OP_KIND_COUNT. */
    const char *step, *step_path;
    enum op_kind main_move;
    const char *if_done; /* a warning for the page that completes the request, or "" */
};

/* The move of the main button, on a request's page and wherever it is listed, or OP_KIND_COUNT. */
enum op_kind ticket_choose_main_move(const struct request_status *status, bool may_take,
                                     bool may_complete);

/* The result lies in the arena, and points into the answer. */
const struct staff_description *ticket_describe_for_staff(const struct staff_reading *reading);

#endif
