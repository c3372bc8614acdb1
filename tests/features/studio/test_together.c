/* Two editors at once, and drafts that are left lying. test_studio_together [HISTORIES] */
#include <inttypes.h>
#include <stdlib.h>

#include "base/str.h"
#include "features/studio/editor.h"
#include "support/check.h"
#include "system/sim/rng.h"

struct scene {
    struct world world;
    struct clerk clerks[2];
    struct editor li, wang;
};

/* One at the first kiosk, the other there. */
static void begin(struct scene *scene, int there)
{
    station_start(&scene->world);
    hire(&scene->world, "li", MEMBER_OFFICER, "demo", &scene->clerks[0]);
    hire(&scene->world, "wang", MEMBER_HEAD, "demo", &scene->clerks[1]);
    editor_open(&scene->li, &scene->world, &scene->clerks[0], 0);
    editor_open(&scene->wang, &scene->world, &scene->clerks[1], there);
}

static void end(struct scene *scene)
{
    station_settle(&scene->world);
    CHECK(station_agrees(&scene->world));
    editor_close(&scene->li);
    editor_close(&scene->wang);
    world_stop(&scene->world);
}

static void test_thing_by_thing(void)
{
    struct scene scene;
    struct world *world = &scene.world;
    begin(&scene, AT_HUB);
    editor_do(&scene.li, "tile.rooms rename =李一 tile.about rename =李二 tile.policy rename =李三 "
                         "tile.report more key.colour word.green review");
    editor_do(&scene.wang,
              "tile.rooms rename =王一 tile.about rename =王二 tile.report rename =王三 "
              "tile.policy more delete review publish");
    station_settle(world);
    CHECK(editor_reads(&scene.li, "王一") && editor_reads(&scene.li, "李一"));
    const char *const choices[] = {"mine.*", "theirs.*", "theirs.*"};
    for (int i = 0; i < 3; i++) {
        CHECK(!editor_can(&scene.li, "publish"));
        editor_do(&scene.li, choices[i]);
    }
    editor_do(&scene.li, "publish");
    station_settle(world);
    CHECK_STR(station_name(world, 1, "demo", "rooms"), "李一");
    CHECK_STR(station_name(world, 1, "demo", "about"), "王二");
    CHECK_STR(station_name(world, 1, "demo", "report"), "王三");
    CHECK_STR(station_name(world, 1, "demo", "policy"), "");
    end(&scene);
}

static void test_changed_while_typing(void)
{
    struct scene scene;
    begin(&scene, AT_HUB);
    editor_do(&scene.li, "tile.rooms rename");
    struct studio_page page = editor_page(&scene.li);
    uint64_t stamp = studio_stamp(&page.input);
    CHECK(!studio_is_stale(scene.li.studio, scene.li.path, stamp, LANG_ZH));
    editor_do(&scene.wang, "tile.rooms rename =王的 review publish");
    station_settle(&scene.world);
    CHECK(!editor_reads(&scene.li, "别人"));
    CHECK(studio_is_stale(scene.li.studio, scene.li.path, stamp, LANG_ZH));
    CHECK(editor_reads(&scene.li, "别人刚把这里改成了“王的”"));
    end(&scene);
}

/* Neither knew of the other: the hub takes the first, and of the second all but the clash. */
static void test_both_without_network(void)
{
    struct scene scene;
    struct world *world = &scene.world;
    struct arena arena = {0};
    begin(&scene, 1);
    editor_do(&scene.li, "tile.rooms rename =李 review publish");
    editor_do(&scene.wang, "tile.rooms rename =王 tile.about rename =也是王 review publish");
    editor_close(&scene.wang);
    CHECK_STR(station_name(world, 1, "demo", "rooms"), "王");
    station_settle(world);
    CHECK(station_agrees(world));
    CHECK_STR(station_name(world, 1, "demo", "rooms"), "李");
    CHECK_STR(station_name(world, 0, "demo", "about"), "也是王");
    for (int i = 0; i < 2; i++) {
        CHECK(studio_reminder(world->kiosks[i].store, &scene.clerks[1].member, "demo", LANG_ZH,
                              &arena) != NULL);
    }
    editor_open(&scene.wang, world, &scene.clerks[1], 1);
    editor_do(&scene.wang, "@review leftover.* leftover-take publish");
    station_settle(world);
    CHECK_STR(station_name(world, 0, "demo", "rooms"), "王");
    for (int i = 0; i < 2; i++) {
        CHECK_STR(studio_reminder(world->kiosks[i].store, &scene.clerks[i].member, "demo", LANG_ZH,
                                  &arena),
                  NULL);
    }
    arena_fini(&arena);
    end(&scene);
}

