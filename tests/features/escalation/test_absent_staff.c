/* Tests that no alarm is sent to a staff member who has left, and that nobody is shown as notified
 * who was not. */
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/emergency/content.h"
#include "features/escalation/reach.h"
#include "features/escalation/stage.h"
#include "features/roster/mentions.h"
#include "support/check.h"

static void raise_sos(struct stage *stage, char id[ALARM_ID_SIZE])
{
    stage_make(stage, nullptr, OP_SOS, "{}", id);
    stage_sync(stage);
}

static struct reach reach_at_kiosk(struct stage *stage, const char *id)
{
    struct reach reach;
    stage_sync(stage);
    reach_find(stage->world.kiosks[0].store, REACH_ALARM, id, &reach);
    return reach;
}

static void test_only_a_person_counts_as_told(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    stage_start(&stage, nullptr);
    stage_leap(&stage, 0, 23);
    stage_add_channel(&stage, "hook", MESSAGING_WEBHOOK, "demo");
    raise_sos(&stage, id);
    CHECK_STR(stage_take_routes(&stage), "hook alarm.raised");
    CHECK_INT(reach_at_kiosk(&stage, id).state, REACH_NOBODY);
    stage_add_channel(&stage, "robot", MESSAGING_WECOM, "demo");
    CHECK_INT(reach_at_kiosk(&stage, id).state, REACH_POSTED);
    CHECK_STR(reach_at_kiosk(&stage, id).names[LANG_EN], "");
    stage_add_channel(&stage, "phones", MESSAGING_ALIYUN, "demo");
    CHECK_INT(reach_at_kiosk(&stage, id).state, REACH_SENT);
    CHECK_STR(reach_at_kiosk(&stage, id).names[LANG_EN], "Night");

    /* End the account of Liu, who has the current duty. */
    hire_end(&stage.world, "liu");
    CHECK_INT(reach_at_kiosk(&stage, id).state, REACH_POSTED);
    stage_clear(&stage);
    stage_set_phone(&stage, "head", HEAD_MOBILE);
    CHECK_STR(reach_at_kiosk(&stage, id).names[LANG_EN], "Boss");
    stage_pass(&stage, 7 * MINUTE_S);
    const char *routes = stage_take_routes(&stage);
    CHECK(strstr(routes, HEAD_MOBILE) != nullptr && strstr(routes, DUTY_MOBILE) == nullptr);
    CHECK(!stage_has_said(&stage, DUTY_MOBILE));
    stage_stop(&stage);
}

/* During a closure the person on the rota is still called too, in case that person is there after
 * all. */
static void test_a_closure_calls_the_manager_first(void)
{
    static const char away[] =
        ",[\"notice\",\"n\",{\"id\":\"n\",\"station\":\"demo\",\"title\":\"T\","
        "\"until\":\"2026-11-24\",\"closure\":{\"first\":\"2026-11-24\"}}]";
    for (int is_away = 0; is_away < 2; is_away++) {
        struct stage stage;
        char id[ALARM_ID_SIZE];
        stage_start_with(&stage, nullptr, is_away ? away : "");
        stage_leap(&stage, 0, 19);
        stage_add_channel(&stage, "phones", MESSAGING_ALIYUN, "demo");
        stage_set_phone(&stage, "head", HEAD_MOBILE);
        stage_clear(&stage);
        raise_sos(&stage, id);
        const char *routes = stage_take_routes(&stage);
        CHECK(strstr(routes, "call " DUTY_LANDLINE) != nullptr);
        CHECK_INT(strstr(routes, "call " HEAD_MOBILE) != nullptr, is_away);
        stage_stop(&stage);
    }
}

/* ---- the content ---- */

