/* No statement behind the pages and papers of figures reads what has piled up. SQLite counts the
 * steps of each, in a station's third month and a year later, when there is five times as much. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/request_sql.h"
#include "features/stats/reports/order.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "system/recount/tour.h"

/* What is kept by the year, and one month beside another, differ by so much without any scan. */
enum { SCANNED_MORE = 4, STEPS_MORE = 150 };
/* Visits and hours are found through the station's care files, volunteers and grid teams,
 * which grow as a register does, not as the log. */
enum { STEPS_A_PERSON = 25 };

/* {SQL: [runs, steps, steps of scans and of indices made for one run]} since the store was opened.
 */
static json_t *read_counters(struct db *db)
{
    json_t *all = json_object();
    struct query *query = db_query(db,
                                   "SELECT sql, sum(run), sum(nstep), sum(nscan + naidx)"
                                   " FROM sqlite_stmt WHERE run > 0 AND busy = 0 GROUP BY sql",
                                   "");
    while (query_next(query)) {
        json_object_set_new(all, query_text(query, 0),
                            json_pack("[I, I, I]", (json_int_t)query_int(query, 1),
                                      (json_int_t)query_int(query, 2),
                                      (json_int_t)query_int(query, 3)));
    }
    return all;
}

static void make_paper(struct life *life, const char *months, const char *paper)
{
    struct arena arena = {0};
    struct document document;
    struct paper_order order = {.store = life_hub(life)->store,
                                .keys = &life_hub(life)->keys,
                                .station = LIFE_STATION,
                                .now = life_now(life)};
    CHECK(months_parse(months, &order.months) && paper_order_parse(paper, &order));
    CHECK_INT(paper_make(&order, &arena, &document), OK);
    arena_fini(&arena);
}

static json_t *count_steps(struct life *life, const char *months)
{
    struct arena arena = {0};
    life_restart(life);
    for (const char *const *kind = tour_kinds; *kind != NULL; kind++) {
        struct tour tour = tour_list(life, *kind, months, &arena);
        size_t opened = 0;
        for (size_t i = 0; i < tour.n; i++) {
            opened += tour_open(life, tour.paths[i], NULL);
        }
        if (opened == 0) {
            check_fail("there is no page %s", *kind);
        }
    }
    make_paper(life, months, "overview/nine-tables");
    make_paper(life, months, "events");
    arena_fini(&arena);
    return read_counters(store_db(life_hub(life)->store));
}

static int64_t a_run(const json_t *counters, size_t which)
{
    return json_integer_value(json_array_get(counters, which)) /
           json_integer_value(json_array_get(counters, 0));
}

static int64_t allow_more(struct db *db, const char *sql)
{
    if (strstr(sql, "min(programme) FROM booking") !=
        NULL) { /* It seeks once for each programme. */
        return STEPS_MORE +
               STEPS_A_PERSON * db_int(db, 0, "SELECT count(DISTINCT programme) FROM booking", "");
    }
    /* It reads the events of each open request, and the promise of those with an arrival. */
    if (strstr(sql, "r.closed_at IS NULL") != NULL && strstr(sql, "'arrival'") != NULL) {
        enum { STEPS_A_REQUEST = 100 };
        return STEPS_MORE +
               STEPS_A_REQUEST *
                   db_int(db, 0, "SELECT count(*) FROM request WHERE closed_at IS NULL", "");
    }
    /* The life never completes what home visits have left, and each of those has its op read. */
    if (strstr(sql, REQUEST_IS_OPEN " AND r.state <> 'provisional'") != NULL) {
        enum { STEPS_A_WISH = 25 };
        return STEPS_MORE +
               STEPS_A_WISH * db_int(db, 0, "SELECT count(*) FROM op WHERE kind = 'care_wish'", "");
    }
    const char *people =
        strstr(sql, "FROM care_file ")   ? "SELECT count(*) FROM care_file WHERE station = ?1"
        : strstr(sql, "FROM volunteer ") ? "SELECT count(*) FROM volunteer WHERE station = ?1"
        : strstr(sql, "FROM offer WHERE station") /* Chance decides how many are on offer now. */
            ? "SELECT count(*) FROM offer WHERE station = ?1 AND is_ended = 0"
              " AND until > (SELECT judged_at FROM op ORDER BY n DESC LIMIT 1)"
            : strstr(sql, "FROM roster_card ")
                  ? "SELECT count(*) FROM roster_card WHERE station = ?1 AND ended_at = 0"
                  : NULL;
    return STEPS_MORE +
           (people != NULL ? STEPS_A_PERSON * db_int(db, 0, people, "s", LIFE_STATION) : 0);
}

