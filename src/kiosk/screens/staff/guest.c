/* Somebody who has booked or asked for something, as staff see them in lists and on their ticket's
 * page, which staff open in the holder's stead. */
#include "kiosk/screens/staff/work.h"

#include <stdio.h>

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/domain/number.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/msg/visits.h"
#include "features/booking/slip_dates.h"
#include "features/contacts/contact.h"
#include "features/corrections/correction.h"
#include "features/corrections/void_slip.h"
#include "features/riders/card_link.h"
#include "kiosk/layout/who_came.h"

const char *work_guest_name(const struct canvas *canvas, const struct clerk_guest *guest)
{
    char *number = arena_alloc(canvas->arena, NUMBER_SHOWN_SIZE);
    /* A parent who books for children need not leave a name. The booking then goes by theirs. */
    const char *name = guest->name[0] != '\0' ? guest->name : guest->children;
    /* Whether they left a name is not known here, or nothing else tells them from the next one. */
    if (!guest->is_known || (name[0] == '\0' && guest->phone_end[0] == '\0')) {
        number_show(slip_dates_find_number(canvas->app->setup.store, guest->ticket, canvas->arena),
                    number);
        return TF(canvas, MSG_STAFF_SLIP_NUMBER, number);
    }
    name = name[0] != '\0' ? arena_strdup(canvas->arena, name) : T(canvas, MSG_STAFF_NO_NAME);
    return guest->phone_end[0] != '\0'
               ? arena_printf(canvas->arena, "%s · %s", name,
                              TF(canvas, MSG_STAFF_PHONE_END, guest->phone_end))
               : name;
}

const char *work_why_not_in(const struct canvas *canvas, const struct clerk_guest *guest)
{
    const struct app *app = canvas->app;
    struct booking_move_facts facts =
        booking_guest_facts(guest->state, guest->has_room, guest->starts_at, guest->ends_at);
    facts.has_clock = !app->setup.has_lost_time;
    struct verdict verdict = booking_judge_check_in(&facts, app->setup.now);
    if (verdict.code != VERDICT_REFUSED) {
        return NULL;
    }
    bool is_today = day_of_instant(verdict.until) == day_of_instant(app->setup.now);
    enum booking_status status =
        booking_status_at(guest->state, false, guest->ends_at, app->setup.now);
    return verdict.reason == REASON_NOT_OPEN
               ? TF(canvas, MSG_STAFF_IN_FROM,
                    is_today
                        ? text_clock(canvas->arena, verdict.until)
                        : text_moment(canvas->arena, canvas->lang, verdict.until, app->setup.now))
               : booking_say_to_staff(canvas->lang, status);
}

/* ---- on the ticket's page ---- */

/* As the page itself has it: the answer about the guest may be older. */
static struct clerk_guest guest_shown(const struct app *app)
{
    const struct lookup *lookup = &app->visit.lookup;
    struct clerk_guest guest = app->visit.staff.clerk.guest;
    if (lookup->state == LOOKUP_FOUND) {
        guest.starts_at = lookup->ticket.view.starts_at;
        guest.ends_at = lookup->ticket.view.ends_at;
        str_copy(guest.state, sizeof guest.state, lookup->ticket.state);
        if (!str_equal(guest.ticket, lookup->ticket.number) || guest.party.seats == 0) {
            guest.party = lookup->ticket.attendance;
        }
        guest.party.came = lookup->ticket.attendance.came;
        guest.party.which = lookup->ticket.attendance.which;
    }
    return guest;
}

/* Of a slip from elsewhere nothing more is known without a network: the hub decides. */
static bool may_arrive(const struct canvas *canvas)
{
    const struct lookup *lookup = &canvas->app->visit.lookup;
    struct clerk_guest guest = guest_shown(canvas->app);
    if (lookup->ticket.kind != TICKET_BOOKING || lookup->ticket.is_pending) {
        return false;
    }
    return lookup->state == LOOKUP_PROVEN_ONLY ||
           (lookup->state == LOOKUP_FOUND && !work_why_not_in(canvas, &guest));
}

