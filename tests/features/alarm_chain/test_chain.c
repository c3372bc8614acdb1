/* Tests the alarm chain, the check of whether an alarm would reach anybody: each of its links
 * (kiosks, rota, phones and so on), its overall result, and the messages about a broken link. */
#include <string.h>

#include "base/str.h"
#include "features/alarm_chain/chain.h"
#include "features/alarm_chain/drill.h"
#include "features/escalation/stage.h"
#include "features/health/health.h"
#include "support/check.h"

struct test {
    struct stage stage;
    struct arena arena;
    struct alarm_chain chain;
};

static enum chain_state judge(struct test *test, enum chain_link_kind kind)
{
    struct store *hub = test->stage.world.hub.store;
    struct chain_question question = {hub,    &test->arena, store_catalogue(hub),
                                      "demo", LANG_EN,      test->stage.world.clock.wall};
    test->chain = alarm_chain_judge(&question);
    return test->chain.links[kind].state;
}

/* Returns whom an alarm is predicted to reach, as "MINUTES NAME" for each escalation step, with "!"
 * after one that would fail. */
static const char *list_steps(struct test *test)
{
    const char *text = "";
    for (size_t i = 0; i < test->chain.steps_len; i++) {
        const struct chain_step *step = &test->chain.steps[i];
        text = arena_printf(&test->arena, "%s%s%d %s%s", text, i > 0 ? ", " : "",
                            (int)((step->at - test->chain.played_at) / MINUTE_S), step->who,
                            step->state == CHAIN_BROKEN ? "!" : "");
    }
    return text;
}

static void start(struct test *test, const char *settings, enum messaging_kind provider)
{
    test->arena = (struct arena){};
    stage_start(&test->stage, settings);
    test->stage.hears_chain = true;
    test->stage.asleep = provider == MESSAGING_ALIYUN ? "" : nullptr;
    stage_add_channel(&test->stage, "chat", MESSAGING_WECOM, "demo");
    stage_add_channel(&test->stage, "phones", provider, "demo");
    stage_set_phone(&test->stage, "head", HEAD_MOBILE);
    stage_set_phone(&test->stage, "liu", LIU_MOBILE);
}

static void stop(struct test *test)
{
    stage_stop(&test->stage);
    arena_fini(&test->arena);
}

static void remove_channel(struct test *test, const char *id)
{
    struct verdict verdict;
    CHECK_INT(channel_remove(test->stage.world.hub.store, id, &verdict), OK);
}

/* Lets the minutes pass, with the kiosk syncing every quarter of an hour. */
static void pass_online(struct stage *stage, int minutes)
{
    for (int i = 0; i < minutes; i += 15) {
        stage->world.clock.wall += 15 * (instant)MINUTE_S;
        stage->world.clock.mono_ms += 15 * (instant)MINUTE_S * 1000;
        stage_sync(stage);
    }
}

/* Holds an alarm drill and lets it run until it has called everybody. */
static void hold_drill_for(struct stage *stage, const char *nonce, const char *taker)
{
    struct store *hub = stage->world.hub.store;
    struct drill drill;
    CHECK_INT(store_begin(hub), OK);
    CHECK_INT(
        drill_plan(hub, &(struct drill_plan){"demo", "head", nonce, 0}, stage->world.clock.wall),
        DRILL_ALLOWED);
    CHECK_INT(store_commit(hub), OK);
    stage_pass(stage, 7 * MINUTE_S);
    CHECK(drill_find_open(hub, "demo", &drill));
    CHECK_INT(store_begin(hub), OK);
    CHECK_INT(drill_take(hub, drill.id, taker, stage->world.clock.wall), DRILL_ALLOWED);
    CHECK_INT(store_commit(hub), OK);
    stage_sync(stage);
}

static void hold_drill(struct stage *stage, const char *nonce)
{
    hold_drill_for(stage, nonce, "liu");
}

/* Returns the health level that yizhanctl status, doctor, the metrics and the start page report for
 * the "phones" link of the alarm chain. */
