/* A message about an urgent request says what happened, in which estate, and how long ago. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "features/escalation/stage.h"
#include "features/notifications/variables.h"
#include "support/check.h"

/* Single quotes stand for double ones. */
#define URGENT                                                                                     \
    "'station':'demo','contact':{'phone':'optional','name':'surname'},"                            \
    "'urgencies':[{'id':'now','name':'N','within':{'unit':'minutes','n':30}}]"
static const char content[] =
    "['duty','all',{'id':'all','station':'demo','name':'Duty','phone':'" DUTY_MOBILE "',"
    "'weekdays':['mon','tue','wed','thu','fri','sat','sun'],'starts':'00:00','ends':'24:00'}],"
    "['grid','g1',{'id':'g1','station':'demo','name':'北片'}],"
    "['estate','e',{'id':'e','station':'demo','grid':'g1','name':{'zh':'纺机新村','en':'Elms'},"
    "'buildings':[{'first':77,'last':77,'units':1,'floors':1,'rooms':1}]}],"
    "['request','note',{'id':'note','name':'记一笔'," URGENT ",'fields':["
    "{'id':'words','kind':'text','max':100,'label':'W'},"
    "{'id':'how','kind':'choice','class':'staff','label':'急不急','options':["
    "{'id':'danger','name':'有危险，如燃气味','urgency':'now'},{'id':'no','name':'不急'}]},"
    "{'id':'place','kind':'place','place':'spot','class':'staff','label':'P'}]}],"
    "['request','repair',{'id':'repair','name':'小修'," URGENT ",'fields':["
    "{'id':'what','kind':'choice','label':'修什么','options':["
    "{'id':'leak','name':'正在漏水','urgency':'now'},{'id':'lamp','name':'灯'}]},"
    "{'id':'ill','kind':'choice','class':'personal','label':'I','options':["
    "{'id':'yes','name':'" MARKER "','urgency':'now'},{'id':'no','name':'N'}]},"
    "{'id':'door','kind':'place','place':'door','label':'P'}]}],"
    "['request','flood',{'id':'flood','name':'积水淹水'," URGENT ",'fields':["
    "{'id':'place','kind':'place','place':'spot','class':'open','label':'P'},"
    "{'id':'trapped','kind':'choice','label':{'zh':'有没有人困住','en':'Is anyone trapped?'},"
    "'options':[{'id':'nobody','name':'没有'},"
    "{'id':'somebody','name':{'zh':'有','en':'Yes'},'warning':'119'}]}]}]";

#define HOME "{'estate':'e','building':77,'unit':1,'room':'" MARKER "'}"

static void copy_json(char *to, size_t size, const char *from)
{
    CHECK(str_copy(to, size, from));
    for (char *at = strchr(to, '\''); at != nullptr; at = strchr(at, '\'')) {
        *at = '"';
    }
}

static void start_and_file(struct stage *stage, const char *kind, const char *open,
                           const char *sealed)
{
    char objects[sizeof content];
    copy_json(objects, sizeof objects, content);
    *stage = (struct stage){.failing = nullptr};
    world_start_with(&stage->world, 1, objects);
    stage_clear(stage);
    stage_add_channel(stage, "group", MESSAGING_WECOM, "demo");
    stage_add_channel(stage, "hook", MESSAGING_WEBHOOK, "demo");
    stage_add_channel(stage, "texts", MESSAGING_ALIYUN, "demo");
    stage_sync(stage);

    struct intent_answer answer;
    struct op_maker maker = maker_of(&stage->world.kiosks[0]);
    SCOPED_FREE struct intent *intent = xalloc(sizeof *intent);
    intent->kind = OP_FILE;
    str_copy(intent->file.request, sizeof intent->file.request, kind);
    str_copy(intent->file.grid, sizeof intent->file.grid, "g1");
    str_copy(intent->file.urgency, sizeof intent->file.urgency, "now");
    copy_json(intent->file.fields, sizeof intent->file.fields, open);
    copy_json(intent->person.json, sizeof intent->person.json, sealed);
    intent->person.erase_days = 30;
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    stage_sync(stage);
}

#define EXPECT(stage, text)                                                                        \
    CHECK_STR(stage_has_said(stage, text) ? (text) : (stage)->words.data, text)

