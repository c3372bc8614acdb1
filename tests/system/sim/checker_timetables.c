#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "features/booking/change.h"
#include "features/booking/guest.h"
#include "lib/db/columns.h"
#include "lib/sqlite/db.h"

#include "checker.h"
#include "timetables.h"
#include "trace.h"

/* ---- plans ---- */

static int compare_lines(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* Writes a sorted line for each of the station's sessions that ends between yesterday and `until`.
 */
static void describe(const struct catalogue *catalogue, const char *station, instant until,
                     struct buf *out)
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF lines = {};
    const struct series *series = nullptr;
    for (size_t i = 0; (series = timetable_programme_at(catalogue, i)) != nullptr; i++) {
        struct session_walk walk = timetable_walk(
            catalogue, series, day_of_instant(WORLD_START_S) - 1, day_of_instant(until));
        while (catalogue_is_for(series->station, station) && timetable_next(&walk)) {
            const struct session_plan *plan = &walk.plan;
            char id[CONTENT_ID_SIZE];
            session_id_make(series->id, walk.ref.day, walk.ref.start_s, id);
            const char *line = arena_printf(
                &arena, "%s %lld+%lld %d %s%s\n", id, (long long)plan->starts_at,
                (long long)(plan->ends_at - plan->starts_at), (int)plan->series->bookable.capacity,
                text_in(plan->where, LANG_ZH), plan->is_withdrawn ? " off" : "");
            if (plan->ends_at <= until) {
                buf_append(&lines, &line, sizeof line);
            }
        }
    }
    const char **all = (const char **)(void *)lines.data;
    size_t n = lines.len / sizeof *all;
    if (n > 0) {
        qsort(all, n, sizeof *all, compare_lines);
    }
    for (size_t i = 0; i < n; i++) {
        buf_puts(out, all[i]);
    }
    buf_puts(out, "(no more)\n");
}

static void expect_same(struct world *world, const char *who, const char *what, const char *first,
                        const char *second)
{
    while (*first != '\0') {
        int len = (int)strcspn(first, "\n");
        if (strncmp(first, second, (size_t)len + 1) != 0) {
            violation(world, who, "%s: %.*s against %.*s", what, len, first,
                      (int)strcspn(second, "\n"), second);
            return;
        }
        first += len + 1;
        second += len + 1;
    }
}

/* Checks that past sessions have not changed since the previous call. The check is skipped after a
 * restore, which forgets the edits since the backup. */
void timetables_look(struct world *world)
{
    struct past_sessions *past = &world->past;
    SCOPED_BUF again = {};
    int64_t faults = vfs_faults(world->hub.vfs);
    const struct catalogue *catalogue = store_catalogue(world->hub.ctl);
    db_clear(store_db(world->hub.ctl));
    if (catalogue == nullptr || vfs_faults(world->hub.vfs) != faults ||
        vfs_is_down(world->hub.vfs)) {
        return;
    }
    if (past->until != 0 && past->restored_ms == world->hub.restored_ms) {
        describe(catalogue, "demo", past->until, &again);
        expect_same(world, "H", "a past session has changed", past->lines.data, again.data);
    }
    buf_fini(&past->lines);
    *past = (struct past_sessions){.until = world->hub.env.env.wall(world->hub.env.env.ctx),
                                   .restored_ms = world->hub.restored_ms};
    describe(catalogue, "demo", past->until, &past->lines);
}

static void check_kiosk(struct world *world, struct kiosk_node *kiosk, instant now)
{
    struct buf at_hub = {}, here = {};
    struct query *query = db_query(store_db(world->hub.ctl),
                                   "SELECT station FROM kiosk WHERE id = ?1", "s", kiosk->id);
    char station[KIOSK_ID_SIZE];
    str_copy(station, sizeof station, query_next(query) ? query_text(query, 0) : "");
    query_end(query);
    const struct catalogue *own = store_catalogue(kiosk->app);
    if (own != nullptr && station[0] != '\0') {
        describe(store_catalogue(world->hub.ctl), station, now + 9 * (instant)DAY_S, &at_hub);
        describe(own, station, now + 9 * (instant)DAY_S, &here);
        expect_same(world, kiosk->label, "disagrees on a plan", at_hub.data, here.data);
    }
    buf_fini(&at_hub);
    buf_fini(&here);
}