static enum health_level judge_as_health(struct test *test)
{
    struct health health = {.store = test->stage.world.hub.store,
                            .arena = &test->arena,
                            .now = test->stage.world.clock.wall};
    health_judge(&health, HEALTH_OF_ALL);
    CHECK(health_find(&health, HEALTH_DATABASE, nullptr) == nullptr);
    for (size_t i = 0; i < health.n; i++) {
        if (str_equal(health.findings[i].subject, "demo/phones")) {
            return health.findings[i].level;
        }
    }
    return HEALTH_GOOD;
}

/* Holds an alarm drill for each row of `cases`. The staff member Liu takes the drill, the phone
 * call to the manager ends as the row says, and the row gives the expected state of the "phones"
 * link. */
static void test_a_call_counts_only_if_it_was_heard(void)
{
    static const struct {
        enum messaging_pickup reply;
        const char *refusal;
        enum chain_state state;
        enum health_level level;
    } cases[] = {{MESSAGING_UNANSWERED, nullptr, CHAIN_UNTRIED, HEALTH_WARNING},
                 {MESSAGING_PENDING, nullptr, CHAIN_UNCONFIRMED, HEALTH_WARNING},
                 {MESSAGING_FORBIDDEN, nullptr, CHAIN_UNCONFIRMED, HEALTH_WARNING},
                 {MESSAGING_ANSWERED, nullptr, CHAIN_GOOD, HEALTH_GOOD},
                 {MESSAGING_DEAD_NUMBER, nullptr, CHAIN_BROKEN, HEALTH_PROBLEM},
                 {MESSAGING_PENDING, nullptr, CHAIN_BROKEN, HEALTH_PROBLEM},
                 {MESSAGING_ANSWERED, nullptr, CHAIN_GOOD, HEALTH_GOOD},
                 {MESSAGING_NOT_CONNECTED, nullptr, CHAIN_BROKEN, HEALTH_PROBLEM},
                 {MESSAGING_ANSWERED, nullptr, CHAIN_GOOD, HEALTH_GOOD},
                 {MESSAGING_ANSWERED, "isv.BLACK_KEY_CONTROL_LIMIT", CHAIN_BROKEN, HEALTH_PROBLEM}};
    struct test test;
    start(&test, nullptr, MESSAGING_ALIYUN);
    test.stage.asleep = HEAD_MOBILE;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct messaging_result refusal = {.outcome = MESSAGING_REJECTED};
        str_copy(refusal.code, sizeof refusal.code,
                 cases[i].refusal != nullptr ? cases[i].refusal : "");
        test.stage.reply = cases[i].reply;
        test.stage.failing = cases[i].refusal != nullptr ? "call" : nullptr;
        test.stage.refusal = &refusal;
        stage_leap(&test.stage, (int)i, 23);
        hold_drill(&test.stage, text_number(&test.arena, (int64_t)i));
        stage_pass(&test.stage, 5 * MINUTE_S);
        CHECK_INT(judge(&test, CHAIN_PHONES), cases[i].state);
        CHECK_INT(judge_as_health(&test), cases[i].level);
        /* Wait until the hub stops asking the provider how a pending call ended, so that the call
         * does not affect the next row of `cases`. */
        for (int k = 0; k < 2 && cases[i].reply == MESSAGING_PENDING; k++) {
            stage_leap(&test.stage, (int)i + 1, 1 + k);
            test.stage.questions = 0;
            stage_pass(&test.stage, 2 * MINUTE_S);
            CHECK((test.stage.questions > 0) == (k == 0));
        }
    }
    stop(&test);
}

/* The provider Tencent never reports how a call ended, so a phone number counts as working only
 * once its owner has taken an alarm. */
