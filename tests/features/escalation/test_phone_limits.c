/* Tests that calls are reserved for a new alarm, and that other people are called if a call does
 * not get through. */
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/pages/ledger.h"
#include "core/store/internal.h"
#include "features/escalation/stage.h"
#include "features/notifications/notification.h"
#include "support/check.h"
#include "support/steps.h"

#define CHECK_SENT(stage, routes) CHECK_STR(stage_take_routes(stage), routes)
#define CALL(phone) "call " phone
#define TEXT(phone) "text " phone

/* It is Tuesday at 23:00, and DUTY_MOBILE is on duty. */
static void start(struct stage *stage, enum messaging_kind provider)
{
    stage_start(stage, ",'mute':['kiosk','filed','due_soon','overdue']");
    stage_leap(stage, 0, 23);
    stage_add_channel(stage, "robot", MESSAGING_WECOM, "demo");
    stage_add_channel(stage, "phones", provider, "demo");
    stage_set_phone(stage, "head", HEAD_MOBILE);
    stage_sync(stage);
}

static void raise_sos(struct stage *stage, char id[ALARM_ID_SIZE])
{
    stage_make(stage, nullptr, OP_SOS, "{}", id);
    stage_sync(stage);
}

static void file_flood(struct stage *stage)
{
    char ticket[TICKET_SIZE];
    stage_file(stage, "flood", "now", "", ticket);
    stage_sync(stage);
}

static int count(const struct stage *stage, const char *route)
{
    int n = 0;
    for (const char *at = stage->routes.data; (at = strstr(at, route)) != nullptr; at++) {
        n++;
    }
    return n;
}

static void set_limits(struct stage *stage, const char *limits, enum verdict_code expected)
{
    struct verdict verdict;
    struct channel_setup setup = {.id = "phones", .limits = limits};
    CHECK_INT(channel_set_templates(stage->world.hub.store, &setup, &verdict), OK);
    CHECK_INT(verdict.code, expected);
}

static bool page_shows(struct stage *stage, const char *id, const char *text)
{
    static struct ledger_place place;
    SCOPED_ARENA arena = {};
    SCOPED_BUF out = {};
    struct ledger_asker asker = {stage->world.hub.store, &stage->world.hub.keys, &stage->liu.member,
                                 stage->world.clock.wall, LANG_EN};
    snprintf(place.path, sizeof place.path, "alarm/one/%s", id);
    struct ledger_page page = ledger_make(&asker, &place, &arena);
    return ledger_page_put(&page, &out) && strstr(out.data, text) != nullptr;
}

static void test_a_request_leaves_calls_for_the_fire(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start(&stage, MESSAGING_ALIYUN);
    file_flood(&stage);
    stage_pass(&stage, 10 * MINUTE_S);
    world_restart_hub(&stage.world);
    stage_add_channel(&stage, "other-key", MESSAGING_ALIYUN, "");
    stage_pass(&stage, 30 * MINUTE_S);
    CHECK_INT(count(&stage, CALL(DUTY_MOBILE)), 3);
    CHECK_INT(count(&stage, CALL(HEAD_MOBILE)), 3);
    stage_clear(&stage);
    raise_sos(&stage, id);
    CHECK_SENT(&stage, CALL(DUTY_MOBILE) ", robot alarm.raised, " TEXT(DUTY_MOBILE));

    /* The repeated calls for this alarm do not use the last call that the phone's limit allows,
     * which is kept for the next alarm. */
    stage_pass(&stage, 5 * MINUTE_S);
    CHECK_INT(count(&stage, CALL(DUTY_MOBILE)), 0);
    CHECK_INT(count(&stage, CALL(HEAD_MOBILE)), 1);
    CHECK(page_shows(&stage, id, "latest: Failed: The rest of this phone's limit is kept"));
    raise_sos(&stage, id);
    CHECK_INT(count(&stage, CALL(DUTY_MOBILE)), 1);
    CHECK_INT(world_int(stage.world.hub.store,
                        "SELECT count(*) FROM channel_try WHERE target LIKE '%1380000%'"),
              0);
    stage_stop(&stage);
}

