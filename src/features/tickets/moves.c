/* Decides which actions (moves) a ticket's holder is offered, and how they are worded. */
#include "base/str.h"
#include "core/content/catalogue/alternatives.h"
#include "core/content/catalogue/own_time.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/booking_status.h"
#include "core/domain/rebook.h"
#include "core/domain/turn.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/correcting.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/tickets.h"
#include "core/staff/complaint.h"
#include "features/requests/additions.h"
#include "features/tickets/description.h"

/* ---- bookings ---- */

static enum booking_status status_of(const struct ticket_reading *reading)
{
    return booking_status_of(reading->view.state);
}

static struct booking_move_facts facts_of(const struct ticket_reading *reading, bool has_room)
{
    const struct ticket_view *view = &reading->view;
    struct booking_move_facts facts =
        booking_guest_facts(view->state, has_room, view->starts_at, view->ends_at);
    facts.is_offered = view->is_offered;
    facts.answer_by = view->answer_by;
    return facts;
}

static bool is_for_children(const struct ticket_reading *reading)
{
    return reading->series != nullptr && reading->series->is_collected;
}

static bool may_cancel(const struct ticket_reading *reading)
{
    struct booking_move_facts facts = facts_of(reading, false);
    instant comes_at = own_time_find(reading->catalogue, BOOKED_TIME(&reading->view)).comes_at;
    return booking_may_leave(facts.state, is_for_children(reading),
                             comes_at > facts.starts_at ? comes_at : facts.starts_at,
                             reading->now) ||
           booking_judge_cancel(&facts, reading->now).code == VERDICT_ACCEPTED;
}

static bool may_accept(const struct ticket_reading *reading)
{
    struct booking_move_facts facts = facts_of(reading, false);
    return booking_judge_accept(&facts, reading->now).code == VERDICT_ACCEPTED;
}

static bool may_arrive(const struct ticket_reading *reading)
{
    struct booking_move_facts facts = facts_of(reading, reading->has_room);
    return booking_judge_check_in(&facts, reading->now).code == VERDICT_ACCEPTED;
}

/* Returns the booking's programme as it applies on the booked date, or NULL if the booking cannot
 * be changed. */
static const struct series *find_changeable(const struct ticket_reading *reading)
{
    const struct ticket_view *view = &reading->view;
    const struct series *series = reading->catalogue != nullptr
                                      ? catalogue_find_bookable(reading->catalogue, view->programme)
                                      : nullptr;
    struct booking_move_facts facts = facts_of(reading, false);
    facts.state = status_of(reading) == BOOKING_STATUS_CALLED_OFF ? BOOKING_BOOKED : facts.state;
    return series != nullptr && booking_judge_cancel(&facts, reading->now).code == VERDICT_ACCEPTED
               ? timetable_series_of(reading->catalogue, series, view->session)
               : nullptr;
}

/* Like find_changeable, for a change that keeps the booking's length. Also returns NULL for a room
 * booking that spans several slots, or on a phone, where rooms cannot be booked. */
static const struct series *find_movable(const struct ticket_reading *reading)
{
    const struct series *series = find_changeable(reading);
    bool is_fixed = series != nullptr && series->is_room &&
                    (reading->way == WAY_PHONE ||
                     reading->view.ends_at - reading->view.starts_at > series->bookable.slot_s);
    return is_fixed ? nullptr : series;
}

static bool takes_bookings(const struct ticket_reading *reading, const struct bookable *bookable,
                           instant starts_at)
{
    struct booking_facts facts = {.by_staff = reading->is_by_staff};
    booking_facts_of_session(bookable, starts_at, starts_at, &facts);
    return facts.opens_at <= reading->now && reading->now < booking_find_deadline(&facts);
}

static bool is_on_slip(const struct ticket_reading *reading, instant starts_at)
{
    for (size_t i = 0; i < reading->dates_n; i++) {
        const struct slip_date *date = &reading->dates[i];
        if (date->starts_at == starts_at && !str_equal(date->ticket, reading->view.ticket) &&
            booking_is_current(booking_status_of(date->state))) {
            return true;
        }
    }
    return false;
}