/* Takes both over. */
static void compare(struct life *life, json_t *early, json_t *late, double times)
{
    const char *sql;
    json_t *now;
    size_t compared = 0;
    json_object_foreach(late, sql, now)
    {
        const json_t *then = json_object_get(early, sql);
        int64_t steps = then != NULL ? a_run(then, 1) : 0,
                scanned = then != NULL ? a_run(then, 2) : 0;
        int64_t more = allow_more(store_db(life_hub(life)->store), sql);
        compared += then != NULL;
        if ((double)a_run(now, 1) > times * (double)steps + (double)more ||
            a_run(now, 2) > scanned + SCANNED_MORE) {
            check_fail("%lld steps, %lld of them scanning, have become %lld and %lld: %s",
                       (long long)steps, (long long)scanned, (long long)a_run(now, 1),
                       (long long)a_run(now, 2), sql);
        }
    }
    CHECK(compared > 15);
    json_decref(early);
    json_decref(late);
}

/* Sessions that have only check-ins must not make a year's PDF impossible. */
static void check_many_unrecorded(struct life *life)
{
    struct arena arena = {0};
    struct document document;
    struct paper_order order = {.store = life_hub(life)->store,
                                .keys = &life_hub(life)->keys,
                                .station = LIFE_STATION,
                                .now = life_now(life),
                                .format = FORMAT_PDF};
    CHECK(months_parse("2027", &order.months) && paper_order_parse("events", &order));
    db_script(store_db(order.store),
              "BEGIN; PRAGMA defer_foreign_keys=ON; CREATE TEMP TABLE more AS SELECT b.*"
              " FROM booking b, (SELECT 1 FROM op LIMIT 10) WHERE b.state = 'checked_in';"
              "UPDATE more SET op = -rowid, ticket = rowid,"
              " session = programme || '.' || date('2030-01-01', rowid || ' days');"
              "INSERT INTO booking SELECT * FROM more");
    struct event_list list = events_noted(&order, &arena);
    CHECK(list.unrecorded > PAPER_EVENTS_MAX && list.n > list.unrecorded);
    CHECK_INT(paper_make(&order, &arena, &document), OK);
    db_script(store_db(order.store), "ROLLBACK");
    arena_fini(&arena);
}

static instant evening_of(int year)
{
    return instant_of_day(day_of_date((struct date){year, 12, 31}), 20 * HOUR_S);
}

int main(void)
{
    char folder[FOLDER_SIZE];
    folder_make(folder);
    struct life *life = life_begin(&(struct life_plan){.folder = folder,
                                                       .content = "kiosk-config",
                                                       .seed = 1,
                                                       .first = {2026, 10, 1},
                                                       .own = {.residents = 100, .pace = 8},
                                                       .other = {.residents = 10, .pace = 1}});
    life_live(life, evening_of(2026));
    json_t *past = count_steps(life, "2026-11"), *present = count_steps(life, "2026-12");
    life_live(life, evening_of(2027));
    compare(life, past, count_steps(life, "2026-11"), 1.5);
    compare(life, present, count_steps(life, "2027-12"), 3);
    check_many_unrecorded(life);
    life_end(life);
    fixture_remove(folder);
    return check_done();
}
