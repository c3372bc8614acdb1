/* Tests what happens after a member has taken an alarm, and who is told of its end. */
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/requests.h"
#include "core/pages/ledger.h"
#include "core/store/internal.h"
#include "features/escalation/stage.h"
#include "support/check.h"
#include "support/steps.h"

#define CHECK_SENT(stage, routes) CHECK_STR(stage_take_routes(stage), routes)
#define CALL(phone) "call " phone
#define TEXT(phone) "text " phone

/* It is Tuesday at 23:00, and Liu is on duty. */
static void start(struct stage *stage)
{
    static const struct channel_template templates[] = {{MESSAGING_TEXT, "staff_alarm", "T1"},
                                                        {MESSAGING_CALL, "staff_alarm_call", "T2"},
                                                        {MESSAGING_TEXT, "staff_news", "T3"},
                                                        {MESSAGING_TEXT, "staff_alarm_over", "T4"}};
    struct verdict verdict;
    struct channel_setup setup = {
        .id = "phones",
        .station = "demo",
        .account = {.kind = MESSAGING_ALIYUN, .url = "http://127.0.0.1/x"},
        .templates = templates,
        .templates_len = sizeof templates / sizeof templates[0]};
    stage_start(stage, ",'mute':['kiosk','filed']");
    stage_leap(stage, 0, 23);
    CHECK_INT(channel_add(stage->world.hub.store, &setup, &verdict), OK);
    stage_add_channel(stage, "robot", MESSAGING_WECOM, "demo");
    stage_set_phone(stage, "head", HEAD_MOBILE);
    stage_set_phone(stage, "liu", LIU_MOBILE);
    stage_sync(stage);
}

static void raise_sos(struct stage *stage, char id[ALARM_ID_SIZE])
{
    stage_make(stage, nullptr, OP_SOS, "{}", id);
    stage_sync(stage);
}

static void move(struct stage *stage, const struct clerk *by, enum op_kind kind, const char *id)
{
    stage_move(stage, by, kind, id);
    stage_sync(stage);
}

static void start_taken(struct stage *stage, char id[ALARM_ID_SIZE])
{
    start(stage);
    raise_sos(stage, id);
    stage_clear(stage);
    move(stage, &stage->liu, OP_ALARM_TAKE, id);
    CHECK_SENT(stage, "robot alarm.taken");
}

/* Checks that hub and kiosk agree on who has taken the alarm. */
static void expect_taker(struct stage *stage, const char *id, const char *member)
{
    struct alarm alarm;
    world_settle(&stage->world);
    CHECK(alarm_find(stage->world.hub.store, id, &alarm));
    CHECK_STR(alarm.taken_by, member);
    CHECK(alarm_find(stage->world.kiosks[0].store, id, &alarm));
    CHECK_STR(alarm.taken_by, member);
    CHECK_INT(alarm.taken_at != 0, member[0] != '\0');
}

/* Presses the button with this label on a staff page at the kiosk. */
static void press_on(struct stage *stage, const struct clerk *by, const char *path,
                     const char *label)
{
    static struct ledger_place place;
    SCOPED_ARENA arena = {};
    struct ledger_asker asker = {stage->world.kiosks[0].store, nullptr, &by->member,
                                 stage->world.clock.wall, LANG_EN};
    char made[ALARM_ID_SIZE] = "";
    str_copy(place.path, sizeof place.path, path);
    struct ledger_page page = ledger_make(&asker, &place, &arena);
    for (size_t i = 0; i < page.outline.n; i++) {
        const struct outline_part *part = &page.outline.parts[i];
        const struct ledger_deed *deed = part->deed;
        if (deed != nullptr && str_equal(part->label, label)) {
            stage_make(stage, by, deed->kind, deed->body, made);
        }
    }
    CHECK(made[0] != '\0');
    stage_sync(stage);
}

