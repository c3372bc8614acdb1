/* Who is called to an alarm, an urgent request or a care alert, and when. */
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/pages/ledger.h"
#include "core/store/internal.h"
#include "features/emergency/press.h"
#include "features/escalation/reach.h"
#include "features/escalation/stage.h"
#include "support/check.h"

#define CHECK_SENT(stage, routes) CHECK_STR(stage_take_routes(stage), routes)
#define CALL(phone) "call " phone
#define TEXT(phone) "text " phone

/* Starts the fixture at this day and hour, with a group chat bot and a provider of texts and calls
 * for the station, a bot for its neighbour, and the manager's phone number. */
static void start_equipped(struct stage *stage, const char *settings, int day, int hour)
{
    stage_start(stage, settings);
    stage_leap(stage, day, hour);
    stage_add_channel(stage, "robot", MESSAGING_WECOM, "demo");
    stage_add_channel(stage, "neighbour", MESSAGING_WECOM, "next");
    stage_add_channel(stage, "phones", MESSAGING_ALIYUN, "demo");
    stage_set_phone(stage, "head", HEAD_MOBILE);
    stage_sync(stage);
}

static void raise_sos(struct stage *stage, char id[ALARM_ID_SIZE])
{
    stage_make(stage, nullptr, OP_SOS, "{}", id);
    stage_sync(stage);
}

static struct reach reach_at_kiosk(struct stage *stage, const char *topic, const char *ref)
{
    struct reach reach;
    world_settle(&stage->world);
    reach_find(stage->world.kiosks[0].store, topic, ref, &reach);
    return reach;
}

static bool is_possible(struct stage *stage)
{
    world_settle(&stage->world);
    return reach_is_possible(stage->world.kiosks[0].store, "demo", stage->world.clock.wall);
}

static int64_t count_jobs(struct stage *stage)
{
    return world_int(stage->world.hub.store, "SELECT count(*) FROM due WHERE kind = 'ladder'");
}

static void test_it_climbs_until_it_is_taken(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start_equipped(&stage, nullptr, 0, 23);
    raise_sos(&stage, id);
    CHECK_SENT(&stage, CALL(DUTY_MOBILE) ", robot alarm.raised, " TEXT(DUTY_MOBILE));
    CHECK(stage_has_said(&stage, "time=23:00") && stage_has_said(&stage, "23:10"));
    /* This hub has no public address, so the group chat message cannot offer a link. */
    CHECK(stage_has_said(&stage, "登录接单") && !stage_has_said(&stage, "点链接"));
    CHECK_INT(reach_at_kiosk(&stage, REACH_ALARM, id).state, REACH_SENT);
    CHECK_STR(reach_at_kiosk(&stage, REACH_ALARM, id).names[LANG_EN], "Night");

    stage_pass(&stage, 3 * MINUTE_S - 1);
    CHECK_SENT(&stage, "");
    world_restart_hub(&stage.world);
    stage_pass(&stage, 1);
    CHECK_SENT(&stage, CALL(DUTY_MOBILE) ", " CALL(HEAD_MOBILE) ", robot alarm.escalated, " TEXT(
                           DUTY_MOBILE) ", " TEXT(HEAD_MOBILE));

    static const char everybody[] =
        CALL(DUTY_MOBILE) ", " CALL(NEXT_MOBILE) ", " CALL(HEAD_MOBILE) ", neighbour alarm.escalated, robot alarm.escalated, " TEXT(
            DUTY_MOBILE) ", " TEXT(NEXT_MOBILE) ", " TEXT(HEAD_MOBILE);
    stage_pass(&stage, 3 * MINUTE_S);
    CHECK_SENT(&stage, everybody);
    /* the message gives the phone number of the person on duty, and not that of the closed desk */
    CHECK(stage_has_said(&stage, "值班电话：" DUTY_MOBILE));
    stage_pass(&stage, 10 * MINUTE_S); /* The duty phone has had its first three calls. */
    CHECK_SENT(
        &stage,
        CALL(NEXT_MOBILE) ", " CALL(HEAD_MOBILE) ", neighbour alarm.escalated, robot alarm.escalated, " TEXT(
            NEXT_MOBILE) ", " TEXT(HEAD_MOBILE));

    stage_move(&stage, &stage.liu, OP_ALARM_TAKE, id);
    stage_sync(&stage);
    CHECK_SENT(&stage, "neighbour alarm.taken, robot alarm.taken");
    CHECK(stage_has_said(&stage, "Liu"));
    stage_move(&stage, &stage.liu, OP_ALARM_ARRIVE, id);
    stage_sync(&stage);
    stage_pass(&stage, 15 * MINUTE_S);
    CHECK_SENT(&stage, "");
    stage_move(&stage, &stage.liu, OP_ALARM_CLOSE, id);
    stage_sync(&stage);
    CHECK_SENT(&stage, "neighbour alarm.closed, robot alarm.closed");
    CHECK_INT(count_jobs(&stage), 0);
    stage_stop(&stage);
}

