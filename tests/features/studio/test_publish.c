/* What one member publishes: where and when it counts, who may, and the way back. Today is Tuesday,
 * 24 November 2026. */
#include <stdlib.h>

#include "base/str.h"
#include "core/content/diff/edit.h"
#include "core/content/export/export.h"
#include "core/content/load/content.h"
#include "core/store/records/query.h"
#include "core/store/revision.h"
#include "features/booking/concerned.h"
#include "features/booking/guest.h"
#include "features/publishing/unpublished.h"
#include "features/studio/editor.h"
#include "lib/sqlite/db.h"
#include "service/registry/features.h"
#include "support/check.h"

#define USUAL "book services report request rooms policy community about tickets"

struct scene {
    struct world world;
    struct clerk li;
    struct editor editor;
};

/* station: of the officer, who stands at the first kiosk. */
static struct editor *begin(struct scene *scene, const char *station)
{
    station_start(&scene->world);
    hire(&scene->world, "li", MEMBER_OFFICER, station, &scene->li);
    editor_open(&scene->editor, &scene->world, &scene->li, 0);
    return &scene->editor;
}

static void end(struct scene *scene)
{
    station_settle(&scene->world);
    CHECK(station_agrees(&scene->world));
    editor_close(&scene->editor);
    world_stop(&scene->world);
}

static void test_published_and_back(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, "demo");
    struct world *world = &scene.world;
    json_t *before = station_content(world, AT_HUB, "demo");
    editor_do(li,
              "tile.report later rename =报修 tile.rooms hide monday notices new =周五停水 week");
    CHECK_STR(station_tiles(world, 0, "demo"), USUAL);
    editor_do(li, "review");
    CHECK(editor_reads(li, "反映问题") && editor_reads(li, "周五停水") &&
          editor_reads(li, "11月30日"));
    editor_do(li, "publish");
    CHECK_INT(li->verdict.code, VERDICT_PROVISIONAL);
    CHECK_STR(station_name(world, 0, "demo", "report"), "报修");
    CHECK_STR(station_tiles(world, 1, "demo"), USUAL);

    /* To have it is not to show it: somebody may stand at the other terminal. */
    world_settle(world);
    CHECK(station_answer(world, 0));
    world_settle(world);
    CHECK(editor_reads(li, "9:00 已更新") && editor_reads(li, "还没更新"));
    CHECK(editor_reads(li, "正在更新 1 台") && !editor_reads(li, "台没更新"));
    station_settle(world);
    CHECK(!editor_reads(li, "还没更新"));
    CHECK_STR(station_tiles(world, 1, "demo"),
              "book services request report policy community about tickets");
    station_wait(world, 6);
    CHECK_STR(station_tiles(world, 1, "demo"),
              "book services request report rooms policy community about tickets");

    editor_do(li, "back back");
    CHECK_STR(station_tiles(world, 0, "demo"), USUAL);
    station_settle(world);
    json_t *after = station_content(world, 1, "demo");
    CHECK(json_equal(before, after));
    CHECK(!editor_can(li, "back") && editor_can(li, "again"));
    json_decref(before);
    json_decref(after);
    end(&scene);
}

static void test_undo(void)
{
    static const char *const steps[] = {"tile.about>tile.book",
                                        "rename =设施",
                                        "more key.colour word.yellow",
                                        "key.opens =9",
                                        "carry to.elder",
                                        "@daily station key.phone =000_0199",
                                        "@seasons ready.3",
                                        "@list/notice item.winter-supplies delete"};
    enum { STEPS = sizeof steps / sizeof steps[0] };
    struct scene scene;
    struct editor *li = begin(&scene, "demo");
    char *seen[STEPS + 1];
    for (int i = 0; i < 3 * STEPS + 1; i++) {
        int step = i <= STEPS ? i : i <= 2 * STEPS ? 2 * STEPS - i : i - 2 * STEPS;
        editor_do(li, i == 0           ? ""
                      : i <= STEPS     ? steps[i - 1]
                      : i <= 2 * STEPS ? "@review undo"
                                       : "@review redo");
        struct buf words = {0};
        struct studio_page page = studio_page(li->studio, STUDIO_REVIEW, LANG_ZH, &li->arena);
        buf_puts(&words, "draft:");
        for (size_t k = 0; k < page.n; k++) {
            buf_puts(&words, page.parts[k].kind == OUTLINE_ROW ? page.parts[k].label : "");
        }
        if (i <= STEPS) {
            seen[step] = xstrdup(words.data);
            CHECK(step == 0 || !str_equal(seen[step], seen[step - 1]));
        }
        CHECK_STR(words.data, seen[step]);
        buf_fini(&words);
    }
    CHECK(!editor_can(li, "redo"));
    for (int i = 0; i <= STEPS; i++) {
        free(seen[i]);
    }
    end(&scene);
}

