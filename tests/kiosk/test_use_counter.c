/* Tests the usage statistics: what a kiosk counts of a visit, and what it must never count. */
#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "kiosk/screens/browse/results.h"
#include "kiosk/visitor.h"
#include "lib/sqlite/db.h"
#include "support/fixture.h"

#define CONTENT "tests/support/station"

/* Returns the sum of the matching counts. `what` and `item` are GLOB patterns. */
static int64_t counted(struct world *world, const char *what, const char *item)
{
    return db_int(store_db(world->store), -1,
                  "SELECT coalesce(sum(n), 0) FROM use_open WHERE what GLOB ?1 AND item GLOB ?2"
                  " AND what NOT IN('seconds', 'report')",
                  "ss", what, item);
}

static int64_t missed(struct world *world)
{
    CHECK_INT(counted(world, "sealed", "*"), counted(world, "missed", ""));
    return counted(world, "missed", "");
}

static void search(struct world *world, const char *letters)
{
    touch(world, "home.search");
    type(world, letters);
}

static void test_a_search_counts_once_in_a_visit(struct world *world)
{
    int64_t before = missed(world), visits = counted(world, "visits", "");
    for (int i = 0; i < 3; i++) {
        search(world, "qqvv");
        touch(world, "nav.home");
    }
    CHECK_INT(counted(world, "visits", ""), visits);
    world_wait(world, 600 * INT64_C(1000));
    CHECK_INT(missed(world), before + 1);
    search(world, "qqvv");
    CHECK(world_end(world));
    CHECK_INT(missed(world), before + 2);
    CHECK_INT(counted(world, "visits", ""), visits + 2);
    CHECK_STR(world->app.lasting.use.missed, "");
    CHECK_STR(world->use.visit.searches[0], "");
}

static void test_only_the_last_text_counts(struct world *world)
{
    int64_t before = missed(world);
    search(world, "lifa");
    CHECK(world_end(world));
    search(world, "");
    finder_set(&world->app, "qqvv");
    finder_set(&world->app, "理发");
    CHECK(world_end(world));
    search(world, "");
    finder_set(&world->app, "13800001234");
    CHECK(world_end(world));
    CHECK_INT(missed(world), before);
}

static void clear_search(struct world *world)
{
    for (size_t left = strlen(world->app.visit.finder.asked); left > 0; left--) {
        type(world, "\b");
    }
    CHECK_STR(world->app.visit.finder.asked, "");
}

static void test_emptying_the_field_ends_a_search(struct world *world)
{
    static const struct {
        const char *first, *second;
        int missed;
    } visits[] = {{"春联", "理发", 1}, {"春联", "春联", 1}, {"春联", "qqvv", 2}, {"理发", "", 0}};
    for (size_t i = 0; i < sizeof visits / sizeof visits[0]; i++) {
        int64_t before = missed(world);
        search(world, "");
        finder_set(&world->app, visits[i].first);
        clear_search(world);
        finder_set(&world->app, visits[i].second);
        CHECK(world_end(world));
        CHECK_INT(missed(world), before + visits[i].missed);
    }
}

static void test_every_tile_counts_once_in_a_visit(struct world *world)
{
    const struct menu *menu =
        catalogue_find_menu(world->app.setup.catalogue, "demo", VISITOR_RESIDENT);
    CHECK(menu->items_len > 5);
    for (size_t i = 0; i < menu->items_len; i++) {
        int64_t before = counted(world, "tile", "*");
        for (int again = 0; again < 2; again++) {
            touch(world, menu->items[i].id);
            touch(world, "nav.home");
        }
        /* The taps alone have not written anything to the database. */
        CHECK_INT(counted(world, "tile", "*"), before);
        CHECK(world_end(world));
        CHECK_INT(counted(world, "tile", menu->items[i].id), 1);
        CHECK_INT(counted(world, "tile", "*"), before + 1);
    }
}

/* Simulates a visit with a failed search, a tap on a menu tile and a look at `screen`. Returns by
 * how much the sum of all usage counts has grown. */
