/* Looks up which actions (moves) are allowed on the booking that is shown. */
#include "kiosk/screens/booking/sessions.h"

#include "base/str.h"
#include "core/domain/booking_status.h"

struct ticket_reading holder_read(const struct app *app)
{
    const struct lookup *lookup = &app->visit.lookup;
    const struct lookup_ticket *ticket = &lookup->ticket;
    struct ticket_reading reading = {
        .view = ticket->view,
        .catalogue = app->setup.catalogue,
        .series = catalogue_find_bookable(app->setup.catalogue, ticket->view.programme),
        .is_pending = ticket->is_pending,
        .may_move = lookup->state == LOOKUP_FOUND && !ticket->needs_code,
        .way = WAY_KIOSK,
        .is_by_staff = app_is_helped(app),
        /* Assume that a missed booking's place is still free. Only the hub can know, so it
         * decides. */
        .has_room = booking_status_of(ticket->state) == BOOKING_STATUS_MISSED,
        .dates = lookup->dates,
        .dates_n = (size_t)lookup->dates_n,
        .now = app->setup.now};
    reading.view.is_request = ticket->kind == TICKET_REQUEST;
    str_copy(reading.view.state, sizeof reading.view.state, ticket->state);
    return reading;
}

static bool can_send(const struct app *app, enum holder_move move)
{
    bool is_online = app->link.state != LINK_OFFLINE && !app->link.is_refused;
    switch (move) {
    case HOLDER_CHANGE_TURN:
    case HOLDER_CHANGE_DATE:
    case HOLDER_CHANGE_PARTY:
        return is_online;
    case HOLDER_RENAME:
    case HOLDER_RENAME_CHILDREN:
        return is_online && app->visit.lookup.slip_token[0] != '\0';
    case HOLDER_ARRIVE:
        return !app->setup.has_lost_time;
    default:
        return true;
    }
}

bool holder_may(const struct app *app, enum holder_move move)
{
    struct ticket_reading reading = holder_read(app);
    return ticket_offers(&reading, move) && can_send(app, move);
}
