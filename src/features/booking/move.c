/* Changes a booking's state or its end time. Every op about bookings uses these functions. */
#include "base/scope.h"
#include "core/store/records/counted_changes.h"
#include "core/store/records/retired.h"
#include "features/booking/places.h"

void booking_mark_figures(struct application *a, const struct booking_row *row)
{
    SCOPED_ARENA arena = {};
    struct session_ref ref;
    const struct series *series = session_id_parse(row->session, &ref)
                                      ? retired_find_bookable(a->store, ref.bookable, &arena)
                                      : nullptr;
    if (series != nullptr && !series->is_room && is_hub(a->store)) {
        counted_changes_mark_day(a->store, series->station, day_of_instant(row->facts.starts_at));
    }
}

/* For a booking that was closed and is open again, schedules a check of bookings against the
 * content if its session has been moved or called off meanwhile. */
static void follow_reopened(struct application *a, const struct booking_row *row)
{
    struct session_plan plan;
    if (a->kind != OP_CHANGE &&
        (!session_lookup(a->store, row->session, &plan) || plan.is_withdrawn ||
         plan.starts_at != row->facts.starts_at || plan.ends_at != row->facts.ends_at)) {
        due_set_content(a->store);
    }
}

static bool takes_place(enum booking_state state)
{
    return state == BOOKING_BOOKED || state == BOOKING_CHECKED_IN;
}

void booking_move(struct application *a, const char *ticket, const struct booking_row *row,
                  enum booking_state to)
{
    struct db *db = a->store->db;
    enum booking_state from = row->facts.state;
    db_run(db, "UPDATE booking SET state = ?2, is_offered = 0, answer_by = 0 WHERE ticket = ?1",
           "ss", ticket, booking_state_word(to));
    if ((from == BOOKING_WAITING) != (to == BOOKING_WAITING)) {
        int64_t parties = to == BOOKING_WAITING ? 1 : -1;
        db_run(db,
               "UPDATE session SET waiting_seats = waiting_seats + ?2,"
               " waiting_parties = waiting_parties + ?3 WHERE id = ?1",
               "sii", row->session, parties * row->seats, parties);
    }
    if ((from == BOOKING_CHECKED_IN) != (to == BOOKING_CHECKED_IN)) {
        booking_mark_figures(a, row);
    }
    if (takes_place(from) && !takes_place(to)) {
        pool_give_up(a, row->session, row->seats);
        extent_give_up(a, ticket, row);
    } else if (!takes_place(from) && takes_place(to)) {
        pool_draw(a, row->session, "hub", row->seats, ticket);
        extent_take(a, ticket, row);
    }
    if (from != BOOKING_BOOKED && from != BOOKING_WAITING && from != BOOKING_PROVISIONAL &&
        takes_place(to)) {
        follow_reopened(a, row);
    }
    feed_mark(a->store, "session", row->session);
}

void booking_follow_end(struct application *a, const char *ticket, instant ends_at)
{
    db_run(a->store->db,
           "UPDATE envelope SET erase_at = ?2 + erase_days * 86400 WHERE erase_at IS NOT NULL"
           " AND op = (SELECT op FROM booking WHERE ticket = ?1)",
           "si", ticket, ends_at);
    collect_follow_dates(a, ticket);
}

void booking_settle(struct application *a, struct verdict verdict)
{
    a->verdict = verdict;
    a->verdict.judged_at = a->judged_at;
    if (!is_hub(a->store) && verdict.code == VERDICT_ACCEPTED) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    }
}
