#include "kiosk/screens/tickets/ticket_card.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/domain/booking_status.h"
#include "core/i18n/msg/riders.h"
#include "features/riders/card_errands.h"

/* Predicts whether the card may list this ticket. The hub makes the real decision
 * (service/staff_api/rider.c), so a wrong guess here reveals nothing. */
static bool can_be_listed(const struct app *app)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct lookup_ticket *ticket = &app->visit.lookup.ticket;
    const struct ticket_view *view = &ticket->view;
    if (ticket->kind == TICKET_REQUEST) {
        const struct request_kind *form = catalogue_find_request(catalogue, view->programme);
        return form != nullptr && view->has_consent && contact_is_asked(&form->contact) &&
               !request_is_discreet(catalogue, form);
    }
    const struct series *series = catalogue_find_bookable(catalogue, view->programme);
    return series != nullptr && view->has_phone && !series->is_confidential &&
           !series->is_collected && app->visit.rider.parts != 0 && view->ends_at > app->setup.now &&
           booking_is_current(booking_status_of(ticket->state));
}

/* Returns whether the card already lists this ticket. It cannot compare ticket numbers: a card's
 * rows have none, because a finder of the card must not learn them. */
static bool is_listed(const struct rider *rider, const struct ticket_view *view)
{
    for (size_t i = 0; i < rider->bookings_n; i++) {
        if (view->session[0] != '\0' && str_equal(rider->bookings[i].session, view->session)) {
            return true;
        }
    }
    for (size_t i = 0; i < rider->reports_n; i++) {
        if (rider->reports[i].at == view->created_at &&
            str_equal(rider->reports[i].programme, view->programme)) {
            return true;
        }
    }
    return false;
}

/* Returns whether to offer adding the ticket to the card. That needs the slip as proof, because a
 * card reveals more than a typed ticket number does. */
static bool is_offered(const struct app *app)
{
    const struct visit *visit = &app->visit;
    return visit->rider.has_card && visit->lookup.state == LOOKUP_FOUND && lookup_has_code(app) &&
           app->link.state != LINK_OFFLINE && !clerk_is_in(&visit->staff.clerk) &&
           can_be_listed(app) && !is_listed(&visit->rider, &visit->lookup.ticket.view);
}

static bool has_failed(const struct submission *sent)
{
    return sent->state == SUBMISSION_ANSWERED && sent->intent.kind == OP_CARD_ADD &&
           (sent->answer.status != OK || sent->answer.verdict.code == VERDICT_REFUSED);
}

void ticket_card_put_row(const struct canvas *canvas, struct column *column)
{
    const struct submission *sent = &canvas->app->visit.submission;
    if (!is_offered(canvas->app)) {
        return;
    }
    const struct row row = {
        .tap = {.id = "ticket.card",
                .action = {ACT_MOVE, OP_CARD_ADD, nullptr},
                .state = sent->state == SUBMISSION_SENT ? TAP_BUSY : TAP_NORMAL,
                .is_submit = true},
        .icon = "scan",
        .title = T(canvas, MSG_CARD_PUT_ON),
        .line = T(canvas, has_failed(sent) ? MSG_CARD_PUT_ON_FAILED : MSG_CARD_PUT_ON_LINE),
        .end = ROW_CHEVRON};
    column_rows(column, &row, 1);
}

bool ticket_card_act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind != ACT_MOVE || action->arg != OP_CARD_ADD) {
        return false;
    }
    if (is_offered(app)) {
        struct intent intent = {.kind = OP_CARD_ADD, .is_whole = true};
        (void)snprintf(intent.whole.body, sizeof intent.whole.body, "{\"card\":\"%s\"}",
                       app->visit.rider.card);
        (void)snprintf(intent.person.json, sizeof intent.person.json,
                       "{\"" CARD_LINKS "\":{\"%s\":%" PRId64 "}}", app->visit.lookup.slip,
                       app->setup.now);
        app_send(app, &intent, effects);
    }
    return true;
}