/* The second stands on the first, and falls with it. */
static void test_two_refused(void)
{
    struct scene scene;
    struct world *world = &scene.world;
    begin(&scene, AT_HUB);
    editor_do(&scene.wang, "greeting =王 tile.rooms rename =王 review publish");
    editor_do(&scene.li, "greeting =李 tile.rooms rename =一 review last day.2026-11-27 publish");
    editor_do(&scene.li, "@tiles/menu/resident/rooms rename =二 review publish");
    station_settle(world);
    editor_do(&scene.li, "@review");
    CHECK(editor_reads(&scene.li, "没有收下"));
    editor_do(&scene.li, "theirs.* mine.*");
    editor_close(&scene.li);
    editor_open(&scene.li, world, &scene.clerks[0], 0);
    editor_do(&scene.li, "review");
    CHECK(editor_reads(&scene.li, "11月27日"));
    editor_do(&scene.li, "publish");
    station_settle(world);
    CHECK_STR(station_name(world, 1, "demo", "rooms"), "二");
    end(&scene);
}

/* The hub's answer is here before the studio has heard that the op is stored. */
static void test_refused_at_once(void)
{
    struct scene scene;
    begin(&scene, AT_HUB);
    editor_do(&scene.wang, "greeting =王 tile.rooms rename =王 review publish");
    scene.li.is_line_fast = true;
    editor_do(&scene.li, "greeting =李 tile.rooms rename =一 review publish");
    editor_close(&scene.li);
    editor_open(&scene.li, &scene.world, &scene.clerks[0], 0);
    editor_do(&scene.li, "review mine.* mine.* publish");
    station_settle(&scene.world);
    CHECK_STR(station_name(&scene.world, 1, "demo", "rooms"), "一");
    end(&scene);
}

/* It has lost all that the second kiosk did first, and hears of the first kiosk before. */
static void test_hub_restored(void)
{
    struct scene scene;
    struct world *world = &scene.world;
    begin(&scene, 1);
    world_copy(world, "hub");
    editor_do(&scene.wang, "tile.rooms rename =一 review publish");
    world->clock.wall += 60;
    editor_do(&scene.wang, "@tiles/menu/resident/about rename =撤回的 review publish");
    station_settle(world);
    world->clock.wall += 60;
    editor_do(&scene.li,
              "records back.* back @tiles/menu/resident/rooms rename =二 review publish");
    station_settle(world);
    link_hub_stop(&world->hub);
    world_put_back(world, "hub");
    link_hub_start(&world->hub, world->folder, &world->clock);
    world->clock.wall += 60;
    station_settle(world);
    CHECK_STR(station_name(world, AT_HUB, "demo", "rooms"), "二");
    CHECK_STR(station_name(world, AT_HUB, "demo", "about"), "驿站设施");
    end(&scene);
}

