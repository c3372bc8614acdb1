/* Tests every way of changing a resident's address, combined with every answer that staff can give
 * about the sensor in the old home. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/pages/ledger.h"
#include "features/residents/import_log.h"
#include "features/sensors/stage.h"
#include "support/check.h"

enum way { BY_EDIT, BY_DOOR, BY_IMPORT, BY_MERGE, BY_LEAVING, WAYS };
enum answer { MOVED, STAYED, REMOVED, ANSWERS };

#define ATTACHED "SELECT id FROM sensor_device WHERE detached_at = 0"
#define OLD_ENTRY                                                                                  \
    "SELECT count(*) FROM envelope WHERE box IS NOT NULL AND op = (SELECT min(n) FROM op WHERE kind = 'resident')"

static void enter(struct stage *stage, enum op_kind kind, json_t *body, json_t *personal)
{
    struct verdict verdict;
    CHECK_INT(people_enter(stage->hub, nullptr, kind, body, personal, nullptr, &verdict), OK);
    CHECK_INT(verdict.reason, REASON_NONE);
}

/* Lets days pass one at a time. After one long jump the hub would distrust its clock and erase
 * nothing. */
static void pass_days(struct stage *stage, int days)
{
    for (int i = 0; i < days; i++) {
        leap(stage, DAY_S);
    }
}

static json_t *make_entry(struct stage *stage, int building)
{
    return json_pack("{ss ss si ss si}", "station", "demo", "estate", "e", "building", building,
                     "person", stage->person, "version", 1);
}

static void change_address(struct stage *stage, enum way way)
{
    if (way == BY_LEAVING) {
        CHECK_INT(act(stage, &stage->manager, OP_RESIDENT_STATE, ",\"state\":\"moved\""),
                  REASON_NONE);
        return;
    }
    json_t *body = make_entry(stage, way == BY_DOOR ? 1 : 2);
    json_t *details = json_pack("{ss ss}", "name", "Secret", "room", "7Y7");
    if (way == BY_IMPORT) {
        enter(stage, OP_IMPORT_BEGIN, json_pack("{ss si}", "station", "demo", "total", 1), nullptr);
        json_object_set_new(body, "import",
                            json_string(select_text(stage, "SELECT id FROM import_run")));
    } else if (way == BY_MERGE) {
        enter(stage, OP_RESIDENT,
              json_pack("{ss ss si}", "station", "demo", "estate", "e", "building", 2),
              json_incref(details));
        const char *kept = select_text(stage, "SELECT id FROM resident WHERE building = 2");
        json_object_update_new(body, json_pack("{ss ss si}", "person", kept, "merge", stage->person,
                                               "merge_version", 1));
        CHECK(str_copy(stage->person, sizeof stage->person, kept));
    }
    enter(stage, OP_RESIDENT, body, details);
}

static const char *find_page(struct stage *stage)
{
    return arena_printf(&stage->arena, "sensors/one/%s", select_text(stage, ATTACHED));
}

static void press(struct stage *stage, const char *step, const char *id)
{
    struct ledger_place *place = arena_alloc(&stage->arena, sizeof *place);
    struct ledger_asker asker = {stage->hub, &stage->world.hub.keys, &stage->manager.member,
                                 stage->world.clock.wall, LANG_EN};
    CHECK(str_copy(place->path, sizeof place->path,
                   arena_printf(&stage->arena, "%s%s", find_page(stage), step)));
    struct ledger_page page = ledger_make(&asker, place, &stage->arena);
    const struct outline_part *part = ledger_page_part(&page, id);
    CHECK(part != nullptr);
    if (part != nullptr) {
        const struct ledger_deed *deed = part->deed;
        CHECK(strstr(deed->body, "9Z9") == nullptr);
        enter(stage, deed->kind, json_loads(deed->body, 0, nullptr),
              json_loads(deed->personal, 0, nullptr));
    }
}

static void check_alarm(struct stage *stage, const char *where, bool has_old_door,
                        bool has_new_door)
{
    pass(stage, 2 * (instant)HOUR);
    CHECK(push(stage, "\"smoke\":1", 0));
    CHECK_STR(
        select_text(stage, "SELECT replace(where_zh, ' ', '') FROM alarm ORDER BY raised_at DESC"),
        where);
    const char *page =
        arena_printf(&stage->arena, "alarm/one/%s",
                     select_text(stage, "SELECT id FROM alarm ORDER BY raised_at DESC"));
    CHECK(shows(stage, &stage->greeter, page, "9Z9") == has_old_door);
    CHECK(shows(stage, &stage->greeter, page, "7Y7") == has_new_door);
    CHECK(!shows(stage, &stage->greeter, page, "Secret"));
}

