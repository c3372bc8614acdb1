/* The census and the portrait on a hub and its terminals. */
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/store/journal/journal.h"
#include "features/residents/enter.h"
#include "features/residents/people.h"
#include "features/stats/indicators/count.h"
#include "features/stats/snapshots/census.h"
#include "features/stats/snapshots/disclosure.h"
#include "features/stats/snapshots/portrait.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/world.h"

#define THING(kind, id, members)                                                                   \
    "[\"" kind "\",\"" id "\",{\"id\":\"" id "\",\"name\":{\"zh\":\"" id "\"}," members "}]"
#define HERE "\"station\":\"demo\","
#define ESTATE(id, grid)                                                                           \
    THING("grid", grid, HERE "\"plan\":{\"zh\":\"-\"}")                                            \
    "," THING("estate", id,                                                                        \
              HERE "\"grid\":\"" grid "\",\"buildings\":[{\"first\":1,\"last\":3}]") ","
#define FIGURE(id, counts, more) THING("figure", id, "\"counts\":\"" counts "\"" more) ","
#define OF(ids) ",\"of\":[\"" ids "\"]"

/* clang-format off */
static const char content[] =
    ESTATE("east", "e") ESTATE("west", "w")
    THING("station", "other", "\"desk\":{\"opens\":\"08:30\",\"closes\":\"17:30\"}") ","
    THING("hardship", "alone", HERE "\"in_public\":true") ","
    THING("hardship", "abused", HERE "\"in_public\":false") ","
    FIGURE("all", "residents", "")
    FIGURE("young", "residents", ",\"age_to\":59")
    FIGURE("old", "residents", ",\"age_from\":60")
    FIGURE("old-share", "residents", ",\"age_from\":60,\"share_of\":\"all\"")
    FIGURE("old-women", "residents", ",\"age_from\":60,\"sex\":\"f\"")
    FIGURE("alone", "in-need", OF("alone"))
    FIGURE("abused", "in-need", OF("abused"))
    FIGURE("either", "in-need", OF("alone\",\"abused"))
    FIGURE("in-need", "in-need", "")
    FIGURE("cared", "care-files", "")
    FIGURE("filed", "filed", "")
    FIGURE("open", "open", "") /* It is known at the station without a register, too. */
    THING("overview", "portrait", HERE "\"in_public\":true,\"tables\":[{\"id\":\"t\",\"figures\":"
          "[\"all\",\"young\",\"old\",\"old-share\",\"old-women\",\"alone\",\"abused\",\"either\","
          "\"in-need\",\"cared\"]}]");
/* clang-format on */

#define OPS "SELECT count(*) FROM op WHERE kind = 'census'"

static void enter(struct world *world, int n, const char *estate, const char *born,
                  const char *classes)
{
    struct person_details details = {.name = "Wang", .born = born, .sex = "f", .classes = classes};
    CHECK_INT(store_begin(world->hub.store), OK);
    for (int i = 0; i < n; i++) {
        struct verdict verdict;
        CHECK_INT(people_enter(world->hub.store, NULL, OP_RESIDENT,
                               json_pack("{s:s,s:s,s:i}", "station", "demo", "estate", estate,
                                         "building", 1),
                               person_details_json(&details), NULL, &verdict),
                  OK);
        CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    }
    CHECK_INT(store_commit(world->hub.store), OK);
}

/* Returns when the hub wants its next step. */
static instant step(struct world *world)
{
    struct arena arena = {0};
    bool changed = false;
    instant due = 0;
    hub_step(world->hub.hub, &arena, NULL, 0, NULL, &changed, &due);
    arena_fini(&arena);
    return due;
}

/* The hub runs for so long, and makes a step only when it has asked for one. */
static void run(struct world *world, int64_t seconds)
{
    instant until = world->clock.wall + seconds;
    for (instant due = step(world); due != 0 && due <= until; due = step(world)) {
        world->clock.wall = due > world->clock.wall ? due : world->clock.wall + 1;
    }
    world->clock.wall = until;
    world->clock.mono_ms += 1000 * seconds;
}

static instant at(int year, int month, int day)
{
    return instant_of_day(day_of_date((struct date){year, month, day}), 0);
}

static void run_until(struct world *world, instant until)
{
    run(world, until - world->clock.wall);
}

/* 30 young and 12 old in the east, of whom one turns 60 on 1 December; 3 old ones in the west. */
static void begin(struct world *world, int kiosks)
{
    world_start_with(world, kiosks, content);
    run(world, MINUTE_S);
    enter(world, 29, "east", "1990-01", "");
    enter(world, 1, "east", "1966-12-01", "");
    enter(world, 3, "east", "1950-01", "alone");
    enter(world, 9, "east", "1950-01", "abused");
    enter(world, 17, "west", "1990-01", "");
    enter(world, 3, "west", "1950-01", "alone");
}

