/* Checking in: by a slip, by staff, or by a scan that an offline kiosk could only record. */
#include "base/scope.h"
#include "base/str.h"
#include "core/domain/turn.h"
#include "core/staff/right.h"
#include "core/store/records/retired.h"
#include "features/booking/attendance.h"
#include "features/booking/check_in_undo.h"
#include "features/booking/collect.h"
#include "features/booking/free_places.h"
#include "features/booking/places.h"

/* A visitor who scans at an offline kiosk in order to cancel does so within this time. */
constexpr int SCAN_TO_CANCEL_S = 10 * MINUTE_S;

/* Returns whether the kiosk has only recorded a check-in scan without deciding it, because it knew
 * only the slip or had an old copy of the booking. It has then promised the visitor nothing. */
static bool is_unsettled(const struct application *a)
{
    return row_int(a->body.json, "slip") != 0;
}

static bool is_by_staff(const struct application *a)
{
    return a->body.by[0] != '\0' && (a->context->by_staff || !is_hub(a->store));
}

static const struct series *find_series(struct store *store, const char *session,
                                        struct arena *arena)
{
    struct session_ref ref;
    return session_id_parse(session, &ref) ? retired_find_bookable(store, ref.bookable, arena)
                                           : nullptr;
}

/* Returns whether scanning the slip at this kiosk, with no explicit check-in, counts as the
 * holder's arrival. It must be a kiosk of the event's station. For a children's event it counts
 * only if the event has a check-in, so that the slip tells parents to scan. */
static bool is_expected_there(struct application *a, const struct booking_row *row)
{
    SCOPED_ARENA arena = {};
    char station[KIOSK_ID_SIZE];
    const struct series *series = find_series(a->store, row->session, &arena);
    return series != nullptr && (series->bookable.has_check_in || !series->is_collected) &&
           station_of_op(a, station) && catalogue_is_for(series->station, station);
}

/* Returns whether the holder scanned the slip before the offer of a place from the waiting list
 * lapsed, and the scan reached the hub only afterwards. */
static bool came_before_lapse(struct application *a, const struct booking_row *row)
{
    struct session_plan plan;
    return is_hub(a->store) && offer_has_lapsed(a, a->body.ticket) &&
           last_word_is_later(a, OP_LAPSE) && session_lookup(a->store, row->session, &plan) &&
           !plan.is_withdrawn;
}

static bool has_seats(struct application *a, const struct booking_row *row)
{
    int32_t empty =
        is_by_staff(a) ? free_places_count_empty(a->store, row->session, a->judged_at) : 0;
    return pool_balance(a->store, row->session, "hub", 0) + empty >= row->seats;
}

/* Returns whether a booking that is not in the state BOOKING_BOOKED may be checked in as if it
 * were. Only the hub knows whether there is room, so a kiosk assumes that there is. */
static bool counts_as_booked(struct application *a, const struct booking_row *row)
{
    bool is_kiosk = !is_hub(a->store);
    if (is_kiosk && check_in_undo_is_pending(a->store, a->body.ticket)) {
        return true;
    }
    switch (row->facts.state) {
    case BOOKING_MISSED:
        return is_kiosk || last_word_was_before_absence(a, row) || has_seats(a, row);
    /* Once the session has begun, staff may check in a party from the waiting list, even into an
     * absentee's place that the hub has not released yet. */
    case BOOKING_WAITING:
        return is_by_staff(a) && a->judged_at >= row->facts.starts_at &&
               (is_kiosk || has_seats(a, row));
    case BOOKING_CHECKED_IN:
        return party_is_answered(a) &&
               (!collect_is_over(a->store, a->body.ticket) || last_word_is_later(a, OP_COLLECT));
    case BOOKING_CANCELLED:
        return came_before_lapse(a, row);
    case BOOKING_BOOKED:
    case BOOKING_PROVISIONAL:
    case BOOKING_REFUSED:
        break;
    }
    return false;
}

/* For a slip with several dates, points the op at the ticket of the date that is meant now. An op
 * that says who of a party came, or that ticks an attendance list, is left alone, because it is
 * about one fixed date, even after that date has ended. */
static void aim(struct application *a)
{
    if (!party_is_answered(a) && !attendance_is_in_op(a)) {
        facts_aim_at_date(a);
    }
}

static bool is_ticked_afterwards(struct application *a, const struct booking_row *row)
{
    struct session_plan plan;
    return attendance_is_in_op(a) && is_by_staff(a) && row->facts.ends_at <= a->judged_at &&
           attendance_may_have_come(row->facts.state) &&
           session_lookup(a->store, row->session, &plan) && attendance_is_open(&plan, a->judged_at);
}