static void test_a_taking_confirms_the_takers_number(void)
{
    struct test test;
    struct verdict verdict;
    char id[ALARM_ID_SIZE];
    struct channel_setup raised = {.id = "phones",
                                   .limits = "calls_night=0,calls_10_minutes=0,calls_day=0"};
    start(&test, nullptr, MESSAGING_TENCENT);
    CHECK_INT(channel_set_templates(test.stage.world.hub.store, &raised, &verdict), OK);
    stage_leap(&test.stage, 0, 23);
    hold_drill_for(&test.stage, "a", "head");
    CHECK_INT(judge(&test, CHAIN_PHONES), CHAIN_UNCONFIRMED);
    CHECK_INT(test.chain.broken, 0);
    CHECK(strstr(test.chain.links[CHAIN_PHONES].finding, "Liu") != nullptr);
    CHECK(strstr(test.chain.links[CHAIN_PHONES].finding, "Boss") == nullptr);
    stage_pass(&test.stage, 2 * MINUTE_S);
    stage_make(&test.stage, nullptr, OP_SOS, "{}", id);
    stage_sync(&test.stage);
    stage_pass(&test.stage, 4 * MINUTE_S);
    stage_move(&test.stage, &test.stage.liu, OP_ALARM_TAKE, id);
    stage_sync(&test.stage);
    CHECK_INT(judge(&test, CHAIN_PHONES), CHAIN_GOOD);
    stop(&test);
}

/* Aliyun's early record of a call may be incomplete, so the hub asks again after the time that
 * Aliyun advises. */
static void test_an_early_failure_is_checked_again(void)
{
    struct test test;
    char id[ALARM_ID_SIZE];
    start(&test, nullptr, MESSAGING_ALIYUN);
    stage_leap(&test.stage, 0, 23);
    test.stage.asleep = LIU_MOBILE;
    test.stage.reply = MESSAGING_NOT_CONNECTED;
    stage_make(&test.stage, nullptr, OP_SOS, "{}", id);
    stage_sync(&test.stage);
    stage_pass(&test.stage, MINUTE_S);
    CHECK(strstr(stage_take_routes(&test.stage), "call " HEAD_MOBILE) != nullptr);
    CHECK_INT(judge(&test, CHAIN_PHONES), CHAIN_BROKEN);
    stage_move(&test.stage, &test.stage.head, OP_ALARM_TAKE, id);
    stage_sync(&test.stage);
    test.stage.reply = MESSAGING_ANSWERED;
    stage_pass(&test.stage, 3 * MINUTE_S);
    CHECK(judge(&test, CHAIN_PHONES) < CHAIN_BROKEN);
    stop(&test);
}

static void test_only_a_tried_link_is_green(void)
{
    struct test test;
    start(&test, nullptr, MESSAGING_ALIYUN);
    stage_leap(&test.stage, 0, 23);
    CHECK_INT(judge(&test, CHAIN_PHONES), CHAIN_UNTRIED);
    CHECK_INT(test.chain.links[CHAIN_CHANNELS].state, CHAIN_UNTRIED);
    CHECK_INT(test.chain.links[CHAIN_DRILL].state, CHAIN_UNTRIED);
    CHECK_INT(test.chain.links[CHAIN_LIMITS].state, CHAIN_GOOD);
    CHECK_INT(test.chain.links[CHAIN_KIOSKS].state, CHAIN_GOOD);
    CHECK_INT(test.chain.links[CHAIN_SENSORS].state, CHAIN_UNUSED);
    /* The night's duty ends at 6:00, and the station has no night phone. */
    CHECK_INT(test.chain.links[CHAIN_ROTA].state, CHAIN_WEAK);
    CHECK_STR(test.chain.answer, "After tomorrow 6:00, an alarm would reach nobody on duty");
    CHECK_STR(list_steps(&test), "0 Group chat, 0 Boss, 6 Next door");

    hold_drill(&test.stage, "a");
    CHECK_INT(judge(&test, CHAIN_PHONES), CHAIN_GOOD);
    CHECK_INT(test.chain.links[CHAIN_CHANNELS].state, CHAIN_GOOD);
    CHECK_INT(test.chain.links[CHAIN_DRILL].state, CHAIN_GOOD);
    stage_set_phone(&test.stage, "head", "13800000009");
    CHECK_INT(judge(&test, CHAIN_PHONES), CHAIN_UNTRIED);
    stage_set_phone(&test.stage, "head", "");
    CHECK_INT(judge(&test, CHAIN_PHONES), CHAIN_BROKEN);
    CHECK_STR(test.chain.links[CHAIN_PHONES].ref, "head");

    test.stage.world.clock.wall += 35 * (instant)DAY_S;
    CHECK_INT(judge(&test, CHAIN_DRILL), CHAIN_UNTRIED);
    CHECK_INT(test.chain.links[CHAIN_CHANNELS].state, CHAIN_UNTRIED);
    CHECK_INT(test.chain.links[CHAIN_KIOSKS].state, CHAIN_BROKEN);
    stop(&test);
}

