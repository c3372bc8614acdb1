/* Compares the product's sessions and tickets with those that the test's model expects. */
#include "base/buf.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/booking_status.h"
#include "core/store/internal.h"
#include "features/booking/concerned.h"
#include "features/booking/guest.h"
#include "features/booking/session_off.h"
#include "features/teams/unrecorded.h"
#include "features/timetables/history.h"
#include "support/check.h"

static struct hours hours_of(instant starts_at, instant ends_at)
{
    return (struct hours){(int)(starts_at - history_instant(0)),
                          (int)(ends_at - history_instant(0))};
}

static bool is_same_hours(struct hours a, struct hours b)
{
    return a.start == b.start && a.end == b.end;
}

static int find_place(struct text text)
{
    int where = 4;
    while (where > 0 && !str_equal(content_place(where), text_in(text, LANG_ZH))) {
        where--;
    }
    return where;
}

/* ---- sessions ---- */

static bool has_timetable(const struct series *series, const int *of)
{
    const struct bookable *rules = &series->bookable;
    return rules->capacity == of[KEY_CAPACITY] && rules->party_max == of[KEY_PARTY_MAX] &&
           rules->waiting_max == of[KEY_WAITING_MAX] &&
           rules->kiosk_places == of[KEY_KIOSK_PLACES] &&
           rules->turn_s == of[KEY_TURN_MINUTES] * 60 &&
           (!series->is_room || rules->slots_max == of[KEY_SLOTS_MAX]) &&
           find_place(series->facts.when) == of[KEY_WHEN] &&
           find_place(series->facts.who) == of[KEY_WHO] &&
           find_place(series->facts.cost) == of[KEY_COST];
}

/* Compares one session with the model's. For a room's past slot it does not check whether it was
 * available, since that depends on a class that may have been cancelled or moved while it ran.
 * checks_compare_past compares that day's list instead. */
static void compare_session(struct history *h, const char *who, struct date_of date,
                            const struct session_plan *plan)
{
    const struct model_session *expected = model_session(&h->model, date);
    struct hours hours = hours_of(plan->starts_at, plan->ends_at);
    bool is_past_slot = plan->series->is_room && hours.end <= history_now(h);
    const char *wrong = nullptr;
    if (!expected->exists) {
        wrong = "it should not exist";
    } else if (!is_same_hours(hours, expected->hours)) {
        wrong = "other hours";
    } else if (find_place(plan->where) != expected->where) {
        wrong = "another place";
    } else if (!has_timetable(plan->series, expected->timetable.of)) {
        wrong = "other rules";
    } else if (!is_past_slot && plan->is_withdrawn != expected->is_off) {
        wrong = expected->is_off ? "it should be off" : "it should take place";
    }
    if (wrong != nullptr) {
        check_fail("session: %s: the %s has %s, %s", wrong, who, content_session(h, date),
                   history_say_hours(h, hours));
    }
}

static void compare_programme(struct history *h, struct store *store, int programme)
{
    const struct catalogue *catalogue = store_catalogue(store);
    const struct series *series = timetable_find_programme(catalogue, content_id(programme));
    const char *who = store == h->world.hub.store ? "hub" : "kiosk";
    day_number first = day_of_instant(history_instant(0));
    bool is_listed[DAYS][SLOTS] = {{false}};
    if (series != nullptr) {
        for (struct session_walk walk = timetable_walk(catalogue, series, first, first + DAYS - 2);
             timetable_next(&walk) && check_failures == 0;) {
            struct date_of date = {programme, walk.ref.day - first,
                                   series->is_room ? walk.ref.start_s / HALF_HOUR : 0};
            CHECK(!is_listed[date.day][date.slot]);
            is_listed[date.day][date.slot] = true;
            compare_session(h, who, date, &walk.plan);
        }
    }
    for (int i = 0; i < (DAYS - 1) * SLOTS && check_failures == 0; i++) {
        struct date_of date = {programme, i / SLOTS, i % SLOTS};
        if (model_session(&h->model, date)->exists && !is_listed[date.day][date.slot]) {
            check_fail("session: it is missing: the %s lacks %s", who, content_session(h, date));
        }
    }
}

void checks_compare_sessions(struct history *h)
{
    for (int programme = 0; programme < PROGRAMMES; programme++) {
        compare_programme(h, h->world.hub.store, programme);
        compare_programme(h, h->world.kiosks[programme / SORTS].store, programme);
    }
}

/* ---- the past ---- */

/* Returns a text with the staff's list of the day's sessions, their tickets, and the attendance
 * figures. */
