/* Creating and changing objects: ids, problems, tiles, limits, and two editors at once. */
#include "base/str.h"
#include "features/objects/office.h"
#include "support/check.h"

static struct object_result create(struct office *office, enum content_kind kind,
                                   const char *object, unsigned homes)
{
    return office_put(office, &office->head,
                      (struct object_change){
                          .kind = kind, .object = office_json(office, object), .homes = homes});
}

static const char *find_first_id(struct office *office, const char *form)
{
    const json_t *fields = json_object_get(office_find(office, "request", form), "fields");
    return json_word(json_array_get(fields, 0), "id");
}

/* Tests that a new content object never gets the id of an earlier one. The clock stands still here,
 * so the ids cannot differ merely by their time. */
static void test_ids_are_never_used_twice(struct office *office)
{
    struct editor *head = &office->head;
    const char *first = create(office, CONTENT_SERIES, "{'id':'mine'," CLASS "}", 0).id;
    const char *second = create(office, CONTENT_SERIES, "{" CLASS "}", 0).id;
    CHECK(!str_equal(first, "mine") && !str_equal(first, second));
    (void)office_publish(office, head);
    CHECK_INT(office_retire(office, head, CONTENT_SERIES, first).obstacles.n, 0);
    CHECK_INT(office_retire(office, head, CONTENT_SERIES, second).obstacles.n, 0);
    (void)office_publish(office, head);
    const char *third = office_create(office, head, CONTENT_SERIES, "{" CLASS "}");
    CHECK(!str_equal(third, first) && !str_equal(third, second));

#define QUESTION                                                                                   \
    "'fields':[{'kind':'choice','label':'几楼','options':[{'name':'一'},{'name':'一'}]}]"
    const char *form = office_create(office, head, CONTENT_REQUEST, "{" FORM "," QUESTION "}");
    const char *question = find_first_id(office, form);
    office_change(office, head, CONTENT_REQUEST, form, "'fields':null");
    (void)office_publish(office, head);
    office_change(office, head, CONTENT_REQUEST, form, QUESTION);
    (void)office_publish(office, head);
    CHECK(question[0] != '\0' && !str_equal(find_first_id(office, form), question));

    /* A copy of a lendable item gets its own stock, and a new queue its own letter for ticket
     * numbers. */
    struct object_change copy = {.kind = CONTENT_LENDABLE,
                                 .object = office_get(office, head, CONTENT_LENDABLE, "raincoats")};
    json_t *item = office_get(office, head, CONTENT_LENDABLE, office_put(office, head, copy).id);
    CHECK(item != nullptr && !str_equal(json_word(item, "group"), "coat"));
    const char *queue =
        office_create(office, head, CONTENT_QUEUE,
                      "{'icon':'doc','name':'量血压','line':'大厅','during':'fair-25'}");
    CHECK_STR(json_word(office_find(office, "queue", queue), "letter"), "C");
}