static bool has_other_date(const struct ticket_reading *reading, const struct series *series)
{
    day_number today = day_of_instant(reading->now);
    struct session_walk walk =
        timetable_walk(reading->catalogue, series, today, today + series->bookable.opens_days);
    while (timetable_next(&walk)) {
        const struct session_plan *plan = &walk.plan;
        const struct booking_facts to = {.by_staff = reading->is_by_staff,
                                         .starts_at = plan->starts_at,
                                         .ends_at = plan->ends_at};
        char id[CONTENT_ID_SIZE];
        session_id_make(series->id, walk.ref.day, walk.ref.start_s, id);
        if (!plan->is_withdrawn && plan->series->bookable.capacity > 0 &&
            !str_equal(id, reading->view.session) && !is_on_slip(reading, plan->starts_at) &&
            (rebook_joins_late(&to, series->is_room, reading->now) ||
             takes_bookings(reading, &plan->series->bookable, plan->starts_at))) {
            return true;
        }
    }
    return false;
}

static bool may_change_date(const struct ticket_reading *reading)
{
    const struct catalogue *catalogue = reading->catalogue;
    const char *own = reading->view.programme;
    if (find_movable(reading) == nullptr) {
        return false;
    }
    bool has_date = has_other_date(reading, catalogue_find_bookable(catalogue, own));
    for (size_t i = 0; !has_date && i < catalogue->series_len; i++) {
        has_date = alternatives_allow_move(catalogue, own, catalogue->series[i].id) &&
                   has_other_date(reading, &catalogue->series[i]);
    }
    return has_date;
}

static bool may_change_turn(const struct ticket_reading *reading)
{
    const struct ticket_view *view = &reading->view;
    const struct series *series = find_movable(reading);
    struct turns turns;
    if (series == nullptr || !booking_has_place(status_of(reading))) {
        return false;
    }
    turns_begin(&turns, &series->bookable, (int32_t)(view->ends_at - view->starts_at));
    for (int32_t turn = 0; turn < turns.n; turn++) {
        instant at = view->starts_at + (instant)turn * turns.turn_s;
        if (at >= reading->now && at != view->turn_at) {
            return true;
        }
    }
    return false;
}

static bool may_change_hours(const struct ticket_reading *reading)
{
    const struct series *series = find_changeable(reading);
    return series != nullptr && series->is_room;
}

/* Returns whether the holder may change the number of people. Reducing it is always possible, and
 * increasing it only until the booking deadline. */
static bool may_change_party(const struct ticket_reading *reading)
{
    const struct series *series = find_movable(reading);
    if (series == nullptr || status_of(reading) == BOOKING_STATUS_CALLED_OFF) {
        return false;
    }
    return reading->view.seats > 1 ||
           (series->bookable.party_max > 1 && series->bookable.capacity > 1 &&
            takes_bookings(reading, &series->bookable, reading->view.starts_at));
}

bool ticket_is_ahead(const struct ticket_reading *reading)
{
    bool is = reading->view.ends_at > reading->now && booking_is_current(status_of(reading));
    for (size_t i = 0; i < reading->dates_n; i++) {
        const struct slip_date *date = &reading->dates[i];
        is |= date->ends_at > reading->now && booking_is_current(booking_status_of(date->state));
    }
    return is;
}

int32_t ticket_count_children(const struct ticket_reading *reading)
{
    int32_t most = reading->view.seats;
    for (size_t i = 0; i < reading->dates_n; i++) {
        const struct slip_date *date = &reading->dates[i];
        if (date->seats > most && booking_is_current(booking_status_of(date->state))) {
            most = date->seats;
        }
    }
    return most;
}

/* Returns whether the booking's names and form answers may be corrected. The holder can do so only
 * if the booking has a phone number, which proves identity, and is not over. Staff at the desk may
 * correct at any time. */
static bool may_correct(const struct ticket_reading *reading)
{
    return reading->way == WAY_DESK || (reading->view.has_phone && ticket_is_ahead(reading));
}

/* Returns whether the booker's name may be changed. For a children's event it cannot be changed
 * from a phone, because the booker is allowed to collect the children. */
static bool may_rename(const struct ticket_reading *reading)
{
    return reading->series != nullptr && reading->series->contact.name != NAME_NONE &&
           may_correct(reading) && !(reading->way == WAY_PHONE && is_for_children(reading));
}

