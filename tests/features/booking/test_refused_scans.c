/* Tests a visitor who scans her slip to check in on time while her session is cancelled. If the
 * session takes place after all, she must not count as absent. */
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/world.h"

#define CHECK_STATE(scene, ticket, state)                                                          \
    CHECK_STR(world_state((scene)->world.hub.store, (scene)->ticket), state)

/* The test event "small" begins tomorrow at 10:00, and lasts an hour. */
constexpr int START = TEST_NOW + DAY_S + HOUR_S;
constexpr int SCANNED_AT = START - 10 * MINUTE_S;

struct scene {
    struct world world;
    char hers[TICKET_SIZE], other[TICKET_SIZE];
};

static void wait_until(struct world *world, instant at)
{
    world->clock.mono_ms += (at - world->clock.wall) * 1000;
    world->clock.wall = at;
    world_hub_time(world);
}

static void scan(struct world *world, int kiosk, const char *ticket)
{
    struct test_kiosk *at = &world->kiosks[kiosk];
    (void)world_do(at->store, &at->env, OP_CHECK_IN, ticket, ",\"slip\":1", PROOF_GENUINE);
    CHECK(link_settle(at, &world->hub));
}

static void switch_session(struct world *world, enum op_kind kind)
{
    const struct apply_context context = {.arrived_at = world->clock.wall, .by_staff = true};
    struct verdict verdict;
    CHECK_INT(store_submit(world->hub.store, kind,
                           "{\"session\":\"small.2026-11-25\",\"by\":\"li\",\"note\":\"Rain\"}",
                           nullptr, &context, nullptr, &verdict),
              OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    world_hub_time(world);
    world_settle(world);
}

/* Sets up the scene. The backup is made before the session is cancelled. */
static void begin(struct scene *scene, instant scanned_at)
{
    struct world *world = &scene->world;
    world_start(world, 2);
    link_book(&world->kiosks[0], small, 1, "hub", 1, scene->hers);
    link_book(&world->kiosks[0], small, 1, "hub", 2, scene->other);
    world_settle(world);
    world_copy(world, "hub");
    switch_session(world, OP_SESSION_OFF);
    wait_until(world, scanned_at);
    scan(world, 1, scene->hers);
    CHECK_STATE(scene, hers, "cancelled");
    wait_until(world, START - 5 * MINUTE_S);
}

static void restore(struct world *world)
{
    link_hub_stop(&world->hub);
    world_put_back(world, "hub");
    link_hub_start(&world->hub, world->folder, &world->clock);
}

static void expect_end(struct scene *scene, const char *state)
{
    struct world *world = &scene->world;
    wait_until(world, START + 2 * DAY_S);
    world_settle(world);
    CHECK_STATE(scene, hers, state);
    CHECK_INT(world_int(world->hub.store,
                        "SELECT count(*) FROM op WHERE kind = 'check_in' AND code = 'refused'"),
              1);
    CHECK_INT(world_int(world->hub.store, "SELECT count(*) FROM due WHERE kind = 'scan'"), 0);
    CHECK(world_holds(world) && world_agrees(world, 0) && world_agrees(world, 1));
    world_stop(world);
}

static void test_a_restore_loses_the_call_off(struct scene *scene)
{
    begin(scene, SCANNED_AT);
    restore(&scene->world);
    world_settle(&scene->world);
    scan(&scene->world, 0, scene->other);
    wait_until(&scene->world, START + 20 * MINUTE_S);
    CHECK_STATE(scene, hers, "checked_in");
    CHECK_INT(world_int(scene->world.hub.store,
                        "SELECT min(at) FROM ticket_event WHERE kind = 'check_in'"),
              SCANNED_AT);
    expect_end(scene, "checked_in");
}

static void test_her_kiosk_resends_a_day_later(struct scene *scene)
{
    begin(scene, SCANNED_AT);
    restore(&scene->world);
    scan(&scene->world, 0, scene->other);
    wait_until(&scene->world, START + DAY_S + HOUR_S);
    CHECK_STATE(scene, hers, "missed");
    world_settle(&scene->world);
    expect_end(scene, "checked_in");
}

static void test_staff_restore_the_session(struct scene *scene)
{
    begin(scene, SCANNED_AT);
    switch_session(&scene->world, OP_SESSION_ON);
    scan(&scene->world, 0, scene->other);
    expect_end(scene, "checked_in");
}

static void test_nobody_else_comes(struct scene *scene)
{
    begin(scene, SCANNED_AT);
    restore(&scene->world);
    world_settle(&scene->world);
    wait_until(&scene->world, START + 2 * HOUR_S);
    CHECK_STATE(scene, other, "booked");
    expect_end(scene, "booked");
}

static void test_a_scan_long_before_does_not_count(struct scene *scene)
{
    begin(scene, START - 3 * HOUR_S);
    restore(&scene->world);
    world_settle(&scene->world);
    scan(&scene->world, 0, scene->other);
    expect_end(scene, "missed");
}

int main(void)
{
    static struct scene scene;
    test_a_restore_loses_the_call_off(&scene);
    test_her_kiosk_resends_a_day_later(&scene);
    test_staff_restore_the_session(&scene);
    test_nobody_else_comes(&scene);
    test_a_scan_long_before_does_not_count(&scene);
    return check_done();
}