static void test_tencents_only_call_of_the_night(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start(&stage, MESSAGING_TENCENT);
    file_flood(&stage);
    CHECK_INT(count(&stage, "call "), 0);
    /* The escalation has moved on to the manager at once. */
    CHECK_INT(count(&stage, TEXT(HEAD_MOBILE)), 1);
    raise_sos(&stage, id);
    CHECK_INT(count(&stage, CALL(DUTY_MOBILE)), 1);

    set_limits(&stage, "calls_night=many", VERDICT_REFUSED);
    set_limits(&stage, "calls_night=0", VERDICT_ACCEPTED);
    /* world_holds rebuilds the tables from the op log and checks that they are unchanged. */
    CHECK(world_holds(&stage.world));
    stage_pass(&stage, 3 * MINUTE_S);
    stage_clear(&stage);
    stage_pass(&stage, 15 * MINUTE_S);
    CHECK(count(&stage, CALL(DUTY_MOBILE)) > 0);
    stage_stop(&stage);
}

static void test_another_provider_has_calls_left(void)
{
    struct stage stage;
    start(&stage, MESSAGING_TENCENT);
    stage_add_channel(&stage, "district", MESSAGING_ALIYUN, "");
    file_flood(&stage);
    stage_pass(&stage, 1);
    CHECK_SENT(&stage, CALL(DUTY_MOBILE) ", robot request.raised, " TEXT(DUTY_MOBILE));
    stage_stop(&stage);
}

static void test_one_number_in_two_roles(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start(&stage, MESSAGING_ALIYUN);
    stage_set_phone(&stage, "head", "+86 138 0000 0001");
    raise_sos(&stage, id);
    stage_clear(&stage);
    stage_pass(&stage, 5 * MINUTE_S);
    CHECK_SENT(&stage, CALL(DUTY_MOBILE) ", robot alarm.escalated, " TEXT(DUTY_MOBILE));
    CHECK(page_shows(&stage, id, "The same number is not told twice"));
    stage_stop(&stage);
}

/* `later_s` seconds into an alarm, the duty phone's number is also entered as Liu's own, so a
 * second text to it is queued. Checks that the phone gets `texts` texts in all. */
static void test_a_second_role_begins_later(int later_s, int texts)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start(&stage, MESSAGING_ALIYUN);
    raise_sos(&stage, id);
    stage_pass(&stage, later_s);
    stage_set_phone(&stage, "liu", DUTY_MOBILE);
    stage_sync(&stage);
    stage_pass(&stage, 70);
    CHECK_INT(count(&stage, TEXT(DUTY_MOBILE)), texts);
    stage_stop(&stage);
}

static void test_routine_news_for_two_roles(void)
{
    static const char *const members[] = {"head", "liu"};
    struct stage stage;
    start(&stage, MESSAGING_ALIYUN);
    stage_set_phone(&stage, "liu", HEAD_MOBILE);
    struct store *hub = stage.world.hub.store;
    CHECK_INT(store_begin(hub), OK);
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++) {
        struct notification text = {.key = members[i],
                                    .station = "demo",
                                    .topic = "staff_news",
                                    .ref = "demo",
                                    .priority = NOTIFICATION_ROUTINE,
                                    .way = MESSAGING_TEXT,
                                    .member = members[i],
                                    .template_name = "staff_news",
                                    .variables_json = "[[\"count\",\"1\"]]"};
        CHECK_INT(notification_add(hub, &text, stage.world.clock.wall), 1);
    }
    CHECK_INT(store_commit(hub), OK);
    stage_pass(&stage, 2 * MINUTE_S);
    CHECK_SENT(&stage, TEXT(HEAD_MOBILE));
    stage_stop(&stage);
}