static void press_again(struct stage *stage)
{
    char id[ALARM_ID_SIZE];
    stage_clear(stage);
    stage_make(stage, nullptr, OP_SOS, press_make_body(stage->world.kiosks[0].store), id);
    stage_sync(stage);
}

static void test_a_second_press_restarts_the_calls(void)
{
    static const char everybody[] =
        CALL(DUTY_MOBILE) ", " CALL(NEXT_MOBILE) ", " CALL(HEAD_MOBILE) ", neighbour alarm.escalated, robot alarm.escalated, " TEXT(
            DUTY_MOBILE) ", " TEXT(NEXT_MOBILE) ", " TEXT(HEAD_MOBILE);
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start_equipped(&stage, nullptr, 0, 23);
    raise_sos(&stage, id);
    stage_pass(&stage, 2 * MINUTE_S);
    press_again(&stage);
    CHECK_SENT(&stage, CALL(DUTY_MOBILE) ", robot alarm.raised, " TEXT(DUTY_MOBILE));
    CHECK(stage_has_said(&stage, "23:02 又有人求助"));
    /* The second press of the alarm button has not postponed the call to the manager. */
    stage_pass(&stage, MINUTE_S);
    CHECK(strstr(stage_take_routes(&stage), CALL(HEAD_MOBILE)) != nullptr);

    /* By now the rest of each phone's call limit is reserved for new alarms. */
    stage_pass(&stage, 16 * MINUTE_S);
    press_again(&stage);
    CHECK_SENT(&stage, everybody);

    /* After a week the rounds of calls have been replaced by a daily reminder. */
    stage_pass(&stage, 7 * DAY_S - 19 * MINUTE_S);
    press_again(&stage);
    CHECK(strstr(stage_take_routes(&stage), CALL(HEAD_MOBILE)) != nullptr);
    CHECK(stage_has_said(&stage, "time=23:00"));

    stage_move(&stage, &stage.liu, OP_ALARM_CLOSE, id);
    stage_sync(&stage);
    CHECK_INT(count_jobs(&stage), 0);
    stage_stop(&stage);
}

static void test_who_is_called_first(void)
{
    static const struct {
        int day, hour;
        const char *routes;
    } cases[] = {
        /* The desk is open, but its phone number cannot be dialled, so the manager is called. */
        {0, 10, CALL(HEAD_MOBILE) ", robot alarm.raised, " TEXT(HEAD_MOBILE)},
        {0, 19, CALL(DUTY_LANDLINE) ", robot alarm.raised"},
        /* The duty that began yesterday names a member, who is called on a personal number. */
        {1, 5, CALL(LIU_MOBILE) ", robot alarm.raised, " TEXT(LIU_MOBILE)},
        {1, 7, CALL(HEAD_MOBILE) ", robot alarm.raised, " TEXT(HEAD_MOBILE)},
        /* A weekly duty falls on a holiday, so the manager is called as well. */
        {2, 19,
         CALL(DUTY_LANDLINE) ", " CALL(HEAD_MOBILE) ", robot alarm.raised, " TEXT(HEAD_MOBILE)},
    };
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start_equipped(&stage, nullptr, 0, 9);
    stage_set_phone(&stage, "liu", LIU_MOBILE);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        stage_leap(&stage, cases[i].day, cases[i].hour);
        raise_sos(&stage, id);
        CHECK_SENT(&stage, cases[i].routes);
        stage_move(&stage, nullptr, OP_SOS_OFF, id);
        stage_sync(&stage);
        CHECK_SENT(&stage, "robot alarm.closed");
    }
    stage_stop(&stage);
}

