/* Whoever shows a slip means its next date, and, in its time and at its station, that they are
 * there. */
#include "base/str.h"
#include "kiosk/screens/booking/sessions.h"

static const struct lookup_ticket *ticket_of(const struct app *app)
{
    return &app->visit.lookup.ticket;
}

/* NULL: it is another station's. */
static const struct series *series_of(const struct app *app)
{
    const struct series *series =
        catalogue_find_bookable(app->setup.catalogue, ticket_of(app)->programme);
    return series != NULL && catalogue_is_for(series->station, app->setup.station) ? series : NULL;
}

/* Staff who scan it when it has just ended have a child to sign out. */
static const struct slip_date *date_meant(const struct app *app)
{
    const struct lookup *lookup = &app->visit.lookup;
    for (int i = 0; clerk_is_in(&app->visit.staff.clerk) && i < lookup->dates_n; i++) {
        if (day_of_instant(lookup->dates[i].starts_at) == day_of_instant(app->setup.now)) {
            return &lookup->dates[i];
        }
    }
    return query_date_meant(lookup->dates, (size_t)lookup->dates_n, app->setup.now);
}

/* Who was marked as absent may still have the place: the hub knows. */
static bool is_in_time(const struct app *app)
{
    const struct lookup_ticket *ticket = ticket_of(app);
    struct booking_move_facts facts =
        booking_guest_facts(ticket->state, true, ticket->starts_at, ticket->ends_at);
    return ticket->kind == TICKET_BOOKING && !ticket->is_pending && !app->setup.has_lost_time &&
           booking_judge_check_in(&facts, app->setup.now).code == VERDICT_ACCEPTED;
}

void arrive_follow(struct app *app, struct effects *effects)
{
    struct lookup *lookup = &app->visit.lookup;
    if (lookup->shown == SHOWN_NOT_NOW || !app_is_in_use(app)) {
        return;
    }
    if (lookup->shown == SHOWN_SLIP && lookup->dates_n > 0) {
        const struct slip_date *date = date_meant(app);
        if (!str_equal(date->ticket, lookup->ticket.number)) {
            lookup_date(app, date->ticket, effects);
            lookup_follow_staff(app, effects);
        }
        lookup->shown = SHOWN_DATE;
    }
    if (lookup->state != LOOKUP_FOUND) {
        lookup->shown = lookup->is_asking ? lookup->shown : SHOWN_NOT_NOW;
        return;
    }
    lookup->shown = SHOWN_NOT_NOW;
    const struct series *series = series_of(app);
    if (series != NULL && series->bookable.has_check_in && is_in_time(app) &&
        !app->link.is_refused && !clerk_is_in(&app->visit.staff.clerk)) {
        struct intent intent = {.kind = OP_CHECK_IN};
        str_copy(intent.move.ticket, sizeof intent.move.ticket, lookup->ticket.number);
        str_copy(intent.move.token, sizeof intent.move.token, lookup->ticket.token);
        app_send(app, &intent, effects);
    }
}

static const char *next_words(const struct canvas *canvas, const struct series *series)
{
    const struct lookup_ticket *ticket = ticket_of(canvas->app);
    return series->is_collected ? T(canvas, MSG_ARRIVE_COLLECTED)
           : ticket->turn_at > canvas->app->setup.now
               ? TF(canvas, MSG_ARRIVE_TURN, text_clock(canvas->arena, ticket->turn_at))
               : NULL;
}

/* On its day, before anybody is let in. */
static bool is_early(const struct app *app, const struct series *series)
{
    const struct lookup_ticket *ticket = ticket_of(app);
    return series != NULL && series->bookable.has_check_in &&
           !clerk_is_in(&app->visit.staff.clerk) &&
           str_equal(ticket->state, booking_state_word(BOOKING_BOOKED)) &&
           day_of_instant(ticket->starts_at) == day_of_instant(app->setup.now) &&
           app->setup.now < booking_check_in_opens(ticket->starts_at);
}

bool arrive_put(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct lookup_ticket *ticket = ticket_of(app);
    const struct submission *submission = &app->visit.submission;
    const struct series *series = series_of(app);
    bool was_sent = submission->intent.kind == OP_CHECK_IN &&
                    submission->state == SUBMISSION_ANSWERED && submission->answer.status == OK &&
                    str_equal(submission->intent.move.ticket, ticket->number);
    bool is_in = str_equal(ticket->state, booking_state_word(BOOKING_CHECKED_IN));
    if (series != NULL && is_in && ticket->ends_at > app->setup.now &&
        !lookup_has_event(ticket, OP_COLLECT) && !clerk_is_in(&app->visit.staff.clerk)) {
        const char *parts[3] = {T(canvas, MSG_ARRIVE_HERE)};
        size_t n = 1;
        if (series->bookable.capacity > 1) {
            parts[n++] = TF(canvas, MSG_SESSION_PARTY_COUNT, TN(canvas, ticket->seats));
        }
        struct text where = catalogue_session_where(app->setup.catalogue, series, ticket->session);
        if (!series->is_confidential && !text_is_empty(where)) {
            parts[n++] = canvas_text(canvas, where);
        }
        column_banner(column, &(struct banner){TONE_GOOD, "check",
                                               text_join(canvas->arena, canvas->lang, parts, n),
                                               next_words(canvas, series)});
    } else if (is_early(app, series)) {
        column_banner(column,
                      &(struct banner){
                          TONE_BLUE, "clock",
                          TF(canvas, MSG_ARRIVE_EARLY,
                             text_clock(canvas->arena, booking_check_in_opens(ticket->starts_at))),
                          NULL});
    } else if (was_sent && submission->answer.verdict.code == VERDICT_REFUSED &&
               str_equal(ticket->state, booking_state_word(BOOKING_MISSED))) {
        column_banner(column, &(struct banner){TONE_YELLOW, "clock", T(canvas, MSG_ARRIVE_LATE),
                                               T(canvas, MSG_ARRIVE_LATE_LINE)});
    }
    return was_sent;
}