static void test_clutter_waits_for_the_morning(void)
{
    struct stage stage;
    char ticket[TICKET_SIZE];
    start(&stage, MESSAGING_ALIYUN);
    stage_report_stairs(&stage, "smoke", ticket);
    stage_sync(&stage);
    CHECK_SENT(&stage, CALL(DUTY_MOBILE) ", robot request.raised, " TEXT(DUTY_MOBILE));
    work(&stage.world, &stage.head, OP_TAKE, ticket, "");
    stage_pass(&stage, 2 * MINUTE_S);
    stage_clear(&stage);

    /* The request is due at 09:00, so calling staff at 08:00 is early enough. */
    stage_leap(&stage, 1, 7);
    stage_report_stairs(&stage, "clutter", ticket);
    stage_sync(&stage);
    stage_pass(&stage, 20 * MINUTE_S);
    /* The text message is about the earlier report of smoke, which the manager took and has left
     * overdue. */
    CHECK_SENT(&stage, "robot request.raised, " TEXT(HEAD_MOBILE));
    CHECK(stage_has_said(&stage, "count=1") && !stage_has_said(&stage, "what="));
    stage_leap(&stage, 1, 8);
    CHECK_SENT(&stage, CALL(HEAD_MOBILE) ", " TEXT(HEAD_MOBILE));
    stage_pass(&stage, 3 * MINUTE_S);
    CHECK_INT(count(&stage, "robot request.escalated"), 1);
    stage_clear(&stage);
    stage_leap(&stage, 1, 21);
    CHECK_SENT(&stage, "");
    stage_stop(&stage);
}

static void test_an_untaken_alarm_does_not_pester(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start(&stage, MESSAGING_ALIYUN);
    set_limits(&stage, "calls_hour=0,calls_day=0", VERDICT_ACCEPTED);
    raise_sos(&stage, id);
    stage_pass(&stage, 70 * MINUTE_S);
    for (int hour = 1; hour < 23; hour++) {
        stage_leap(&stage, 1, hour);
    }
    CHECK(count(&stage, "robot alarm.escalated") >= 29);
    CHECK_INT(count(&stage, CALL(HEAD_MOBILE)), 8);
    CHECK_INT(count(&stage, TEXT(HEAD_MOBILE)), 8);
    stage_stop(&stage);
}

static void test_the_provider_refuses_a_phone(void)
{
    static const struct messaging_result limit = {.outcome = MESSAGING_RETRY,
                                                  .retry_after_s = MINUTE_S,
                                                  .code = "isv.BUSINESS_LIMIT_CONTROL"};
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start(&stage, MESSAGING_ALIYUN);
    stage.failing = CALL(DUTY_MOBILE);
    stage.refusal = &limit;
    raise_sos(&stage, id);
    CHECK_INT(count(&stage, CALL(HEAD_MOBILE)), 1);
    CHECK_INT(count(&stage, CALL(NEXT_MOBILE)), 0);
    CHECK(page_shows(&stage, id, ": This phone has had as many as are allowed"));
    stage.failing = "call ";
    stage_pass(&stage, 2 * MINUTE_S);
    raise_sos(&stage, id);
    CHECK_INT(count(&stage, CALL(NEXT_MOBILE)), 1);
    stage_stop(&stage);
}

static void test_nobody_picks_up(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start(&stage, MESSAGING_ALIYUN);
    stage.asleep = DUTY_MOBILE;
    raise_sos(&stage, id);
    stage_clear(&stage);
    world_restart_hub(&stage.world);
    stage_pass(&stage, 2 * MINUTE_S + 30);
    CHECK_SENT(&stage, CALL(HEAD_MOBILE) ", " TEXT(HEAD_MOBILE));
    CHECK(page_shows(&stage, id, "Called, but not answered · Today 23:00"));
    CHECK(page_shows(&stage, id, "Answered · Today 23:01"));
    stage_stop(&stage);
}