static void test_the_content_sets_the_waits_and_a_new_shift_is_called(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start_equipped(&stage, ",'head_minutes':5,'lang':'en'", 0, 21);
    stage_pass(&stage, 58 * MINUTE_S);
    stage_make(&stage, &stage.liu, OP_WHISTLE,
               "{'by':'liu','station':'demo','kind':'water','minutes':30,'what_zh':'w',"
               "'what_en':'Burst main','where_zh':'p','where_en':'Elms'}",
               id);
    stage_sync(&stage);
    CHECK_SENT(&stage, CALL(DUTY_LANDLINE) ", robot alarm.raised");
    CHECK(stage_has_said(&stage, "[Urgent] S\nBurst main · Elms · be there by 22:28\n"));
    stage_pass(&stage, 4 * MINUTE_S);
    CHECK_SENT(&stage, "");
    stage_pass(&stage, MINUTE_S);
    CHECK_SENT(&stage, CALL(DUTY_MOBILE) ", " CALL(HEAD_MOBILE) ", robot alarm.escalated, " TEXT(
                           DUTY_MOBILE) ", " TEXT(HEAD_MOBILE));
    stage_stop(&stage);
}

static void test_a_failed_call_brings_the_next_people_forward(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start_equipped(&stage, nullptr, 0, 19);
    stage.failing = CALL(DUTY_LANDLINE);
    raise_sos(&stage, id);
    CHECK_SENT(&stage, CALL(DUTY_LANDLINE) ", " CALL(HEAD_MOBILE) ", robot alarm.raised, " TEXT(
                           HEAD_MOBILE));
    CHECK_STR(reach_at_kiosk(&stage, REACH_ALARM, id).names[LANG_EN], "Boss");
    stage_stop(&stage);

    stage_start(&stage, nullptr);
    stage_add_channel(&stage, "neighbour", MESSAGING_WECOM, "next");
    stage.failing = "neighbour";
    raise_sos(&stage, id);
    CHECK_SENT(&stage,
               /* the rejected message is tried once more, without its link */
               "neighbour alarm.raised, neighbour alarm.raised");
    CHECK_INT(reach_at_kiosk(&stage, REACH_ALARM, id).state, REACH_FAILED);
    stage_stop(&stage);
}

