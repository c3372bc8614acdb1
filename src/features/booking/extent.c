/* What a booking holds beside places in its session: the hours of a room that follow the first one,
 * and a turn within a session. */
#include <string.h>

#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "features/booking/attendance.h"
#include "features/booking/crowded_turns.h"
#include "features/booking/free_turns.h"
#include "features/booking/places.h"

/* ---- hours ---- */

struct slot {
    char id[CONTENT_ID_SIZE];
    struct session_plan plan;
};

static bool find_slot(const struct catalogue *catalogue, const char *id, struct slot *out)
{
    return str_copy(out->id, sizeof out->id, id) &&
           catalogue_find_session(catalogue, id, &out->plan);
}

/* Goes on to the following slot. Returns false if the room has none. */
static bool find_next(const struct catalogue *catalogue, struct slot *slot)
{
    struct session_ref ref;
    if (!session_id_parse(slot->id, &ref) || ref.start_s < 0 ||
        ref.start_s + slot->plan.series->bookable.slot_s >= DAY_S) {
        return false;
    }
    session_id_make(ref.bookable, ref.day, ref.start_s + slot->plan.series->bookable.slot_s,
                    slot->id);
    return catalogue_find_session(catalogue, slot->id, &slot->plan);
}

struct slot_fit slots_fit(const struct catalogue *catalogue, const char *session, instant until,
                          instant now)
{
    struct slot slot;
    struct slot_fit fit = {.n = 1, .is_open = find_slot(catalogue, session, &slot)};
    while (fit.is_open) {
        fit.is_open = !slot.plan.is_withdrawn || slot.plan.ends_at <= now;
        fit.ends_at = fit.is_open ? slot.plan.ends_at : fit.ends_at;
        if (!fit.is_open || fit.ends_at >= until) {
            break;
        }
        fit.is_open = find_next(catalogue, &slot) && slot.plan.starts_at == fit.ends_at;
        if (fit.is_open && slot.plan.ends_at > until) {
            break;
        }
        fit.n++;
    }
    return fit;
}

/* A kiosk of an earlier release names no end, and shows today's timetable on every date. Returns
 * the length that it has shown if the session's date has another one; otherwise 0. */
static instant find_length_shown(const struct application *a, instant starts_at)
{
    struct session_plan plan;
    if (!is_hub(a->store) || str_equal(a->op->kiosk, "hub") ||
        row_int(a->body.json, "there") != 0 || !session_lookup(a->store, a->body.session, &plan) ||
        plan.change != NULL) {
        return 0;
    }
    const struct series *today =
        catalogue_find_bookable(store_catalogue_locked(a->store), plan.series->id);
    if (today == NULL ||
        (!today->is_room && today->bookable.starts_s != second_of_instant(starts_at))) {
        return 0;
    }
    const struct bookable *shown = &today->bookable;
    instant length_s = today->is_room ? shown->slot_s : shown->ends_s - shown->starts_s;
    int64_t slots = row_int(a->body.json, "slots");
    return length_s != plan.ends_at - plan.starts_at ? length_s * (slots > 1 ? slots : 1) : 0;
}

instant booking_read_said_end(const struct application *a)
{
    instant starts_at = row_int(a->body.json, "starts_at");
    instant ends_at = row_int(a->body.json, "ends_at");
    if (a->kind == OP_BOOK && ends_at == 0 && starts_at > 0 && starts_at < INT64_MAX / 2) {
        ends_at = starts_at + find_length_shown(a, starts_at);
    }
    bool is_valid = starts_at > 0 && ends_at > starts_at && ends_at - starts_at <= DAY_S;
    return a->kind == OP_BOOK && is_valid ? ends_at : 0;
}

void slots_aim(struct application *a)
{
    struct session_plan first;
    instant until = booking_read_said_end(a);
    if (until != 0 && session_lookup(a->store, a->body.session, &first) && first.series->is_room &&
        first.starts_at == row_int(a->body.json, "starts_at")) {
        a->body.slots = slots_fit(store_catalogue_locked(a->store), a->body.session, until, 0).n;
    }
}

instant slots_gather(struct application *a, const struct session_plan *first,
                     struct booking_facts *facts)
{
    struct slot slot = {.plan = *first};
    bool exists = str_copy(slot.id, sizeof slot.id, a->body.session);
    instant free_until = 0;
    for (int32_t i = 1; i < a->body.slots; i++) {
        struct booking_facts next = {.session_exists = false};
        free_until = booking_fit(facts, a->body.seats) ? facts->ends_at : free_until;
        exists = exists && find_next(store_catalogue_locked(a->store), &slot);
        if (exists) {
            struct turns none;
            (void)booking_gather(a, slot.id, NULL, &next);
            line_gather(a, slot.id, &next, &none);
        }
        booking_facts_add_slot(facts, &next);
    }
    return free_until;
}