static const char *describe_day(struct history *h, int day)
{
    struct store *hub = h->world.hub.store;
    SCOPED_ARENA arena = {};
    SCOPED_BUF text = {};
    struct coming_session *listed = nullptr;
    struct guest_row row;
    instant from = history_instant(day * DAY);
    day_number date = day_of_instant(from);
    size_t n = session_off_between(hub, "", (struct session_range){from, date + 1, nullptr}, &arena,
                                   &listed);
    buf_puts(&text, "\n");
    for (size_t i = 0; i < n; i++) {
        buf_printf(&text, "%s: %d people%s\n", listed[i].id, (int)listed[i].seats,
                   listed[i].is_withdrawn ? ", off" : "");
    }
    bool has_tickets = false;
    for (int i = 0; i < h->holders_len; i++) {
        if (guest_find(hub, h->holders[i].ticket, &arena, &row) &&
            day_of_instant(row.starts_at) == date &&
            !booking_is_cancelled(booking_status_of(row.state))) {
            buf_printf(&text, "%s: %s %lld %lld\n", row.ticket,
                       booking_state_word(booking_find_stored(booking_status_of(row.state))),
                       (long long)(row.starts_at - from), (long long)(row.ends_at - from));
            has_tickets = true;
        }
    }
    for (int i = 0; i < PROGRAMMES; i++) {
        struct unrecorded *counted = nullptr;
        n = unrecorded_list(hub, content_station(i), content_id(i), date, date, &arena, &counted);
        for (size_t k = 0; k < n; k++) {
            buf_printf(&text, "%s: %d came\n", counted[k].event, (int)counted[k].came);
        }
    }
    history_count(h, SEEN_PAST, has_tickets && h->past[day] != nullptr);
    return arena_strdup(&h->arena, text.data);
}

void checks_compare_past(struct history *h)
{
    for (int day = 0; day < history_now(h) / DAY; day++) {
        const char *text = describe_day(h, day);
        h->past[day] = h->past[day] != nullptr ? h->past[day] : text;
        if (!str_equal(text, h->past[day])) {
            check_fail("past: a day has changed: from%sto%s", h->past[day], text);
        }
    }
}

/* ---- tickets ---- */

static bool is_last_event(struct history *h, const char *ticket, const char *kind)
{
    return db_int(h->world.hub.store->db, 0,
                  "SELECT 1 FROM ticket_event WHERE ticket = ?1 AND kind = ?2 AND turn ="
                  " (SELECT max(turn) FROM ticket_event WHERE ticket = ?1)",
                  "ss", ticket, kind) != 0;
}

/* Returns what the holder's ticket says at the hub now. A visitor who has come stays checked in
 * when the session is cut short. */
struct terms checks_read_terms(struct history *h, struct holder *holder)
{
    struct store *hub = h->world.hub.store;
    struct guest_row row = {.seats = 0};
    struct session_plan plan = {};
    CHECK(guest_find(hub, holder->ticket, &h->arena, &row));
    (void)catalogue_find_session(store_catalogue(hub), content_session(h, holder->date), &plan);
    bool is_cancelled = booking_is_cancelled(booking_status_of(row.state));
    bool is_missed = str_equal(row.state, "missed");
    history_count(h, SEEN_TICKET_MISSED, is_missed && !holder->has_left);
    holder->has_come = str_equal(row.state, "checked_in");
    holder->has_left = holder->has_left || is_missed ||
                       (is_cancelled && is_last_event(h, holder->ticket, "lapse"));
    return (struct terms){.is_off =
                              is_cancelled ||
                              (holder->has_come && is_last_event(h, holder->ticket, "called_off")),
                          .is_waiting = str_equal(row.state, "waiting"),
                          .has_turns = plan.series != nullptr && plan.series->bookable.turn_s > 0 &&
                                       (!holder->has_come || holder->is.has_turns),
                          .hours = hours_of(row.starts_at, row.ends_at),
                          .where = find_place(plan.where),
                          .turn = row.turn_at != 0 ? (int)(row.turn_at - row.starts_at) : -1};
}

/* Returns the time at which this party is due, in seconds. Returns -1 if the session is divided
 * into turns (time slots) and the party has a place but no turn yet. */
static int find_own_time(struct terms terms)
{
    if (terms.is_waiting) {
        return terms.hours.start;
    }
    if (terms.turn < 0 && terms.has_turns) {
        return -1;
    }
    return terms.hours.start + (terms.turn > 0 ? terms.turn : 0);
}

/* Returns whether the terms that the holder knows still match the ticket. If the party has its own
 * turn (time slot), the session's end is not compared. */
static bool is_same_terms(struct terms known, struct terms is)
{
    bool has_turns = is.has_turns || (is.turn >= 0 && !is.is_waiting);
    return known.is_off || is.is_off
               ? known.is_off == is.is_off
               : known.is_waiting == is.is_waiting && known.where == is.where &&
                     find_own_time(known) == find_own_time(is) &&
                     (find_own_time(is) >= 0 || known.hours.start == is.hours.start) &&
                     (has_turns || known.hours.end == is.hours.end);
}

static const char *say_terms(struct history *h, struct terms terms)
{
    return arena_printf(&h->arena, "%s %s, turn %d%s%s", history_say_hours(h, terms.hours),
                        content_place(terms.where), terms.turn, terms.is_waiting ? ", waiting" : "",
                        terms.is_off ? ", off" : "");
}