/* … nor does a terminal's word that it was accepted give a right. */
static void test_verdict_gives_no_right(void)
{
    struct scene scene;
    struct world *world = &scene.world;
    struct verdict accepted = {.code = VERDICT_ACCEPTED, .judged_at = TEST_NOW}, verdict;
    begin(&scene, 1);
    hire(world, "wang", MEMBER_GREETER, "demo", &scene.clerks[1]);
    struct op op = {
        .id = {{1}},
        .kiosk = "demo-1",
        .incarnation = 99,
        .seq = 9,
        .kind = "edit",
        .body = "{\"station\":\"demo\",\"by\":\"wang\",\"edits\":[{\"kind\":\"menu\","
                "\"id\":\"resident\",\"item\":\"rooms\",\"key\":\"hidden\",\"now\":true}]}"};
    struct apply_context context = {
        .arrived_at = TEST_NOW, .by_staff = true, .member = "wang", .recorded = &accepted};
    CHECK_INT(store_apply(world->hub.store, &op, NULL, &context, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_PARKED);
    CHECK(strstr(station_tiles(world, AT_HUB, "demo"), "rooms") != NULL);
    end(&scene);
}

static void test_draft_left_lying(void)
{
    struct scene scene;
    struct world *world = &scene.world;
    begin(&scene, 1);
    editor_do(&scene.li, "tile.rooms rename =半截");
    editor_close(&scene.li);
    world_restart_kiosk(world, 0);
    station_wait(world, 3);
    station_settle(world);
    editor_do(&scene.wang, "records");
    CHECK(editor_reads(&scene.wang, "还没发布") && !editor_can(&scene.wang, "take.*"));
    editor_open(&scene.li, world, &scene.clerks[0], 0);
    CHECK(editor_reads(&scene.li, "还没发布") && editor_can(&scene.li, "review"));

    /* Whoever comes to that terminal can finish it. */
    editor_close(&scene.li);
    editor_open(&scene.li, world, &scene.clerks[1], 0);
    editor_do(&scene.li, "records take.li");
    CHECK(editor_reads(&scene.li, "还留着"));
    editor_do(&scene.li, "drop-all take.li publish");
    station_settle(world);
    CHECK_STR(station_name(world, 1, "demo", "rooms"), "半截");
    CHECK(!editor_reads(&scene.wang, "还没发布"));
    end(&scene);
}

/* ---- histories ---- */

/* Touches whatever there is, as long as it takes to have published or to lose heart. */
static int dabble(struct editor *editor, struct rng *rng)
{
    static const char *const starts[] = {"@tiles/menu/resident",
                                         "@tiles/menu/resident/rooms",
                                         "@tiles/menu/resident/report",
                                         "@list/notice",
                                         "@seasons",
                                         "@daily",
                                         "@records"};
    static const char *const texts[] = {"甲", "乙", "丙", "900", "1730"};
    int published = 0;
    editor_do(editor, starts[rng_range(rng, 0, 6)]);
    for (int64_t steps = rng_range(rng, 2, 9); steps > 0; steps--) {
        struct studio_page page = editor_page(editor);
        const char *id = page.n > 0 ? page.parts[rng_range(rng, 0, (int64_t)page.n - 1)].id : NULL;
        id = id != NULL ? xstrdup(id) : NULL;
        if (page.input.kind != STUDIO_NO_INPUT) {
            editor_write(editor, texts[rng_range(rng, 0, 4)], "");
        } else if (id != NULL && editor_can(editor, id)) {
            editor_do(editor, id);
        }
        free((char *)id);
    }
    editor_do(editor, "@review");
    while (editor_can(editor, "theirs.*")) {
        editor_do(editor,
                  editor_can(editor, "mine.*") && rng_chance(rng, 500) ? "mine.*" : "theirs.*");
    }
    if (editor_can(editor, "first") && rng_chance(rng, 400)) {
        editor_do(editor, rng_chance(rng, 500) ? "first tomorrow" : "last week");
    }
    if (editor_can(editor, "publish")) {
        editor_do(editor, "publish");
        published++;
    } else if (editor_can(editor, "drop-all")) {
        editor_do(editor, "drop-all");
    }
    return published;
}

/* The first kiosk's line carries little and loses answers. The second is off for a week, having
 * published without a network before; until then and afterwards the other editor works there. */
static int live(uint64_t seed)
{
    enum { DAYS = 11, OFF = 2, ON = OFF + 7, TURNS = 5 };
    struct scene scene;
    struct world *world = &scene.world;
    struct rng rng;
    int published = 0;
    rng_init(&rng, seed);
    begin(&scene, 1);
    for (int day = 0; day < DAYS; day++) {
        bool is_off = day >= OFF && day < ON;
        if (day == OFF || day == ON) {
            editor_close(&scene.wang);
            world_restart_kiosk(world, 1);
            editor_open(&scene.wang, world, &scene.clerks[1], is_off ? AT_HUB : 1);
        }
        for (int turn = 0; turn < TURNS; turn++) {
            published += dabble(rng_chance(&rng, 500) ? &scene.li : &scene.wang, &rng);
            world_hub_time(world);
            (void)link_exchange(&world->kiosks[0], &world->hub, rng_chance(&rng, 300));
            CHECK(station_answer(world, 0));
            if (!is_off && day != OFF - 1) {
                CHECK(link_settle(&world->kiosks[1], &world->hub));
            }
            world->clock.wall += 60;
        }
        station_wait(world, 1);
    }
    station_settle(world);
    CHECK(station_agrees(world));
    station_wait(world, 8);
    end(&scene);
    return published;
}

int main(int argc, char **argv)
{
    int64_t histories = 1, published = 0;
    CHECK(argc < 2 || str_to_int(argv[1], 1, 100000, &histories));
    test_thing_by_thing();
    test_changed_while_typing();
    test_both_without_network();
    test_two_refused();
    test_refused_at_once();
    test_hub_restored();
    test_verdict_gives_no_right();
    test_draft_left_lying();
    for (int64_t seed = 1; seed <= histories && check_failures == 0; seed++) {
        published += live((uint64_t)seed);
        if (check_failures > 0) {
            check_fail("in history %" PRId64, seed);
        }
    }
    CHECK(published >= 5 * histories);
    printf("%" PRId64 " histories, %" PRId64 " publications\n", histories, published);
    return check_done();
}
