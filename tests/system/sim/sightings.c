#include "sightings.h"

#include "base/scope.h"
#include "base/str.h"
#include "features/riders/concern.h"
#include "features/riders/sighting.h"
#include "lib/db/columns.h"
#include "lib/sqlite/db.h"

#include "actors.h"
#include "checker.h"
#include "trace.h"

static void report_or_join(struct world *world, struct kiosk_node *kiosk, struct rng *rng)
{
    char station[META_VALUE_MAX] = "", members[160];
    SCOPED_ARENA arena = {};
    const struct sighting *shown;
    (void)store_meta_get(kiosk->app, "station", station, sizeof station);
    size_t n = sighting_read(kiosk->app, station, &arena, &shown);
    if (n > 0 && rng_chance(rng, 650)) {
        const struct sighting *one = &shown[rng_range(rng, 0, n > 2 ? 2 : (int64_t)n - 1)];
        snprintf(members, sizeof members, "\"spot\":\"%s\"", one->spot);
        actors_say_as(world, kiosk, rng,
                      &(struct saying){.kind = OP_JOIN,
                                       .members = members,
                                       .is_named = rng_chance(rng, 800),
                                       .ticket = one->ticket});
    } else {
        snprintf(members, sizeof members,
                 "\"request\":\"hazard\",\"urgency\":\"urgent\",\"fields\":{},"
                 "\"spot\":\"mill.%d\",\"what\":\"lamp\"",
                 (int)rng_range(rng, 1, 4));
        actors_say(world, kiosk, rng, OP_FILE, members, false, true);
    }
}

void sightings_act(struct world *world)
{
    struct rng rng = rng_fork(&world->rng, 7000000 + (uint64_t)world->now_ms);
    struct kiosk_node *kiosk = &world->kiosks[rng_range(&rng, 0, world->kiosks_len - 1)];
    if (kiosk->is_up) {
        report_or_join(world, kiosk, &rng);
    }
    if (!world->is_calm) {
        queue_push(&world->queue,
                   (struct event){.at_ms = world->now_ms + rng_range(&rng, 500, 150000),
                                  .kind = EVENT_SIGHTING});
    }
}

/* SQL for the ops that each count as one person's sighting of a hazard: a report, or the joining of
 * a report by somebody who had not joined it before. */
#define SEEN                                                                                       \
    "WITH seen AS (SELECT * FROM op WHERE code = 'accepted' AND waits = 0 AND"                     \
    " (kind = 'file' AND body ->> 'spot' <> '' OR kind = 'join' AND reason = 'none')) "

static void check_joins(struct world *world, struct db *db)
{
    expect_no_rows(world, db,
                   SEEN "SELECT ticket, kind FROM seen WHERE n NOT IN (SELECT op FROM sighting)"
                        " UNION ALL SELECT ticket, 'by nobody' FROM sighting"
                        " WHERE op NOT IN (SELECT n FROM seen)",
                   "a sighting is miscounted");
    if (world->has_old_copies) {
        /* A restored hub judged some of these ops without knowing the others, so they are not
         * checked. */
        return;
    }
    expect_no_rows(world, db,
                   SEEN "SELECT s.ticket, count(*) FROM seen s JOIN envelope e ON e.op = s.n"
                        " WHERE e.contact IS NOT NULL GROUP BY s.ticket, e.contact"
                        " HAVING count(*) > 1",
                   "a rider is counted twice");
    expect_no_rows(world, db,
                   SEEN "SELECT s.ticket, 'withdrawn' FROM seen s JOIN ticket_event e"
                        " ON e.ticket = s.ticket AND e.kind = 'withdraw' AND e.turn > s.turn"
                        " WHERE s.kind = 'join'",
                   "others were waiting for a report");
    /* Checks that joining a report was refused only after it had ended. For a merged report, only
     * the request into which it was merged has that event. */
    expect_no_rows(world, db,
                   "SELECT ticket, reason FROM op o WHERE kind = 'join' AND code = 'refused'"
                   " AND NOT EXISTS (SELECT 1 FROM ticket_event e WHERE e.ticket IN(o.ticket,"
                   "  (SELECT r.merged_into FROM request r WHERE r.ticket = o.ticket))"
                   "  AND e.kind IN('done', 'refuse', 'withdraw') AND e.at <= o.judged_at)",
                   "an open report could not be joined");
}

