/* Pins between a terminal and the hub, and what terminals get of maps and tables. */
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/pages/labels.h"
#include "core/pages/ledger.h"
#include "core/staff/access.h"
#include "core/store/records/query.h"
#include "features/stats/indicators/pages.h"
#include "features/stats/map/pin.h"
#include "support/check.h"
#include "support/hire.h"

#define OBJECT(kind, id, members)                                                                  \
    "['" kind "','" id "',{'id':'" id "','station':'demo','name':'" id "'" members "}]"
#define ESTATE(id, last)                                                                           \
    OBJECT("estate", id, ",'grid':'g1','buildings':[{'first':1,'last':" last "}]")
#define ON(thing) "'station':'demo','map':'m','thing':'" thing "'"
#define HERE ",'x':10,'y':1000"
#define MAP "map/2026-11/blocks/m"

static const char *const objects[] = {
    OBJECT("grid", "g1", ""),
    ESTATE("a", "3"),
    ESTATE("b", "400"),
    ESTATE("elsewhere", "3"),
    OBJECT("plan", "p", ",'points':[{'id':'b2','kind':'building','number':2,'x':200,'y':300}]"),
    OBJECT("map", "m", ",'plan':'p','estates':['a','b']"),
    OBJECT("figure", "blocks", ",'counts':'buildings','red':{'from':100}"),
    OBJECT("figure", "need", ",'counts':'in-need'"),
    OBJECT("overview", "o", ",'tables':[{'id':'t','name':'t','figures':['blocks']}]"),
};

struct stage {
    struct world world;
    struct clerk li;
    struct arena arena;
};

static char *quoted(char *text)
{
    for (char *at = text; (at = strchr(at, '\'')) != NULL;) {
        *at = '"';
    }
    return text;
}

static void begin(struct stage *stage)
{
    *stage = (struct stage){0};
    char *content = arena_strdup(&stage->arena, objects[0]);
    for (size_t i = 1; i < sizeof objects / sizeof objects[0]; i++) {
        content = arena_printf(&stage->arena, "%s,%s", content, objects[i]);
    }
    world_start_with(&stage->world, 1, quoted(content));
    hire(&stage->world, "li", MEMBER_OFFICER, "demo", &stage->li);
}

static void end(struct stage *stage)
{
    CHECK(world_holds(&stage->world)); /* after a rebuild, too */
    arena_fini(&stage->arena);
    world_stop(&stage->world);
}

static struct intent_answer make(struct stage *stage, const struct clerk *clerk,
                                 const char *members)
{
    static struct intent intent;
    struct op_maker maker = maker_of(&stage->world.kiosks[0]);
    struct intent_answer answer;
    intent = (struct intent){
        .kind = OP_MAP_PIN, .is_whole = true, .is_signed = true, .signer = clerk->keys};
    str_copy(intent.whole.by, sizeof intent.whole.by, clerk->member.id);
    snprintf(intent.whole.body, sizeof intent.whole.body, "{%s,'by':'%s'}", members,
             clerk->member.id);
    quoted(intent.whole.body);
    intent_submit(&maker, &intent, &answer);
    CHECK_INT(answer.status, OK);
    return answer;
}

/* Why it was refused, if it was. */
static enum reason send(struct stage *stage, const struct clerk *clerk, const char *members)
{
    struct intent_answer answer = make(stage, clerk, members);
    world_settle(&stage->world);
    return answer.verdict.code == VERDICT_REFUSED ? answer.verdict.reason
                                                  : work_verdict(&stage->world, &answer.op).reason;
}