/* ---- tickets ---- */

/* Returns when the booking's run of consecutive sessions ends, or 0 if one of them is withdrawn
 * before it is over. */
static instant find_end(const struct catalogue *catalogue, struct session_plan plan, instant until,
                        instant now)
{
    while (plan.series->is_room && plan.ends_at < until &&
           (!plan.is_withdrawn || plan.ends_at <= now)) {
        char next[CONTENT_ID_SIZE];
        session_id_make(plan.series->id, day_of_instant(plan.ends_at),
                        second_of_instant(plan.ends_at), next);
        if (!catalogue_find_session(catalogue, next, &plan)) {
            return 0;
        }
    }
    return plan.is_withdrawn ? 0 : plan.ends_at;
}

static void check_bookings_fit(struct world *world, instant now)
{
    const struct catalogue *catalogue = store_catalogue(world->hub.ctl);
    struct query *query = db_query(store_db(world->hub.ctl),
                                   "SELECT ticket, session, starts_at, ends_at FROM booking"
                                   " WHERE state IN('booked', 'waiting') AND ends_at > ?1",
                                   "i", now);
    while (query_next(query)) {
        struct session_plan plan;
        instant ends_at = query_int(query, 3);
        if (!catalogue_find_session(catalogue, query_text(query, 1), &plan) ||
            plan.starts_at != query_int(query, 2) ||
            find_end(catalogue, plan, ends_at, now) != ends_at) {
            violation(world, "H", "%s does not fit the plan of %s", query_text(query, 0),
                      query_text(query, 1));
        }
    }
}

static bool is_to_be_told(const struct concerned_row *rows, size_t n, const char *ticket)
{
    for (const struct concerned_row *row = rows; row < rows + n; row++) {
        if (str_equal(row->ticket, ticket)) {
            return !row->is_told;
        }
    }
    return false;
}

/* Returns whether the holder has scanned the slip since the booking last changed. A scan shortly
 * before the change counts too, because the kiosk's look-up may reach the hub a little later. */
static bool has_scanned_since(const struct world *world, const char *ticket)
{
    constexpr int ON_THE_WAY_S = 60;
    instant changed_at = db_int(store_db(world->hub.ctl), 0,
                                "SELECT max(at) FROM ticket_event WHERE ticket = ?1", "s", ticket);
    for (size_t i = 0; i < world->model.slips_len; i++) {
        const struct slip *slip = &world->model.slips[i];
        if (str_equal(slip->number, ticket) && slip->scanned_at + ON_THE_WAY_S >= changed_at) {
            return true;
        }
    }
    return false;
}

#define HOLDER_COLUMNS(FIRST, NEXT)                                                                \
    FIRST(HOLDER_COLUMN_TICKET, "b.ticket")                                                        \
    NEXT(HOLDER_COLUMN_SESSION, "b.session")                                                       \
    NEXT(HOLDER_COLUMN_IS_OFF, "b.state = 'cancelled'")                                            \
    NEXT(HOLDER_COLUMN_TOLD_OFF, "coalesce(o.body ->> 'off', 0)")                                  \
    NEXT(HOLDER_COLUMN_HAS_TOLD_HOURS,                                                             \
         "b.starts_at = o.body ->> 'starts_at' AND b.ends_at = o.body ->> 'ends_at'")              \
    NEXT(HOLDER_COLUMN_TOLD_WHERE, "o.body ->> 'where'")                                           \
    NEXT(HOLDER_COLUMN_TURN_S, "b.turn_s")
enum { COLUMNS_NUMBERED(HOLDER_COLUMNS) };
#define HOLDER_SELECT "SELECT " COLUMNS_SQL(HOLDER_COLUMNS)

/* Checks that each booking's holder knows its current time, location and cancellation, has scanned
 * her slip since, or is on the staff's list of people to tell. If the last op that told her
 * anything came from timetables.c, its body records what was said. */