#define EVERY_DAY "'weekdays':['mon','tue','wed','thu','fri','sat','sun']"
static const char named[] =
    "['duty','a',{'id':'a','station':'demo','name':'刘桂芳','phone':'13800000001'," EVERY_DAY
    ",'starts':'08:00','ends':'20:00'}],"
    "['duty','b',{'id':'b','station':'demo','name':'王师傅','phone':'13800000002'," EVERY_DAY
    ",'starts':'20:00','ends':'24:00'}],"
    "['duty','old',{'id':'old','station':'demo','name':'刘桂芳','phone':'13800000001',"
    "'dates':['2026-10-01'],'starts':'08:00','ends':'20:00'}],"
    "['grid','g1',{'id':'g1','station':'demo','name':'北区','steward':'网格员刘姐',"
    "'steward_hours':'全天','steward_phone':'13800000001'}],"
    "['grid','g2',{'id':'g2','station':'demo','name':'南区','steward':'网格员小刘',"
    "'steward_hours':'全天','steward_phone':'13800000003'}],"
    "['emergency','e',{'id':'e','station':'demo','responses':[{'id':'r','name':'暴雨',"
    "'phones':[{'name':'联络员刘桂芳','phone':'13800000001'}]}]}],"
    "['page','p',{'id':'p','station':'demo','name':'有事找刘桂芳'}]";

static void write_account(struct world *world, struct clerk *clerk, const char *grids)
{
    SCOPED_BUF body = {};
    struct verdict verdict;
    struct apply_context context = {.arrived_at = world->clock.wall, .by_staff = true};
    str_copy(clerk->member.name, sizeof clerk->member.name, "刘桂芳");
    str_copy(clerk->member.grids, sizeof clerk->member.grids, grids);
    member_put_body(&clerk->member, &body);
    CHECK_INT(
        store_submit(world->hub.store, OP_MEMBER, body.data, nullptr, &context, nullptr, &verdict),
        OK);
    world_settle(world);
}

static void expect_content(struct world *world, bool has_her)
{
    struct store *const stores[] = {world->hub.store, world->kiosks[0].store};
    world_settle(world);
    for (size_t i = 0; i < 2; i++) {
        const struct catalogue *catalogue = store_catalogue(stores[i]);
        const struct station *station = catalogue_find_station(catalogue, "demo");
        const char *phone = has_her ? "13800000001" : station->phone;
        const struct hotline *hotline =
            catalogue_find_emergency(catalogue, "demo")->responses[0].phones;
        CHECK_STR(presence_find(catalogue, station, TEST_NOW).phone.number, phone);
        CHECK_STR(presence_find(catalogue, station, TEST_NOW + 12L * HOUR_S).phone.number,
                  "13800000002");
        CHECK_STR(catalogue->grids[0].steward_phone, phone);
        CHECK_STR(catalogue->grids[0].steward.zh, has_her ? "网格员刘姐" : station->name.zh);
        CHECK_STR(catalogue->grids[1].steward.zh, "网格员小刘");
        CHECK_STR(hotline->phone, phone);
    }
}

static const char *join_paths(struct arena *arena, const struct mention *first)
{
    const char *all = "";
    for (const struct mention *one = first; one != nullptr; one = one->next) {
        CHECK(one->label[0] != '\0' && one->line != nullptr);
        all = arena_printf(arena, "%s%s ", all, one->path);
    }
    return all;
}

static void test_the_station_takes_her_place(void)
{
    static const char paths[] =
        "/content/duty/edit/a?station=demo /content/emergency/edit/e?station=demo "
        "/content/grid/edit/g1?station=demo /admin?station=demo#colleagues "
        "/content/page/edit/p?station=demo ";
    struct world world;
    struct clerk liu, successor;
    SCOPED_ARENA arena = {};
    char *content = arena_strdup(&arena, named);
    for (char *at = strchr(content, '\''); at != nullptr; at = strchr(at, '\'')) {
        *at = '"';
    }
    world_start_with(&world, 1, content);
    hire_alone(&world, "liu", MEMBER_OFFICER, "demo", &liu);
    write_account(&world, &liu, "g1");
    expect_content(&world, true);
    struct mention_search search = {world.hub.store, &arena, LANG_ZH, TEST_NOW, "demo"};
    CHECK_STR(join_paths(&arena, mentions_list(&search, "liu")), paths);
    CHECK(mentions_list_departed(&search) == nullptr);

    hire_end(&world, "liu");
    expect_content(&world, false);
    CHECK_STR(join_paths(&arena, mentions_list_departed(&search)), paths);
    world_restart_kiosk(&world, 0);
    /* world_holds rebuilds the tables from the op log and checks that they are unchanged. */
    CHECK(world_holds(&world));
    expect_content(&world, false);
    write_account(&world, &liu, "g1"); /* Liu's account is restored. */
    expect_content(&world, true);

    hire_end(&world, "liu");
    hire_alone(&world, "liu2", MEMBER_OFFICER, "demo", &successor);
    /* Another member of the same name takes over Liu's area. */
    write_account(&world, &successor, "g1");
    expect_content(&world, true);
    CHECK(mentions_list_departed(&search) == nullptr);
    world_stop(&world);
}