static void test_a_drill_leaves_the_reserve(void)
{
    struct stage stage;
    char key[16];
    start(&stage, MESSAGING_ALIYUN);
    struct store *hub = stage.world.hub.store;
    for (int i = 0; i < 5; i++) {
        snprintf(key, sizeof key, "%d", i);
        struct notification call = {.key = key,
                                    .station = "demo",
                                    .topic = "drill",
                                    .ref = key,
                                    .priority = NOTIFICATION_DRILL,
                                    .way = MESSAGING_CALL,
                                    .member = "head",
                                    .template_name = "staff_alarm_call"};
        CHECK_INT(store_begin(hub), OK);
        CHECK_INT(notification_add(hub, &call, stage.world.clock.wall), 1);
        CHECK_INT(store_commit(hub), OK);
        stage_pass(&stage, 2 * MINUTE_S);
    }
    CHECK_INT(count(&stage, CALL(HEAD_MOBILE)), 3);
    stage_stop(&stage);
}

/* Tests which of eight calls to one phone each provider's limits allow ('+') or block ('-'). They
 * are three minutes apart from 23:00, and the last three are for new alarms. */
static void test_playing_a_night(void)
{
    constexpr int WISHES = 8;
    static const struct {
        enum messaging_kind kind;
        const char *sent;
    } cases[] = {{MESSAGING_ALIYUN, "+++--++-"}, {MESSAGING_TENCENT, "-----+--"}};
    for (size_t k = 0; k < sizeof cases / sizeof cases[0]; k++) {
        struct phone_limits limits = phone_limits_usual(cases[k].kind);
        struct phone_wish wishes[WISHES];
        char sent[WISHES + 1] = "";
        for (int i = 0; i < WISHES; i++) {
            wishes[i] = (struct phone_wish){
                .at = instant_of_day(day_of_instant(TEST_NOW), 23 * HOUR_S + i * 3 * MINUTE_S),
                .share = i < 5 ? PHONE_SPARING : PHONE_WHOLE};
        }
        CHECK(phone_limit_play(&limits, MESSAGING_CALL, wishes, WISHES) > 0);
        for (int i = 0; i < WISHES; i++) {
            sent[i] = wishes[i].sent_at != 0 ? '+' : '-';
        }
        CHECK_STR(sent, cases[k].sent);
    }
}

static void test_a_limit_is_typed(void)
{
    struct stage stage;
    SCOPED_ARENA arena = {};
    start(&stage, MESSAGING_ALIYUN);
    struct ledger_asker asker = {stage.world.hub.store, &stage.world.hub.keys, &stage.head.member,
                                 stage.world.clock.wall, LANG_EN};
    const char *path = "messages/channels/phones";
    struct ledger_page page = steps_walk(&asker, path, STEPS("limit.calls_hour", "1001"), &arena);
    CHECK(ledger_page_part(&page, "channel.confirm") == nullptr);
    page = steps_walk(&asker, path, STEPS("limit.calls_hour", "10"), &arena);
    const struct outline_part *confirm = ledger_page_part(&page, "channel.confirm");
    const struct ledger_deed *deed = confirm != nullptr ? confirm->deed : nullptr;
    CHECK(deed != nullptr && strstr(deed->body, "calls_hour=10") != nullptr);
    stage_stop(&stage);
}

int main(void)
{
    test_a_limit_is_typed();
    test_a_request_leaves_calls_for_the_fire();
    test_tencents_only_call_of_the_night();
    test_another_provider_has_calls_left();
    test_one_number_in_two_roles();
    test_a_second_role_begins_later(45, 1);
    /* After a minute, the text message also says how long the alarm has waited. */
    test_a_second_role_begins_later(60, 1);
    test_a_second_role_begins_later(90, 2);
    test_routine_news_for_two_roles();
    test_clutter_waits_for_the_morning();
    test_an_untaken_alarm_does_not_pester();
    test_the_provider_refuses_a_phone();
    test_nobody_picks_up();
    test_a_drill_leaves_the_reserve();
    test_playing_a_night();
    return check_done();
}