/* The second kiosk hears of it once, and then nothing for a week. */
static void test_from_until(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, "demo");
    struct world *world = &scene.world;
    editor_do(li,
              "tile.rooms rename =借场地 review first day.2026-11-26 last day.2026-11-27 publish");
    station_settle(world);
    for (int day = 24; day <= 29; day++) {
        const char *name = day == 26 || day == 27 ? "借场地" : "共享空间";
        world_hub_time(world);
        CHECK(link_settle(&world->kiosks[0], &world->hub));
        for (int at = AT_HUB; at <= 1; at++) {
            CHECK_STR(station_name(world, at, "demo", "rooms"), name);
        }
        station_wait(world, 1);
    }
    end(&scene);
}

/* What ends does not take away what was done since, nor does that bring the ended one back. */
static void test_one_on_another(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, "demo");
    struct world *world = &scene.world;
    editor_do(li, "tile.rooms rename =甲 review last day.2026-11-25 publish");
    station_settle(world);
    editor_do(li, "@tiles/menu/resident/rooms rename =乙 review last day.2026-11-27 publish");
    station_settle(world);
    station_wait(world, 2);
    station_settle(world);
    CHECK_STR(station_name(world, 1, "demo", "rooms"), "乙");
    station_wait(world, 2);
    station_settle(world);
    CHECK_STR(station_name(world, 1, "demo", "rooms"), "共享空间");
    end(&scene);
}

static void test_end_to_end(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, "demo");
    struct world *world = &scene.world;
    /* The same for one day after the other; and of two for one day the later. */
    for (int day = 25; day <= 28; day++) {
        char script[200];
        snprintf(script, sizeof script,
                 "@tiles/menu/resident/rooms rename =甲 tile.about rename =%d review "
                 "first day.2026-11-%d last day.2026-11-%d publish",
                 day, day, day);
        editor_do(li, script);
        editor_do(li, "@tiles/menu/resident/policy rename =先 review first tomorrow publish");
        world->clock.wall++;
    }
    editor_do(li, "@tiles/menu/resident/policy rename =后 review first tomorrow publish");
    /* For good from a later day, and until after that already. */
    editor_do(li, "@tiles/menu/resident/report rename =乙 review first day.2026-11-26 publish");
    editor_do(li, "@tiles/menu/resident/report rename =乙 review last day.2026-11-27 publish");
    /* What is there for a time goes although it was corrected. */
    editor_do(li, "@tiles/menu/resident add offer.lend review last day.2026-11-27 publish");
    editor_do(li, "@tiles/menu/resident/lend rename =借伞 review publish");
    station_settle(world);
    for (int day = 25; day <= 29; day++) {
        station_wait(world, 1);
        station_settle(world);
        CHECK_STR(station_name(world, 1, "demo", "rooms"), day <= 28 ? "甲" : "共享空间");
        CHECK_STR(station_name(world, 1, "demo", "policy"), "后");
        CHECK_STR(station_name(world, 1, "demo", "report"), "乙");
        CHECK_STR(station_name(world, 1, "demo", "lend"), day <= 27 ? "借伞" : "");
    }
    CHECK_STR(station_name(world, 1, "demo", "about"), "驿站设施");
    end(&scene);
}

static void test_planned_in_vain(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, "demo");
    editor_do(li, "tile.rooms rename =明天的 review first tomorrow publish");
    char *record = xstrdup(li->path);
    editor_do(li, "@thing/menu/resident/rooms delete review publish");
    station_settle(&scene.world);
    station_wait(&scene.world, 1);
    station_settle(&scene.world);
    str_copy(li->path, sizeof li->path, record);
    CHECK(editor_reads(li, "没有改成") && editor_reads(li, "明天的"));
    free(record);
    end(&scene);
}