static void submit_at_hub(struct stage *stage, enum op_kind kind, const char *body)
{
    struct verdict verdict;
    struct apply_context context = {.arrived_at = stage->world.clock.wall, .by_staff = true};
    CHECK_INT(
        store_submit(stage->world.hub.store, kind, body, nullptr, &context, nullptr, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    stage_sync(stage);
}

static void test_a_lapsed_link_resumes_it(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE], body[100];
    start_equipped(&stage, ",'lang':'en'", 0, 19);
    raise_sos(&stage, id);
    stage_clear(&stage);
    snprintf(body, sizeof body, "{\"op\":\"%s\",\"member\":\"liu\"}", id);
    submit_at_hub(&stage, OP_ALARM_TAKE_BY_LINK, body);
    stage_pass(&stage, 9 * MINUTE_S);
    CHECK_SENT(&stage, "robot alarm.taken");
    CHECK(stage_has_said(&stage, "Liu took it by link"));
    stage_pass(&stage, MINUTE_S);
    CHECK_SENT(&stage, CALL(DUTY_LANDLINE) ", " CALL(HEAD_MOBILE) ", robot alarm.escalated, " TEXT(
                           HEAD_MOBILE));
    CHECK(stage_has_said(&stage, "nobody signed in"));

    /* When the alarm is taken through a message's link a second time, the calls are not paused
     * again. */
    submit_at_hub(&stage, OP_ALARM_TAKE_BY_LINK, body);
    CHECK_SENT(&stage, "robot alarm.taken");
    stage_clear(&stage);
    stage_pass(&stage, 3 * MINUTE_S);
    CHECK(strstr(stage_take_routes(&stage), CALL(NEXT_MOBILE)) != nullptr);
    CHECK(stage_has_said(&stage, "Liu took it by link. The calls will continue"));
    stage_move(&stage, &stage.liu, OP_ALARM_TAKE, id);
    stage_sync(&stage);
    stage_pass(&stage, 9 * MINUTE_S);
    CHECK_SENT(&stage, "neighbour alarm.taken, robot alarm.taken");
    stage_stop(&stage);
}

static void test_urgent_requests_do_not_keep_the_duty_phone_busy(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE], ticket[TICKET_SIZE];
    start_equipped(&stage, nullptr, 0, 19);
    for (int i = 0; i < 5; i++) {
        stage_file(&stage, "flood", "now", "", ticket);
    }
    stage_sync(&stage);
    raise_sos(&stage, id);
    stage_pass(&stage, PHONE_TURN_S);
    CHECK(str_starts(reach_at_kiosk(&stage, REACH_ALARM, id).names[LANG_EN], "Evening"));
    stage_stop(&stage);
}

static void test_services_that_cannot_be_reached(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start_equipped(&stage, ",'mute':['kiosk']", 0, 19);
    stage.failing = "";
    stage.is_unreachable = true;
    raise_sos(&stage, id);
    CHECK_INT(reach_at_kiosk(&stage, REACH_ALARM, id).state, REACH_TRYING);
    stage_pass(&stage, 2 * MINUTE_S);
    CHECK(strstr(stage_take_routes(&stage), "neighbour alarm.raised") != nullptr);
    CHECK_INT(reach_at_kiosk(&stage, REACH_ALARM, id).state, REACH_FAILED);

    /* When the channels recover, only the latest round of messages is sent. */
    stage_pass(&stage, 6 * MINUTE_S);
    stage_clear(&stage);
    stage.failing = nullptr;
    stage_pass(&stage, 2 * MINUTE_S);
    CHECK_SENT(
        &stage,
        CALL(DUTY_LANDLINE) ", " CALL(NEXT_MOBILE) ", " CALL(HEAD_MOBILE) ", neighbour alarm.escalated, robot alarm.escalated, " TEXT(
            NEXT_MOBILE) ", " TEXT(HEAD_MOBILE));
    CHECK_INT(reach_at_kiosk(&stage, REACH_ALARM, id).state, REACH_SENT);
    stage_stop(&stage);
}

static void test_a_withdrawn_alarm_is_not_sent_when_they_come_back(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start_equipped(&stage, ",'mute':['kiosk']", 0, 19);
    stage.failing = "";
    stage.is_unreachable = true;
    raise_sos(&stage, id);
    CHECK(strstr(stage_take_routes(&stage), "robot alarm.raised") != nullptr);
    stage_move(&stage, nullptr, OP_SOS_OFF, id);
    stage_sync(&stage);
    stage_clear(&stage);
    stage.failing = nullptr;
    stage_pass(&stage, 2 * MINUTE_S);
    CHECK_SENT(&stage, "robot alarm.closed");
    stage_stop(&stage);
}

static void test_a_neighbours_failing_provider_is_still_tried(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    stage_start(&stage, nullptr);
    stage_add_channel(&stage, "theirs", MESSAGING_ALIYUN, "next");
    channel_note_result(stage.world.hub.store, "theirs", MESSAGING_TEXT,
                        &(struct messaging_result){.outcome = MESSAGING_BROKEN}, TEST_NOW);
    raise_sos(&stage, id);
    CHECK_SENT(&stage, CALL(NEXT_MOBILE) ", " TEXT(NEXT_MOBILE));
    stage_stop(&stage);
}