/* The calls of a real alarm must be those that the alarm check page has predicted. */
static void test_the_played_ladder_is_the_real_one(void)
{
    struct test test;
    char id[ALARM_ID_SIZE];
    start(&test, ",'head_minutes':2,'neighbours_minutes':5", MESSAGING_ALIYUN);
    stage_leap(&test.stage, 1, 23);
    (void)judge(&test, CHAIN_ROTA);
    CHECK_STR(list_steps(&test), "0 Group chat, 0 Boss, 7 Next door");
    stage_clear(&test.stage);
    stage_make(&test.stage, nullptr, OP_SOS, "{}", id);
    stage_sync(&test.stage);
    CHECK_STR(stage_take_routes(&test.stage),
              "call " HEAD_MOBILE ", chat alarm.raised, text " HEAD_MOBILE);
    stage_pass(&test.stage, 7 * MINUTE_S - 30);
    CHECK(strstr(stage_take_routes(&test.stage), NEXT_MOBILE) == nullptr);
    stage_pass(&test.stage, 30);
    CHECK(strstr(stage_take_routes(&test.stage), "call " NEXT_MOBILE) != nullptr);
    stop(&test);
}

static void test_a_duty_of_somebody_who_has_left(void)
{
    struct test test;
    struct verdict verdict;
    start(&test, nullptr, MESSAGING_ALIYUN);
    struct apply_context context = {.arrived_at = test.stage.world.clock.wall, .by_staff = true};
    CHECK_INT(judge(&test, CHAIN_ROTA), CHAIN_WEAK);
    CHECK_INT(store_submit(test.stage.world.hub.store, OP_MEMBER_END, "{\"member\":\"liu\"}",
                           nullptr, &context, nullptr, &verdict),
              OK);
    CHECK_INT(judge(&test, CHAIN_ROTA), CHAIN_BROKEN);
    CHECK_STR(test.chain.links[CHAIN_ROTA].ref, "night");
    CHECK_INT(test.chain.state, CHAIN_BROKEN);
    CHECK_STR(test.chain.answer, "After today 22:00, an alarm would reach nobody on duty");
    CHECK(strstr(list_steps(&test), "0 Night!") != nullptr);
    /* No drill would ever call the member on night duty, so that phone number is not listed among
     * the untried ones. */
    CHECK_STR(test.chain.links[CHAIN_PHONES].finding,
              "No call has got through yet to Evening 010-65529988, Boss");
    stop(&test);
}

static void test_a_weekly_duty_on_a_holiday(void)
{
    struct test test;
    start(&test, nullptr, MESSAGING_ALIYUN);
    CHECK_INT(judge(&test, CHAIN_ROTA), CHAIN_WEAK);
    CHECK_STR(test.chain.links[CHAIN_ROTA].detail, "An alarm would call Boss");
    stage_leap(&test.stage, 2, 15);
    CHECK_INT(judge(&test, CHAIN_ROTA), CHAIN_WEAK);
    CHECK_STR(test.chain.links[CHAIN_ROTA].finding, "Nobody is on duty after today 18:00");
    CHECK(strstr(test.chain.links[CHAIN_ROTA].detail, "do not count on a holiday") != nullptr);
    stop(&test);
}