static void press(struct stage *stage, const struct clerk *by, const char *id, const char *label)
{
    char path[2 * ALARM_ID_SIZE];
    snprintf(path, sizeof path, "alarm/one/%s", id);
    press_on(stage, by, path, label);
}

static bool page_says(struct stage *stage, const char *id, enum msg note)
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF json = {};
    struct ledger_asker asker = {stage->world.hub.store, &stage->world.hub.keys, &stage->liu.member,
                                 stage->world.clock.wall, LANG_EN};
    struct ledger_page page =
        steps_walk(&asker, arena_printf(&arena, "alarm/one/%s", id), nullptr, &arena);
    return ledger_page_put(&page, &json) && strstr(json.data, text_get(LANG_EN, note)) != nullptr;
}

static void expect_question(struct stage *stage)
{
    CHECK_SENT(stage, CALL(LIU_MOBILE) ", robot alarm.overdue");
    CHECK(stage_has_said(stage, "Liu接了，但还没报到场"));
}

static void expect_new_ladder(struct stage *stage)
{
    const char *routes = stage_take_routes(stage);
    CHECK(strstr(routes, CALL(HEAD_MOBILE)) != nullptr);
    CHECK(strstr(routes, "robot alarm.escalated") != nullptr);
    CHECK(stage_has_said(stage, "没有报到场"));
}

static void test_she_says_yes_and_does_nothing(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start_taken(&stage, id);
    stage_pass(&stage, 10 * MINUTE_S - 1);
    CHECK_SENT(&stage, "");
    world_restart_hub(&stage.world);
    stage_pass(&stage, 1);
    expect_question(&stage);
    stage_pass(&stage, 3 * MINUTE_S - 1);
    CHECK_SENT(&stage, "");
    expect_taker(&stage, id, "liu");
    CHECK(page_says(&stage, id, MSG_FOLLOW_OVERDUE_OWN));
    stage_pass(&stage, 1);
    expect_new_ladder(&stage);
    expect_taker(&stage, id, "");
    CHECK(page_says(&stage, id, MSG_FOLLOW_DROPPED));

    /* The next member who takes the alarm is followed up in the same way. */
    press(&stage, &stage.head, id, "I'll go");
    expect_taker(&stage, id, "head");
    CHECK_SENT(&stage, "robot alarm.taken, " TEXT(DUTY_MOBILE) ", " TEXT(LIU_MOBILE));
    stage_pass(&stage, 10 * MINUTE_S);
    CHECK_SENT(&stage, CALL(HEAD_MOBILE) ", robot alarm.overdue");
    press(&stage, &stage.head, id, "Arrived");
    CHECK_SENT(&stage, "robot alarm.arrived");
    stage_pass(&stage, 15 * MINUTE_S);
    CHECK_SENT(&stage, "");

    /* The alarm stays open, and the reminder waits for the morning. */
    stage_leap(&stage, 1, 7);
    CHECK_SENT(&stage, "");
    stage_leap(&stage, 1, 8);
    CHECK_SENT(&stage, "robot alarm.reminder, " TEXT(HEAD_MOBILE));
    stage_leap(&stage, 2, 8);
    CHECK_SENT(&stage, "robot alarm.reminder, " TEXT(HEAD_MOBILE));
    move(&stage, &stage.head, OP_ALARM_CLOSE, id);
    stage_leap(&stage, 3, 8);
    CHECK_SENT(&stage, "robot alarm.closed");
    stage_stop(&stage);
}

static void test_she_needs_longer_and_then_a_colleague_goes(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start_taken(&stage, id);
    stage_pass(&stage, 10 * MINUTE_S);
    expect_question(&stage);
    press(&stage, &stage.liu, id, "Still on the way");
    stage_pass(&stage, 9 * MINUTE_S);
    CHECK_SENT(&stage, "robot alarm.taken");
    stage_pass(&stage, MINUTE_S);
    expect_question(&stage);
    press(&stage, &stage.head, id, "I'll go instead");
    expect_taker(&stage, id, "head");
    CHECK_SENT(&stage, "robot alarm.taken, " TEXT(LIU_MOBILE));
    stage_stop(&stage);
}