static bool may_rename_children(const struct ticket_reading *reading)
{
    return is_for_children(reading) && may_correct(reading);
}

static bool may_name_child(const struct ticket_reading *reading)
{
    return may_rename_children(reading) && reading->view.unnamed > 0;
}

static bool may_name_collectors(const struct ticket_reading *reading)
{
    return is_for_children(reading) && ticket_is_ahead(reading);
}

constexpr int KIOSK = 1 << WAY_KIOSK;
constexpr int PHONE = 1 << WAY_PHONE;
constexpr int DESK = 1 << WAY_DESK;

static const struct {
    unsigned ways;
    bool (*is_possible)(const struct ticket_reading *reading);
} booking_moves[HOLDER_MOVE_COUNT] = {
    [HOLDER_CANCEL] = {KIOSK | PHONE | DESK, may_cancel},
    /* Accepting a place from the waiting list is not offered at the desk, where staff record the
     * holder's decision on their list of people to notify. */
    [HOLDER_ACCEPT] = {KIOSK | PHONE, may_accept},
    [HOLDER_CHANGE_DATE] = {KIOSK | PHONE | DESK, may_change_date},
    [HOLDER_CHANGE_TURN] = {KIOSK | PHONE | DESK, may_change_turn},
    /* Changing a room booking's hours is offered only at the desk, because only the hub knows which
     * time slots a booking holds. */
    [HOLDER_CHANGE_HOURS] = {DESK, may_change_hours},
    [HOLDER_CHANGE_PARTY] = {KIOSK | PHONE | DESK, may_change_party},
    [HOLDER_RENAME] = {KIOSK | PHONE | DESK, may_rename},
    [HOLDER_RENAME_CHILDREN] = {KIOSK | PHONE | DESK, may_rename_children},
    /* Adding a child's name is not offered at the desk, whose form asks for the name when the
     * number of people is raised. */
    [HOLDER_NAME_CHILD] = {KIOSK | PHONE, may_name_child},
    /* Naming who may collect a child needs a visit in person, because a link can be forwarded and a
     * caller can be anybody. */
    [HOLDER_NAME_COLLECTORS] = {KIOSK, may_name_collectors},
    /* Checking in is not offered on a phone, which cannot prove that the holder is on site. */
    [HOLDER_ARRIVE] = {KIOSK | DESK, may_arrive},
};

bool ticket_offers(const struct ticket_reading *reading, enum holder_move move)
{
    return !reading->view.is_request && reading->may_move && !reading->is_pending &&
           (booking_moves[move].ways & 1U << reading->way) != 0 &&
           booking_moves[move].is_possible(reading);
}

/* Returns the labels and messages for cancelling a booking. The wording "ask for leave" is only for
 * a holder who has not arrived. Scanning the receipt checks the holder in; the place can still be
 * given up after that, but with different wording. */
static struct ticket_move describe_cancel(const struct ticket_reading *reading)
{
    struct ticket_move move = {ticket_offers(reading, HOLDER_CANCEL), MSG_TICKET_CANCEL,
                               MSG_TICKET_SURE, MSG_TICKET_YES_CANCEL,
                               .done = MSG_TICKET_CANCELLED};
    if (reading->has_dates && status_of(reading) == BOOKING_STATUS_CHECKED_IN) {
        move.label = MSG_CORRECTING_BACK_OUT;
        move.question = MSG_CORRECTING_BACK_OUT_SURE;
    } else if (reading->has_dates) {
        move.label = MSG_DATES_LEAVE_THIS;
        move.question = MSG_DATES_SURE_ONE;
        move.answer = MSG_DATES_DO_LEAVE;
    }
    move.label = may_accept(reading) ? MSG_OFFER_NO : move.label;
    return move;
}

static struct ticket_move describe_for_booking(const struct ticket_reading *reading,
                                               enum op_kind kind)
{
    switch (kind) {
    case OP_ACCEPT:
        return (struct ticket_move){ticket_offers(reading, HOLDER_ACCEPT), MSG_OFFER_YES,
                                    .done = MSG_OFFER_ACCEPTED};
    case OP_CANCEL:
        return describe_cancel(reading);
    default:
        return (struct ticket_move){.done = MSG_COUNT};
    }
}

/* ---- requests ---- */