/* A drill calls only those who are on duty, so for an untried phone number the alarm check page
 * must say when to hold one. */
static void test_the_remedy_for_an_untried_number(void)
{
    struct test test;
    start(&test, nullptr, MESSAGING_ALIYUN);
    stage_leap(&test.stage, 0, 19);
    hold_drill(&test.stage, "a");
    CHECK_INT(judge(&test, CHAIN_PHONES), CHAIN_UNTRIED);
    CHECK(strstr(test.chain.links[CHAIN_PHONES].detail, "after today 22:00") != nullptr);
    stage_leap(&test.stage, 0, 22);
    hold_drill(&test.stage, "b");
    CHECK_INT(judge(&test, CHAIN_PHONES), CHAIN_GOOD);
    stop(&test);
}

static void test_a_drill_without_a_call_is_not_green(void)
{
    struct test test;
    start(&test, nullptr, MESSAGING_ALIYUN);
    stage_leap(&test.stage, 0, 23);
    test.stage.failing = "call";
    hold_drill(&test.stage, "a");
    CHECK_INT(judge(&test, CHAIN_DRILL), CHAIN_WEAK);
    CHECK(stage_has_said(&test.stage, "Liu接了，用了 7 分钟，电话一通也没打出去"));
    test.stage.failing = nullptr;
    stage_leap(&test.stage, 1, 1);
    hold_drill(&test.stage, "b");
    CHECK_INT(judge(&test, CHAIN_DRILL), CHAIN_GOOD);
    stop(&test);
}

static void test_channels(void)
{
    struct test test;
    start(&test, nullptr, MESSAGING_ALIYUN);
    struct messaging_result denied = {.outcome = MESSAGING_BROKEN,
                                      .code = "isp.RAM_PERMISSION_DENY"};
    channel_note_result(test.stage.world.hub.store, "phones", MESSAGING_CALL, &denied,
                        test.stage.world.clock.wall);
    CHECK_INT(judge(&test, CHAIN_CHANNELS), CHAIN_BROKEN);
    CHECK_STR(test.chain.links[CHAIN_CHANNELS].ref, "phones");
    CHECK_STR(test.chain.answer, "Tonight, an alarm would send messages but call no phone");

    remove_channel(&test, "phones");
    CHECK_INT(judge(&test, CHAIN_CHANNELS), CHAIN_WEAK);
    CHECK_INT(test.chain.broken, 0);
    remove_channel(&test, "chat");
    stage_add_channel(&test.stage, "hook", MESSAGING_WEBHOOK, "demo");
    CHECK_INT(judge(&test, CHAIN_CHANNELS), CHAIN_BROKEN);
    CHECK_STR(test.chain.answer, "Tonight, an alarm would reach nobody");
    stop(&test);
}

static void test_texts_that_all_fail_are_not_green(void)
{
    struct test test;
    start(&test, nullptr, MESSAGING_ALIYUN);
    for (int day = 0; day < 3; day++) {
        test.stage.receipt = day == 1 ? MESSAGING_UNDELIVERED : MESSAGING_DELIVERED;
        stage_leap(&test.stage, day, 23);
        hold_drill(&test.stage, text_number(&test.arena, day));
        stage_pass(&test.stage, 5 * MINUTE_S);
        CHECK_INT(judge(&test, CHAIN_CHANNELS), day == 1 ? CHAIN_WEAK : CHAIN_GOOD);
    }
    stop(&test);
}