static void test_her_arrival_is_heard_late(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start_taken(&stage, id);
    stage_move(&stage, &stage.liu, OP_ALARM_ARRIVE, id);
    stage_pass(&stage, 13 * MINUTE_S);
    expect_new_ladder(&stage);
    stage_sync(&stage);
    expect_taker(&stage, id, "liu");
    CHECK(stage_has_said(&stage, "Liu已到场"));
    stage_clear(&stage);
    stage_pass(&stage, 15 * MINUTE_S);
    CHECK_SENT(&stage, "");
    stage_stop(&stage);
}

static void test_her_account_ends(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start_taken(&stage, id);
    stage_pass(&stage, MINUTE_S);
    hire_end(&stage.world, "liu");
    stage_sync(&stage);
    expect_new_ladder(&stage);
    expect_taker(&stage, id, "");
    stage_stop(&stage);
}

static void test_the_hub_is_restored(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start(&stage);
    world_copy(&stage.world, "hub");
    raise_sos(&stage, id);
    move(&stage, &stage.liu, OP_ALARM_TAKE, id);
    stage_pass(&stage, 14 * MINUTE_S);
    expect_taker(&stage, id, "");
    stage_clear(&stage);

    /* The restore loses the alarm and its taking. The kiosk resends both, so the hub learns of an
     * alarm that was taken and whose responder is overdue. */
    stage_restore(&stage);
    stage_sync(&stage);
    stage_pass(&stage, 4 * MINUTE_S);
    expect_new_ladder(&stage);
    expect_taker(&stage, id, "");
    stage_stop(&stage);
}

static void test_the_clock_is_set_back(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start_taken(&stage, id);
    stage.world.clock.wall -= HOUR_S;
    stage_pass(&stage, 4 * MINUTE_S);
    expect_new_ladder(&stage);
    stage_sync(&stage);
    press(&stage, &stage.head, id, "I'll go");
    expect_taker(&stage, id, "head");
    stage_stop(&stage);
}

static void test_everybody_who_was_woken_gets_one_text(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start(&stage);
    raise_sos(&stage, id);
    stage_pass(&stage, 6 * MINUTE_S);
    stage_clear(&stage);
    move(&stage, &stage.liu, OP_ALARM_TAKE, id);
    /* The duty phone was called too, but gets no text, because Liu carries it. */
    CHECK_SENT(&stage, "robot alarm.taken, " TEXT(NEXT_MOBILE) ", " TEXT(HEAD_MOBILE));
    CHECK(stage_has_said(&stage, "state=Liu接了"));

    /* The visitor cancels the alarm while Liu is on the way. */
    move(&stage, nullptr, OP_SOS_OFF, id);
    CHECK_SENT(&stage, "robot alarm.closed, " TEXT(DUTY_MOBILE) ", " TEXT(LIU_MOBILE));
    CHECK(stage_has_said(&stage, "state=已经结束了"));
    stage_stop(&stage);
}

static void test_a_delayed_taking_does_not_follow_the_new_round(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start(&stage);
    raise_sos(&stage, id);
    stage.failing = "robot";
    stage.is_unreachable = true;
    move(&stage, &stage.liu, OP_ALARM_TAKE, id);
    stage_pass(&stage, 1);
    hire_end(&stage.world, "liu");
    stage_sync(&stage);
    stage_clear(&stage);
    stage.failing = nullptr;
    stage_pass(&stage, 2 * MINUTE_S);
    const char *routes = stage_take_routes(&stage);
    CHECK(strstr(routes, "robot alarm.escalated") != nullptr);
    CHECK(strstr(routes, "alarm.taken") == nullptr);
    stage_stop(&stage);
}