static void test_a_request_that_waits_again_has_not_been_sent_yet(void)
{
    struct stage stage;
    char ticket[TICKET_SIZE];
    start_equipped(&stage, nullptr, 0, 19);
    stage_file(&stage, "flood", "now", "", ticket);
    stage_sync(&stage);
    work(&stage.world, &stage.head, OP_TAKE, ticket, "");
    stage_pass(&stage, 5 * MINUTE_S);
    stage.failing = "";
    work_to(&stage.world, &stage.head, OP_TRANSFER, ticket, MARKER, "liu", 0);
    stage_sync(&stage);
    CHECK_INT(reach_at_kiosk(&stage, REACH_REQUEST, ticket).state, REACH_FAILED);
    stage_stop(&stage);
}

static void test_an_alarm_that_is_heard_late(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE], ended[ALARM_ID_SIZE], ticket[TICKET_SIZE];
    start_equipped(&stage, ",'lang':'en','mute':['filed','kiosk']", 0, 19);
    stage_make(&stage, nullptr, OP_SOS, "{}", ended);
    stage_move(&stage, nullptr, OP_SOS_OFF, ended);
    for (int i = 0; i < 120; i++) { /* more ops than one sync request carries */
        stage_file(&stage, "flood", "usual", "", ticket);
    }
    stage_make(&stage, nullptr, OP_SOS, "{}", id);
    stage_pass(&stage, 20 * MINUTE_S);
    stage_sync(&stage);
    CHECK_INT(
        world_int(stage.world.hub.store, "SELECT count(*) FROM op WHERE kind = 'alarm_ahead'"), 1);
    CHECK_SENT(&stage, CALL(DUTY_LANDLINE) ", robot alarm.raised");
    CHECK(stage_has_said(&stage, "It was raised at 19:00") && stage_has_said(&stage, "time=19:00"));
    stage_stop(&stage);
}

/* Lets 30 sync attempts of the kiosk fail, and returns its longest pause between them in
 * milliseconds. */
static int64_t fail_tries(struct stage *stage)
{
    struct sync_client *client = stage->world.kiosks[0].client;
    struct sync_request request;
    int64_t longest = 0, until = 0;
    for (int i = 0; i < 30; i++) {
        if (!sync_client_next(client, &request, &until)) {
            int64_t pause = until - stage->world.clock.mono_ms;
            longest = pause > longest ? pause : longest;
            sync_client_retry_now(client);
            CHECK(sync_client_next(client, &request, &until));
        }
        sync_client_failed(client, false);
    }
    return longest;
}

static void test_an_offline_kiosk_with_an_alarm_tries_often(void)
{
    struct stage stage;
    struct sync_request request;
    char id[ALARM_ID_SIZE];
    int64_t until = 0;
    stage_start(&stage, nullptr);
    struct sync_client *client = stage.world.kiosks[0].client;
    CHECK(fail_tries(&stage) > 2000);
    sync_client_kick(client);
    CHECK(!sync_client_next(client, &request, &until) && until > stage.world.clock.mono_ms + 2000);
    stage_make(&stage, nullptr, OP_SOS, "{}", id);
    sync_client_kick(client);
    CHECK(fail_tries(&stage) <= 2000);
    stage_stop(&stage);
}