static void test_limits(void)
{
    struct test test;
    struct verdict verdict;
    char id[ALARM_ID_SIZE];
    start(&test, nullptr, MESSAGING_TENCENT);
    CHECK_INT(judge(&test, CHAIN_LIMITS), CHAIN_BROKEN);
    CHECK_STR(test.chain.links[CHAIN_LIMITS].finding,
              "At night an alarm can call one phone only 1 time");
    const char *remedy = test.chain.links[CHAIN_LIMITS].detail;
    CHECK(strstr(remedy, "10 minutes ≥ 5") != nullptr && strstr(remedy, "8:00 ≥ 5") != nullptr);
    CHECK(strstr(remedy, "24 hours") == nullptr);
    stage_leap(&test.stage, 0, 23);
    stage_make(&test.stage, nullptr, OP_SOS, "{}", id);
    stage_sync(&test.stage);
    CHECK_INT(judge(&test, CHAIN_LIMITS), CHAIN_BROKEN);
    CHECK_STR(test.chain.links[CHAIN_LIMITS].finding, "Tonight's calls to Liu are used up");

    struct channel_setup raised = {.id = "phones", .limits = "calls_night=5,calls_10_minutes=5"};
    CHECK_INT(channel_set_templates(test.stage.world.hub.store, &raised, &verdict), OK);
    CHECK_INT(judge(&test, CHAIN_LIMITS), CHAIN_GOOD);
    stop(&test);
}

static void test_the_manager_is_told_once_in_the_afternoon(void)
{
    struct test test;
    struct stage *stage = &test.stage;
    start(&test, nullptr, MESSAGING_ALIYUN);
    stage_add_channel(stage, "hook", MESSAGING_WEBHOOK, "demo");
    stage_leap(stage, 0, 15);
    pass_online(stage, 90);
    CHECK_STR(stage_take_routes(stage), "");
    stage_set_phone(stage, "head", "");
    pass_online(stage, 90);
    CHECK_STR(stage_take_routes(stage), "chat bundle");
    CHECK(stage_has_said(stage, "站长还没有留手机号"));

    /* On the next day the group chat's bot is broken, so the manager gets a text message. */
    stage_set_phone(stage, "head", HEAD_MOBILE);
    channel_note_result(stage->world.hub.store, "chat", MESSAGING_POST,
                        &(struct messaging_result){.outcome = MESSAGING_BROKEN, .code = "93000"},
                        stage->world.clock.wall);
    stage->failing = "chat";
    stage_leap(stage, 1, 15);
    pass_online(stage, 45);
    CHECK_STR(stage_take_routes(stage), "");
    pass_online(stage, 120);
    CHECK_STR(stage_take_routes(stage), "chat bundle, text " HEAD_MOBILE);
    stop(&test);
}

static void test_a_kiosk_falls_silent_at_night(const char *settings, const char *routes)
{
    struct test test;
    start(&test, settings, MESSAGING_ALIYUN);
    stage_leap(&test.stage, 0, 23);
    stage_pass(&test.stage, 29 * MINUTE_S);
    CHECK_STR(stage_take_routes(&test.stage), "");
    stage_pass(&test.stage, 45 * MINUTE_S);
    CHECK_STR(stage_take_routes(&test.stage), routes);
    CHECK_INT(judge(&test, CHAIN_KIOSKS), routes[0] != '\0' ? CHAIN_BROKEN : CHAIN_WEAK);
    stop(&test);
}

int main(void)
{
    test_a_call_counts_only_if_it_was_heard();
    test_a_taking_confirms_the_takers_number();
    test_an_early_failure_is_checked_again();
    test_only_a_tried_link_is_green();
    test_the_played_ladder_is_the_real_one();
    test_a_duty_of_somebody_who_has_left();
    test_a_weekly_duty_on_a_holiday();
    test_the_remedy_for_an_untried_number();
    test_a_drill_without_a_call_is_not_green();
    test_channels();
    test_texts_that_all_fail_are_not_green();
    test_limits();
    test_the_manager_is_told_once_in_the_afternoon();
    test_a_kiosk_falls_silent_at_night(",'open':{'from':'06:00','until':'02:00'}",
                                       "chat bundle, text " LIU_MOBILE);
    test_a_kiosk_falls_silent_at_night(",'open':{'from':'06:00','until':'23:00'}", "");
    return check_done();
}