static void test_clock_leaps(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, "demo");
    struct world *world = &scene.world;
    editor_do(li, "tile.rooms rename =甲 review last week publish");
    station_settle(world);
    world->clock.wall += 400 * (instant)DAY_S;
    world_hub_time(world);
    world->clock.wall -= 400 * (instant)DAY_S;
    station_settle(world);
    CHECK_STR(station_name(world, AT_HUB, "demo", "rooms"), "甲");
    end(&scene);
}

static void test_without_network(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, "demo");
    struct world *world = &scene.world;
    struct session_plan plan;
    li->is_offline = true;
    editor_do(li, "tile.rooms hide always @list/series item.rider-tea day.2026-11-26 review");
    CHECK(editor_reads(li, "要等联网"));
    editor_do(li, "publish");
    world_restart_kiosk(world, 0);
    const struct catalogue *here = store_catalogue(world->kiosks[0].store);
    CHECK(strstr(station_tiles(world, 0, "demo"), "rooms") == NULL);
    CHECK(!catalogue_find_session(here, "rider-tea.2026-11-26", &plan) || plan.is_withdrawn);
    station_settle(world);
    here = store_catalogue(world->kiosks[0].store);
    CHECK(catalogue_find_session(here, "rider-tea.2026-11-26", &plan) && !plan.is_withdrawn);
    end(&scene);
}

static void test_long_lists(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, "demo");
    struct store *hub = scene.world.hub.store;
    const struct unpublished *drafts;
    editor_do(li, "@move/series/rider-tea");
    CHECK(editor_can(li, "session.2026-11-25") && !editor_can(li, "session.2027-03-03"));
    editor_do(li, "later");
    CHECK(!editor_can(li, "session.2026-11-25") && editor_can(li, "session.2027-03-03"));
    for (int64_t i = 0; i < 130; i++) {
        db_run(store_db(hub),
               "INSERT INTO unpublished(station, kiosk, member, at)"
               " VALUES('demo', 'demo-1', 'm' || ?1, ?1)",
               "i", i);
    }
    CHECK_INT((int64_t)unpublished_list(hub, "demo", &li->arena, &drafts), 130);
    CHECK_STR(drafts[129].member, "m129");
    db_script(store_db(hub), "DELETE FROM unpublished");
    end(&scene);
}

static void test_session_moved(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, "demo");
    struct world *world = &scene.world;
    struct concerned_row rows[4];
    char ticket[TICKET_SIZE];
    link_book(&world->kiosks[1], "rider-tea.2026-11-25", 1, "hub", 1, ticket);
    world_settle(world);
    editor_do(li, "@list/change new item.rider-tea session.2026-11-25 key.date day.2026-11-26 "
                  "review publish");
    station_settle(world);
    CHECK_INT(concerned_list(world->hub.store, "demo", world->clock.wall, rows, 4), 1);
    CHECK_STR(rows[0].ticket, ticket);
    editor_do(li, "tell");
    CHECK_STR(li->path, STUDIO_TO_TELL);
    end(&scene);
}

/* Somebody may have booked what is to go again. */
static void test_back_is_asked(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, "demo");
    editor_do(li, "@list/series item.rider-tea day.2026-11-26 review publish");
    station_settle(&scene.world);
    editor_do(li, "back");
    CHECK(editor_reads(li, "预约") && query_outbox_len(scene.world.kiosks[0].store) == 0);
    editor_do(li, "back");
    station_settle(&scene.world);
    CHECK(editor_reads(li, "已撤回") && editor_can(li, "tell"));
    end(&scene);
}