static void test_a_new_channel_gets_what_is_open(void)
{
    struct stage stage;
    char old[ALARM_ID_SIZE], id[ALARM_ID_SIZE], ticket[TICKET_SIZE];
    stage_start(&stage, nullptr);
    stage_file(&stage, "flood", "now", "", ticket);
    raise_sos(&stage, old);
    stage_leap(&stage, 1, 19);
    raise_sos(&stage, id);
    CHECK_INT(reach_at_kiosk(&stage, REACH_ALARM, id).state, REACH_NOBODY);
    CHECK_INT(world_int(stage.world.hub.store,
                        "SELECT count(*) FROM due WHERE kind IN('ladder', 'staff_watch')"),
              0);
    CHECK(!is_possible(&stage));

    /* Yesterday's alarm and request are too old to be sent to a newly added channel, which is also
     * the situation after an upgrade. */
    stage_add_channel(&stage, "robot", MESSAGING_WECOM, "");
    stage_pass(&stage, 1);
    CHECK_SENT(&stage, "robot alarm.raised");
    CHECK(is_possible(&stage));
    stage_add_channel(&stage, "hook", MESSAGING_WEBHOOK, "demo");
    stage_pass(&stage, 1);
    CHECK_SENT(&stage, "hook alarm.raised");

    /* The group chat bot serves the neighbouring station too, and still gets each round of the
     * escalation only once. */
    stage_pass(&stage, 6 * MINUTE_S + 30);
    CHECK_SENT(&stage, "hook alarm.escalated, hook alarm.escalated, robot alarm.escalated, "
                       "robot alarm.escalated");
    struct verdict verdict;
    CHECK_INT(channel_remove(stage.world.hub.store, "robot", &verdict), OK);
    CHECK_INT(channel_remove(stage.world.hub.store, "hook", &verdict), OK);
    CHECK(!is_possible(&stage));
    stage_stop(&stage);
}

static void test_a_provider_reaches_only_people_with_numbers(void)
{
    struct stage stage;
    stage_start(&stage, nullptr);
    stage_add_channel(&stage, "phones", MESSAGING_ALIYUN, "demo");
    CHECK(!is_possible(&stage)); /* The desk's phone number cannot be dialled. */
    stage_set_phone(&stage, "head", HEAD_MOBILE);
    CHECK(is_possible(&stage));
    hire_end(&stage.world, "head");
    CHECK(!is_possible(&stage));
    stage_leap(&stage, 0, 19);
    CHECK(is_possible(&stage));
    stage_stop(&stage);
}

static void test_the_rounds_end_after_a_day(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    stage_start(&stage, ",'mute':['kiosk']");
    stage_add_channel(&stage, "robot", MESSAGING_WECOM, "demo");
    raise_sos(&stage, id);
    stage_pass(&stage, 66 * MINUTE_S);
    stage_clear(&stage);
    stage_pass(&stage, HOUR_S);
    CHECK_SENT(&stage, "robot alarm.escalated");
    stage_leap(&stage, 1, 10);
    CHECK_SENT(&stage, "robot alarm.reminder");
    CHECK_INT(count_jobs(&stage), 1);
    stage_stop(&stage);
}

/* Returns whether the alarm's staff page, built from this hub's or kiosk's store, contains the
 * text. */
static bool page_shows(struct stage *stage, struct store *store, const char *id, const char *text)
{
    static struct ledger_place place;
    SCOPED_ARENA arena = {};
    SCOPED_BUF out = {};
    struct ledger_asker asker = {store, is_hub(store) ? &stage->world.hub.keys : nullptr,
                                 &stage->liu.member, stage->world.clock.wall, LANG_EN};
    snprintf(place.path, sizeof place.path, "alarm/one/%s", id);
    struct ledger_page page = ledger_make(&asker, &place, &arena);
    return ledger_page_put(&page, &out) && strstr(out.data, text) != nullptr;
}

static void test_the_page_says_who_was_told(void)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    start_equipped(&stage, nullptr, 0, 19);
    struct store *hub = stage.world.hub.store;
    stage.failing = TEXT(HEAD_MOBILE);
    raise_sos(&stage, id);
    CHECK(page_shows(&stage, hub, id, "Evening · call") && !page_shows(&stage, hub, id, "Boss"));
    stage_pass(&stage, 3 * MINUTE_S);
    stage_sync(&stage);
    CHECK(page_shows(&stage, hub, id, "Sent · Today 19:00, 2 times in total"));
    CHECK(page_shows(&stage, hub, id, "Boss · text"));
    CHECK(page_shows(&stage, hub, id, "Failed · Today 19:03"));
    CHECK(!page_shows(&stage, hub, id, HEAD_MOBILE));
    CHECK(page_shows(&stage, stage.world.kiosks[0].store, id, "Evening, Boss"));
    stage_stop(&stage);
}