static void put_party(const struct canvas *canvas, struct column *column,
                      const struct clerk_guest *guest)
{
    bool is_in = booking_status_of(guest->state) == BOOKING_STATUS_CHECKED_IN;
    if (is_in || may_arrive(canvas)) {
        who_came_put_answers(canvas, column, &guest->party, true,
                             canvas->app->visit.staff.is_moving);
    }
}

/* `party` is the value of a party_answer, or 0. */
static void check_in(struct app *app, int64_t party, struct effects *effects)
{
    struct intent intent = {.kind = OP_CHECK_IN, .is_signed = true, .work.party = party};
    str_copy(intent.work.ticket, sizeof intent.work.ticket, app->visit.lookup.ticket.number);
    str_copy(intent.work.by, sizeof intent.work.by, app->visit.staff.clerk.member.id);
    staff_submit(app, &intent, effects);
}

const char *work_say_children(const struct canvas *canvas, const struct clerk_guest *guest)
{
    const char *names = guest->name[0] != '\0' && guest->children[0] != '\0'
                            ? arena_strdup(canvas->arena, guest->children)
                            : NULL;
    const char *came = booking_status_of(guest->state) == BOOKING_STATUS_CHECKED_IN
                           ? party_describe(&guest->party, canvas->lang, canvas->arena)
                           : NULL;
    const char *words = came != NULL ? came : names;
    if (names != NULL && came != NULL && party_is_unconfirmed(&guest->party)) {
        words = arena_printf(canvas->arena, "%s · %s", names, came);
    }
    if (guest->former[0] == '\0') {
        return words;
    }
    const char *former = TF(canvas, MSG_RENAME_FORMER, guest->former);
    return words != NULL ? arena_printf(canvas->arena, "%s · %s", words, former) : former;
}

/* The `arg` of an ACT_LEDGER. */
enum { TO_UNDO, TO_VOID, TO_CARD };

static struct row print_row(const struct canvas *canvas)
{
    bool is_busy = canvas->app->visit.staff.clerk.asked == CLERK_ASKED_SLIP;
    return (struct row){.tap = {.id = "print.again",
                                .action = {.kind = ACT_REPRINT},
                                .state = is_busy ? TAP_BUSY : TAP_NORMAL},
                        .icon = "print",
                        .title = T(canvas, MSG_STAFF_PRINT_AGAIN),
                        .end = ROW_CHEVRON};
}

/* Makes the row lead to the ticket's contact details. */
static void lead_to_contact(struct row *row)
{
    row->tap.id = "guest.contact";
    row->tap.action.kind = ACT_NAME;
    row->end = ROW_CHEVRON;
}

/* Offline, the kiosk knows this only of its own walk-ins. */
static bool lacks_contact(const struct app *app, const struct clerk_guest *guest)
{
    const char *ticket = app->visit.lookup.ticket.number;
    return guest->is_known && str_equal(guest->ticket, ticket)
               ? guest->lacks_contact || guest->may_add_contact
               : contact_is_missing(app->setup.store, ticket);
}

/* They are signed in, and nobody has signed them out. */
static bool may_collect(const struct app *app)
{
    const struct staff_state *staff = &app->visit.staff;
    const struct lookup_ticket *ticket = &app->visit.lookup.ticket;
    const struct series *series =
        catalogue_find_series(app->setup.catalogue, ticket->view.programme);
    bool is_told = str_equal(staff->clerk.guest.ticket, ticket->number);
    bool is_done = staff->has_moved && staff->move.kind == OP_COLLECT && staff->status == OK &&
                   staff->verdict.code != VERDICT_REFUSED;
    return series != NULL && series->is_collected &&
           booking_status_of(ticket->state) == BOOKING_STATUS_CHECKED_IN && !is_done &&
           !(is_told && staff->clerk.guest.is_out) && !lookup_has_event(ticket, OP_COLLECT);
}

