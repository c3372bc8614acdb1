/* The ops by which bookings follow the content. Each op is one step for one booking, because a
 * ticket gets one event from an op. The body has all that was decided, so a replay decides nothing.
 *
 *   change  session step [booking] [starts_at ends_at] [turn_at]
 *
 * The times are those that the booking has after its last step. Only a booking that is given
 * a new turn has `turn_at`. */
#include <inttypes.h>
#include <stdio.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/turn.h"
#include "core/i18n/text.h"
#include "core/store/records/heard.h"
#include "features/booking/change.h"
#include "features/booking/new_turns.h"
#include "features/booking/places.h"
#include "features/booking/promise.h"

/* ---- effects ---- */

struct step {
    struct application *a;
    const char *ticket;
    struct booking_row row;
    instant starts_at, ends_at;
};

static void call_off(struct step *step)
{
    struct session_plan plan;
    booking_move(step->a, step->ticket, &step->row, BOOKING_CANCELLED);
    ticket_event_add(step->a, step->ticket, "called_off", "");
    if (session_lookup(step->a->store, step->row.session, &plan) && !plan.is_withdrawn) {
        /* The session itself still takes place, so this room booking was called off because of one
         * of its later slots. The place freed in this session goes to the waiting list. */
        session_promote_later(step->a, step->row.session);
    }
}

static void cut_short(struct step *step)
{
    ticket_event_add(step->a, step->ticket, "called_off", "");
}

static void restore(struct step *step)
{
    struct application *a = step->a;
    struct session_plan plan;
    if (step->row.facts.state == BOOKING_CANCELLED &&
        session_lookup(a->store, step->row.session, &plan)) {
        session_ensure(a->store, step->row.session, &plan);
        slots_set(a, step->ticket, &step->row, step->ends_at);
        booking_move(a, step->ticket, &step->row, change_find_state_before(a, step->ticket));
        session_promote_later(a, step->row.session);
    }
    ticket_event_add(a, step->ticket, "held", "");
}

static void set_times(struct step *step, instant starts_at)
{
    instant ends_at = starts_at + step->ends_at - step->starts_at;
    db_run(step->a->store->db, "UPDATE booking SET starts_at = ?2, ends_at = ?3 WHERE ticket = ?1",
           "sii", step->ticket, starts_at, ends_at);
    booking_follow_end(step->a, step->ticket, ends_at);
}

static void resize(struct step *step)
{
    SCOPED_ARENA arena = {};
    const struct booking_move_facts *was = &step->row.facts;
    slots_set(step->a, step->ticket, &step->row, step->ends_at);
    if (was->ends_at - was->starts_at != step->ends_at - step->starts_at) {
        set_times(step, was->starts_at);
        ticket_event_add(step->a, step->ticket, EVENT_RESIZED,
                         text_span(&arena, was->starts_at, was->ends_at));
    }
}

/* Undoes a check-in if the session has moved so far that its check-in is not open yet, so that the
 * visitor has to check in again. */
static void undo_early_check_in(struct step *step)
{
    struct session_plan plan;
    if (step->row.facts.state == BOOKING_CHECKED_IN &&
        step->a->judged_at < booking_check_in_opens(step->starts_at) &&
        session_lookup(step->a->store, step->row.session, &plan) && !plan.series->is_collected) {
        booking_move(step->a, step->ticket, &step->row, BOOKING_BOOKED);
    }
}

static void move(struct step *step)
{
    char was[MINUTE_TEXT_SIZE];
    instant was_at = step->row.facts.starts_at;
    instant turn_at = row_int(step->a->body.json, "turn_at");
    if (turn_at != 0) {
        change_give_turn(step->a, step->ticket, &step->row, step->starts_at,
                         (int32_t)(turn_at - step->starts_at));
    } else if (step->row.turn_s >= step->ends_at - step->starts_at) {
        change_drop_turn(step->a, step->ticket, &step->row);
    } else if (was_at != step->starts_at) {
        minute_write(was_at, was);
        ticket_event_add(step->a, step->ticket, "moved", was);
    }
    set_times(step, step->starts_at);
    undo_early_check_in(step);
}

/* Records that the session's place has changed. The ticket event does not name the place, because
 * that would reveal what a confidential booking is for. */
static void relocate(struct step *step)
{
    ticket_event_add(step->a, step->ticket, EVENT_RELOCATED, "");
}

void change_step_apply(struct application *a)
{
    static const struct {
        const char *name;
        void (*apply)(struct step *step);
    } steps[] = {{"off", call_off},  {"cut_short", cut_short}, {"restore", restore},
                 {"length", resize}, {"start", move},          {"place", relocate}};
    struct step step = {.a = a,
                        .ticket = row_text(a->body.json, "booking"),
                        .starts_at = row_int(a->body.json, "starts_at"),
                        .ends_at = row_int(a->body.json, "ends_at")};
    const char *name = row_text(a->body.json, "step");
    if (str_equal(name, "session")) {
        session_set_times(a, step.starts_at, step.ends_at);
        return;
    }
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        if (str_equal(name, steps[i].name) && booking_read(a, step.ticket, &step.row)) {
            steps[i].apply(&step);
        }
    }
}

/* ---- making the ops ---- */