static struct ticket_move describe_for_request(const struct ticket_view *view, enum op_kind kind)
{
    /* When an outside party has finished the work, the holder rates it while confirming it, so
     * rating is offered whenever confirming is. */
    bool is_with_confirmation = kind == OP_RATE && view->status.passed == PASSED_FINISHED;
    bool is_offered =
        request_offers(&view->status, is_with_confirmation ? OP_CONFIRM : kind, MOVER_VISITOR);
    bool is_disputed = view->status.passed != PASSED_NO ||
                       (view->events_len > 0 &&
                        str_equal(view->events[view->events_len - 1].kind, JOB_EVENT_NOT_MENDED));
    switch (kind) {
    case OP_WITHDRAW:
        return view->status.is_following
                   ? (struct ticket_move){is_offered, MSG_WALL_UNFOLLOW, MSG_WALL_UNFOLLOW_SURE,
                                          MSG_WALL_UNFOLLOW, .done = MSG_WALL_UNFOLLOWED}
                   : (struct ticket_move){is_offered, MSG_TICKET_WITHDRAW, MSG_TICKET_SURE_WITHDRAW,
                                          MSG_TICKET_DO_WITHDRAW, .done = MSG_TICKET_WITHDRAWN};
    case OP_CONFIRM:
        return (struct ticket_move){is_offered, MSG_TICKET_CONFIRM, .done = MSG_TICKET_CONFIRMED};
    case OP_RATE:
        return (struct ticket_move){is_offered, MSG_PHONES_RATE, .done = MSG_TICKET_RATED};
    case OP_REOPEN:
        return (struct ticket_move){is_offered, MSG_TICKET_REOPEN,
                                    .done = is_disputed ? MSG_PASSED_TOLD_NOT_MENDED
                                                        : MSG_PHONES_REOPENED};
    default:
        return (struct ticket_move){.done = MSG_COUNT};
    }
}

static struct ticket_move describe_addition(const struct ticket_reading *reading)
{
    const struct ticket_view *view = &reading->view;
    struct ticket_move move = {reading->audience == READER_SLIP &&
                                   additions_find_objection(&view->status, view->additions) ==
                                       REASON_NONE,
                               MSG_ADDITION_OR_CORRECT, .done = MSG_ADDITION_DONE_IN_FULL};
    /* A phone must not reveal whether a confidential request has a reply. */
    bool shows_replies = !reading->is_kept || ticket_shows_programme(reading);
    for (size_t i = 0; shows_replies && i < view->events_len; i++) {
        int kind = op_kind_parse(view->events[i].kind);
        move.is_main = kind == OP_REPLY || (move.is_main && kind != OP_ADD_WORDS &&
                                            kind != OP_REOPEN && kind != OP_DELAY);
    }
    /* If an outside party has finished, the main action is to confirm the work instead. */
    move.is_main &= view->status.passed != PASSED_FINISHED;
    return move;
}

struct consent_words ticket_word_consent(const struct ticket_reading *reading)
{
    struct consent_facts facts = {CONSENT_REQUEST, .erase_days = reading->view.erase_days};
    if (complaint_is_offered(reading->kind)) {
        facts.subject = CONSENT_COMPLAINT;
    } else if (reading->kind != nullptr && reading->kind->visitors == 1U << VISITOR_RIDER) {
        facts.subject = CONSENT_RIDERS_REQUEST;
    }
    struct consent_words words = consent_word(&facts, reading->lang, reading->arena);
    /* These two sentences are true of every kind of request, so they do not reveal whether the
     * request is confidential. */
    if (facts.erase_days == 0) {
        words.who = text_get(reading->lang, MSG_ADDITION_WHO);
        words.kept = text_get(reading->lang, MSG_ADDITION_KEPT);
    }
    return words;
}

struct ticket_move ticket_describe_move(const struct ticket_reading *reading, enum op_kind kind)
{
    if (!reading->view.is_request) {
        return describe_for_booking(reading, kind);
    }
    struct ticket_move move = kind == OP_ADD_WORDS ? describe_addition(reading)
                                                   : describe_for_request(&reading->view, kind);
    /* Offer no action while an earlier one awaits the hub's verdict, because the ticket's state is
     * then unknown. */
    move.is_offered &= reading->may_move && !reading->is_pending;
    return move;
}