/* What somebody new would not think of. */
static void test_advice(void)
{
    static const struct {
        const char *script, *words;
    } cases[] = {
        {"greeting =新春快乐", "新春快乐"},
        {"tile.about>tile.book", "去发布（1 处）"},
        {"tile.about>tile.book review drop.*", "没有改动"},
        {"seasons ready.3 tile.rooms hide", "这份菜单里不显示"},
        {"seasons ready.3 tile.rooms hide always review", "隐藏“共享空间”"},
        {"seasons ready.3 greeting =消暑 for.elder make review", "带孩子"},
        {"seasons ready.3 greeting =消暑 for.elder make dates", "消暑"},
        {"tile.rooms hide monday @seasons new =庙会 tomorrow tomorrow", "11月30日起"},
        {"seasons new =庙会 today week @tiles/menu/resident/rooms later review", "不是这一页"},
        {"notices up", "居民的首页"},
        {"daily list.notice up", "还能改什么"},
        {"tile.rooms up", "加一格"},
        {"@move/series/rider-tea session.2026-11-25 key.starts =16", "16:30"},
        {"@thing/calendar/2026 new =庙会 day.2026-11-25 day.2026-11-26", "骑手茶话会"},
        {"@thing/station/demo key.desk.closes =16", "那句话"},
        {"@thing/notice/winter-supplies key.body =打000-0101 @thing/station/demo key.phone =123",
         "冬季姜茶"},
        {"@thing/station/demo key.hours =休息 review first tomorrow publish @thing/station/demo",
         "11月25日"}};
    struct scene scene;
    struct editor *li = begin(&scene, "demo");
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        editor_do(li, cases[i].script);
        if (!editor_reads(li, cases[i].words)) {
            check_fail("%s: %s does not say “%s”", cases[i].script, li->path, cases[i].words);
        }
        editor_do(li, "@review");
        editor_do(li, editor_can(li, "drop-all") ? "drop-all @tiles/menu/resident"
                                                 : "@tiles/menu/resident");
    }
    end(&scene);
}

static void test_season(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, "demo");
    struct world *world = &scene.world;
    editor_do(li, "seasons ready.3 tile.rooms hide always review publish");
    station_settle(world);
    CHECK_STR(station_tiles(world, 1, "demo"), USUAL);
    for (int year = 2027; year <= 2028; year++) {
        day_number first = day_of_date((struct date){year, 7, 1});
        station_wait(world, first - day_of_instant(world->clock.wall));
        CHECK_STR(station_tiles(world, 1, "demo"),
                  "book services report request policy community about tickets");
        station_wait(world, 62);
        CHECK_STR(station_tiles(world, 1, "demo"), USUAL);
        station_settle(world);
        editor_do(li, "@seasons ready.3 review publish"); /* like last year's */
        station_settle(world);
    }
    end(&scene);
}

static void test_other_stations(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, "");
    struct world *world = &scene.world;
    station_add_hill(world);
    editor_do(li, "tile.report rename =随手报 tile.rooms hide always notices new =停水 week review "
                  "where all publish");
    station_settle(world);
    CHECK_STR(station_name(world, HILL_KIOSK, "hill", "report"), "随手报");
    CHECK_INT(store_catalogue(world->kiosks[HILL_KIOSK].store)->notices_len, 1);
    CHECK(editor_reads(li, "山坡驿站") && editor_reads(li, "1 处")); /* it has no tile for rooms */
    editor_do(li, "back back");
    station_settle(world);
    CHECK_STR(station_name(world, HILL_KIOSK, "hill", "report"), "报修");
    CHECK_INT(store_catalogue(world->kiosks[HILL_KIOSK].store)->notices_len, 0);

    editor_do(li, "@tiles/menu/resident/report rename =只在这里 review publish");
    station_settle(world);
    CHECK_STR(station_name(world, HILL_KIOSK, "hill", "report"), "报修");
    end(&scene);
}

static void test_the_review_names_stations_that_miss_a_change(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, ""), web;
    station_add_hill(&scene.world);
    editor_open(&web, &scene.world, li->clerk, AT_HUB);
    editor_do(&web, "@new/season =暑假 day.* day.* @review");
    CHECK(editor_reads(&web, "暑假") && !editor_reads(&web, "用不上"));
    editor_do(&web, "drop-all");
    editor_do(&web, "@tiles/menu/resident/report rename =随手报 review where all");
    CHECK(editor_reads(&web, "所有驿站") && !editor_reads(&web, "用不上"));
    editor_do(&web, "@new/season =暑假 day.* day.* @review");
    CHECK(editor_reads(&web, "在山坡驿站用不上"));
    editor_do(&web, "publish");
    CHECK(editor_reads(&web, "在那里用不上"));
    editor_close(&web);
    end(&scene);
}