static void put_collectors(const struct canvas *canvas, struct column *column)
{
    const struct staff_state *staff = &canvas->app->visit.staff;
    const struct clerk *clerk = &staff->clerk;
    bool is_known = str_equal(clerk->guest.ticket, canvas->app->visit.lookup.ticket.number) &&
                    clerk->guest.is_known;
    struct button *buttons = arena_array(canvas->arena, NAMED_MAX + 1, sizeof *buttons);
    struct row rows[NAMED_MAX + 1];
    int n = is_known ? clerk->named_n + 1 : 1;
    for (int i = 0; i < n; i++) {
        buttons[i] = (struct button){.tap = {.id = arena_printf(canvas->arena, "collect.%d", i),
                                             .action = {ACT_COLLECT, i, NULL},
                                             .state = staff->is_moving ? TAP_BUSY : TAP_NORMAL},
                                     .label = T(canvas, MSG_NAMED_COLLECTS),
                                     .size = BUTTON_INLINE};
        rows[i] = (struct row){
            .tap = {.secrecy = SECRECY_ALL},
            .icon = "user",
            .title = i > 0 ? clerk->named[i - 1].name
                           : T(canvas, is_known ? MSG_NAMED_BOOKER : MSG_NAMED_BEARER),
            .line = i > 0                                    ? NULL
                    : is_known && clerk->guest.lacks_contact ? T(canvas, MSG_DETAILS_MISSING)
                    : is_known ? TF(canvas, MSG_STAFF_PHONE_END, clerk->guest.phone_end)
                               : T(canvas, MSG_NAMED_UNKNOWN),
            .button = &buttons[i]};
    }
    column_titled_rows(column, T(canvas, MSG_NAMED_WHO), rows, (size_t)n);
    column_banner(column,
                  &(struct banner){TONE_YELLOW, "shield",
                                   T(canvas, is_known ? MSG_NAMED_ONLY : MSG_NAMED_UNSURE), NULL});
}

static void collect(struct app *app, int64_t who, struct effects *effects)
{
    const struct clerk *clerk = &app->visit.staff.clerk;
    struct intent intent = {.kind = OP_COLLECT, .is_signed = true};
    str_copy(intent.work.ticket, sizeof intent.work.ticket, app->visit.lookup.ticket.number);
    str_copy(intent.work.by, sizeof intent.work.by, clerk->member.id);
    str_copy(intent.work.op, sizeof intent.work.op,
             who > 0 ? clerk->named[(who - 1) % NAMED_MAX].op : "");
    staff_submit(app, &intent, effects);
}

static bool may_go_on_card(const struct app *app)
{
    const struct series *series =
        catalogue_find_bookable(app->setup.catalogue, app->visit.lookup.ticket.view.programme);
    return app->link.state != LINK_OFFLINE && (series == NULL || !series->is_collected);
}

void work_put_guest(const struct canvas *canvas, struct column *column, bool has_slip)
{
    const struct clerk *clerk = &canvas->app->visit.staff.clerk;
    const struct lookup *lookup = &canvas->app->visit.lookup;
    struct clerk_guest guest = guest_shown(canvas->app);
    struct row *rows = arena_array(canvas->arena, 6, sizeof *rows);
    size_t n = 0;
    if (!clerk_is_in(clerk)) {
        return;
    }
    work_put_news(canvas, column);
    if (str_equal(guest.ticket, lookup->ticket.number) && guest.is_known) {
        bool is_awaited = lookup->ticket.kind == TICKET_BOOKING &&
                          booking_status_of(guest.state) == BOOKING_STATUS_BOOKED;
        const char *why = is_awaited ? work_why_not_in(canvas, &guest) : NULL;
        rows[n] = (struct row){.tap = {.secrecy = SECRECY_ALL},
                               .icon = "user",
                               .title = work_guest_name(canvas, &guest),
                               .line = work_say_children(canvas, &guest)};
        if (why) {
            rows[n].tag = (struct tag){.label = why, .icon = "clock", .tone = TONE_GREY};
        }
        if (guest.phone_end[0] != '\0') {
            lead_to_contact(&rows[n]);
        }
        n++;
    }
    if (lacks_contact(canvas->app, &guest)) {
        /* Once the hub has the booking, the desk may have added them. */
        bool is_sure = guest.is_known || lookup->ticket.is_pending;
        rows[n] = (struct row){.icon = "phone",
                               .title = T(canvas, is_sure ? MSG_DETAILS_ADD : MSG_DETAILS_TITLE)};
        lead_to_contact(&rows[n++]);
    }
    if (has_slip) {
        rows[n++] = print_row(canvas);
        rows[n++] = (struct row){.tap = {.id = "guest.void", .action = {ACT_LEDGER, TO_VOID, NULL}},
                                 .icon = "close",
                                 .title = T(canvas, MSG_VOID_SLIP_LINK),
                                 .end = ROW_CHEVRON};
    }
    if (booking_status_of(guest.state) == BOOKING_STATUS_CHECKED_IN && !may_collect(canvas->app) &&
        !lookup_has_event(&lookup->ticket, OP_COLLECT)) {
        rows[n++] = (struct row){.tap = {.id = "guest.undo", .action = {ACT_LEDGER, TO_UNDO, NULL}},
                                 .icon = "undo",
                                 .title = T(canvas, MSG_CORRECTION_LINK),
                                 .end = ROW_CHEVRON};
    }
    if (has_slip && may_go_on_card(canvas->app)) {
        rows[n++] = (struct row){.tap = {.id = "guest.card", .action = {ACT_LEDGER, TO_CARD, NULL}},
                                 .icon = "scan",
                                 .title = T(canvas, MSG_CARD_LINK_TITLE),
                                 .end = ROW_CHEVRON};
    }
    if (n > 0) {
        column_rows(column, rows, n);
    }
    if (may_collect(canvas->app)) {
        put_collectors(canvas, column);
    }
    put_party(canvas, column, &guest);
}