/* As a terminal gets it. */
static struct ledger_page page_at(struct stage *stage, const struct clerk *clerk, const char *path)
{
    struct ledger_asker asker = {stage->world.hub.store, &stage->world.hub.keys, &clerk->member,
                                 stage->world.clock.wall, LANG_EN};
    struct ledger_place *place = arena_alloc(&stage->arena, sizeof *place);
    struct buf asked = {0}, told = {0};
    str_copy(place->path, sizeof place->path, path);
    buf_puts(&asked, "{\"ask\":\"ledger\"");
    ledger_place_put(place, &asked);
    buf_putc(&asked, '}');
    json_t *question = json_loads(asked.data, 0, NULL);
    ledger_answer(&asker, question, &(struct access){.body = ""}, &told);
    json_t *answer = json_loads(told.data, 0, NULL);
    struct ledger_page page = ledger_page_take(json_object_get(answer, "page"), &stage->arena);
    json_decref(question);
    json_decref(answer);
    buf_fini(&asked);
    buf_fini(&told);
    return page;
}

static int count_of(struct ledger_page page, enum outline_part_kind kind)
{
    int n = 0;
    for (size_t i = 0; i < page.outline.n; i++) {
        n += page.outline.parts[i].kind == kind;
    }
    return n;
}

/* -1: it is not on the map. */
static int x_of(struct stage *stage, const char *id)
{
    struct ledger_page page = page_at(stage, &stage->li, MAP);
    const struct outline_part *part = ledger_page_part(&page, id);
    return part != NULL ? part->x : -1;
}

static void test_refusals(void)
{
    static const struct {
        const char *members;
        enum reason reason;
    } bad[] = {
        {ON("a.1") ",'x':10", REASON_BAD_BODY},
        {ON("a.1") ",'x':10,'y':1001", REASON_BAD_BODY},
        {ON("a.1") ",'x':-1,'y':1", REASON_BAD_BODY},
        {ON("a.1") ",'x':'1','y':1", REASON_BAD_BODY},
        {ON("a.4") HERE, REASON_UNKNOWN_BUILDING},
        {ON("a.01") HERE, REASON_UNKNOWN_BUILDING},
        {ON("a.") HERE, REASON_UNKNOWN_BUILDING},
        {ON("a.roof") HERE, REASON_UNKNOWN_BUILDING},
        {ON("elsewhere") HERE, REASON_UNKNOWN_BUILDING},
        {"'station':'demo','map':'n','thing':'a'" HERE, REASON_OTHER_CONTENT},
        {"'station':'other','map':'m','thing':'a'" HERE, REASON_NO_RIGHT},
    };
    struct stage stage;
    struct clerk greeter;
    begin(&stage);
    hire(&stage.world, "greeter", MEMBER_GREETER, "demo", &greeter);
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        CHECK_INT(send(&stage, &stage.li, bad[i].members), bad[i].reason);
    }
    CHECK_INT(send(&stage, &greeter, ON("a.1") HERE), REASON_NO_RIGHT);
    CHECK_STR(page_at(&stage, &greeter, MAP).path, "");
    CHECK_INT(world_int(stage.world.hub.store, "SELECT count(*) FROM map_pin"), 0);
    CHECK_STR(page_at(&stage, &stage.li, MAP "/put/a.1/5-1001").path, MAP "/put/a.1");
    CHECK_STR(page_at(&stage, &stage.li, MAP "/put/a.9").path, MAP);
    end(&stage);
}

static void test_moved_and_taken_off(void)
{
    struct stage stage;
    begin(&stage);
    CHECK_INT(x_of(&stage, "pin.a.2"), 200);
    CHECK_INT(send(&stage, &stage.li, ON("a.2") HERE), REASON_NONE);
    CHECK_INT(send(&stage, &stage.li, ON("b") HERE), REASON_NONE);
    CHECK_INT(send(&stage, &stage.li, ON("b") ",'x':0,'y':0"), REASON_NONE);
    CHECK_INT(x_of(&stage, "pin.a.2"), 10);
    CHECK_INT(x_of(&stage, "pin.b"), 0);
    struct ledger_page page = page_at(&stage, &stage.li, MAP);
    CHECK_STR(ledger_page_part(&page, "pin.b")->line, "400");
    CHECK_INT(ledger_page_part(&page, "pin.b")->mark, OUTLINE_RED);
    CHECK_INT(ledger_page_part(&page, "pin.a.2")->mark, OUTLINE_UNMARKED);
    CHECK_STR(page_at(&stage, &stage.li, ledger_page_part(&page, "pin.b")->go).outline.title, "g1");
    CHECK_INT(send(&stage, &stage.li, ON("a.2")), REASON_NONE);
    CHECK_INT(send(&stage, &stage.li, ON("b")), REASON_NONE);
    CHECK_INT(x_of(&stage, "pin.a.2"), 200);
    CHECK_INT(x_of(&stage, "pin.b"), -1);
    /* What the plan has is not offered. */
    page = page_at(&stage, &stage.li, MAP "/put/a.1/5-5");
    CHECK_STR(((const struct ledger_deed *)ledger_page_part(&page, "map.here")->deed)->then,
              MAP "/put/a.3");
    end(&stage);
}