static void test_a_restore_repeats_only_what_still_waits(void)
{
    struct stage stage;
    char before[ALARM_ID_SIZE], after[ALARM_ID_SIZE], open[ALARM_ID_SIZE], ticket[TICKET_SIZE];
    stage_start(&stage, nullptr);
    stage_add_channel(&stage, "robot", MESSAGING_WECOM, "demo");
    stage_add_channel(&stage, "hook", MESSAGING_WEBHOOK, "demo");
    raise_sos(&stage, before);
    world_copy(&stage.world, "hub");
    stage_pass(&stage, MINUTE_S);
    stage_move(&stage, &stage.liu, OP_ALARM_CLOSE, before);
    raise_sos(&stage, after);
    stage_move(&stage, &stage.liu, OP_ALARM_TAKE, after);
    stage_file(&stage, "flood", "usual", "", ticket);
    raise_sos(&stage, open);
    stage_pass(&stage, 5 * MINUTE_S);
    stage_clear(&stage);

    stage_restore(&stage);
    stage_pass(&stage, 5); /* The hub is up before its kiosks have resent their ops. */
    stage_sync(&stage);
    CHECK_SENT(&stage, "");
    stage_pass(&stage, 170);
    CHECK_SENT(&stage, "hook alarm.raised, robot alarm.raised");
    CHECK(stage_has_said(&stage, open));
    CHECK_INT(reach_at_kiosk(&stage, REACH_ALARM, open).state, REACH_POSTED);

    /* world_holds rebuilds the tables from the op log and checks that they are unchanged. */
    CHECK(world_holds(&stage.world));
    stage_pass(&stage, 1);
    CHECK_SENT(&stage, "");
    stage_stop(&stage);
}

static void test_an_urgent_request(void)
{
    struct stage stage;
    char ticket[TICKET_SIZE], number[NUMBER_SHOWN_SIZE];
    start_equipped(&stage, ",'lang':'en','mute':['passed']", 0, 19);
    stage_set_phone(&stage, "liu", LIU_MOBILE);
    stage_file(&stage, "flood", "usual", "", ticket);
    work(&stage.world, &stage.liu, OP_TAKE, ticket, "");
    stage_file(&stage, "flood", "now", "road/r/bank/north", ticket);
    stage_sync(&stage);
    number_show(ticket, number);
    CHECK_SENT(&stage, CALL(DUTY_LANDLINE) ", robot request.raised");
    CHECK(stage_has_said(&stage, "Flood, Deep · High Road, Bank · No. "));
    CHECK(stage_has_said(&stage, "what=Flood Deep，High Bank\n"));
    CHECK(stage_has_said(&stage, number) && stage_has_said(&stage, "due by 19:30"));
    CHECK_INT(reach_at_kiosk(&stage, REACH_REQUEST, ticket).state, REACH_SENT);
    work(&stage.world, &stage.head, OP_TAKE, ticket, "");
    stage_pass(&stage, 5 * MINUTE_S);
    CHECK_SENT(&stage, "robot request.taken");

    /* After a transfer the request waits to be taken again, and its new owner is called too. */
    work_to(&stage.world, &stage.head, OP_TRANSFER, ticket, MARKER, "liu", 0);
    stage_sync(&stage);
    CHECK_SENT(&stage, CALL(DUTY_LANDLINE) ", " CALL(LIU_MOBILE) ", robot request.raised, " TEXT(
                           LIU_MOBILE));
    world_do(stage.world.hub.store, &stage.world.hub.env, OP_WITHDRAW, ticket, "", PROOF_GENUINE);
    stage_pass(&stage, 5 * MINUTE_S);
    CHECK_SENT(&stage, "robot request.closed");
    stage_stop(&stage);
}

