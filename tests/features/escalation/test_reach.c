/* Tests what kiosks are told about whether the hub has reached staff, and who counts as on duty. */
#include "core/store/database/feed.h"
#include "core/store/internal.h"
#include "features/escalation/on_duty.h"
#include "features/escalation/reach.h"
#include "support/check.h"
#include "support/world.h"

/* TEST_NOW is 09:00 on Tuesday, 24 November. The Thursday after it is a holiday. */
static const char content[] =
    "[\"duty\",\"eve\",{\"id\":\"eve\",\"station\":\"demo\",\"name\":\"E\","
    "\"phone\":\"010-65529988\",\"weekdays\":[\"tue\",\"thu\"],\"starts\":\"18:00\","
    "\"ends\":\"22:00\"}],"
    "[\"duty\",\"night\",{\"id\":\"night\",\"station\":\"demo\",\"name\":\"N\","
    "\"phone\":\"138-0013-8000\",\"weekdays\":[\"tue\"],\"starts\":\"21:00\","
    "\"ends\":\"06:00\",\"overnight\":true}],"
    "[\"calendar\",\"2026\",{\"id\":\"2026\",\"holidays\":[{\"name\":\"H\","
    "\"from\":\"2026-11-26\",\"until\":\"2026-11-26\"}]}]";

static instant at(int days, int hour)
{
    return instant_of_day(day_of_instant(TEST_NOW) + days, hour * HOUR_S);
}

static void set(struct world *world, const char *ref, const char *station,
                const struct reach *reach)
{
    CHECK_INT(store_begin(world->hub.store), OK);
    reach_set(world->hub.store, REACH_ALARM, ref, station, reach);
    CHECK_INT(store_commit(world->hub.store), OK);
    world_settle(world);
}

static void set_ways(struct world *world, const struct reach_ways *ways)
{
    CHECK_INT(store_begin(world->hub.store), OK);
    reach_set_ways(world->hub.store, "demo", ways);
    CHECK_INT(store_commit(world->hub.store), OK);
    world_settle(world);
}

static struct reach found(struct store *store, const char *ref)
{
    struct reach reach;
    reach_find(store, REACH_ALARM, ref, &reach);
    return reach;
}

static void test_kiosks_hear_of_their_own_station(void)
{
    struct world world;
    world_start(&world, 1);
    struct store *kiosk = world.kiosks[0].store;
    CHECK_INT(found(kiosk, "a").state, REACH_NOBODY);
    set(&world, "a", "demo", &(struct reach){REACH_SENT, {"zh", "en"}, TEST_NOW});
    set(&world, "b", "far", &(struct reach){REACH_TRYING, {"", ""}, TEST_NOW});
    CHECK_INT(found(kiosk, "a").state, REACH_SENT);
    CHECK_STR(found(kiosk, "a").names[LANG_EN], "en");
    CHECK_INT(found(kiosk, "b").state, REACH_NOBODY);

    /* Setting the same state again must not change the feed, which would wake the kiosks. */
    int64_t head = feed_head(world.hub.store);
    set(&world, "a", "demo", &(struct reach){REACH_SENT, {"zh", "en"}, TEST_NOW + 5});
    CHECK_INT(feed_head(world.hub.store), head);
    world_stop(&world);
}

static void test_a_restored_hub_takes_back_what_it_has_lost(void)
{
    struct world world;
    world_start(&world, 1);
    struct store *kiosk = world.kiosks[0].store;
    set(&world, "kept", "demo", &(struct reach){REACH_FAILED, {"", ""}, TEST_NOW});
    world_copy(&world, "hub");
    set(&world, "lost", "demo", &(struct reach){REACH_SENT, {"zh", "en"}, TEST_NOW});
    set_ways(&world, &(struct reach_ways){.is_always = true});
    CHECK(reach_is_possible(kiosk, "demo", TEST_NOW));
    link_hub_stop(&world.hub);
    world_put_back(&world, "hub");
    link_hub_start(&world.hub, world.folder, &world.clock);
    world_settle(&world);
    CHECK_INT(found(kiosk, "kept").state, REACH_FAILED);
    CHECK_INT(found(kiosk, "lost").state, REACH_NOBODY);
    CHECK(!reach_is_possible(kiosk, "demo", TEST_NOW));
    world_stop(&world);
}

static void test_the_hour_decides(void)
{
    struct world world;
    struct on_duty phones[ON_DUTY_MAX];
    world_start_with(&world, 1, content);
    struct store *kiosk = world.kiosks[0].store;
    CHECK_INT(on_duty_list(store_catalogue(kiosk), "demo", at(0, 21), phones), 2);
    CHECK(!reach_is_possible(kiosk, "demo", at(0, 19)));

    set_ways(&world, &(struct reach_ways){.can_text = true});
    /* The duty phone at 19:00 is a landline, which cannot get texts. */
    CHECK(!reach_is_possible(kiosk, "demo", at(0, 19)));
    CHECK(reach_is_possible(kiosk, "demo", at(0, 21)));
    CHECK(reach_is_possible(kiosk, "demo", at(1, 5)));
    CHECK(!reach_is_possible(kiosk, "demo", at(1, 6)));

    set_ways(&world, &(struct reach_ways){.can_call = true});
    CHECK(reach_is_possible(kiosk, "demo", at(0, 19)));
    CHECK_INT(on_duty_list(store_catalogue(kiosk), "demo", at(1, 10), phones), 1);
    CHECK_INT(phones[0].kind, ON_DUTY_DESK);
    /* The desk phone is the one on duty at that time, and its number cannot be dialled. */
    CHECK(!reach_is_possible(kiosk, "demo", at(1, 10)));
    CHECK_INT(on_duty_list(store_catalogue(kiosk), "demo", at(2, 10), phones), 0); /* a holiday */
    CHECK(!reach_is_possible(kiosk, "demo", at(2, 19))); /* a weekly duty on a holiday */
    CHECK(!reach_is_possible(kiosk, "far", at(0, 19)));
    world_stop(&world);
}

int main(void)
{
    test_kiosks_hear_of_their_own_station();
    test_a_restored_hub_takes_back_what_it_has_lost();
    test_the_hour_decides();
    return check_done();
}
