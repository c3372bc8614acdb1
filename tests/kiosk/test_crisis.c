/* The search in a crisis, at a station whose content has no word for one. */
#include "base/str.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/browse/results.h"
#include "kiosk/screens/world.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

static int64_t count(struct world *world, const char *sql)
{
    return db_int(store_db(world->store), -1, sql, "");
}

static void search(struct world *world, const char *letters)
{
    CHECK(world_tap(world, "#home.search"));
    world_type(world, letters, 100);
    world_wait(world, 1000);
}

static void test_every_crisis_has_a_number_for_the_night(void)
{
    for (enum crisis crisis = CRISIS_NONE + 1; crisis < CRISIS_COUNT; crisis++) {
        const struct crisis_help *help = crisis_find_help(crisis);
        bool has_one = false;
        for (size_t i = 0; i < help->lines_len; i++) {
            const char *number = help->lines[i].number;
            has_one = has_one || str_equal(number, "110") || str_equal(number, "120");
        }
        CHECK(has_one);
    }
}

static void test_nothing_is_stored_or_sent(struct world *world)
{
    int64_t ops = count(world, "SELECT count(*) FROM op");
    search(world, "buxianghuole");
    CHECK_INT(world->app.visit.finder.crisis, CRISIS_SELF_HARM);
    CHECK_INT(world->app.visit.finder.state, FINDER_NOTHING);
    CHECK(world_tap(world, "#crisis.clear"));
    CHECK_STR(world->app.visit.finder.asked, "");

    /* The remaining words reveal as much, although they are no crisis. */
    search(world, "buxianghuo");
    CHECK(world_tap(world, "#key.delete"));
    world_type(world, "qq", 100);
    world_wait(world, 1000);
    CHECK_INT(world->app.visit.finder.crisis, CRISIS_NONE);
    CHECK_INT(world->app.visit.finder.state, FINDER_NOTHING);
    CHECK(world_end(world));
    CHECK_INT(count(world, "SELECT count(*) FROM op"), ops);

    search(world, "buxianghuole");
    CHECK(world_tap(world, "#nav.home"));
    search(world, "qqvv");
    CHECK(world_end(world));
    CHECK_INT(count(world, "SELECT count(*) FROM op"), ops + 1);
    CHECK_INT(count(world, "SELECT count(*) FROM missed_words"), 1);
}

static void test_a_wrong_candidate_keeps_the_help(struct world *world)
{
    search(world, "zhongfeng");
    CHECK(world_tap(world, "中锋"));
    world_wait(world, 1000);
    CHECK_STR(world->app.visit.finder.asked, "中锋");
    CHECK_INT(world->app.visit.finder.crisis, CRISIS_ILLNESS);
    CHECK(world_tap(world, "#key.delete"));
    CHECK_INT(world->app.visit.finder.crisis, CRISIS_NONE);
    CHECK(world_end(world));
}

static void test_the_button_raises_one_alarm(struct world *world)
{
    for (int i = 0; i < 2; i++) {
        search(world, "zhongfeng");
        CHECK_INT(count(world, "SELECT count(*) FROM alarm"), i);
        CHECK(world_tap(world, "#crisis.call"));
        CHECK_INT(app_location(&world->app)->screen, SCREEN_SOS);
        world_wait(world, 2000);
        CHECK(world_tap(world, "#nav.home"));
    }
    CHECK_INT(count(world, "SELECT count(*) FROM alarm"), 1);
    CHECK_INT(count(world, "SELECT count(*) FROM op WHERE kind = 'sos' AND body = '{}'"), 1);
}

int main(void)
{
    static struct world world;
    test_every_crisis_has_a_number_for_the_night();
    world_open(&world, "tests/support/station", &world_measure, 1080, 1920);
    test_nothing_is_stored_or_sent(&world);
    test_a_wrong_candidate_keeps_the_help(&world);
    test_the_button_raises_one_alarm(&world);
    world_close(&world);
    return check_done();
}