/* -1: nothing was kept. */
static int64_t kept(struct world *world, instant next_month, const char *figure, const char *grid)
{
    return db_int(store_db(world->hub.store), -1,
                  "SELECT n FROM census WHERE station = 'demo' AND day = ?1 AND figure = ?2"
                  " AND grid = ?3",
                  "iss", (int64_t)day_of_instant(next_month) - 1, figure, grid);
}

/* “all 42, young 30, …”. Static storage. */
static const char *seen(struct store *store, const char *grid)
{
    static char text[200];
    struct arena arena = {0};
    const struct portrait *portrait =
        portrait_read(store, store_catalogue(store), "demo", grid, &arena);
    for (size_t i = 0; i < portrait->n; i++) {
        CHECK(portrait->tables[i].n > 0); /* An empty table would be a heading above nothing. */
    }
    const char *all = "";
    for (size_t i = 0; portrait->n > 0 && i < portrait->tables[0].n; i++) {
        const struct portrait_line *line = &portrait->tables[0].lines[i];
        all = arena_printf(&arena, "%s%s%s %s", all, i > 0 ? ", " : "", line->figure->id,
                           portrait_value(line, LANG_EN, &arena));
    }
    CHECK(str_copy(text, sizeof text, all));
    arena_fini(&arena);
    return text;
}

static void test_month_end(void)
{
    struct world world;
    instant december = at(2026, 12, 1);
    begin(&world, 0);
    run_until(&world, december - 1);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM census"), 0);

    /* One station a step, however many steps there are in a second. */
    world.clock.wall = december;
    step(&world);
    step(&world);
    CHECK_INT(world_int(world.hub.store, "SELECT count(DISTINCT station) FROM census"), 1);
    run(&world, MINUTE_S);
    CHECK_INT(world_int(world.hub.store, "SELECT count(DISTINCT station) FROM census"), 2);
    CHECK_INT(kept(&world, december, "all", ""), 62);
    CHECK_INT(kept(&world, december, "all", "w"), 20);
    CHECK_INT(kept(&world, december, "old", "e"), 12);
    CHECK_INT(kept(&world, december, "old-share", "e"), 12);
    CHECK_INT(kept(&world, december, "abused", "e"), 9);
    CHECK_INT(kept(&world, december, "cared", ""), 0);
    CHECK_INT(kept(&world, december, "filed", ""), -1);

    /* Staff's figures of November stay, whoever comes. */
    int64_t ops = world_int(world.hub.store, OPS);
    enter(&world, 2, "west", "1950-01", "");
    run(&world, 3 * DAY_S);
    world_restart_hub(&world);
    run(&world, DAY_S);
    CHECK_INT(world_int(world.hub.store, OPS), ops);
    struct arena arena = {0};
    struct count *count =
        count_begin(world.hub.store, &world.hub.keys, "demo", world.clock.wall, &arena);
    const struct figure *share =
        catalogue_find_figure(store_catalogue(world.hub.store), "demo", "old-share");
    struct months november = months_around(day_of_instant(december - 1), A_MONTH);
    CHECK_INT(count_amount(count, share, november, IN_GRID("w")).n, 150);
    arena_fini(&arena);

    int64_t version = store_data_version(world.hub.store);
    world.clock.wall++;
    step(&world);
    CHECK_INT(store_data_version(world.hub.store), version);
    world_stop(&world);
}

static void test_hub_was_off(void)
{
    struct world world;
    begin(&world, 0);
    world.clock.wall = at(2026, 12, 7);
    run_until(&world, at(2026, 12, 30));
    CHECK_INT(kept(&world, at(2026, 12, 1), "all", ""), 62);
    world.clock.wall = at(2027, 1, 8);
    run(&world, DAY_S);
    CHECK_INT(kept(&world, at(2027, 1, 1), "all", ""), -1);

    /* For more than 30 days: the clock is not believed for a day. */
    world.clock.wall = at(2027, 3, 2);
    run(&world, DAY_S - MINUTE_S);
    CHECK_INT(kept(&world, at(2027, 3, 1), "all", ""), -1);
    run(&world, HOUR_S);
    CHECK_INT(kept(&world, at(2027, 3, 1), "all", ""), 62);
    world_stop(&world);
}

static void test_clock_was_ahead(void)
{
    struct world world;
    begin(&world, 0);
    instant right = world.clock.wall;
    world.clock.wall = at(2026, 12, 2);
    run(&world, MINUTE_S);
    world.clock.wall = right + HOUR_S;
    enter(&world, 4, "west", "1990-01", "");
    run_until(&world, at(2026, 12, 2));
    CHECK_INT(kept(&world, at(2026, 12, 1), "all", ""), 66);
    world_stop(&world);
}

