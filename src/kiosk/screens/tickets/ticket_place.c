/* The facts on a ticket's page, and the banner that says that its session is in another place. */
#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/request.h"
#include "kiosk/screens/tickets/ticket_steps.h"

static const struct lookup_ticket *ticket_of(const struct canvas *canvas)
{
    return &canvas->app->visit.lookup.ticket;
}

struct facts ticket_find_facts(const struct canvas *canvas)
{
    const struct lookup_ticket *ticket = ticket_of(canvas);
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    const struct request_kind *kind =
        ticket->kind == TICKET_REQUEST ? catalogue_find_request(catalogue, ticket->view.programme)
                                       : NULL;
    const struct series *series = ticket->kind == TICKET_REQUEST
                                      ? NULL
                                      : catalogue_find_bookable(catalogue, ticket->view.programme);
    if (kind && !request_is_discreet(catalogue, kind)) {
        return kind->facts;
    }
    if (series && !series->is_confidential) {
        struct facts facts = timetable_series_of(catalogue, series, ticket->view.session)->facts;
        facts.where = catalogue_session_where(catalogue, series, ticket->view.session);
        return facts;
    }
    return (struct facts){0};
}

void ticket_put_facts(const struct canvas *canvas, struct column *column)
{
    struct facts known = ticket_find_facts(canvas);
    /* It is theirs already, and its own time stands above. */
    known.whom = known.when = (struct text){"", ""};
    const struct lookup_ticket *ticket = ticket_of(canvas);
    if (ticket->kind == TICKET_REQUEST && request_is_completed(request_state_of(ticket->state))) {
        known.bring = (struct text){"", ""};
    }
    struct fact facts[FACTS_MAX];
    size_t n = facts_of(canvas, &known, facts);
    if (n > 0 && ticket_is_open(ticket)) {
        column_facts_if_room(column, FACTS_BESIDE, facts, n);
    }
}

const char *ticket_find_old_hours(const struct lookup_ticket *ticket)
{
    for (int i = 0; i < ticket->events_n; i++) {
        if (str_equal(ticket->events[i].kind, "resized")) {
            return ticket->events[i].note;
        }
    }
    return NULL;
}

bool ticket_is_relocated(const struct lookup_ticket *ticket)
{
    bool is_relocated = false;
    for (int i = 0; i < ticket->events_n; i++) {
        is_relocated = is_relocated || str_equal(ticket->events[i].kind, "relocated");
    }
    return is_relocated;
}

void ticket_put_new_place(const struct canvas *canvas, struct column *column, const char *why)
{
    const struct lookup_ticket *ticket = ticket_of(canvas);
    struct session_plan plan;
    if (!ticket_is_open(ticket) ||
        !catalogue_find_session(canvas->app->setup.catalogue, ticket->view.session, &plan) ||
        (!plan.is_elsewhere && !ticket_is_relocated(ticket))) {
        return;
    }
    const char *words = plan.series->is_confidential
                            ? T(canvas, MSG_SESSIONS_ELSEWHERE)
                            : TF(canvas, MSG_SESSIONS_RELOCATED, canvas_text(canvas, plan.where));
    column_banner(column, &(struct banner){TONE_YELLOW, "pin", words, why});
}