static void count_change(struct history *h, const struct holder *holder, struct terms was)
{
    struct terms is = holder->is;
    bool is_on = !was.is_off && !is.is_off, has_start = was.hours.start == is.hours.start;
    history_note(h, "  %s is now %s", holder->ticket, say_terms(h, is));
    history_count(h, SEEN_TICKET_OFF, is.is_off);
    history_count(h, SEEN_TICKET_RESTORED, was.is_off);
    history_count(h, SEEN_TICKET_START, is_on && !has_start);
    history_count(h, SEEN_TICKET_END, is_on && has_start && was.hours.end != is.hours.end);
    history_count(h, SEEN_TICKET_PLACE, is_on && was.where != is.where);
    history_count(h, SEEN_TICKET_PROMOTED, is_on && was.is_waiting && !is.is_waiting);
    history_count(h, SEEN_TICKET_CAME, holder->has_come);
}

/* Compares a ticket with the model's sessions, and returns what is wrong with it, or NULL. */
static const char *find_fault(const struct history *h, const struct holder *holder,
                              struct terms was)
{
    const struct model_session *session = model_session(&h->model, holder->date);
    struct terms is = holder->is;
    int programme = holder->date.programme, now = history_now(h);
    if (model_sort(programme) != ROOM) {
        if (is.is_off != (!session->exists || session->is_off)) {
            return "it has the wrong state";
        }
        if (!is.is_off && !is_same_hours(is.hours, session->hours)) {
            return "it has the wrong hours";
        }
        return nullptr;
    }
    if (!is.is_off && !model_has_hours(&h->model, programme, is.hours, now)) {
        return "the room is not open then";
    }
    bool can_stay =
        !was.is_off && !was.is_waiting && model_has_hours(&h->model, programme, was.hours, now);
    return can_stay && (is.is_off || !is_same_hours(is.hours, was.hours))
               ? "it has lost hours that the room still has"
               : nullptr;
}

static bool holds_room(const struct holder *holder)
{
    return model_sort(holder->date.programme) == ROOM && !holder->has_left && !holder->is.is_off &&
           !holder->is.is_waiting;
}

/* Checks that no room is given to two parties at once. Only bookings that have not ended count,
 * because one that is reinstated late may have begun while another party had the room. */
static void check_rooms(struct history *h)
{
    int now = history_now(h);
    for (int i = 0; i < h->holders_len; i++) {
        for (int k = 0; k < i && holds_room(&h->holders[i]); k++) {
            const struct holder *a = &h->holders[i], *b = &h->holders[k];
            if (holds_room(b) && a->date.programme == b->date.programme &&
                a->is.hours.start < b->is.hours.end && b->is.hours.start < a->is.hours.end &&
                now < a->is.hours.end && now < b->is.hours.end) {
                check_fail("room: it is given twice: to %s and %s", a->ticket, b->ticket);
            }
        }
    }
}

static void check_list(struct history *h, int station)
{
    struct concerned_row rows[HOLDERS_MAX];
    size_t n = concerned_list(h->world.hub.store, content_station(station * SORTS),
                              h->world.clock.wall, rows, HOLDERS_MAX);
    for (int i = 0; i < h->holders_len; i++) {
        const struct holder *holder = &h->holders[i];
        bool is_listed = false, is_here = holder->date.programme / SORTS == station;
        for (size_t k = 0; k < n; k++) {
            is_listed = is_listed || str_equal(rows[k].ticket, holder->ticket);
        }
        if (is_listed && (!is_here || !holder->has_changed)) {
            check_fail("list: it has a holder without news: %s", holder->ticket);
        }
        if (!is_listed && is_here && !holder->has_left && holder->is.hours.end > history_now(h) &&
            !is_same_terms(holder->told, holder->is)) {
            check_fail("list: it lacks a holder: %s was told %s, and has %s", holder->ticket,
                       say_terms(h, holder->told), say_terms(h, holder->is));
        }
    }
}

int checks_compare_tickets(struct history *h)
{
    int changed = 0, now = history_now(h);
    for (int i = 0; i < h->holders_len; i++) {
        struct holder *holder = &h->holders[i];
        struct terms was = holder->is;
        if (was.hours.end < now - DAY && !was.is_off) {
            /* A booking that ended more than a day ago is checked by checks_compare_past
             * instead. */
            continue;
        }
        holder->is = checks_read_terms(h, holder);
        if (holder->has_left || (was.hours.end <= now && holder->is.hours.end <= now)) {
            holder->has_changed = holder->has_changed || !is_same_terms(was, holder->is);
            continue;
        }
        if (!is_same_terms(was, holder->is)) {
            count_change(h, holder, was);
            holder->has_changed = true;
            changed++;
        }
        const char *fault = find_fault(h, holder, was);
        if (fault != nullptr) {
            check_fail("ticket: %s: %s has %s", fault, holder->ticket, say_terms(h, holder->is));
        }
    }
    check_rooms(h);
    for (int station = 0; station < STATIONS; station++) {
        check_list(h, station);
    }
    return changed;
}