static void test_answer(enum way way, enum answer answer)
{
    struct stage stage;
    bool has_other_building = way != BY_DOOR && way != BY_LEAVING;
    start(&stage);
    change_address(&stage, way);
    check_alarm(&stage, has_other_building ? "Elm1号楼或2号楼" : "Elm1号楼", true,
                way != BY_LEAVING);
    CHECK_INT(world_int(stage.hub, "SELECT count(*) FROM sensor_task"), 1);
    CHECK(push(&stage, "\"door\":1", 0));
    CHECK((world_int(stage.hub, "SELECT life_at FROM sensor_seen") != 0) == (way == BY_DOOR));
    if (answer == REMOVED) {
        press(&stage, "/detach", "sensor.detach");
    } else {
        press(&stage, "", answer == MOVED ? "sensor.moved" : "sensor.stayed");
        check_alarm(&stage, answer == MOVED && has_other_building ? "Elm2号楼" : "Elm1号楼",
                    answer == STAYED, answer == MOVED);
        CHECK(!shows(&stage, &stage.manager, find_page(&stage), "sensor.stayed"));
        CHECK(shows(&stage, &stage.manager, find_page(&stage), "Secret") == (answer == MOVED));
    }
    pass_days(&stage, way == BY_IMPORT ? IMPORT_UNDO_DAYS + 1 : 1);
    if (way != BY_LEAVING) {
        CHECK_INT(world_int(stage.hub, OLD_ENTRY), way == BY_MERGE);
        CHECK_STR(select_text(&stage, "SELECT state FROM request ORDER BY op"), "withdrawn");
    }
    stop(&stage);
}

static void test_the_same_address_asks_nothing(bool is_undone)
{
    struct stage stage;
    start(&stage);
    if (is_undone) {
        change_address(&stage, BY_IMPORT);
        enter(&stage, OP_IMPORT_UNDO,
              json_pack("{ss ss}", "station", "demo", "undo",
                        select_text(&stage, "SELECT id FROM import_run")),
              nullptr);
    } else {
        json_t *body = make_entry(&stage, 1);
        json_object_set_new(body, "household", json_string(stage.person));
        enter(&stage, OP_RESIDENT, body, json_pack("{ss ss}", "name", "Secret 2", "room", "9Z9"));
    }
    check_alarm(&stage, "Elm1号楼", true, false);
    CHECK(!shows(&stage, &stage.manager, find_page(&stage), "sensor.stayed"));
    CHECK_INT(world_int(stage.hub, OLD_ENTRY), is_undone);
    stop(&stage);
}

static void test_refusals_and_erasure(void)
{
    struct stage stage;
    start(&stage);
    const char *stale = arena_printf(
        &stage.arena, ",\"station\":\"demo\",\"op\":\"%s\",\"fate\":\"moved\",\"version\":1",
        select_text(&stage, ATTACHED));
    CHECK_INT(act(&stage, &stage.manager, OP_SENSOR_ATTACH, stale), REASON_NOT_ALLOWED_NOW);
    change_address(&stage, BY_EDIT);
    CHECK_INT(act(&stage, &stage.greeter, OP_SENSOR_ATTACH, stale), REASON_NO_RIGHT);
    CHECK_INT(act(&stage, &stage.manager, OP_SENSOR_ATTACH, stale), REASON_RESIDENT_CHANGED);
    change_address(&stage, BY_LEAVING);
    pass_days(&stage, PEOPLE_ERASE_DAYS + 1);
    check_alarm(&stage, "Elm1号楼", false, false);
    CHECK_INT(world_int(stage.hub, OLD_ENTRY), 0);
    stop(&stage);
}

int main(void)
{
    for (enum way way = 0; way < WAYS; way++) {
        for (enum answer answer = way == BY_LEAVING ? STAYED : MOVED; answer < ANSWERS; answer++) {
            test_answer(way, answer);
        }
    }
    test_the_same_address_asks_nothing(false);
    test_the_same_address_asks_nothing(true);
    test_refusals_and_erasure();
    return check_done();
}
