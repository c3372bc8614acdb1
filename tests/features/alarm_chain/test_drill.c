/* Tests alarm drills, with a telephone provider that has only the message templates of release
 * 78d5200c. */
#include <string.h>

#include "features/alarm_chain/drill.h"
#include "features/escalation/stage.h"
#include "support/check.h"

#define FIRST_ROUND "call " LIU_MOBILE ", chat drill, text " LIU_MOBILE

static void start(struct stage *stage, enum messaging_kind provider)
{
    stage_start(stage, nullptr);
    stage_leap(stage, 0, 23);
    stage_add_channel(stage, "chat", MESSAGING_WECOM, "demo");
    stage_add_channel(stage, "hook", MESSAGING_WEBHOOK, "demo");
    stage_add_channel(stage, "phones", provider, "demo");
    stage_set_phone(stage, "head", HEAD_MOBILE);
    stage_set_phone(stage, "liu", LIU_MOBILE);
    stage_sync(stage);
}

static enum drill_refusal plan(struct stage *stage, const char *by, const char *nonce, int minutes)
{
    struct store *hub = stage->world.hub.store;
    instant now = stage->world.clock.wall;
    struct drill_plan plan = {"demo", by, nonce,
                              minutes != 0 ? now + minutes * (instant)MINUTE_S : 0};
    CHECK_INT(store_begin(hub), OK);
    enum drill_refusal refusal = drill_plan(hub, &plan, now);
    CHECK_INT(store_commit(hub), OK);
    return refusal;
}

static struct drill find_last(struct stage *stage)
{
    struct drill drill = {};
    CHECK_INT(drill_list(stage->world.hub.store, "demo", &drill, 1), 1);
    return drill;
}

typedef enum drill_refusal drill_move(struct store *store, const char *id, const char *member,
                                      instant now);

static enum drill_refusal make(struct stage *stage, drill_move *move, const char *member)
{
    struct store *hub = stage->world.hub.store;
    struct drill drill = find_last(stage);
    CHECK_INT(store_begin(hub), OK);
    enum drill_refusal refusal = move(hub, drill.id, member, stage->world.clock.wall);
    CHECK_INT(store_commit(hub), OK);
    return refusal;
}

/* Counts the database rows through which an alarm drill could show elsewhere: figures and report
 * views are made from ops, and kiosks know only the feed. */
static int64_t count_traces(struct stage *stage)
{
    return world_int(stage->world.hub.store,
                     "SELECT (SELECT count(*) FROM report_op) + (SELECT count(*) FROM alarm)"
                     " + (SELECT count(*) FROM reach) + (SELECT max(seq) FROM feed)");
}

static void test_it_passes_and_leaves_no_trace(void)
{
    struct stage stage;
    start(&stage, MESSAGING_ALIYUN);
    int64_t traces = count_traces(&stage);
    CHECK_INT(plan(&stage, "liu", "a", 0), DRILL_NO_RIGHT);
    CHECK_INT(plan(&stage, "head", "a", 0), DRILL_ALLOWED);
    CHECK_INT(plan(&stage, "head", "a", 0), DRILL_ALLOWED);
    CHECK_INT(plan(&stage, "head", "b", 0), DRILL_ANOTHER);
    CHECK_INT(make(&stage, drill_take, "head"), DRILL_NOTHING_SENT);
    stage_pass(&stage, 48);
    CHECK_STR(stage_take_routes(&stage), FIRST_ROUND);
    CHECK(stage_has_said(&stage, "【这是演练】") && stage_has_said(&stage, "what=这是演练\n"));
    CHECK(!stage_has_said(&stage, "紧急"));
    CHECK_INT(make(&stage, drill_take, "nobody"), DRILL_NO_RIGHT);
    CHECK_INT(make(&stage, drill_take, "liu"), DRILL_ALLOWED);
    CHECK_INT(make(&stage, drill_take, "head"), DRILL_OVER);
    stage_pass(&stage, 20 * MINUTE_S);
    CHECK_STR(stage_take_routes(&stage), "chat drill.end");
    CHECK(stage_has_said(&stage, "Liu接了，用了 48 秒"));
    CHECK_INT(find_last(&stage).state, DRILL_PASSED);
    CHECK_INT(count_traces(&stage), traces);
    stage_stop(&stage);
}

static void test_a_planned_one_fails_by_itself(void)
{
    struct stage stage;
    start(&stage, MESSAGING_ALIYUN);
    CHECK_INT(plan(&stage, "head", "a", -1), DRILL_BAD_TIME);
    CHECK_INT(plan(&stage, "head", "a", 5), DRILL_ALLOWED);
    stage_pass(&stage, 5 * MINUTE_S - 30);
    CHECK_STR(stage_take_routes(&stage), "");
    stage_pass(&stage, 30);
    CHECK_STR(stage_take_routes(&stage), FIRST_ROUND);
    struct drill drill = {};
    CHECK(drill_find_calling(stage.world.hub.store, "demo", &drill));
    CHECK(!drill_find_calling(stage.world.hub.store, "next", &drill));
    stage_pass(&stage, 16 * MINUTE_S - 30);
    CHECK(drill_find_calling(stage.world.hub.store, "next", &drill));
    CHECK(!drill_find_calling(stage.world.hub.store, "far", &drill));
    const char *routes = stage_take_routes(&stage);
    CHECK(strstr(routes, "call " HEAD_MOBILE) != nullptr &&
          strstr(routes, "call " NEXT_MOBILE) != nullptr);
    CHECK(strstr(routes, "hook") == nullptr);
    stage_pass(&stage, 5 * MINUTE_S);
    CHECK_STR(stage_take_routes(&stage), "chat drill.end");
    CHECK(stage_has_said(&stage, "【演练没通过】") && stage_has_said(&stage, "叫了 16 分钟"));
    CHECK_INT(find_last(&stage).state, DRILL_UNANSWERED);
    stage_stop(&stage);
}

