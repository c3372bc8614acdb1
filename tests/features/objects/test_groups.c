/* Tests that staff can create and change groups of content objects, and that a group outlives the
 * objects in it. */
#include "base/str.h"
#include "core/content/catalogue/groups.h"
#include "core/content/diff/edit.h"
#include "core/content/diff/later_keys.h"
#include "features/objects/office.h"
#include "support/check.h"

#define THREE "[{'service':'bp-sugar'},{'lendable':'wheelchairs'},{'room':'parlour'}]"

static const json_t *find_tile(struct office *office, const char *name)
{
    const json_t *tiles = json_object_get(office_find(office, "menu", "resident"), KEY_ORDER);
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        if (str_equal(json_word(json_array_get(tiles, i), "name"), name)) {
            return json_array_get(tiles, i);
        }
    }
    return nullptr;
}

static bool holds(struct office *office, const char *things)
{
    return json_equal(json_object_get(find_tile(office, "为老服务"), KEY_HOLDS),
                      office_json(office, things));
}

static void test_a_kiosk_makes_one(struct office *office)
{
    struct editor kiosk;
    editor_open(&kiosk, &office->world, office->officer.clerk, 0);
    editor_do(&kiosk, "add compose =为老服务");
    CHECK(!editor_can(&kiosk, "done"));
    editor_do(&kiosk, "group.service service.haircut service.bp-sugar service.haircut up =为老服务 "
                      "group.lendable lendable.wheelchairs group.room room.parlour done publish");
    station_settle(&office->world);
    CHECK(holds(office, THREE));
    editor_do(&kiosk, arena_printf(&office->arena, "@thing/menu/resident/%s",
                                   json_word(find_tile(office, "为老服务"), "id")));
    CHECK(editor_reads(&kiosk, "轮椅"));
    editor_do(&kiosk, "key.target room.parlour up key.target");
    CHECK(editor_reads(&kiosk, "选好了（3）"));
    editor_close(&kiosk);
}

static void test_a_stored_edit_of_release_0_6_fits(struct office *office)
{
    json_t *copy = station_content(&office->world, AT_HUB, "demo"), *older = json_deep_copy(copy);
    struct thing thing = {"menu", "resident", json_word(find_tile(office, "为老服务"), "id"), ""};
    CHECK(later_keys_remove("menu", json_object_get(older, "menu/resident"), 17));
    CHECK_INT(edit_fit(copy, &(struct edit){thing, copy_holder(older, &thing), nullptr}),
              EDIT_FITS);
    thing.key = KEY_TARGET;
    json_auto_t *seen = copy_get(older, &thing);
    CHECK(json_equal(seen, office_json(office, "{'target':'services'}")));
    const struct edit other = {thing, seen, office_json(office, "{'target':'rooms'}")};
    CHECK_INT(edit_fit(copy, &other), EDIT_FITS);
    CHECK(edit_apply(copy, &other) && !json_object_get(copy_holder(copy, &thing), KEY_HOLDS));
    json_decref(older);
    json_decref(copy);
}

static const char *retire(struct office *office, enum content_kind kind, const char *id)
{
    struct object_sentences obstacles = office_retire(office, &office->chief, kind, id).obstacles;
    CHECK_STR(obstacles.n > 0 ? obstacles.all[0] : "", "");
    return office_publish(office, &office->chief);
}

static void test_it_goes_with_its_last_thing(struct office *office)
{
    CHECK_INT(office_take_back(office, &office->chief, retire(office, CONTENT_ROOM, "parlour")),
              REASON_NONE);
    CHECK(holds(office, THREE));
    (void)retire(office, CONTENT_ROOM, "parlour");
    (void)retire(office, CONTENT_SERVICE, "bp-sugar");
    CHECK(holds(office, "[{'lendable':'wheelchairs'}]"));
    (void)retire(office, CONTENT_LENDABLE, "wheelchairs");
    CHECK(find_tile(office, "为老服务") == nullptr);
}

static void send_form(struct office *office, const char *name, const char *const *ids, size_t n)
{
    editor_do(&office->head, "@home compose");
    studio_choose(office_studio(&office->head), office->head.path, ids, n);
    editor_write(&office->head, name, "");
}

static void test_the_form(struct office *office)
{
    const char *ids[GROUP_HOLDS_MAX + 1] = {"service.haircut", "room.meeting", "instead.policy"};
    send_form(office, "甲", (const char *[]){"grid.g1", "", "."}, 3);
    CHECK(editor_reads(&office->head, "请至少勾上一样"));
    send_form(office, "甲", (const char *[]){"service.haircut", "room.gone"}, 2);
    CHECK(editor_reads(&office->head, "房间已经撤下了") && find_tile(office, "甲") == nullptr);
    send_form(office, "甲", ids, 1);
    CHECK_STR(json_word(find_tile(office, "甲"), "ref"), "haircut");
    send_form(office, "乙", ids, 2);
    send_form(office, "丙", ids, 2);
    send_form(office, "丁", ids, 2);
    CHECK(editor_reads(&office->head, "换掉哪一格") && find_tile(office, "丁") == nullptr);
    send_form(office, "丁", ids, 3);
    CHECK(find_tile(office, "丁") != nullptr);
    CHECK(strstr(station_tiles(&office->world, AT_HUB, "demo"), "policy") == nullptr);
    for (size_t i = 0; i <= GROUP_HOLDS_MAX; i++) {
        ids[i] = arena_printf(&office->arena, "page.p%zu", i);
    }
    send_form(office, "戊", ids, GROUP_HOLDS_MAX + 1);
    CHECK(editor_reads(&office->head, "最多放 24 样"));

    struct editor kiosk;
    station_settle(&office->world);
    editor_open(&kiosk, &office->world, office->officer.clerk, 0);
    editor_do(&kiosk,
              "add compose =己 service.haircut service.haircut-home done instead.book publish");
    editor_close(&kiosk);
    station_settle(&office->world);
    CHECK_STR(json_word(find_tile(office, "己"), "size"), "large");
}

static void test_further_categories(struct office *office)
{
    struct editor *chief = &office->chief;
    CHECK_STR(office_paths(office, office_change(office, chief, CONTENT_ROOM, "meeting",
                                                 "'also_in':['learn']")),
              "[also_in.0]");
    const char *id = office_create(office, chief, CONTENT_CATEGORY,
                                   "{'of':'services','icon':'star','name':'场地'}");
    (void)office_change(office, chief, CONTENT_ROOM, "meeting",
                        arena_printf(&office->arena, "'also_in':['%s','elder']", id));
    (void)office_publish(office, chief);
    (void)retire(office, CONTENT_CATEGORY, id);
    CHECK(json_equal(json_object_get(office_find(office, "room", "meeting"), KEY_ALSO_IN),
                     office_json(office, "['elder']")));
}

int main(void)
{
    static struct office office;
    office_open(&office);
    test_a_kiosk_makes_one(&office);
    test_a_stored_edit_of_release_0_6_fits(&office);
    test_it_goes_with_its_last_thing(&office);
    test_the_form(&office);
    test_further_categories(&office);
    office_close(&office);
    return check_done();
}
