/* Tests the warnings about records that a content change leaves without their object, and those
 * given before a timetable runs out. */
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/pages/ledger.h"
#include "core/store/journal/journal.h"
#include "features/residents/enter.h"
#include "features/residents/people.h"
#include "features/studio/editor.h"
#include "support/check.h"

#define THING(kind, id, members)                                                                   \
    ",[\"" kind "\",\"" id "\",{\"id\":\"" id "\",\"name\":{\"zh\":\"" id "\"}," members "}]"
#define HERE "\"station\":\"demo\","
#define DUTY(id, when)                                                                             \
    THING("duty", id, HERE "\"phone\":\"1\",\"starts\":\"08:00\",\"ends\":\"12:00\"," when)

static void test_studio_names_due_requests(void)
{
    struct world world;
    struct clerk head;
    struct editor editor;
    char ticket[TICKET_SIZE];
    station_start(&world);
    hire(&world, "li", MEMBER_HEAD, "", &head);
    const struct catalogue *catalogue = store_catalogue(world.hub.store);
    const struct request_kind *kind = &catalogue->requests[0];
    char more[200];
    snprintf(more, sizeof more, ",\"request\":\"%s\",\"urgency\":\"%s\",\"kiosk\":\"demo-1\"",
             kind->id, kind->urgencies[0].id);
    number_make(NUMBER_OF_HUB, 1, ticket);
    CHECK_INT(world_do(world.hub.store, &world.hub.env, OP_FILE, ticket, more, PROOF_GENUINE).code,
              VERDICT_ACCEPTED);
    CHECK_INT(work(&world, &head, OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    CHECK_INT(work_to(&world, &head, OP_DELAY, ticket, "N", "", TEST_NOW + 2 * DAY_S).code,
              VERDICT_ACCEPTED);

    editor_open(&editor, &world, &head, AT_HUB);
    editor_do(&editor, "@thing/calendar/2026 new =庙会 day.2026-11-25 day.2026-11-25 @review");
    CHECK(!editor_reads(&editor, "改成了休息日"));
    editor_do(&editor, "@thing/calendar/2026 new =灯会 day.2026-11-26 day.2026-11-26 @review");
    CHECK(editor_reads(&editor, "11月26日 周四 改成了休息日，有 1 件事那天到期"));
    editor_close(&editor);
    world_stop(&world);
}

static void publish_estate(struct editor *editor, const char *dates)
{
    static const char members[] =
        HERE "\"edits\":[{\"kind\":\"estate\",\"id\":\"e1\",\"now\":{\"id\":\"e1\"," HERE
             "\"name\":{\"zh\":\"新苑\",\"en\":\"New Court\"},\"grid\":\"g1\","
             "\"buildings\":[{\"first\":1,\"last\":2}]}}]";
    char text[400];
    (void)snprintf(text, sizeof text, "%s%s", dates, members);
    station_wait(editor->world, 1);
    CHECK_INT(editor_send(editor, OP_EDIT, text).reason, REASON_NONE);
}

static void test_take_back_is_reviewed(void)
{
    struct world world;
    struct clerk head;
    struct editor editor;
    struct verdict verdict;
    station_start(&world);
    struct store *hub = world.hub.store;
    hire(&world, "li", MEMBER_HEAD, "", &head);
    editor_open(&editor, &world, &head, AT_HUB);
    publish_estate(&editor, "");
    editor_do(&editor, "@records back.*");
    CHECK(editor_reads(&editor, "撤回后会这样改") && editor_reads(&editor, "删掉：小区“新苑”"));
    /* No resident lived in this estate, so there is no warning. */
    CHECK(!editor_reads(&editor, "名册里还有"));
    editor_do(&editor, "back");
    CHECK(catalogue_find_estate(store_catalogue(hub), "e1") == nullptr);

    publish_estate(&editor, "");
    CHECK_INT(
        people_enter(hub, nullptr, OP_RESIDENT,
                     json_pack("{ss ss si}", "station", "demo", "estate", "e1", "building", 1),
                     json_pack("{ss}", "name", "Wang"), nullptr, &verdict),
        OK);
    editor_do(&editor, "@tiles/menu/resident/rooms rename =草稿 @records record.* back");
    CHECK(editor_reads(&editor, "“新苑”没有了，名册里还有 1 位居民"));
    CHECK(editor_reads(&editor, "原来的住址都还留着") && !editor_reads(&editor, "请先"));
    CHECK(catalogue_find_estate(store_catalogue(hub), "e1") != nullptr);
    editor_do(&editor, "back @review");
    CHECK(editor_reads(&editor, "草稿") && !editor_reads(&editor, "新苑"));
    CHECK(catalogue_find_estate(store_catalogue(hub), "e1") == nullptr);
    CHECK_STR(people_building_words(store_catalogue(hub), LANG_ZH, "e1", 1, &editor.arena),
              "新苑 1 号楼");
    /* An estate that the store does not know gets a generic name. That can happen because kiosks
     * and earlier releases keep no removed estates. */
    CHECK_STR(people_building_words(store_catalogue(hub), LANG_EN, "e2", 0, &editor.arena),
              "Removed estate");
    editor_close(&editor);
    world_stop(&world);
}

static void test_estate_ends_by_itself(void)
{
    struct world world;
    struct clerk head;
    struct editor editor;
    station_start(&world);
    struct store *hub = world.hub.store;
    hire(&world, "li", MEMBER_HEAD, "", &head);
    editor_open(&editor, &world, &head, AT_HUB);
    publish_estate(
        &editor, arena_printf(&editor.arena, "\"ends_at\":%lld,",
                              (long long)instant_of_day(day_of_instant(world.clock.wall) + 3, 0)));
    CHECK(catalogue_find_estate(store_catalogue(hub), "e1") != nullptr);
    station_wait(&world, 3);
    world_hub_time(&world);
    CHECK(catalogue_find_estate(store_catalogue(hub), "e1") == nullptr);
    CHECK_STR(people_building_words(store_catalogue(hub), LANG_ZH, "e1", 1, &editor.arena),
              "新苑 1 号楼");
    editor_close(&editor);
    world_stop(&world);
}

static const char *reminder_on(struct world *world, const struct member *member, const char *day,
                               struct arena *arena)
{
    struct date date;
    SCOPED_BUF out = {};
    CHECK(date_parse(day, &date));
    ledger_put_reminders(&(struct ledger_asker){world->hub.store, &world->hub.keys, member,
                                                instant_of_day(day_of_date(date), 0), LANG_EN},
                         "demo", &out);
    return arena_strdup(arena, out.data);
}

static void test_schedules_run_out(void)
{
    /* clang-format off */
    static const char content[] =
        THING("calendar", "2026", "\"announced\":true,\"known_until\":\"2026-12-31\",\"holidays\":["
              "{\"name\":\"a\",\"from\":\"2026-05-01\",\"until\":\"2026-05-03\"},"
              "{\"name\":\"b\",\"from\":\"2026-10-01\",\"until\":\"2026-10-01\"}],"
              "\"terms\":[{\"from\":\"2026-03-01\",\"until\":\"2026-07-10\"}]")
        DUTY("weekly", "\"weekdays\":[\"mon\",\"thu\",\"fri\"]")
        DUTY("feast", "\"dates\":[\"2026-05-01\",\"2026-05-02\",\"2026-05-03\",\"2026-05-05\"]");
    /* clang-format on */
    static const struct {
        const char *words, *quiet, *warned;
    } cases[] = {{"school calendar ends on 10\u00a0Jul", "2026-06-09", "2026-06-10"},
                 {"No one is on duty on 1\u00a0Oct", "2026-08-30", "2026-08-31"},
                 {"holiday calendar ends on 31\u00a0Dec", "2026-11-30", "2026-12-01"},
                 {"holidays of 2027 are missing", "2026-12-31", "2027-01-01"}};
    struct world world;
    SCOPED_ARENA arena = {};
    struct member head = {.role = MEMBER_HEAD, .station = "demo", .is_active = true},
                  greeter = head;
    greeter.role = MEMBER_GREETER;
    world_start(&world, 1);
    fixture_publish_changed(
        world.hub.store, 2,
        "\"repeat\":{\"every\":\"school-day\"},\"starts\":\"10:00\",\"ends\":\"11:00\"", nullptr,
        content);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        CHECK(!strstr(reminder_on(&world, &head, cases[i].quiet, &arena), cases[i].words));
        CHECK(strstr(reminder_on(&world, &head, cases[i].warned, &arena), cases[i].words) !=
              nullptr);
        CHECK(!strstr(reminder_on(&world, &greeter, cases[i].warned, &arena), cases[i].words));
    }
    world_stop(&world);
}

int main(void)
{
    test_studio_names_due_requests();
    test_take_back_is_reviewed();
    test_estate_ends_by_itself();
    test_schedules_run_out();
    return check_done();
}