static void test_the_end_of_one_of_two_alarms_is_no_all_clear(void)
{
    struct stage stage;
    char ids[2][ALARM_ID_SIZE];
    start(&stage);
    for (size_t i = 0; i < 2; i++) {
        raise_sos(&stage, ids[i]);
        move(&stage, &stage.liu, OP_ALARM_TAKE, ids[i]);
        stage_pass(&stage, 2 * MINUTE_S);
    }
    stage_clear(&stage);
    move(&stage, nullptr, OP_SOS_OFF, ids[0]);
    CHECK(stage_has_said(&stage, "23:00 发出的那一起。同样的警报还有 1 起"));
    CHECK(stage_has_said(&stage, "state=只结束了一起"));
    stage_clear(&stage);
    move(&stage, nullptr, OP_SOS_OFF, ids[1]);
    CHECK(stage_has_said(&stage, "state=已经结束了") && !stage_has_said(&stage, "那一起"));
    stage_stop(&stage);
}

static void test_a_danger_is_taken_at_night_and_left(void)
{
    struct stage stage;
    char clutter[TICKET_SIZE], smoke[TICKET_SIZE];
    start(&stage);
    stage_report_stairs(&stage, "clutter", clutter);
    stage_report_stairs(&stage, "smoke", smoke);
    stage_sync(&stage);
    work(&stage.world, &stage.liu, OP_TAKE, clutter, "");
    stage_clear(&stage);
    work(&stage.world, &stage.head, OP_TAKE, smoke, "");
    stage_sync(&stage);
    CHECK(stage_has_said(&stage, "what=Smoke\nstate=Boss接了"));
    stage_clear(&stage);
    stage_pass(&stage, 2 * HOUR_S - MINUTE_S);
    CHECK_SENT(&stage, "");
    stage_pass(&stage, 7 * MINUTE_S);
    /* Both requests have a time limit that runs at night, so neither message waits for the
     * morning. */
    CHECK_SENT(&stage, "robot bundle, robot bundle, " TEXT(HEAD_MOBILE) ", " TEXT(
                           HEAD_MOBILE) ", " TEXT(LIU_MOBILE));
    CHECK(stage_has_said(&stage, "已超时 · Stairs · Smoke"));
    stage_leap(&stage, 1, 7);
    CHECK_SENT(&stage, "");
    stage_stop(&stage);
}

static void test_an_alarm_from_before_the_first_channel(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    stage_start(&stage, ",'mute':['kiosk']");
    raise_sos(&stage, id);
    stage_leap(&stage, 3, 9);
    stage_add_channel(&stage, "robot", MESSAGING_WECOM, "demo");
    stage_pass(&stage, 6 * MINUTE_S);
    CHECK_SENT(&stage, "");
    stage_leap(&stage, 3, 12);
    CHECK_SENT(&stage, "robot alarm.reminder");
    CHECK(stage_has_said(&stage, "还没有人接"));
    stage_stop(&stage);
}

/* The elder does not answer Liu's call on Wednesday at 09:00, nor the door five minutes later. */
static void start_at_door(struct stage *stage, char person[PERSON_ID_SIZE])
{
    start(stage);
    stage_add_resident(stage, person);
    stage_leap(stage, 1, 9);
    stage_enter_care(stage, person, "visit", "no_answer"); /* There is no alert yet. */
    CHECK_SENT(stage, "");
    stage_enter_care(stage, person, "call", "unanswered");
    CHECK(strstr(stage_take_routes(stage), "robot care.raised") != nullptr);
    CHECK(!stage_has_said(stage, "110"));
    stage_pass(stage, 5 * MINUTE_S);
    stage_clear(stage);
    stage_enter_care(stage, person, "visit", "no_answer");
    CHECK_SENT(stage, CALL(HEAD_MOBILE) ", " CALL(LIU_MOBILE) ", robot care.escalated, " TEXT(
                          HEAD_MOBILE) ", " TEXT(LIU_MOBILE));
    CHECK(stage_has_said(stage, "【敲门没开】") && !stage_has_said(stage, "有人接了"));
    CHECK(stage_has_said(stage, "9:35 前还没有消息，就打 110"));
    CHECK(!stage_has_said(stage, "马上去看看"));
    CHECK(stage_has_said(stage, "what=居民敲门不应") && stage_has_said(stage, "what=敲门不应求援"));
}