static void free_if_held(const struct booking_row *held, struct booking_facts *slot)
{
    bool holds = held->facts.state == BOOKING_BOOKED || held->facts.state == BOOKING_CHECKED_IN;
    if (holds && held->facts.starts_at <= slot->starts_at &&
        slot->starts_at < held->facts.ends_at) {
        slot->pool_left += held->seats;
    }
}

void slots_gather_instead(struct application *a, const struct booking_row *held, instant until,
                          struct booking_facts *facts)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    struct slot slot;
    bool exists = find_slot(catalogue, a->body.session, &slot);
    free_if_held(held, facts);
    while (exists && slot.plan.ends_at < until && find_next(catalogue, &slot)) {
        struct booking_facts next;
        struct turns none;
        exists = booking_gather(a, slot.id, NULL, &next);
        line_gather(a, slot.id, &next, &none);
        free_if_held(held, &next);
        booking_facts_add_slot(facts, &next);
    }
    facts->session_exists = facts->session_exists && facts->ends_at == until;
}

int32_t slots_count_left(struct application *a, const struct session_plan *plan)
{
    char first[CONTENT_ID_SIZE], next[CONTENT_ID_SIZE];
    session_id_make(plan->series->id, day_of_instant(plan->starts_at), -1, first);
    session_id_make(plan->series->id, day_of_instant(plan->starts_at) + 1, -1, next);
    return plan->series->bookable.capacity -
           (int32_t)db_int(a->store->db, 0,
                           "SELECT coalesce(sum(seats), 0) FROM booking b WHERE session >= ?1"
                           " AND session < ?2 AND starts_at < ?4 AND ends_at + 0 > ?3"
                           " AND " BOOKING_HAS_PLACE,
                           "ssii", first, next, plan->starts_at, plan->ends_at);
}

static void add_slot(struct application *a, int64_t op, const struct slot *slot)
{
    if (is_hub(a->store)) {
        session_ensure(a->store, slot->id, &slot->plan);
    }
    db_run(a->store->db, "INSERT INTO booking_slot(op, session) VALUES(?1, ?2)", "is", op,
           slot->id);
}

bool slots_add(struct application *a, struct session_plan *plan)
{
    struct slot slot = {.plan = *plan};
    bool is_whole = str_copy(slot.id, sizeof slot.id, a->body.session);
    for (int32_t i = 1; i < a->body.slots; i++) {
        if (!find_next(store_catalogue_locked(a->store), &slot)) {
            return false;
        }
        add_slot(a, a->n, &slot);
        plan->ends_at = slot.plan.ends_at;
        is_whole = is_whole && !slot.plan.is_withdrawn;
    }
    return is_whole;
}

static void slots_move(struct application *a, const char *ticket, int32_t seats, bool takes)
{
    char id[CONTENT_ID_SIZE] = "";
    for (;;) {
        struct query *query =
            db_query(a->store->db,
                     "SELECT s.session FROM booking b JOIN booking_slot s ON s.op = b.op"
                     " WHERE b.ticket = ?1 AND s.session > ?2 ORDER BY s.session LIMIT 1",
                     "ss", ticket, id);
        if (!query_next(query)) {
            return;
        }
        char next[CONTENT_ID_SIZE];
        str_copy(next, sizeof next, query_text(query, 0));
        query_end(query);
        memcpy(id, next, sizeof id);
        if (takes) {
            pool_draw(a, id, "hub", seats, ticket);
        } else {
            pool_give_up(a, id, seats);
            session_promote_later(a, id);
        }
    }
}

void slots_set(struct application *a, const char *ticket, struct booking_row *row, instant until)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    struct slot slot;
    bool holds = row->facts.state == BOOKING_BOOKED || row->facts.state == BOOKING_CHECKED_IN;
    bool exists = find_slot(catalogue, row->session, &slot);
    if (!row->has_slots && (!exists || !slot.plan.series->is_room)) {
        return;
    }
    int64_t op = db_int(a->store->db, 0, "SELECT op FROM booking WHERE ticket = ?1", "s", ticket);
    if (holds) {
        slots_move(a, ticket, row->seats, false);
    }
    db_run(a->store->db, "DELETE FROM booking_slot WHERE op = ?1", "i", op);
    row->has_slots = false;
    while (exists && slot.plan.ends_at < until && find_next(catalogue, &slot)) {
        add_slot(a, op, &slot);
        row->has_slots = true;
    }
    if (holds) {
        slots_move(a, ticket, row->seats, true);
    }
}

/* ---- turns ---- */

static void read_turns(struct application *a, const char *ticket, const struct booking_row *row,
                       const struct session_plan *plan, struct turns *turns)
{
    const struct booking_facts facts = {.starts_at = plan->starts_at, .ends_at = plan->ends_at};
    free_turns_read(a->store, row->session, &plan->series->bookable, &facts, ticket, 0, turns);
}