static void test_a_danger_that_staff_noted(void)
{
    struct stage stage;
    start_and_file(&stage, "note", "{'how':'danger','words':'" MARKER "','place':" HOME "}", "");
    EXPECT(&stage, "记一笔 · 有危险，如燃气味 · 纺机新村 · 单号");
    EXPECT(&stage, "what=有危险，如燃气味 纺机新村\n");
    EXPECT(&stage, "what=有危险，如燃气味，纺机新村\n");
    stage_stop(&stage);
}

static void test_a_leak_behind_an_encrypted_door(void)
{
    struct stage stage;
    start_and_file(&stage, "repair", "{'what':'leak','ill':'yes'}",
                   "{'name':'" MARKER "','fields':{'door':" HOME "}}");
    struct store *hub = stage.world.hub.store;
    EXPECT(&stage, "小修 · 正在漏水 · 纺机新村 · 单号");
    EXPECT(&stage, "what=正在漏水 纺机新村\n");
    EXPECT(&stage, "\"place\":{\"zh\":\"纺机新村\",\"en\":\"Elms\"}");
    CHECK(!stage_has_said(&stage, "estate"));
    CHECK_INT(world_int(hub, "SELECT count(*) FROM report_access WHERE staff = 'hub'"), 1);
    CHECK_INT(world_int(hub, "SELECT count(*) FROM notification"
                             " WHERE text || data || variables LIKE '%纺机新村%'"),
              0);
    stage_stop(&stage);
}

static void test_a_door_in_words_gives_the_grid(void)
{
    struct stage stage;
    start_and_file(&stage, "repair", "{'what':'leak'}",
                   "{'name':'','fields':{'door':{'words':'" MARKER "'}}}");
    EXPECT(&stage, "小修 · 正在漏水 · 北片 · 单号");
    stage_stop(&stage);
}

static void test_a_long_place_is_never_left_out(void)
{
    static const char *const cases[][2] = {
        {"纺机新村 3栋或6栋", "烟雾报警 纺机新村 3栋或6栋"},
        {"纺机新村 13栋或临河大院 16栋", "烟雾报警 纺机新村13栋等两处"},
        {"第二纺织机械厂职工家属院东区 13栋", "烟雾报警 第二纺织机械厂职工家属院13栋"},
    };
    SCOPED_ARENA arena = {};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct messaging_message message = {.way = MESSAGING_TEXT};
        const char *json = arena_printf(
            &arena, "[[\"what\",\"烟雾报警\"],[\"where\",\"%s\"],[\"waited\",\"已等3分钟\"]]",
            cases[i][0]);
        variables_fill(&(struct message_template){.variables = "what"}, json, &arena, &message);
        CHECK_STR(message.variables[0].value, cases[i][1]);
    }
}

static void test_somebody_is_trapped_and_waits(void)
{
    struct stage stage;
    start_and_file(&stage, "flood", "{'trapped':'somebody','place':" HOME "}", "");
    EXPECT(&stage, "积水淹水 · 有人困住 · 纺机新村 · 单号");
    EXPECT(&stage, "what=有人困住 积水淹水 纺机新村\n");
    EXPECT(&stage, "\"answer\":{\"zh\":\"有人困住\",\"en\":\"Is anyone trapped? Yes\"}");
    stage_pass(&stage, 3 * MINUTE_S);
    EXPECT(&stage, "已经等了 3 分钟");
    EXPECT(&stage, "what=有人困住 积水淹水 纺机新村 已等3分钟\n");
    stage_pass(&stage, 24 * MINUTE_S);
    EXPECT(&stage, "what=有人困住 纺机新村 已等26分钟\n");
    stage_leap(&stage, 0, second_of_instant(TEST_NOW) / HOUR_S + 4);
    EXPECT(&stage, "已经等了 4 小时");
    stage_stop(&stage);
}

static void test_a_harmless_answer_is_left_out(void)
{
    struct stage stage;
    start_and_file(&stage, "flood", "{'trapped':'nobody','place':" HOME "}", "");
    EXPECT(&stage, "积水淹水 · 纺机新村 · 单号");
    CHECK(!stage_has_said(&stage, "困住"));
    stage_stop(&stage);
}

int main(void)
{
    test_a_danger_that_staff_noted();
    test_a_leak_behind_an_encrypted_door();
    test_a_door_in_words_gives_the_grid();
    test_a_long_place_is_never_left_out();
    test_somebody_is_trapped_and_waits();
    test_a_harmless_answer_is_left_out();
    return check_done();
}