static int64_t count_visit_to(struct world *world, enum screen_id screen, const char *ref)
{
    int64_t before = counted(world, "*", "*");
    search(world, "qqvv");
    touch(world, "nav.home menu.services");
    app_go(&world->app, screen, ref);
    world_event(world, (struct event){.kind = EVENT_TIME});
    app_wipe(&world->app, SCREEN_HOME, &world->effects);
    world_event(world, (struct event){.kind = EVENT_TIME});
    return counted(world, "*", "*") - before;
}

static void test_nothing_discreet_counts(struct world *world)
{
    world_publish_changed(world, CONTENT, "request", "property",
                          "{\"name\":{\"zh\":\"约个时间\",\"en\":\"An appointment\"}}");
    const struct catalogue *catalogue = world->app.setup.catalogue;
    int discreet = 0;
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        bool is_discreet = request_is_discreet(catalogue, kind);
        if (kind->fields_len > 0) {
            CHECK_INT(count_visit_to(world, SCREEN_REQUEST, kind->id) == 0, is_discreet);
            CHECK_INT(count_visit_to(world, SCREEN_FORM, kind->id) == 0, is_discreet);
            discreet += is_discreet;
        }
    }
    CHECK_INT(discreet, 2);
    CHECK_INT(count_visit_to(world, SCREEN_SOS, ""), 0);
    CHECK(count_visit_to(world, SCREEN_SERIES, "fair-25") > 0);
    world_publish_changed(world, CONTENT, "series", "fair-25",
                          "{\"confidential\":true,\"shown\":{\"zh\":\"约见\",\"en\":\"A talk\"}}");
    CHECK_INT(count_visit_to(world, SCREEN_SERIES, "fair-25"), 0);
    world_publish(world, CONTENT);
}

/* A tap on a menu tile that opens an entry of the errand guide is counted under "errand", not
 * "tile", because only the "errand" counts are withheld while they are small. */
static void test_an_errands_tile_counts_as_the_errand(struct world *world)
{
    world_publish_changed(world, CONTENT, "page", "policies", "{\"card\":{}}");
    int64_t tiles = counted(world, "tile", "*");
    touch(world, "menu.policy");
    CHECK(world_end(world));
    CHECK_INT(counted(world, "errand", "policies"), 1);
    CHECK_INT(counted(world, "tile", "*"), tiles);
    world_publish(world, CONTENT);
}

static void test_staff_are_no_visitors(struct world *world)
{
    int64_t before = counted(world, "*", "*");
    world_hire(world, "li", "李姐", MEMBER_OFFICER);
    scan(world, world_badge);
    type(world, world_pin);
    CHECK(clerk_is_in(&world->app.visit.staff.clerk));
    touch(world, "staff.ledgers");
    CHECK(world_end(world));
    CHECK_INT(counted(world, "*", "*"), before);
}

/* While the kiosk does not know the time, it does not finalise any day's usage counts. The counts
 * made meanwhile belong to the day on which it learns the time. */
static void test_a_lost_clock(struct world *world)
{
    struct db *db = store_db(world->store);
    day_number tomorrow = day_of_instant(world->now) + 1;
    int64_t visits = counted(world, "visits", "");
    bool has_ops = false;
    CHECK_INT(use_record(world->store, &(struct use_entry){.has_visit = true}, &has_ops), OK);
    CHECK(!has_ops);
    world->now += DAY_S;
    world_event(world, (struct event){.kind = EVENT_TIME});
    const char *sql = "SELECT sum(n) FROM use_count WHERE what = 'visits' AND day = ?1";
    CHECK_INT(db_int(db, -1, sql, "i", (int64_t)tomorrow - 1), visits);
    CHECK_INT(db_int(db, -1, sql, "i", (int64_t)tomorrow), 1);
    CHECK_INT(db_int(db, -1, "SELECT count(*) FROM use_open", ""), 0);
}

int main(void)
{
    static struct world world;
    world_open(&world, CONTENT, &world_measure, 1080, 1920);
    world.records_use = true;
    test_a_search_counts_once_in_a_visit(&world);
    test_only_the_last_text_counts(&world);
    test_emptying_the_field_ends_a_search(&world);
    test_every_tile_counts_once_in_a_visit(&world);
    test_nothing_discreet_counts(&world);
    test_an_errands_tile_counts_as_the_errand(&world);
    test_staff_are_no_visitors(&world);
    test_a_lost_clock(&world);
    world_close(&world);
    return check_done();
}
