/* Staff give buildings labels, and each spelling of a label finds one building or none. */
#include "core/content/catalogue/building.h"
#include "features/objects/office.h"
#include "lib/db/db.h"
#include "support/check.h"

static void test_reading(struct arena *arena)
{
    static const struct building_run runs[] = {{.first = 1, .last = 12}, {.first = 20, .last = 27}};
    static const struct building_label labels[] = {{1, {"A栋", "Block A"}}, {20, {"甲3号楼", ""}},
                                                   {21, {"12号之一", ""}},  {22, {"三组", ""}},
                                                   {23, {"A1栋", ""}},      {24, {"1203号", ""}},
                                                   {25, {"十五组", ""}},    {26, {"3-1栋", ""}}};
    const struct estate estate = {
        .buildings = runs, .buildings_len = 2, .labels = labels, .labels_len = 8};
    static const struct {
        const char *text;
        int32_t number;
    } cases[] = {{"A栋", 1},      {" ａ 座", 1},     {"a", 1},          {"BUILDING a", 1},
                 {"1", 0},        {"1号楼", 0},      {"B栋", 0},        {"甲三栋", 20},
                 {"甲30号楼", 0}, {"甲", 0},         {"１２号之1", 21}, {"12号之二", 0},
                 {"12号", 12},    {"第3组", 22},     {"3", 3},          {"三号楼", 3},
                 {"a1", 23},      {"A-1", 0},        {"1203", 24},      {"15", 25},
                 {"15栋", 0},     {"3－1", 26},      {"31", 0},         {"", 0},
                 {"栋", 0},       {"3 号 楼", 3},    {"3＃", 3},        {"3号院", 0},
                 {"3层", 0},      {"4294967299", 0}, {"\xe6", 0}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        if (building_read(&estate, cases[i].text) != cases[i].number) {
            check_fail("\"%s\" is not building %d", cases[i].text, (int)cases[i].number);
        }
    }
    CHECK_STR(building_name(&estate, 1, BUILDING_USUAL, LANG_EN, arena), "Block A");
    CHECK_STR(building_name(&estate, 22, BUILDING_USUAL, LANG_EN, arena), "三组");
    CHECK_STR(building_list_names(&estate, LANG_ZH, arena),
              "A栋，2–12，甲3号楼，12号之一，三组，A1栋，1203号，十五组，3-1栋，27");
}

static const char *label(struct office *office, struct editor *editor, const char *id,
                         const char *labels)
{
    const char *members = arena_printf(&office->arena, "'labels':[%s]", labels);
    return office_paths(office, office_change(office, editor, CONTENT_ESTATE, id, members));
}

static void test_unclear_labels_are_refused(struct office *office, const char *id)
{
    static const char *const cases[][2] = {
        {"{'number':9,'name':'A栋'}", "[labels.0.number]"},
        {"{'number':1,'name':'A栋'},{'number':1,'name':'B栋'}", "[labels.1.number]"},
        {"{'number':1,'name':'三号楼'}", "[labels.0.name]"},
        {"{'number':1,'name':{'zh':'东楼','en':'Block 2'}}", "[labels.0.name]"},
        {"{'number':1,'name':'A栋'},{'number':2,'name':'ａ座'}", "[labels.0.name][labels.1.name]"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        CHECK_STR(label(office, &office->head, id, cases[i][0]), cases[i][1]);
    }
}

static void test_the_review(struct office *office, const char *id)
{
    CHECK_STR(label(office, &office->head, id, "{'number':1,'name':'A栋'}"), "");
    (void)office_studio(&office->head);
    editor_do(&office->head, "@review");
    CHECK(editor_reads(&office->head, "1 号楼 → A栋"));
    (void)office_publish(office, &office->head);
}

static void test_two_editors(struct office *office, const char *id)
{
    CHECK_STR(label(office, &office->head, id, "{'number':1,'name':'东楼'}"), "");
    CHECK_STR(
        label(office, &office->chief, id, "{'number':1,'name':'A栋'},{'number':2,'name':'B栋'}"),
        "");
    (void)office_publish(office, &office->head);
    (void)office_publish(office, &office->chief);
    const struct estate *estate =
        catalogue_find_estate(store_catalogue(office->world.hub.store), id);
    CHECK_STR(building_list_names(estate, LANG_ZH, &office->arena), "东楼，B栋，3–4");
}

int main(void)
{
    static struct office office;
    office_open(&office);
    office.head.lang = LANG_ZH;
    test_reading(&office.arena);
    const char *grid = office_create(&office, &office.head, CONTENT_GRID, "{'name':'东片'}");
    const char *id = office_create(
        &office, &office.head, CONTENT_ESTATE,
        arena_printf(&office.arena,
                     "{'name':'新村','grid':'%s','buildings':[{'first':1,'last':4}]}", grid));
    test_unclear_labels_are_refused(&office, id);
    test_the_review(&office, id);
    test_two_editors(&office, id);
    office_close(&office);
    return check_done();
}