/* ---- a hub without a channel ---- */

static bool is_ringing(struct stage *stage, const char *id)
{
    struct alarm alarm;
    stage_sync(stage);
    return alarm_find(stage->world.kiosks[0].store, id, &alarm) && alarm.taken_at == 0;
}

static void test_a_taking_is_dropped_without_a_channel(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE], attended[ALARM_ID_SIZE], made[ALARM_ID_SIZE], body[200];
    stage_start(&stage, nullptr);
    raise_sos(&stage, attended);
    stage_move(&stage, &stage.head, OP_ALARM_TAKE, attended);
    stage_move(&stage, &stage.head, OP_ALARM_ARRIVE, attended);
    raise_sos(&stage, id);
    stage_move(&stage, &stage.head, OP_ALARM_TAKE, id);
    stage_sync(&stage);
    stage_pass(&stage, 13 * MINUTE_S - 1);
    CHECK(!is_ringing(&stage, id));
    stage_pass(&stage, 1);
    CHECK(is_ringing(&stage, id) && !is_ringing(&stage, attended));

    snprintf(body, sizeof body, "{'op':'%s','by':'liu'}", id);
    stage_make(&stage, &stage.liu, OP_ALARM_TAKE, body, made);
    CHECK(!is_ringing(&stage, id));
    stage_pass(&stage, 1);
    hire_end(&stage.world, "liu");
    CHECK(is_ringing(&stage, id));
    CHECK_STR(stage_take_routes(&stage), "");
    CHECK(world_holds(&stage.world));
    stage_stop(&stage);
}

/* ---- care ---- */

static enum reason try_care(struct stage *stage, enum op_kind kind, const char *person,
                            const char *care)
{
    char body[200];
    struct verdict verdict;
    struct apply_context context = {.arrived_at = stage->world.clock.wall, .by_staff = true};
    snprintf(body, sizeof body, "{\"by\":\"liu\",\"person\":\"%s\",\"care\":\"%s\"}", person, care);
    CHECK_INT(
        store_submit(stage->world.hub.store, kind, body, nullptr, &context, nullptr, &verdict), OK);
    stage_sync(stage);
    return verdict.reason;
}

static void test_closing_a_file_ends_no_alert(void)
{
    struct stage stage;
    char person[PERSON_ID_SIZE];
    stage_start(&stage, nullptr);
    stage_add_resident(&stage, person);
    stage_add_channel(&stage, "hook", MESSAGING_WEBHOOK, "demo");
    stage_enter_care(&stage, person, "call", "unanswered");
    CHECK_STR(stage_take_routes(&stage), "hook care.raised");
    CHECK_INT(try_care(&stage, OP_CARE_STOP, person, "ring"), REASON_CARE_ALERT_OPEN);
    CHECK_INT(try_care(&stage, OP_CARE_CLOSE, person, ""), REASON_CARE_ALERT_OPEN);
    CHECK_STR(stage_take_routes(&stage), "");
    stage_enter_care(&stage, person, "call", "phoned");
    CHECK_STR(stage_take_routes(&stage), "hook care.closed");
    CHECK_INT(try_care(&stage, OP_CARE_STOP, person, "ring"), REASON_NONE);
    CHECK_INT(try_care(&stage, OP_CARE_CLOSE, person, ""), REASON_NONE);
    stage_stop(&stage);
}

int main(void)
{
    test_only_a_person_counts_as_told();
    test_a_closure_calls_the_manager_first();
    test_the_station_takes_her_place();
    test_a_taking_is_dropped_without_a_channel();
    test_closing_a_file_ends_no_alert();
    return check_done();
}