/* For a party whose verdict names no turn: it gets its places back, or the op is of 0.8 or earlier.
 * The verdict records that a party did not fit, so a rebuild tells by this mark whether the hub of
 * that day followed the same rule. */
static int32_t turn_find(struct application *a, const char *ticket, const struct booking_row *row,
                         const struct session_plan *plan)
{
    struct turns turns;
    instant late_s = a->judged_at - plan->starts_at;
    int32_t earliest_s = late_s > 0 && late_s < DAY_S ? (int32_t)late_s : 0;
    read_turns(a, ticket, row, plan, &turns);
    int32_t turn_s = turns_choose(&turns, row->seats, row->turn_s, earliest_s);
    if (turn_s != TURN_NONE) {
        return turn_s;
    }
    if (a->store->is_rebuilding && !a->verdict.has_no_turn) {
        return turns_find_emptiest(&turns, earliest_s);
    }
    a->verdict.has_no_turn = true;
    return TURN_NONE;
}

/* An offline kiosk promises places, but knows no turns. The promise holds even if none is left. */
static int32_t turn_find_promised(struct application *a, const struct booking_row *row,
                                  const struct session_plan *plan)
{
    struct turns turns;
    bool is_there = row_int(a->body.json, "there") != 0;
    instant now = line_find_now(a, is_there), chosen_at = row_int(a->body.json, "turn_at");
    read_turns(a, a->body.ticket, row, plan, &turns);
    int32_t turn_s = turns_give(&turns, row->seats,
                                chosen_at > plan->starts_at ? chosen_at - plan->starts_at : 0,
                                now - plan->starts_at, is_there);
    a->verdict.has_no_turn = turn_s == TURN_NONE;
    if (a->verdict.has_no_turn && !is_there && now < plan->ends_at) {
        staff_add(a, "excess", a->body.ticket, "no_turn");
    }
    return turn_s;
}

/* The time was promised, so it holds, like a place beyond the capacity (pool_draw). */
static void report_crowding(struct application *a, const char *ticket,
                            const struct booking_row *row, const struct session_plan *plan,
                            instant from)
{
    instant crowded[TURNS_MAX];
    instant until = from + (instant)row->seats * plan->series->bookable.turn_s;
    size_t n = crowded_turns_list(a->store, row->session, plan, crowded);
    for (size_t i = 0; i < n; i++) {
        if (from <= crowded[i] && crowded[i] < until) {
            staff_add(a, "excess", ticket, "turn");
        }
    }
}

static instant find_told_turn(const struct application *a, const char *ticket)
{
    for (int32_t i = 0; i < a->verdict.promoted_count; i++) {
        if (str_equal(ticket, a->verdict.promoted[i])) {
            return a->verdict.promoted_at[i];
        }
    }
    return str_equal(ticket, a->body.ticket) ? a->verdict.turn_at : 0;
}

/* What a verdict has told stands, as it does on a slip. */
static void turn_give(struct application *a, const char *ticket, const struct booking_row *row)
{
    struct session_plan plan;
    bool is_own = (a->kind == OP_BOOK || a->kind == OP_REBOOK) && str_equal(ticket, a->body.ticket);
    instant told_at = find_told_turn(a, ticket), turn_s = TURN_NONE;
    if (!is_own || told_at != 0 || !a->verdict.has_no_turn) {
        if (!session_lookup(a->store, row->session, &plan) || plan.series->bookable.turn_s == 0 ||
            (attendance_is_in_op(a) && plan.ends_at <= a->judged_at)) {
            return;
        }
        bool was_told = told_at >= plan.starts_at && told_at < plan.ends_at;
        turn_s = was_told ? told_at - plan.starts_at
                 : is_own && a->kind == OP_BOOK && !a->store->is_rebuilding
                     ? turn_find_promised(a, row, &plan)
                     : turn_find(a, ticket, row, &plan);
        told_at = was_told ? told_at : 0;
        if (is_own) {
            a->verdict.turn_at = turn_s == TURN_NONE ? 0 : plan.starts_at + turn_s;
        }
    }
    db_run(a->store->db, "UPDATE booking SET turn_s = ?2 WHERE ticket = ?1", "si", ticket, turn_s);
    if (told_at != 0 && !a->store->is_rebuilding) {
        report_crowding(a, ticket, row, &plan, told_at);
    }
}

/* ---- both ---- */

void extent_take(struct application *a, const char *ticket, const struct booking_row *row)
{
    if (row->has_slots) {
        slots_move(a, ticket, row->seats, true);
    }
    turn_give(a, ticket, row);
}

void extent_give_up(struct application *a, const char *ticket, const struct booking_row *row)
{
    if (row->has_slots) {
        slots_move(a, ticket, row->seats, false);
    }
}

static const struct derived_row derived[] = {{"booking_slot", "op, session"}, {0}};
const struct mechanism mechanism_extent = {.derived = derived};
