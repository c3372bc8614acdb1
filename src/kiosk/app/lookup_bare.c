/* A ticket that was found without the code on its slip (core/staff/bare_number.h). */
#include <jansson.h>

#include "base/str.h"
#include "base/wipe.h"
#include "core/staff/bare_number.h"
#include "kiosk/app/screen.h"

bool lookup_has_code(const struct app *app)
{
    return app->visit.lookup.slip_token[0] != '\0';
}

const char *lookup_staff(const struct app *app)
{
    const struct clerk *clerk = &app->visit.staff.clerk;
    return clerk_is_in(clerk) ? clerk->member.id : "";
}

static struct number_rights find_rights(const struct app *app, const json_t *answer)
{
    struct number_rights rights = {.shows_details =
                                       json_is_true(json_object_get(answer, "details")),
                                   .may_move = json_is_true(json_object_get(answer, "may_move"))};
    if (answer != NULL) {
        return rights;
    }
    if (lookup_has_code(app)) {
        return (struct number_rights){.shows_details = true, .may_move = true};
    }
    (void)bare_number_find_rights(app->setup.store, app->visit.lookup.ticket.number,
                                  lookup_staff(app), &rights);
    return rights;
}

static void keep_state_only(struct lookup_ticket *ticket)
{
    struct lookup_ticket all = *ticket;
    *ticket = (struct lookup_ticket){.kind = all.kind,
                                     .view.created_at = all.view.created_at,
                                     .view.rating = all.view.rating,
                                     .view.status = all.view.status,
                                     .is_pending = all.is_pending,
                                     .is_taken_back = all.is_taken_back,

                                     .is_untold = all.is_untold,
                                     .is_unreached = all.is_unreached,
                                     .is_latest = all.is_latest};
    (void)str_copy(ticket->number, sizeof ticket->number, all.number);
    (void)str_copy(ticket->token, sizeof ticket->token, all.token);
    (void)str_copy(ticket->state, sizeof ticket->state, all.state);
    wipe_memory(&all, sizeof all);
}

void lookup_restrict(struct app *app, const json_t *answer)
{
    struct lookup *lookup = &app->visit.lookup;
    struct number_rights rights = find_rights(app, answer);
    if (!rights.shows_details) {
        keep_state_only(&lookup->ticket);
        lookup->dates_n = 0;
    }
    lookup->ticket.is_state_only = !rights.shows_details;
    lookup->ticket.needs_code = !rights.may_move;
}