static void test_it_gives_way(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start(&stage, MESSAGING_ALIYUN);
    CHECK_INT(plan(&stage, "head", "a", 0), DRILL_ALLOWED);
    stage_pass(&stage, 2 * MINUTE_S);
    stage_clear(&stage);
    stage_make(&stage, nullptr, OP_SOS, "{}", id);
    stage_sync(&stage);
    CHECK_INT(find_last(&stage).state, DRILL_GAVE_WAY);
    CHECK_STR(stage_take_routes(&stage), "call " LIU_MOBILE ", chat alarm.raised, chat drill.end, "
                                         "hook alarm.raised, text " LIU_MOBILE);
    CHECK_INT(plan(&stage, "head", "b", 0), DRILL_ALARM);
    CHECK_INT(plan(&stage, "head", "b", 1), DRILL_ALLOWED);
    stage_pass(&stage, 4 * MINUTE_S);
    CHECK_INT(find_last(&stage).state, DRILL_GAVE_WAY);
    CHECK(!stage_has_said(&stage, "这是演练"));
    stage_stop(&stage);
}

/* Tencent Cloud allows one call a night, which a drill must leave for a real alarm. */
static void test_it_leaves_the_reserve(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    struct verdict verdict;
    start(&stage, MESSAGING_TENCENT);
    CHECK_INT(plan(&stage, "head", "a", 0), DRILL_NO_CALLS);
    /* A drill at 21:57 is refused, because its later rounds would fall into the night. One at 21:30
     * is allowed. */
    CHECK_INT(plan(&stage, "head", "a", 22 * 60 + 57), DRILL_NO_CALLS);
    CHECK_INT(plan(&stage, "head", "b", 22 * 60 + 30), DRILL_ALLOWED);
    CHECK_INT(make(&stage, drill_call_off, "head"), DRILL_ALLOWED);

    /* The limit on night calls is lowered after a drill has been planned, so the drill must make no
     * call. */
    struct channel_setup setup = {.id = "phones", .limits = "calls_night=5"};
    CHECK_INT(channel_set_templates(stage.world.hub.store, &setup, &verdict), OK);
    CHECK_INT(plan(&stage, "head", "a", 1), DRILL_ALLOWED);
    setup.limits = "calls_night=1";
    CHECK_INT(channel_set_templates(stage.world.hub.store, &setup, &verdict), OK);
    stage_pass(&stage, 18 * MINUTE_S);
    CHECK(stage_has_said(&stage, "没有人接，电话一通也没打出去"));
    const char *routes = stage_take_routes(&stage);
    CHECK(strstr(routes, "chat drill") != nullptr && strstr(routes, "call") == nullptr);
    stage_make(&stage, nullptr, OP_SOS, "{}", id);
    stage_sync(&stage);
    CHECK(strstr(stage_take_routes(&stage), "call " LIU_MOBILE) != nullptr);
    stage_stop(&stage);
}

static void test_other_ends(void)
{
    struct stage stage;
    start(&stage, MESSAGING_ALIYUN);
    CHECK_INT(plan(&stage, "head", "a", 5), DRILL_ALLOWED);
    CHECK_INT(make(&stage, drill_call_off, "liu"), DRILL_NO_RIGHT);
    CHECK_INT(make(&stage, drill_call_off, "head"), DRILL_ALLOWED);
    stage_pass(&stage, 6 * MINUTE_S);
    CHECK_STR(stage_take_routes(&stage), "");

    /* The hub was down at the planned time, and must not run the drill hours later and wake
     * people. */
    CHECK_INT(plan(&stage, "head", "b", 5), DRILL_ALLOWED);
    stage_leap(&stage, 1, 3);
    CHECK_INT(find_last(&stage).state, DRILL_INTERRUPTED);
    CHECK_STR(stage_take_routes(&stage), "chat drill.end");

    CHECK_INT(plan(&stage, "head", "c", 0), DRILL_ALLOWED);
    world_copy(&stage.world, "hub");
    stage_pass(&stage, MINUTE_S);
    stage_clear(&stage);
    stage_restore(&stage);
    stage_pass(&stage, 5 * MINUTE_S);
    CHECK_INT(find_last(&stage).state, DRILL_INTERRUPTED);
    CHECK_STR(stage_take_routes(&stage), "chat drill.end");

    stage.failing = "";
    CHECK_INT(plan(&stage, "head", "d", 0), DRILL_ALLOWED);
    stage_pass(&stage, MINUTE_S);
    CHECK_INT(find_last(&stage).state, DRILL_UNSENT);
    stage_stop(&stage);
}

int main(void)
{
    test_it_passes_and_leaves_no_trace();
    test_a_planned_one_fails_by_itself();
    test_it_gives_way();
    test_it_leaves_the_reserve();
    test_other_ends();
    return check_done();
}