/* Returns the new time slot for a waiting or missed party that gets its places by turning up. It
 * may be the slot that is running now. Returns 0 if there is none, or if a late party can keep its
 * own slot because nobody else has it. */
static instant find_turn(struct application *a, const struct booking_row *row)
{
    struct turns turns;
    struct booking_facts facts = {
        .is_there = true, .starts_at = row->facts.starts_at, .ends_at = row->facts.ends_at};
    line_gather(a, row->session, &facts, &turns);
    return row->facts.state == BOOKING_MISSED && turns_have_room(&turns, row->seats, row->turn_s)
               ? 0
               : line_find_turn(a, &facts, &turns, row->seats, 0);
}

struct verdict check_in_decide(struct application *a, const struct booking_row *row)
{
    struct booking_move_facts facts = row->facts;
    enum reason reason = party_is_answered(a) ? party_check_answer(a, row) : REASON_NONE;
    if (is_unsettled(a) && !is_hub(a->store)) {
        return (struct verdict){.code = VERDICT_ACCEPTED, .left = -1};
    }
    if (is_unsettled(a) && !is_expected_there(a, row)) {
        reason = REASON_NOT_ALLOWED_NOW;
    }
    if (reason != REASON_NONE) {
        return (struct verdict){.code = VERDICT_REFUSED, .reason = reason, .left = -1};
    }
    if (facts.state == BOOKING_CHECKED_IN && party_is_answered(a) && is_by_staff(a)) {
        /* staff may correct who came at any time */
        return (struct verdict){.code = VERDICT_ACCEPTED, .left = -1};
    }
    if (is_ticked_afterwards(a, row)) {
        return (struct verdict){.code = VERDICT_ACCEPTED, .left = -1};
    }
    facts.state = counts_as_booked(a, row) ? BOOKING_BOOKED : facts.state;
    struct verdict verdict = booking_judge_check_in(&facts, a->judged_at);
    if (verdict.code == VERDICT_ACCEPTED && row->facts.state == BOOKING_CANCELLED &&
        is_hub(a->store)) {
        /* Setting `verdict.pool` tells the op's effect to give the cancelled booking its place
         * back, from the hub's pool of places. Verdicts from older software versions leave it
         * empty. */
        str_copy(verdict.pool, sizeof verdict.pool, "hub");
    }
    if (verdict.code == VERDICT_ACCEPTED &&
        (row->facts.state == BOOKING_WAITING || row->facts.state == BOOKING_MISSED)) {
        verdict.turn_at = find_turn(a, row);
    }
    return verdict;
}

void check_in_judge(struct application *a)
{
    struct booking_row row;
    aim(a);
    if (move_settle_proof(a, booking_read(a, a->body.ticket, &row))) {
        return;
    }
    booking_settle(a, check_in_decide(a, &row));
    /* A visitor needs the slip to check in. Without one, a staff member with RIGHT_CHECK_IN must do
     * it. */
    if (a->verdict.code != VERDICT_REFUSED && !right_holds(a, RIGHT_CHECK_IN, a->body.ticket)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
    }
}

void check_in_apply(struct application *a, const struct booking_row *row)
{
    if (row->facts.state == BOOKING_CANCELLED &&
        (a->verdict.pool[0] == '\0' || !offer_has_lapsed(a, a->body.ticket))) {
        /* A restored hub got the cancellation before this check-in, and has given the place away,
         * so staff are told. */
        staff_add(a, "excess", a->body.ticket, "check_in");
        return;
    }
    if (row->facts.state == BOOKING_CHECKED_IN && party_is_answered(a)) {
        booking_mark_figures(a, row);
    } else {
        booking_move(a, a->body.ticket, row, BOOKING_CHECKED_IN);
        ticket_event_add(a, a->body.ticket, "check_in", "");
    }
    party_keep_answer(a);
}

void check_in_effect(struct application *a)
{
    struct booking_row row;
    aim(a);
    if (is_hub(a->store) && booking_read(a, a->body.ticket, &row)) {
        check_in_apply(a, &row);
    }
}

bool check_in_was_to_cancel(struct application *a, const struct booking_row *row)
{
    return is_unsettled(a) && row->facts.state == BOOKING_CHECKED_IN &&
           db_int(a->store->db, 0,
                  "SELECT 1 FROM booking b JOIN ticket_event e ON e.ticket = b.ticket"
                  " WHERE b.ticket = ?1 AND b.came = 0 AND e.kind = 'check_in' AND e.at >= ?2"
                  " LIMIT 1",
                  "si", a->body.ticket, a->judged_at - SCAN_TO_CANCEL_S) != 0 &&
           !collect_is_over(a->store, a->body.ticket);
}