static void check_holders(struct world *world, instant now)
{
    struct store *hub = world->hub.ctl;
    SCOPED_FREE struct concerned_row *rows = nullptr;
    size_t n = guest_changed(hub, "", now, &rows);
    const struct catalogue *catalogue = store_catalogue(hub);
    struct query *query = db_query(
        store_db(hub),
        HOLDER_SELECT
        " FROM booking b JOIN op o ON o.n = (SELECT t.n FROM op t"
        "  WHERE t.ticket = b.ticket AND t.kind IN('book', 'rebook', 'tell', 'accept', 'check_in')"
        "  AND t.code IN('accepted', 'waiting') ORDER BY t.turn DESC LIMIT 1)"
        " WHERE b.ends_at > ?1 AND o.body ->> 'ends_at' IS NOT NULL AND 3 > (SELECT count(*)"
        "  FROM op u WHERE u.kind = 'tell' AND u.body ->> 'note' = 'unreached' AND u.ticket = b.ticket)"
        " AND (b.state IN('booked', 'waiting') OR b.state = 'cancelled' AND NOT EXISTS"
        "  (SELECT 1 FROM op c WHERE c.ticket = b.ticket AND c.kind IN('cancel', 'lapse')"
        "   AND c.code = 'accepted'))",
        "i", now);
    while (query_next(query)) {
        struct session_plan plan;
        const char *ticket = query_text(query, HOLDER_COLUMN_TICKET);
        bool is_off = query_int(query, HOLDER_COLUMN_IS_OFF) != 0;
        /* A session's hours do not matter to a holder who has her own time slot. */
        bool knows =
            is_off == (query_int(query, HOLDER_COLUMN_TOLD_OFF) != 0) &&
            (is_off ||
             (catalogue_find_session(catalogue, query_text(query, HOLDER_COLUMN_SESSION), &plan) &&
              (query_int(query, HOLDER_COLUMN_HAS_TOLD_HOURS) != 0 ||
               plan.series->bookable.turn_s > 0 || query_int(query, HOLDER_COLUMN_TURN_S) >= 0) &&
              str_equal(text_in(plan.where, LANG_ZH),
                        query_text(query, HOLDER_COLUMN_TOLD_WHERE))));
        if (!knows && !is_to_be_told(rows, n, ticket) && !has_scanned_since(world, ticket)) {
            violation(world, "H",
                      "%s for %s is not as its holder was told, and nobody is to say so", ticket,
                      query_text(query, HOLDER_COLUMN_SESSION));
        }
    }
}

/* Checks that no room has two bookings that overlap in time. Every room holds one party, and the
 * sessions' counts of free places cannot reveal a clash, because sessions of different lengths
 * overlap. */
static void check_rooms(struct world *world)
{
#define GIVEN_TWICE                                                                                \
    "SELECT a.ticket, b.ticket || ' in ' || b.session FROM booking a JOIN booking b"               \
    " ON b.programme = a.programme AND b.op > a.op AND b.starts_at < a.ends_at"                    \
    " AND a.starts_at < b.ends_at WHERE a.session LIKE '%.%.%'"                                    \
    " AND a.state IN('booked', 'checked_in') AND b.state IN('booked', 'checked_in')"
    expect_no_rows(world, store_db(world->hub.ctl),
                   world->has_old_copies ? GIVEN_TWICE
                       " AND NOT EXISTS (SELECT 1 FROM staff_item i"
                       " WHERE i.kind = 'excess' AND i.ref IN(a.ticket, b.ticket))"
                                         : GIVEN_TWICE,
                   "a room is given twice");
}

void timetables_check(struct world *world)
{
    instant now = world->hub.env.env.wall(world->hub.env.env.ctx);
    timetables_look(world);
    for (int i = 0; i < world->kiosks_len; i++) {
        if (world->kiosks[i].is_up && !world->kiosks[i].is_retired) {
            check_kiosk(world, &world->kiosks[i], now);
        }
    }
    check_bookings_fit(world, now);
    check_holders(world, now);
    check_rooms(world);
}