static void test_problems_have_paths(struct office *office)
{
    static const struct {
        enum content_kind kind;
        const char *id, *members, *paths;
    } cases[] = {
        {CONTENT_SERIES, "clay-time", "'name':null", "[name]"},
        {CONTENT_SERIES, "clay-time", "'name':{'zh':'一二三四五六七八九十一二三四五','en':'A'}",
         "[name]"},
        {CONTENT_SERIES, "clay-time", "'capacity':'十'", "[capacity]"},
        {CONTENT_SERIES, "clay-time", "'capacity':'12'", "[capacity]"},
        {CONTENT_SERIES, "clay-time", "'ends':'09:00'", "[ends]"},
        {CONTENT_SERIES, "clay-time", "'room':'nowhere'", "[room]"},
        {CONTENT_SERIES, "clay-time", "'repeat':{'every':'week'}", "[repeat.weekdays]"},
        {CONTENT_SERIES, "clay-time", "'repeat':{'every':'week','weekdays':['wed','x']}",
         "[repeat.weekdays.1]"},
        {CONTENT_REQUEST, "praise",
         "'fields':[{'kind':'choice','label':'哪种','options':[{'name':'甲'},{'name':''}]}]",
         "[fields.0.options.1.name]"},
        {CONTENT_REQUEST, "praise", "'fields':[{'kind':'text','label':'原因'}]", "[fields.0.max]"},
        /* The form's questions are removed, although the service bp-sugar refers to one of their
         * answers. */
        {CONTENT_REQUEST, "home-repair", "'fields':null", "[]"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        CHECK_STR(office_paths(office, office_change(office, &office->head, cases[i].kind,
                                                     cases[i].id, cases[i].members)),
                  cases[i].paths);
    }
    CHECK_STR(office_paths(office,
                           create(office, CONTENT_SERVICE, "{'icon':'doc','category':'elder'}", 0)),
              "[name]");
    CHECK(create(office, CONTENT_SERVICE, "[1]", 0).errors > 0);
    CHECK_STR(office_paths(office, create(office, CONTENT_STATION, "{}", 0)), "[]");
    editor_do(&office->head, "@review");
    CHECK(!editor_can(&office->head, "publish"));
}

static void test_tile_in_the_same_step(struct office *office)
{
    struct editor *head = &office->head;
    struct world *world = &office->world;
    const char *usual = arena_strdup(&office->arena, station_tiles(world, 0, "demo"));
    const char *id = create(office, CONTENT_SERIES, "{" CLASS "}", 1U << VISITOR_RESIDENT).id;
    editor_do(head, "@review undo");
    CHECK(!editor_can(head, "publish"));
    editor_do(head, "redo");
    const char *created = office_publish(office, head);
    CHECK(strstr(station_tiles(world, 0, "demo"), id) != nullptr);

    office_change(office, head, CONTENT_SERIES, id, "'name':'电脑课'");
    (void)office_publish(office, head);
    CHECK_STR(station_name(world, 0, "demo", id), "电脑课");
    CHECK_INT(office_take_back(office, head, created), REASON_NONE);
    CHECK_STR(station_tiles(world, 0, "demo"), usual);
    CHECK(office_find(office, "series", id) == nullptr);

    /* The riders' home screen has room for only one more tile, and the station "hill" has no such
     * screen. */
    CHECK_INT(create(office, CONTENT_SERVICE, "{" SERVICE "}", 1U << VISITOR_RIDER).errors, 0);
    struct object_result full =
        create(office, CONTENT_SERVICE, "{" SERVICE "}", 1U << VISITOR_RIDER);
    CHECK(full.errors > 0 && str_equal(full.problems[0].path, OBJECT_PATH_HOMES));
    editor_do(head, "@review drop-all");
    struct object_change change = {.kind = CONTENT_SERVICE,
                                   .object = office_json(office, "{" SERVICE "}"),
                                   .homes = 1U << VISITOR_RIDER};
    CHECK_STR(office_paths(office, office_put(office, &office->hill, change)), "[homes]");
}

/* A kiosk that cannot reach the hub must not show a tile for an event that it lacks. */
static void test_planned_tile_waits_for_its_object(struct office *office)
{
    struct world *world = &office->world;
    const char *id = create(office, CONTENT_SERIES, "{" CLASS "}", 1U << VISITOR_RESIDENT).id;
    editor_do(&office->head, "@review first tomorrow");
    const char *publication = office_publish(office, &office->head);
    station_wait(world, 1);
    world_restart_kiosk(world, 0);
    CHECK(strstr(station_tiles(world, 0, "demo"), id) == nullptr);
    station_settle(world);
    CHECK(strstr(station_tiles(world, 0, "demo"), id) != nullptr);
    CHECK_INT(office_take_back(office, &office->head, publication), REASON_NONE);
}

static void test_two_editors(struct office *office)
{
    struct editor *head = &office->head, *officer = &office->officer;
    office_change(office, head, CONTENT_SERIES, "clay-time", "'capacity':20,'line':'站长的'");
    office_change(office, head, CONTENT_SERVICE, "haircut", "'cost':'五元'");
    office_change(office, head, CONTENT_ROOM, "parlour", "'line':'新'");
    office_change(office, officer, CONTENT_SERIES, "clay-time", "'cost':'十元','line':'同事的'");
    CHECK_INT(office_retire(office, officer, CONTENT_ROOM, "parlour").obstacles.n, 0);
    (void)office_publish(office, officer);
    editor_do(head, "@review");
    CHECK(!editor_can(head, "publish") && editor_reads(head, "同事的"));
    editor_do(head, "mine.* theirs.*");
    (void)office_publish(office, head);
    const json_t *series = office_find(office, "series", "clay-time");
    CHECK_STR(json_word(series, "line"), "站长的");
    CHECK_STR(json_word(series, "cost"), "十元");
    CHECK_INT(json_integer_value(json_object_get(series, "capacity")), 20);
    CHECK_STR(json_word(office_find(office, "service", "haircut"), "cost"), "五元");
    CHECK(office_find(office, "room", "parlour") == nullptr);
}

static void test_form_that_was_left_open(struct office *office)
{
    struct editor *head = &office->head, *officer = &office->officer;
    json_t *typed = office_get(office, head, CONTENT_SERIES, "fair-25");
    struct object_change change = {.kind = CONTENT_SERIES,
                                   .id = "fair-25",
                                   .object = typed,
                                   .seen = office_get(office, head, CONTENT_SERIES, "fair-25")};
    office_change(office, officer, CONTENT_SERIES, "fair-25", "'cost':'十元'");
    (void)office_publish(office, officer);
    json_object_set_new(typed, "line", json_string("新"));
    CHECK_INT(office_put(office, head, change).errors, 0);
    CHECK_STR(json_word(office_get(office, head, CONTENT_SERIES, "fair-25"), "cost"), "十元");
    json_object_set_new(typed, "cost", json_string("五元"));
    CHECK_STR(office_paths(office, office_put(office, head, change)), "[cost]");
    (void)office_publish(office, head);
    change = (struct object_change){.kind = CONTENT_ROOM, .id = "parlour", .object = typed};
    CHECK_STR(office_put(office, head, change).problems[0].text,
              "This has been removed in the meantime.");
}

/* One editor's draft gives an event a room that a colleague's draft retires. Neither draft is wrong
 * by itself, so only the second publication can be refused. */
static void test_reference_to_what_a_colleague_retires(struct office *office)
{
    struct editor *head = &office->head, *officer = &office->officer;
    office_change(office, head, CONTENT_SERIES, "clay-time", "'room':'meeting'");
    CHECK_INT(office_retire(office, officer, CONTENT_ROOM, "meeting").obstacles.n, 0);
    const char *retirement = office_publish(office, officer);
    editor_do(head, "@review");
    CHECK(!editor_can(head, "publish"));
    CHECK_INT(office_send(office, head,
                          "{'kind':'series','id':'clay-time','key':'room','now':'meeting'}"),
              REASON_UNSOUND);
    CHECK_INT(office_take_back(office, officer, retirement), REASON_NONE);
    (void)office_publish(office, head);
    CHECK_STR(json_word(office_find(office, "series", "clay-time"), "room"), "meeting");
}

/* Returns the JSON members of a page with this many sections, each with about 1,800 bytes of the
 * repeated `character`. */
static const char *write_page(struct office *office, int sections, const char *character)
{
    const char *body = "", *all = "";
    for (int i = 0; i < 590; i++) {
        body = arena_printf(&office->arena, "%s%s", body, character);
    }
    for (int i = 0; i < sections; i++) {
        all = arena_printf(&office->arena, "%s%s{'heading':'题','body':'%s'}", all,
                           i > 0 ? "," : "", body);
    }
    return arena_printf(&office->arena, "'icon':'doc','name':'须知','sections':[%s]", all);
}

static struct object_result create_page(struct office *office, int sections)
{
    return create(office, CONTENT_PAGE,
                  arena_printf(&office->arena, "{%s}", write_page(office, sections, "甲")), 0);
}

static void test_size_limits(struct office *office)
{
    struct editor *head = &office->head;
    struct object_result result = create_page(office, 9);
    CHECK(result.errors == 1 && str_starts(result.problems[0].text, "This is too long"));
    const char *id = create_page(office, 8).id;
    result = create_page(office, 1);
    CHECK(result.errors == 1 && str_starts(result.problems[0].text, "Your unpublished changes"));
    (void)office_publish(office, head);

    /* Rewrite the page. Its former text would not fit into the op beside the new one, and undoing
     * must still restore it. */
    const json_t *first = office_find(office, "page", id);
    CHECK_INT(office_change(office, head, CONTENT_PAGE, id, write_page(office, 8, "乙")).errors, 0);
    const char *rewritten = office_publish(office, head);
    CHECK(!json_equal(office_find(office, "page", id), first));
    CHECK(station_agrees(&office->world));
    CHECK_INT(office_take_back(office, head, rewritten), REASON_NONE);
    CHECK(first != nullptr && json_equal(office_find(office, "page", id), first));
}

int main(void)
{
    struct office office;
    office_open(&office);
    test_ids_are_never_used_twice(&office);
    test_problems_have_paths(&office);
    test_tile_in_the_same_step(&office);
    test_planned_tile_waits_for_its_object(&office);
    test_two_editors(&office);
    test_form_that_was_left_open(&office);
    test_reference_to_what_a_colleague_retires(&office);
    test_size_limits(&office);
    office_close(&office);
    return check_done();
}