/* A grid's number stands on none of its buildings. */
static void test_people_by_building_are_for_their_officer(void)
{
    struct stage stage;
    begin(&stage);
    struct clerk other = stage.li;
    other.member.grids[0] = '\0';
    struct ledger_page page = page_at(&stage, &other, "map/2026-11/need/m");
    CHECK_STR(ledger_page_part(&page, "pin.a.2")->line, "·");
    CHECK(ledger_page_part(&page, "row.a.2") == NULL);
    page = page_at(&stage, &stage.li, "map/2026-11/need/m");
    CHECK_STR(ledger_page_part(&page, "pin.a.2")->line, "—"); /* There is no register. */
    end(&stage);
}

static void test_a_full_map(void)
{
    struct stage stage;
    begin(&stage);
    for (int i = 1; i <= MAP_PINS_MAX; i++) {
        make(&stage, &stage.li, arena_printf(&stage.arena, ON("b.%d") HERE, i));
    }
    CHECK_INT(send(&stage, &stage.li, ON("a.1") HERE), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(send(&stage, &stage.li, ON("b.1") ",'x':7,'y':7"), REASON_NONE);
    struct ledger_page page = page_at(&stage, &stage.li, MAP);
    CHECK_INT(count_of(page, OUTLINE_PIN), MAP_PINS_MAX + 1);
    CHECK(ledger_page_part(&page, "map.pins") != NULL);
    CHECK_INT(count_of(page_at(&stage, &stage.li, MAP "/put/a.1"), OUTLINE_MAIN), 0);
    end(&stage);
}

static void test_a_failed_read_is_told(void)
{
    struct stage stage;
    struct outline_part parts[2];
    begin(&stage);
    struct ledger_call call = {.store = stage.world.hub.store, .parts = parts, .parts_room = 2};
    ledger_add(&call, (struct outline_part){.kind = OUTLINE_PIN});
    figures_check_read(&call, store_failures(call.store) - 1);
    CHECK(call.page.outline.n == 1 && parts[0].tone == OUTLINE_WRONG);
    end(&stage);
}

static void test_labels_keep_apart(void)
{
    const struct outline_part pins[] = {{.line = "1", .x = 0, .y = 0},
                                        {.line = "2", .x = 500, .y = 500},
                                        {.line = "3", .x = 500, .y = 650},
                                        {.line = "4", .x = 500, .y = 500}};
    struct label labels[] = {
        {.w = 20, .h = 20}, {.w = 20, .h = 20}, {.w = 20, .h = 20}, {.w = 20, .h = 20}};
    CHECK_INT((int)labels_place(pins, labels, 4, (struct labels_room){100, 100, 2}), 1);
    CHECK(labels[0].x == 0 && labels[0].y == 0);
    CHECK(labels[1].x == 40 && labels[1].y == 40);
    CHECK(labels[2].has_room && labels[2].y >= 62 && labels[2].y <= 65);
    CHECK(!labels[3].has_room);
}

int main(void)
{
    test_refusals();
    test_moved_and_taken_off();
    test_people_by_building_are_for_their_officer();
    test_a_full_map();
    test_a_failed_read_is_told();
    test_labels_keep_apart();
    return check_done();
}