#define OF_DEMO "\"station\":\"demo\",\"edits\":"
#define GREETING                                                                                   \
    "[{\"kind\":\"menu\",\"id\":\"resident\",\"key\":\"greeting\",\"now\":{\"zh\":\"好\"}}]"

static void test_who_may(void)
{
    static const struct {
        const char *station, *body;
        enum member_role role;
        enum reason reason;
    } cases[] = {
        {"demo", OF_DEMO GREETING, MEMBER_GREETER, REASON_NO_RIGHT},
        {"hill", OF_DEMO GREETING, MEMBER_HEAD, REASON_NO_RIGHT},
        {"demo", OF_DEMO GREETING ",\"stations\":[\"hill\"]", MEMBER_HEAD, REASON_NO_RIGHT},
        {"demo",
         OF_DEMO "[{\"kind\":\"calendar\",\"id\":\"2026\",\"key\":\"workdays\","
                 "\"was\":[\"2026-10-10\"]}]",
         MEMBER_HEAD, REASON_NO_RIGHT},
        {"demo",
         OF_DEMO "[{\"kind\":\"menu\",\"id\":\"hill-resident\",\"key\":\"greeting\","
                 "\"now\":{\"zh\":\"好\"}}]",
         MEMBER_HEAD, REASON_NO_RIGHT},
        {"",
         OF_DEMO "[{\"kind\":\"series\",\"id\":\"rider-tea\",\"key\":\"order\",\"was\":0,"
                 "\"now\":99}]",
         MEMBER_HEAD, REASON_BAD_BODY},
        {"", OF_DEMO "[{\"kind\":\"menu\",\"id\":\"resident\",\"key\":\"greeting\",\"now\":[1]}]",
         MEMBER_HEAD, REASON_UNSOUND},
        {"demo", OF_DEMO GREETING, MEMBER_OFFICER, REASON_NONE},
    };
    struct scene scene;
    begin(&scene, "demo");
    station_add_hill(&scene.world);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct clerk clerk;
        struct editor editor = {.world = &scene.world, .clerk = &clerk, .at = AT_HUB};
        hire_alone(&scene.world, "wang", cases[i].role, cases[i].station, &clerk);
        CHECK_STR(reason_word(editor_send(&editor, OP_EDIT, cases[i].body).reason),
                  reason_word(cases[i].reason));
        editor_close(&editor);
    }
    end(&scene);
}

/* Into the files that it all came from, and into none. */
static void test_files_say_the_same(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, "demo");
    struct store *hub = scene.world.hub.store;
    struct arena arena = {0};
    struct export_result result;
    const struct content_row *rows = NULL;
    size_t n = 0;
    editor_do(li,
              "tile.about>tile.book more key.closes =1730 key.colour word.green @seasons ready.3 "
              "greeting =#1:_夏天|yes @list/notice new =null week key.body =一\n-_二 "
              "@list/change new item.rider-tea session.* key.starts =14 "
              "@list/series item.rider-tea day.2026-11-26 @list/amenity item.water "
              "key.broken_until week @thing/calendar/2026 new =冬至 day.* day.* review publish");
    station_settle(&scene.world);
    CHECK(editor_can(li, "back"));
    CHECK_INT(revision_read(hub, &arena, &rows, &n), OK);
    day_number today = day_of_instant(scene.world.clock.wall);
    /* It refuses what would not read back as these rows. */
    CHECK_INT(export_prepare(mechanisms, "tests/support/station", rows, n, today, &arena, &result),
              OK);
    CHECK(result.changes_len > 0);
    CHECK_INT(export_prepare(mechanisms, "tests/no-station", rows, n, today, &arena, &result), OK);
    arena_fini(&arena);
    end(&scene);
}

int main(void)
{
    test_published_and_back();
    test_undo();
    test_from_until();
    test_one_on_another();
    test_end_to_end();
    test_planned_in_vain();
    test_clock_leaps();
    test_without_network();
    test_long_lists();
    test_session_moved();
    test_back_is_asked();
    test_advice();
    test_season();
    test_other_stations();
    test_the_review_names_stations_that_miss_a_change();
    test_who_may();
    test_files_say_the_same();
    return check_done();
}