/* Nobody lived there in the month before? No: nobody knows. */
static void test_new_station(void)
{
    struct world world;
    world_start_with(&world, 0, content);
    world.clock.wall = at(2026, 12, 2);
    db_run(store_db(world.hub.store), "DELETE FROM census_note", "");
    run(&world, MINUTE_S);
    CHECK_INT(world_int(world.hub.store, OPS), 0);
    world_stop(&world);
}

static void test_failed_read(void)
{
    struct world world;
    begin(&world, 0);
    struct db *db = store_db(world.hub.store);
    run_until(&world, at(2026, 12, 1) - 1);
    db_script(db, "ALTER TABLE care_file RENAME TO away");
    run(&world, MINUTE_S);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM census"), 0);
    db_script(db, "ALTER TABLE away RENAME TO care_file");
    run(&world, HOUR_S);
    CHECK_INT(kept(&world, at(2026, 12, 1), "old", "e"), 12);
    world_stop(&world);
}

static void note_start(void *ctx)
{
    ++*(int *)ctx;
}

/* Plays the reader thread: it does each count that the steps ask for, until they ask for none. */
static void count_on_request(struct world *world, int *asked)
{
    for (int i = 0; i < 10 && *asked > 0; i++) {
        CHECK_INT(*asked, 1);
        *asked = 0;
        hub_count_census(world->hub.hub, world->hub.store);
        run(world, 10);
    }
    CHECK_INT(*asked, 0);
}

static void test_counted_elsewhere(void)
{
    struct world world;
    int asked = 0;
    begin(&world, 0);
    run_until(&world, at(2026, 12, 1) - 1);
    hub_set_census_start(world.hub.hub, note_start, &asked);
    run(&world, MINUTE_S);
    CHECK_INT(kept(&world, at(2026, 12, 1), "old", "e"), -1);
    count_on_request(&world, &asked);
    CHECK_INT(kept(&world, at(2026, 12, 1), "old", "e"), 12);

    /* A count finds nothing new, but many residents are entered before its result is stored. */
    enter(&world, 1, "west", "1990-01", "");
    run(&world, CENSUS_QUIET_S + 1);
    CHECK_INT(asked, 1);
    asked = 0;
    hub_count_census(world.hub.hub, world.hub.store);
    int64_t ops = world_int(world.hub.store, OPS);
    enter(&world, 2 * CENSUS_NEWCOMERS, "west", "1990-01", "");
    run(&world, 10);
    count_on_request(&world, &asked);
    CHECK_INT(world_int(world.hub.store, OPS), ops + 1);
    world_stop(&world);
}

static void test_restore(void)
{
    struct world world;
    char db[PATH_MAX], journal[PATH_MAX], why[200] = "";
    struct journal_replayed replayed;
    begin(&world, 0);
    snprintf(db, sizeof db, "%s/hub.db", world.folder);
    journal_path(db, journal);
    run_until(&world, at(2026, 11, 30));
    world_copy(&world, "hub");
    run_until(&world, at(2026, 12, 2));
    enter(&world, 4, "west", "1990-01", "");
    CHECK_INT(journal_write(journal, db, world.clock.wall, why, sizeof why), OK);
    link_hub_stop(&world.hub);
    world_put_back(&world, "hub");
    struct store *store = fixture_open(world.folder, "hub.db", STORE_HUB, &world.hub.env);
    CHECK_INT(journal_replay(store, journal, &replayed, why, sizeof why), OK);
    store_close(store);
    link_hub_start(&world.hub, world.folder, &world.clock);
    run(&world, HOUR_S);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM resident"), 66);
    CHECK_INT(kept(&world, at(2026, 12, 1), "all", ""), 62);
    world_stop(&world);
}

static void check_board(struct store *terminal, const char *grids)
{
    struct query *query =
        db_query(store_db(terminal), "SELECT body FROM board WHERE key = 'demo/portrait'", "");
    const char *body = query_next(query) ? strstr(query_text(query, 0), "\"grids\"") : NULL;
    CHECK_STR(body != NULL ? body : "", grids);
    query_end(query);
    CHECK_INT(world_int(terminal, "SELECT (SELECT count(*) FROM census) + (" OPS ")"
                                  " + (SELECT count(*) FROM portrait)"
                                  " + (SELECT count(*) FROM envelope)"),
              0);
}

static void publish_changed(struct world *world, const char *was, const char *is)
{
    struct buf rows = {0};
    const char *at_change = strstr(content, was);
    buf_printf(&rows, ",%.*s%s%s", (int)(at_change - content), content, is,
               at_change + strlen(was));
    fixture_publish_changed(world->hub.store, 3, NULL, NULL, rows.data);
    buf_fini(&rows);
}