static void check_sighting_board(struct world *world, struct kiosk_node *kiosk, const char *station)
{
    SCOPED_ARENA arena = {};
    const struct sighting *shown;
    size_t n = sighting_read(kiosk->app, station, &arena, &shown), i = 0;
    struct query *query =
        db_query(store_db(world->hub.ctl),
                 SEEN "SELECT s.ticket, r.state, (SELECT count(*) FROM seen j"
                      "  WHERE j.ticket = s.ticket) FROM seen s JOIN request r ON r.op = s.n"
                      " JOIN kiosk k ON k.id = s.kiosk WHERE k.station = ?1 AND r.closed_at IS NULL"
                      " ORDER BY s.judged_at DESC, s.n LIMIT ?2",
                 "si", station, (int64_t)SIGHTINGS_MAX);
    for (; query_next(query); i++) {
        if (i < n && (!str_equal(shown[i].ticket, query_text(query, 0)) ||
                      shown[i].status.state != request_state_of(query_text(query, 1)) ||
                      shown[i].n != query_int(query, 2))) {
            violation(world, kiosk->label, "shows the report %s wrongly", query_text(query, 0));
        }
    }
    if (i != n) {
        violation(world, kiosk->label, "shows %zu reports, and %zu are open", n, i);
    }
}

static void count_deadline(instant deadline, instant done_at, instant now, struct concern_count *to)
{
    if (done_at != 0 && done_at <= deadline) {
        to->kept++;
    } else if (done_at != 0 || now > deadline) {
        to->missed++;
    }
}

#define DEADLINE_COLUMNS(FIRST, NEXT)                                                              \
    FIRST(DEADLINE_COLUMN_ANSWER_BY, "o.judged_at + 3600")                                         \
    NEXT(DEADLINE_COLUMN_DUE_AT, "o.data ->> 'due_at'")                                            \
    NEXT(DEADLINE_COLUMN_CLOSED_AT, "r.closed_at")                                                 \
    NEXT(DEADLINE_COLUMN_ANSWERED_AT,                                                              \
         "(SELECT e.at  FROM ticket_event e WHERE e.ticket = r.ticket"                             \
         " AND e.kind IN('take', 'refuse', 'transfer')  ORDER BY e.turn LIMIT 1)")                 \
    NEXT(DEADLINE_COLUMN_IS_REFUSED, "r.state = 'refused'")
enum { COLUMNS_NUMBERED(DEADLINE_COLUMNS) };
#define DEADLINE_SELECT "SELECT " COLUMNS_SQL(DEADLINE_COLUMNS)

static void check_concern_board(struct world *world, struct kiosk_node *kiosk, const char *station)
{
    SCOPED_ARENA arena = {};
    struct concerns shown, expected = {};
    instant now = WORLD_START_S + world->now_ms / 1000;
    concern_read(kiosk->app, station, "question", now, &arena, &shown);
    struct query *query =
        db_query(store_db(world->hub.ctl),
                 DEADLINE_SELECT
                 " FROM request r JOIN op o ON o.n = r.op"
                 " JOIN kiosk k ON k.id = r.kiosk WHERE k.station = ?1 AND r.kind = 'question'"
                 " AND (r.state <> 'withdrawn' OR r.closed_at > o.data ->> 'due_at')"
                 " ORDER BY o.n DESC LIMIT ?2",
                 "si", station, (int64_t)CONCERNS_COUNTED);
    for (; query_next(query); expected.n++) {
        count_deadline(query_int(query, DEADLINE_COLUMN_ANSWER_BY),
                       query_int(query, DEADLINE_COLUMN_ANSWERED_AT), now, &expected.answered);
        if (query_int(query, DEADLINE_COLUMN_IS_REFUSED) == 0 ||
            query_int(query, DEADLINE_COLUMN_CLOSED_AT) >
                query_int(query, DEADLINE_COLUMN_DUE_AT)) {
            count_deadline(query_int(query, DEADLINE_COLUMN_DUE_AT),
                           query_int(query, DEADLINE_COLUMN_CLOSED_AT), now, &expected.settled);
        }
    }
    if (shown.n != expected.n || shown.answered.kept != expected.answered.kept ||
        shown.answered.missed != expected.answered.missed ||
        shown.settled.kept != expected.settled.kept ||
        shown.settled.missed != expected.settled.missed) {
        violation(world, kiosk->label, "miscounts the deadlines of %d concerns", (int)expected.n);
    }
}

void sightings_check(struct world *world)
{
    check_joins(world, store_db(world->hub.ctl));
    for (int i = 0; i < world->kiosks_len; i++) {
        struct kiosk_node *kiosk = &world->kiosks[i];
        char station[META_VALUE_MAX];
        if (kiosk->is_up && !kiosk->is_retired &&
            store_meta_get(kiosk->app, "station", station, sizeof station)) {
            check_sighting_board(world, kiosk, station);
            check_concern_board(world, kiosk, station);
        }
    }
}
