/* Decides what a visitor may do with a ticket that was found without the code on its slip
 * (core/staff/bare_number.h). */
#include "kiosk/app/lookup_bare.h"

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/wipe.h"
#include "core/domain/number.h"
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

bool lookup_has_old_code(const struct app *app)
{
    const struct lookup *lookup = &app->visit.lookup;
    uint32_t code = 0;
    return lookup->code_issued_at != 0 && number_parse_short(lookup->slip_code, &code) &&
           code == number_short(lookup->slip);
}

/* Returns whether the visitor may check in for the looked-up ticket. The non-secret short code on a
 * release 0.8 slip suffices only for an ordinary booking, which is the only kind of ticket whose
 * details that code reveals. */
bool lookup_may_check_in(const struct app *app)
{
    const struct lookup *lookup = &app->visit.lookup;
    return lookup->state == LOOKUP_FOUND &&
           (!lookup->ticket.needs_code ||
            (lookup_has_old_code(app) && !lookup->ticket.is_state_only));
}

struct number_claim lookup_find_claim(const struct app *app)
{
    const struct lookup *lookup = &app->visit.lookup;
    if (lookup->code_issued_at != 0) {
        return (struct number_claim){lookup_has_old_code(app) ? NUMBER_WITH_OLD_CODE
                                                              : NUMBER_WITH_CODE,
                                     lookup->code_issued_at};
    }
    for (int i = 0; i < lookup->own.dates_n; i++) {
        if (str_equal(lookup->own.dates[i].lead, lookup->slip)) {
            return (struct number_claim){.proof = NUMBER_WITH_PHONE};
        }
    }
    return (struct number_claim){.proof = NUMBER_ALONE};
}

void lookup_prove(const struct app *app, struct intent *intent)
{
    const struct lookup *lookup = &app->visit.lookup;
    if (!bare_number_is_holders_move(intent->kind) || intent->is_signed || intent->is_whole ||
        intent->move.token[0] != '\0' || intent->move.claim.proof != NUMBER_UNSTATED) {
        return;
    }
    if (lookup_has_code(app)) {
        (void)str_copy(intent->move.token, sizeof intent->move.token, lookup->slip_token);
        (void)str_copy(intent->move.of, sizeof intent->move.of, lookup->slip);
    } else {
        intent->move.claim = lookup_find_claim(app);
    }
}

static struct number_rights find_rights(const struct app *app, const json_t *answer)
{
    struct number_claim claim = lookup_find_claim(app);
    struct number_rights rights = {.shows_details = lookup_has_code(app)};
    if (answer != nullptr) {
        /* Do not rely on the hub's `may_move` alone. After a slip is scanned, the hub allows
         * changes to all the bookings on that slip for a while, even for the next visitor. */
        rights.shows_details = json_is_true(json_object_get(answer, "details"));
        rights.may_move = json_is_true(json_object_get(answer, "may_move")) &&
                          (claim.proof > NUMBER_WITH_OLD_CODE || lookup_staff(app)[0] != '\0');
    } else if (!lookup_has_code(app)) {
        (void)bare_number_find_rights(app->setup.store, app->visit.lookup.ticket.number,
                                      lookup_staff(app), claim, &rights);
    }
    rights.may_move |= lookup_has_code(app);
    return rights;
}

static void keep_state_only(struct lookup_ticket *ticket)
{
    struct lookup_ticket all = *ticket;
    SCOPED_WIPE(all);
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