static void test_missed_calls_are_one_ladder(void)
{
    struct stage stage;
    char first[PERSON_ID_SIZE], second[PERSON_ID_SIZE];
    stage_start(&stage, ",'lang':'en','mute':['kiosk']");
    stage_add_resident(&stage, first);
    stage_add_resident(&stage, second);
    stage_leap(&stage, 1, 9);
    stage_add_channel(&stage, "robot", MESSAGING_WECOM, "demo");
    stage_add_channel(&stage, "phones", MESSAGING_ALIYUN, "demo");
    stage_set_phone(&stage, "liu", LIU_MOBILE);
    stage_pass(&stage, HOUR_S - 1);
    CHECK_SENT(&stage, "robot bundle, " TEXT(LIU_MOBILE));
    stage_pass(&stage, 1);
    CHECK_SENT(&stage, CALL(LIU_MOBILE) ", robot care.raised, " TEXT(LIU_MOBILE));
    CHECK(stage_has_said(&stage, " 2") && !stage_has_said(&stage, "Elms"));
    CHECK(!stage_has_said(&stage, "77") && !stage_has_said(&stage, first));

    stage_enter_care(&stage, first, "call", "phoned");
    stage_pass(&stage, 3 * MINUTE_S);
    CHECK_SENT(&stage, CALL(LIU_MOBILE) ", robot care.escalated, " TEXT(LIU_MOBILE));
    stage_enter_care(&stage, second, "visit", "no_answer");
    stage_pass(&stage, 10 * MINUTE_S);
    CHECK_SENT(&stage, CALL(LIU_MOBILE) ", robot care.escalated, " TEXT(LIU_MOBILE));
    stage_enter_care(&stage, second, "visit", "seen");
    CHECK_SENT(&stage, "robot care.closed");
    stage_stop(&stage);
}

static void test_a_curtain_that_stays_shut(void)
{
    struct stage stage;
    char person[PERSON_ID_SIZE], body[200], id[ALARM_ID_SIZE];
    stage_start(&stage, nullptr);
    stage_add_resident(&stage, person);
    snprintf(body, sizeof body, "{'by':'liu','person':'%s','care':'ring'}", person);
    stage_make(&stage, &stage.liu, OP_CARE_STOP, body, id);
    stage_add_channel(&stage, "hook", MESSAGING_WEBHOOK, "demo");
    stage_enter_care(&stage, person, "curtain", "shut");
    stage_leap(&stage, 1, 9);
    CHECK_SENT(&stage, "");
    stage_enter_care(&stage, person, "curtain", "shut");
    CHECK_SENT(&stage, "hook care.raised");
    CHECK(stage_has_said(&stage, "\"count\":1") && !stage_has_said(&stage, person));
    stage_stop(&stage);
}

int main(void)
{
    test_it_climbs_until_it_is_taken();
    test_a_second_press_restarts_the_calls();
    test_who_is_called_first();
    test_the_content_sets_the_waits_and_a_new_shift_is_called();
    test_a_failed_call_brings_the_next_people_forward();
    test_a_lapsed_link_resumes_it();
    test_urgent_requests_do_not_keep_the_duty_phone_busy();
    test_services_that_cannot_be_reached();
    test_a_withdrawn_alarm_is_not_sent_when_they_come_back();
    test_a_neighbours_failing_provider_is_still_tried();
    test_a_request_that_waits_again_has_not_been_sent_yet();
    test_an_alarm_that_is_heard_late();
    test_an_offline_kiosk_with_an_alarm_tries_often();
    test_a_new_channel_gets_what_is_open();
    test_a_provider_reaches_only_people_with_numbers();
    test_the_rounds_end_after_a_day();
    test_the_page_says_who_was_told();
    test_a_restore_repeats_only_what_still_waits();
    test_an_urgent_request();
    test_missed_calls_are_one_ladder();
    test_a_curtain_that_stays_shut();
    return check_done();
}
