/* Which searches a visit reports as having found nothing. */
#include "kiosk/app/screen.h"
#include "kiosk/screens/browse/results.h"
#include "kiosk/screens/world.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/fixture.h"

static int64_t reports(struct world *world)
{
    return db_int(store_db(world->store), -1, "SELECT count(*) FROM missed_words", "");
}

static void search(struct world *world, const char *letters)
{
    CHECK(world_tap(world, "#home.search"));
    world_type(world, letters, 100);
    world_wait(world, 1000);
}

static void test_once_in_a_visit(struct world *world)
{
    int64_t before = reports(world);
    for (int i = 0; i < 3; i++) {
        search(world, "qqvv");
        CHECK(world_tap(world, "#nav.home"));
    }
    world_wait(world, 600 * INT64_C(1000));
    CHECK_INT(reports(world), before + 1);
    search(world, "qqvv");
    CHECK(world_end(world));
    CHECK_INT(reports(world), before + 2);
    CHECK_STR(world->app.lasting.missed.words, "");
    CHECK(world->app.lasting.missed.intent == NULL);
}

static void test_only_the_last_text_counts(struct world *world)
{
    int64_t before = reports(world);
    search(world, "lifa");
    CHECK(world_end(world));
    search(world, "");
    finder_set(&world->app, "qqvv");
    finder_set(&world->app, "理发");
    CHECK(world_end(world));
    search(world, "");
    finder_set(&world->app, "13800001234");
    CHECK(world_end(world));
    CHECK_INT(reports(world), before);
}

int main(void)
{
    static struct world world;
    world_open(&world, "tests/support/station", &world_measure, 1080, 1920);
    test_once_in_a_visit(&world);
    test_only_the_last_text_counts(&world);
    world_close(&world);
    return check_done();
}