size_t work_ticket_button(const struct canvas *canvas, struct button *out)
{
    const struct staff_state *staff = &canvas->app->visit.staff;
    struct clerk_guest guest = guest_shown(canvas->app);
    bool is_asked = canvas->app->visit.lookup.state == LOOKUP_FOUND && party_is_asked(&guest.party);
    if (!clerk_is_in(&staff->clerk) || !may_arrive(canvas) || is_asked) {
        return 0;
    }
    *out = (struct button){.tap = {.id = "guest.here",
                                   .action = {.kind = ACT_ARRIVED},
                                   .state = staff->is_moving ? TAP_BUSY : TAP_NORMAL},
                           .label = T(canvas, MSG_STAFF_ARRIVED),
                           .icon = "check",
                           .kind = BUTTON_FILLED};
    return 1;
}

/* The token comes from who may sign it (service/staff_api/token.h); then it is printed. */
static void print_again(struct app *app, struct effects *effects)
{
    const struct lookup_ticket *ticket = &app->visit.lookup.ticket;
    if (ticket->token[0] != '\0' || app->visit.lookup.slip_token[0] != '\0') {
        submission_renew_slip(app, effects);
    } else {
        staff_ask(app, CLERK_ASKED_SLIP, ticket->number, "", effects);
    }
}

bool work_ticket_act(struct app *app, const struct action *action, struct effects *effects)
{
    if (!clerk_is_in(&app->visit.staff.clerk)) {
        return false;
    }
    switch ((enum action_kind)action->kind) {
    case ACT_ARRIVED:
        check_in(app, action->arg, effects);
        return true;
    case ACT_COLLECT:
        collect(app, action->arg, effects);
        return true;
    case ACT_NAME:
        staff_edit_contact(app, app->visit.lookup.ticket.number, effects);
        return true;
    case ACT_LEDGER: {
        char path[sizeof CORRECTION_CHECK_IN_PATH + TICKET_SIZE];
        (void)snprintf(path, sizeof path, "%s%s",
                       action->arg == TO_VOID   ? VOID_SLIP_PATH
                       : action->arg == TO_CARD ? CARD_LINK_PATH
                                                : CORRECTION_CHECK_IN_PATH,
                       app->visit.lookup.ticket.number);
        staff_turn_to(app, path, effects);
        return true;
    }
    case ACT_REPRINT:
        print_again(app, effects);
        return true;
    case ACT_BACK:
        app_back(app);
        app->visit.staff.has_moved = false;
        staff_follow(app, effects);
        return true;
    default:
        return false;
    }
}