struct follower {
    struct store *store;
    instant now;
    enum status status;
};

static void submit(struct follower *follower, const char *step, const char *session,
                   const char *ticket, instant starts_at, instant ends_at, instant turn_at)
{
    char body[CONTENT_ID_SIZE + TICKET_SIZE + 200], turn[40] = "";
    struct verdict verdict;
    struct apply_context context = {.arrived_at = follower->now, .by_staff = true};
    if (turn_at != 0) {
        (void)snprintf(turn, sizeof turn, ",\"turn_at\":%" PRId64, turn_at);
    }
    (void)snprintf(body, sizeof body,
                   "{\"session\":\"%s\",\"step\":\"%s\",\"booking\":\"%s\",\"starts_at\":%" PRId64
                   ",\"ends_at\":%" PRId64 "%s}",
                   session, step, ticket, starts_at, ends_at, turn);
    if (follower->status == OK) {
        follower->status =
            store_submit(follower->store, OP_CHANGE, body, nullptr, &context, nullptr, &verdict);
    }
}

/* Returns whether the booking's holder has yet to learn of a change of venue that no ticket event
 * records. That happens to a booking that reached the hub while its session was called off. */
static bool has_missed_place(struct store *store, const char *ticket)
{
    return (heard_find_news(store, ticket) & TERM_PLACE) != 0 &&
           db_int(store->db, 0,
                  "SELECT 1 FROM ticket_event WHERE ticket = ?1 AND kind = ?2 LIMIT 1", "ss",
                  ticket, EVENT_RELOCATED) == 0;
}

static void follow_promise(struct follower *follower, const struct promise *promise,
                           const struct promise_fate *fate, struct new_turn turn)
{
    instant turn_at = turn.turn_s != TURN_NONE ? fate->starts_at + turn.turn_s : 0;
    if (turn.is_needed && turn_at == 0) {
        staff_tell(follower->store, follower->now, "excess", promise->ticket, "no_turn");
    }
    if (fate->is_given_away) {
        staff_tell(follower->store, follower->now, ITEM_GIVEN_AWAY, promise->ticket, "");
    }
    if (fate->is_off) {
        if (!promise->is_off) {
            submit(follower, fate->is_cut_short ? "cut_short" : "off", promise->session,
                   promise->ticket, 0, 0, 0);
        }
        return;
    }
    const struct {
        const char *name;
        bool is_needed;
    } steps[] = {
        {"restore", promise->is_off},
        {"length", fate->ends_at - fate->starts_at != promise->ends_at - promise->starts_at ||
                       fate->slots != promise->slots},
        {"start", fate->starts_at != promise->starts_at || fate->loses_turn},
        {"place", fate->is_relocated},
    };
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        if (steps[i].is_needed) {
            submit(follower, steps[i].name, promise->session, promise->ticket, fate->starts_at,
                   fate->ends_at, turn_at);
        }
    }
    if (promise->is_off && has_missed_place(follower->store, promise->ticket)) {
        submit(follower, "place", promise->session, promise->ticket, fate->starts_at, fate->ends_at,
               0);
    }
}

/* Updates the stored time and venue of the next session after `id` that is not over, and advances
 * `id`. Returns false if none is left. */
static bool follow_next_session(struct follower *follower, char id[CONTENT_ID_SIZE])
{
    struct session_plan plan;
    struct query *query = db_query(follower->store->db,
                                   "SELECT s.id, s.starts_at, s.ends_at FROM session s"
                                   " WHERE s.id > ?1 AND s.ends_at > ?2 ORDER BY s.id LIMIT 1",
                                   "si", id, follower->now);
    if (!query_next(query)) {
        return false;
    }
    instant starts_at = query_int(query, 1), ends_at = query_int(query, 2);
    str_copy(id, CONTENT_ID_SIZE, query_text(query, 0));
    query_end(query);
    if (session_lookup(follower->store, id, &plan) && !plan.is_withdrawn) {
        if (!text_is_empty(plan.where)) {
            session_keep_place(follower->store, id, &plan);
        }
        if (starts_at != plan.starts_at || ends_at != plan.ends_at) {
            submit(follower, "session", id, "", plan.starts_at, plan.ends_at, 0);
        }
    }
    return follower->status == OK;
}

void change_follow_content(struct store *store, instant now)
{
    SCOPED_ARENA arena = {};
    struct follower follower = {store, now, OK};
    char session[CONTENT_ID_SIZE] = "";
    struct promises promises = promise_read(store, now, &arena);
    const struct promise_fate *fates =
        promise_decide(&promises, store_catalogue_locked(store), now, &arena);
    const struct new_turn *turns =
        new_turns_decide(&promises, fates, store_catalogue_locked(store), now, &arena);
    /* Bookings that were called off are handled last, so that they can return to places that the
     * others have given up. */
    for (int is_off = 0; is_off <= 1; is_off++) {
        for (size_t i = 0; i < promises.n; i++) {
            if (promises.all[i].is_off == is_off) {
                follow_promise(&follower, &promises.all[i], &fates[i], turns[i]);
            }
        }
    }
    /* Failures need no handling here: they are logged, and the batch then fails as a whole and is
     * tried again. */
    while (follow_next_session(&follower, session)) {
    }
}