static void test_a_door_is_not_answered(void)
{
    struct stage stage;
    char person[PERSON_ID_SIZE];
    start_at_door(&stage, person);
    stage_enter_care(&stage, person, "visit", "later");
    stage_pass(&stage, 30 * MINUTE_S - 1);
    CHECK_SENT(&stage, "");
    world_restart_hub(&stage.world);
    stage_pass(&stage, 1);
    CHECK(strstr(stage_take_routes(&stage), CALL(NEXT_MOBILE)) != nullptr);
    CHECK(stage_has_said(&stage, "请马上打 110"));
    stage_enter_care(&stage, person, "visit", "seen");
    CHECK_SENT(&stage, "robot care.closed, " TEXT(NEXT_MOBILE) ", " TEXT(HEAD_MOBILE) ", " TEXT(
                           LIU_MOBILE));
    stage_stop(&stage);
}

static void test_the_door_has_its_own_templates(void)
{
    static const struct channel_template templates[] = {{MESSAGING_TEXT, "staff_door", "T5"},
                                                        {MESSAGING_CALL, "staff_door_call", "T6"}};
    struct channel_setup setup = {.id = "phones", .templates = templates, .templates_len = 2};
    struct stage stage;
    struct verdict verdict;
    char person[PERSON_ID_SIZE];
    start(&stage);
    CHECK_INT(channel_set_templates(stage.world.hub.store, &setup, &verdict), OK);
    stage_add_resident(&stage, person);
    stage_leap(&stage, 1, 9);
    stage_enter_care(&stage, person, "call", "unanswered");
    CHECK(stage_has_said(&stage, "what=") && !stage_has_said(&stage, "deadline="));
    stage_pass(&stage, 5 * MINUTE_S);
    stage_clear(&stage);
    stage_enter_care(&stage, person, "visit", "no_answer");
    CHECK_SENT(&stage, CALL(HEAD_MOBILE) ", " CALL(LIU_MOBILE) ", robot care.escalated, " TEXT(
                           HEAD_MOBILE) ", " TEXT(LIU_MOBILE));
    CHECK(stage_has_said(&stage, "deadline=9:35") && !stage_has_said(&stage, "what="));
    stage_clear(&stage);
    stage_pass(&stage, 30 * MINUTE_S);
    CHECK(stage_has_said(&stage, "deadline=现在") && !stage_has_said(&stage, "what="));
    stage_stop(&stage);
}

static void test_another_alert_does_not_wait_for_that_door(void)
{
    struct stage stage;
    char first[PERSON_ID_SIZE], second[PERSON_ID_SIZE];
    start_at_door(&stage, first);
    stage_add_resident(&stage, second);
    stage_pass(&stage, 2 * MINUTE_S);
    stage_enter_care(&stage, second, "call", "unanswered");
    CHECK(strstr(stage_take_routes(&stage), "robot care.escalated") != nullptr);
    stage_pass(&stage, 3 * MINUTE_S);
    CHECK(strstr(stage_take_routes(&stage), "robot care.escalated") != nullptr);
    stage_stop(&stage);
}