static void test_portrait(void)
{
    struct world world;
    begin(&world, 1);
    struct store *terminal = world.kiosks[0].store;
    run(&world, CENSUS_QUIET_S - 1);
    CHECK_STR(seen(world.hub.store, "e"), "");
    run(&world, MINUTE_S);
    world_settle(&world);
    CHECK_STR(seen(terminal, "e"), "all 42, young 30, old 12, alone Under 5");
    CHECK_STR(seen(terminal, "w"), "all 20, young Not shown, old Under 5, alone Not shown");
    check_board(terminal, "\"grids\":{\"e\":{\"in-need alone\":-1,\"residents\":42,"
                          "\"residents 0-59\":30,\"residents 60-\":12},"
                          "\"w\":{\"in-need alone\":-2,\"residents\":20,"
                          "\"residents 0-59\":-2,\"residents 60-\":-1}}}");

    /* Neither this month nor the next tells of one who moves in; of six the next does. */
    enter(&world, 1, "east", "1950-01", "alone");
    enter(&world, 6, "west", "1950-01", "");
    run(&world, DAY_S);
    CHECK_STR(seen(world.hub.store, "w"), "all 20, young Not shown, old Under 5, alone Not shown");
    run_until(&world, at(2026, 12, 2));
    world_settle(&world);
    world_restart_kiosk(&world, 0);
    terminal = world.kiosks[0].store;
    CHECK_STR(seen(terminal, "e"), "all 42, young 30, old 12, alone Under 5");
    CHECK_STR(seen(terminal, "w"), "all 26, young 17, old 9, alone Under 5");

    publish_changed(&world, "\"in_public\":true", "\"in_public\":false");
    run(&world, MINUTE_S);
    world_settle(&world);
    check_board(terminal, "\"grids\":{\"e\":{\"residents\":42,\"residents 0-59\":30,"
                          "\"residents 60-\":12},\"w\":{\"residents\":26,"
                          "\"residents 0-59\":17,\"residents 60-\":9}}}");
    world_stop(&world);
}

static void test_confidential(void)
{
    static const char *const talk[] = {"talk"}, *const mind[] = {"mind"}, *const lamp[] = {"lamp"};
    const struct request_kind kinds[] = {
        {.id = "talk", .station = "demo", .category = "mind", .is_confidential = true},
        {.id = "lamp", .station = "demo", .category = "road"}};
    const struct series series = {
        .id = "talk", .station = "demo", .category = "mind", .is_confidential = true};
    const struct catalogue catalogue = {
        .requests = kinds, .requests_len = 2, .series = &series, .series_len = 1};
    const enum measure measures[] = {MEASURE_FILED, MEASURE_BOOKED};
    for (size_t i = 0; i < 2; i++) {
        struct figure figure = {.measure = measures[i], .share_of = "", .sex = ""};
        CHECK(!figure_may_be_public(&catalogue, "demo", &figure));
        CHECK(figure_may_be_public(&catalogue, "other", &figure));
        figure.of = (struct id_list){talk, 1};
        CHECK(!figure_may_be_public(&catalogue, "demo", &figure));
        figure.of.ids = mind;
        CHECK(!figure_may_be_public(&catalogue, "demo", &figure));
        figure.of.ids = lamp;
        CHECK(figure_may_be_public(&catalogue, "demo", &figure));
    }
}

static void test_bad_bodies(void)
{
    static const char *const bodies[] = {
        "{" HERE "\"day\":20787}",
        "{" HERE "\"day\":20786,\"figures\":{}}",
        "{" HERE "\"day\":20787,\"figures\":{\"all\":{\"e\":1}}}",
        "{" HERE "\"day\":20787,\"figures\":{\"all\":{\"\":-1}}}",
        "{" HERE "\"portrait\":{\"day\":20787,\"grids\":{\"e\":{\"residents\":4}}}}",
    };
    struct world world;
    struct verdict verdict;
    struct apply_context context = {.arrived_at = TEST_NOW, .by_staff = true};
    world_start(&world, 0);
    for (size_t i = 0; i < sizeof bodies / sizeof bodies[0]; i++) {
        CHECK_INT(
            store_submit(world.hub.store, OP_CENSUS, bodies[i], NULL, &context, NULL, &verdict),
            OK);
        CHECK_INT(verdict.reason, REASON_BAD_BODY);
    }
    CHECK_INT(store_submit(world.hub.store, OP_CENSUS, "{" HERE "\"day\":20787,\"figures\":{}}",
                           NULL, &context, NULL, &verdict),
              OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    world_stop(&world);
}

int main(void)
{
    test_month_end();
    test_hub_was_off();
    test_clock_was_ahead();
    test_new_station();
    test_failed_read();
    test_counted_elsewhere();
    ON_SQLITE(test_restore());
    test_portrait();
    test_confidential();
    test_bad_bodies();
    return check_done();
}