static void test_she_is_away_until_tomorrow(void)
{
    struct stage stage;
    char person[PERSON_ID_SIZE], path[3 * PERSON_ID_SIZE];
    start_at_door(&stage, person);
    snprintf(path, sizeof path, "care/enter/%s/visit/0/0/away", person);
    SCOPED_ARENA arena = {};
    struct ledger_asker asker = {stage.world.kiosks[0].store, nullptr, &stage.liu.member,
                                 stage.world.clock.wall, LANG_EN};
    struct ledger_page form = steps_walk(&asker, path, STEPS("back.1"), &arena);
    press_on(&stage, &stage.liu, form.path, ledger_page_part(&form, "care.save")->label);
    CHECK_SENT(&stage, "robot care.closed, " TEXT(HEAD_MOBILE) ", " TEXT(LIU_MOBILE));
    stage_leap(&stage, 2, 11);
    CHECK_SENT(&stage, "robot bundle, " TEXT(LIU_MOBILE));
    stage_leap(&stage, 3, 11);
    CHECK(strstr(stage_take_routes(&stage), "robot care.raised") != nullptr);
    stage_stop(&stage);
}

static void test_a_mistake_is_no_all_clear(void)
{
    struct stage stage;
    SCOPED_ARENA arena = {};
    char person[PERSON_ID_SIZE], undo[ALARM_ID_SIZE];
    start(&stage);
    stage_add_resident(&stage, person);
    stage_enter_care(&stage, person, "call", "unanswered");
    stage_sync(&stage);
    stage_clear(&stage);
    struct query *entry =
        db_query(store_db(stage.world.hub.store), "SELECT id FROM care_entry", "");
    CHECK(query_next(entry));
    const char *body = arena_printf(&arena, "{'by':'liu','person':'%s','op':'%s','keeps':1}",
                                    person, query_text(entry, 0));
    query_end(entry);
    stage_make(&stage, &stage.liu, OP_CARE_UNDO, body, undo);
    stage_sync(&stage);
    CHECK(stage_has_said(&stage, "state=记错了待联系"));

    /* The mistaken care record must not suppress the later message that another resident's alert
     * has ended. */
    stage_pass(&stage, 5 * MINUTE_S);
    stage_add_resident(&stage, person);
    stage_enter_care(&stage, person, "call", "unanswered");
    stage_pass(&stage, MINUTE_S);
    stage_clear(&stage);
    stage_enter_care(&stage, person, "call", "phoned");
    stage_sync(&stage);
    CHECK(stage_has_said(&stage, "state=已经结束了"));
    stage_stop(&stage);
}

static void test_only_a_phone_that_rang_gets_the_all_clear(void)
{
    for (int has_rung = 0; has_rung <= 1; has_rung++) {
        struct stage stage;
        char id[ALARM_ID_SIZE];
        start(&stage);
        stage.asleep = has_rung ? LIU_MOBILE : nullptr;
        stage.failing = has_rung ? "text" : "";
        raise_sos(&stage, id);
        stage_pass(&stage, 100);
        CHECK(strstr(stage_take_routes(&stage), CALL(LIU_MOBILE)) != nullptr);
        stage.failing = nullptr;
        move(&stage, &stage.head, OP_ALARM_CLOSE, id);
        CHECK_INT(strstr(stage_take_routes(&stage), TEXT(LIU_MOBILE)) != nullptr, has_rung);
        stage_stop(&stage);
    }
}

int main(void)
{
    test_she_says_yes_and_does_nothing();
    test_she_needs_longer_and_then_a_colleague_goes();
    test_her_arrival_is_heard_late();
    test_her_account_ends();
    test_the_hub_is_restored();
    test_the_clock_is_set_back();
    test_everybody_who_was_woken_gets_one_text();
    test_a_delayed_taking_does_not_follow_the_new_round();
    test_the_end_of_one_of_two_alarms_is_no_all_clear();
    test_a_danger_is_taken_at_night_and_left();
    test_an_alarm_from_before_the_first_channel();
    test_a_door_is_not_answered();
    test_the_door_has_its_own_templates();
    test_another_alert_does_not_wait_for_that_door();
    test_she_is_away_until_tomorrow();
    test_a_mistake_is_no_all_clear();
    test_only_a_phone_that_rang_gets_the_all_clear();
    return check_done();
}
