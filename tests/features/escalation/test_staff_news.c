/* Tests the routine notifications for staff, and that no message contains personal data. */
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/fleet/vitals.h"
#include "core/pages/ledger.h"
#include "features/escalation/content.h"
#include "features/escalation/stage.h"
#include "service/intent/addition.h"
#include "service/intent/outside.h"
#include "support/check.h"

#define CHECK_SENT(stage, routes) CHECK_STR(stage_take_routes(stage), routes)

static void start(struct stage *stage, const char *settings)
{
    stage_start(stage, settings);
    stage_add_channel(stage, "robot", MESSAGING_FEISHU, "demo");
    stage_add_channel(stage, "hook", MESSAGING_WEBHOOK, "demo");
    stage_add_channel(stage, "phones", MESSAGING_ALIYUN, "demo");
    stage_set_phone(stage, "head", HEAD_MOBILE);
    stage_set_phone(stage, "liu", LIU_MOBILE);
}

static bool has_said_number(const struct stage *stage, const char *ticket)
{
    char number[NUMBER_SHOWN_SIZE];
    number_show(ticket, number);
    return stage_has_said(stage, number) || stage_has_said(stage, ticket);
}

static void test_news_is_bundled(void)
{
    struct stage stage;
    char first[TICKET_SIZE], second[TICKET_SIZE], taken[TICKET_SIZE];
    start(&stage, ",'lang':'en'");
    stage_file(&stage, "flood", "usual", "", first);
    stage_file(&stage, "flood", "usual", "estate/e/77", second);
    stage_file(&stage, "flood", "usual", "", taken);
    stage_sync(&stage);
    CHECK_SENT(&stage, "hook request.filed, hook request.filed, hook request.filed");
    CHECK(stage_has_said(&stage, "\"due_at\":\"2026-11-24T17:00:00+08:00\""));
    stage_clear(&stage);
    work(&stage.world, &stage.liu, OP_TAKE, taken, "");
    stage_pass(&stage, 2 * MINUTE_S);
    CHECK_SENT(&stage, "robot bundle");
    CHECK(stage_has_said(&stage, "Liu: New · Flood · North · No. "));
    CHECK(stage_has_said(&stage, "Liu: New · Flood, Deep · Elms · No. "));
    CHECK(has_said_number(&stage, first) && !has_said_number(&stage, taken));
    stage_stop(&stage);
}

static void test_a_corrected_grid_is_told_once(void)
{
    struct stage stage;
    char ticket[TICKET_SIZE];
    start(&stage, "");
    stage_file(&stage, "flood", "usual", "", ticket);
    stage_sync(&stage);
    stage_pass(&stage, 3 * MINUTE_S);
    static const char *const grids[] = {",\"by\":\"head\",\"amends\":1,\"grid\":\"g2\"",
                                        ",\"by\":\"head\",\"amends\":1,\"grid\":\"g1\""};
    for (int i = 0; i < 3; i++) {
        stage_clear(&stage);
        CHECK_INT(world_do(stage.world.hub.store, &stage.world.hub.env, OP_CONTACT, ticket,
                           grids[i > 0], PROOF_NONE)
                      .reason,
                  REASON_NONE);
        stage_pass(&stage, 10 * MINUTE_S);
        CHECK_SENT(&stage, i < 2 ? "hook request.passed, robot bundle" : "");
        CHECK_INT(stage_has_said(&stage, "Liu"), i == 1);
    }
    stage_stop(&stage);
}

static void test_added_words_are_told_once(void)
{
    struct stage stage;
    char ticket[TICKET_SIZE];
    start(&stage, ",'lang':'en'");
    stage_file(&stage, "flood", "usual", "", ticket);
    stage_sync(&stage);
    work(&stage.world, &stage.liu, OP_TAKE, ticket, "");
    stage_pass(&stage, 3 * MINUTE_S);
    CHECK_SENT(&stage, "hook request.filed");
    struct test_hub *hub = &stage.world.hub;
    struct outside_source source = {.store = hub->store, .env = &hub->env, .seed = "1"};
    struct outside_op op = {.proof = PROOF_GENUINE};
    struct intent intent = {};
    str_copy(intent.move.ticket, sizeof intent.move.ticket, ticket);
    CHECK(intent_compose_addition(MARKER, &intent));
    CHECK_INT(outside_make(&source, &intent, &op), OK);
    outside_submit(hub->store, &hub->env, &op);
    outside_fini(&op);
    stage_pass(&stage, 10 * MINUTE_S);
    CHECK_SENT(&stage, "hook request.words, robot bundle");
    CHECK(stage_has_said(&stage, "Liu: The resident added or corrected something · Flood"));
    stage_stop(&stage);
}

static void test_a_long_bundle_fits_a_robot(void)
{
    struct stage stage;
    char ticket[TICKET_SIZE];
    stage_start(&stage, ",'lang':'en'");
    stage_add_channel(&stage, "robot", MESSAGING_WECOM, "demo");
    for (int i = 0; i < 40; i++) {
        stage_file(&stage, "flood", "usual", "", ticket);
    }
    stage_sync(&stage);
    stage_pass(&stage, 2 * MINUTE_S);
    CHECK_SENT(&stage, "robot bundle");
    CHECK(stage.words.len < 2048 && stage_has_said(&stage, "more on the staff web page"));
    stage_stop(&stage);
}

/* A request with a time limit of eight hours is not urgent by day. Filed at 22:00 it would be due
 * before the morning, so staff must be called. */
static void test_a_promise_that_ends_at_night(void)
{
    struct stage stage;
    char ticket[TICKET_SIZE];
    start(&stage, "");
    stage_leap(&stage, 0, 22);
    stage_file(&stage, "flood", "usual", "", ticket);
    stage_sync(&stage);
    CHECK(strstr(stage_take_routes(&stage), "call " LIU_MOBILE) != nullptr);
    stage_stop(&stage);
}

static void test_quiet_hours(void)
{
    struct stage stage;
    char ticket[TICKET_SIZE];
    start(&stage, ",'texts':['overdue'],'urgent_minutes':0");
    stage_leap(&stage, 0, 22);
    stage_file(&stage, "flood", "usual", "", ticket);
    stage_sync(&stage);
    stage_pass(&stage, 5 * MINUTE_S);
    CHECK_SENT(&stage, "hook request.filed");
    stage_leap(&stage, 1, 7);
    CHECK_SENT(&stage, "hook request.overdue");
    stage_clear(&stage);
    stage_leap(&stage, 1, 8);
    CHECK_SENT(&stage, "robot bundle, text " HEAD_MOBILE ", text " LIU_MOBILE);
    CHECK(stage_has_said(&stage, "count=1"));
    const char *item = strstr(stage.words.data, "•");
    /* The request is not also listed as new. */
    CHECK(item != nullptr && strstr(item + 1, "•") == nullptr);
    stage_stop(&stage);

    instant noon = instant_of_day(day_of_instant(TEST_NOW), 12 * HOUR_S);
    struct escalation nap = {.quiet_from_s = 12 * HOUR_S, .quiet_until_s = 14 * HOUR_S};
    CHECK_INT(escalation_after_quiet(&nap, noon - 1), noon - 1);
    CHECK_INT(escalation_after_quiet(&nap, noon), noon + 2 * (instant)HOUR_S);
    CHECK_INT(escalation_after_quiet(&(struct escalation){.id = ""}, noon), noon);
}

static void test_the_course_of_a_request(void)
{
    struct stage stage;
    char ticket[TICKET_SIZE];
    start(&stage, ",'lang':'en','texts':['passed']");
    stage_file(&stage, "flood", "usual", "", ticket);
    stage_sync(&stage);
    work(&stage.world, &stage.liu, OP_TAKE, ticket, "");
    work_to(&stage.world, &stage.liu, OP_TRANSFER, ticket, MARKER, "head", 0);
    stage_pass(&stage, 2 * MINUTE_S);
    CHECK_SENT(&stage, "hook request.filed, hook request.passed, robot bundle, text " HEAD_MOBILE);
    CHECK(stage_has_said(&stage, "Boss: Passed on") && !stage_has_said(&stage, "New"));

    work(&stage.world, &stage.head, OP_TAKE, ticket, "");
    work_to(&stage.world, &stage.head, OP_HAND_OVER, "", "", "liu", 0);
    stage_pass(&stage, 2 * MINUTE_S);
    CHECK_SENT(&stage, "hook request.passed, robot bundle, text " LIU_MOBILE);

    stage_leap(&stage, 0, 14);
    CHECK_SENT(&stage, "");
    stage_leap(&stage, 0, 15);
    stage_pass(&stage, 20 * MINUTE_S);
    CHECK_SENT(&stage, "hook request.due_soon, robot bundle");
    CHECK(stage_has_said(&stage, "Liu: Due soon"));
    stage_leap(&stage, 0, 18);
    stage_pass(&stage, 20 * MINUTE_S);
    CHECK_SENT(&stage, "hook request.overdue, robot bundle");
    CHECK(stage_has_said(&stage, "Boss, Liu: Overdue"));

    work(&stage.world, &stage.liu, OP_DONE, ticket, MARKER);
    world_do(stage.world.hub.store, &stage.world.hub.env, OP_RATE, ticket,
             ",\"rating\":2,\"note\":\"" MARKER "\"", PROOF_GENUINE);
    stage_pass(&stage, 3 * MINUTE_S);
    CHECK_SENT(&stage, "hook request.bad_rating, hook request.done, robot bundle");
    CHECK(stage_has_said(&stage, "Boss, Liu: Rated poorly"));
    stage_stop(&stage);
}

static void test_a_concern_that_nobody_answers(void)
{
    struct stage stage;
    char ticket[TICKET_SIZE];
    start(&stage, ",'lang':'en'");
    stage_file(&stage, "voice", "usual", "", ticket);
    stage_sync(&stage);
    stage_pass(&stage, 2 * MINUTE_S);
    CHECK_SENT(&stage, "hook request.filed, robot bundle");
    stage_clear(&stage);
    stage_leap(&stage, 0, 11);
    stage_pass(&stage, 20 * MINUTE_S);
    CHECK(strstr(stage_take_routes(&stage), "hook request.overdue") != nullptr);
    CHECK(stage_has_said(&stage, "Overdue") && stage_has_said(&stage, "11:00"));

    /* Once the request is taken, the time limit for settling it applies. */
    work(&stage.world, &stage.liu, OP_TAKE, ticket, "");
    stage_leap(&stage, 0, 15);
    stage_pass(&stage, 20 * MINUTE_S);
    CHECK_SENT(&stage, "hook request.due_soon, robot bundle");
    stage_stop(&stage);
}

static void set_printer(struct stage *stage, const char *state)
{
    struct vitals vitals = {.disk_free = INT64_MAX};
    str_copy(vitals.printer, sizeof vitals.printer, state);
    CHECK_INT(vitals_keep(stage->world.hub.store, "demo-1", &vitals), OK);
}

static void test_a_kiosk_in_trouble(void)
{
    struct stage stage;
    start(&stage, ",'lang':'en'");
    set_printer(&stage, "out");
    stage_pass(&stage, 15 * MINUTE_S);
    CHECK_SENT(&stage, "hook kiosk.trouble, robot bundle");
    CHECK(stage_has_said(
        &stage, "\"kiosk\":\"demo-1\",\"kiosk_name\":\"Kiosk 1\",\"trouble\":\"paper_out\""));
    CHECK(stage_has_said(&stage, "Boss: ") && stage_has_said(&stage, "out of paper"));

    /* A fault that comes and goes is not reported again. */
    set_printer(&stage, "ready");
    stage_pass(&stage, 5 * MINUTE_S);
    set_printer(&stage, "out");
    stage_pass(&stage, 5 * MINUTE_S);
    CHECK_SENT(&stage, "");
    stage_pass(&stage, 30 * MINUTE_S);
    CHECK_SENT(&stage, "hook kiosk.trouble, robot bundle");
    CHECK(stage_has_said(&stage, "\"trouble\":\"silent\""));
    stage_stop(&stage);
}

/* The member's weekly duty is on Thursdays. Day 2, the first Thursday, is a holiday, so a message
 * on that day must not name the member. */
static void test_nobody_is_named_for_a_weekly_duty_on_a_holiday(void)
{
    for (int day = 2; day <= 9; day += 7) {
        struct stage stage;
        start(&stage, ",'lang':'en'");
        stage_leap(&stage, day, 13);
        stage_sync(&stage);
        set_printer(&stage, "out");
        stage_pass(&stage, 15 * MINUTE_S);
        CHECK_SENT(&stage, "hook kiosk.trouble, robot bundle");
        CHECK(stage_has_said(&stage, "Boss: ") == (day == 2));
        stage_stop(&stage);
    }
}

/* Takes a request through everything that causes a message, with MARKER in every note. */
static void play_everything(struct stage *stage, const char *kind, const char *spot,
                            char ticket[TICKET_SIZE])
{
    struct world *world = &stage->world;
    stage_file(stage, kind, "now", spot, ticket);
    stage_sync(stage);
    stage_pass(stage, 40 * MINUTE_S);
    work(world, &stage->liu, OP_TAKE, ticket, MARKER);
    work_to(world, &stage->liu, OP_DELAY, ticket, MARKER, "", world->clock.wall + HOUR_S);
    work_to(world, &stage->head, OP_TRANSFER, ticket, MARKER, "liu", 0);
    stage_pass(stage, 3 * MINUTE_S);
    work_to(world, &stage->head, OP_TRANSFER, ticket, MARKER, MARKER, 0);
    stage_pass(stage, 3 * MINUTE_S);
    work(world, &stage->head, OP_TAKE, ticket, MARKER);
    work(world, &stage->head, OP_DONE, ticket, MARKER);
    world_do(world->hub.store, &world->hub.env, OP_RATE, ticket,
             ",\"rating\":1,\"note\":\"" MARKER "\"", PROOF_GENUINE);
    stage_pass(stage, 3 * MINUTE_S);
    world_do(world->hub.store, &world->hub.env, OP_REOPEN, ticket, ",\"note\":\"" MARKER "\"",
             PROOF_GENUINE);
    stage_pass(stage, MINUTE_S);
    world_do(world->hub.store, &world->hub.env, OP_WITHDRAW, ticket, ",\"note\":\"" MARKER "\"",
             PROOF_GENUINE);
    stage_pass(stage, 3 * MINUTE_S);
}

#define EVERY_TEXT ",'lang':'en','texts':['filed','passed','due_soon','overdue','bad_rating']"

/* stage_stop checks that no message contains MARKER. */
static void test_nothing_personal_leaves(void)
{
    static const char *const types[] = {"raised", "escalated", "taken",   "closed",    "filed",
                                        "passed", "due_soon",  "overdue", "bad_rating"};
    struct stage stage;
    char ticket[TICKET_SIZE], route[64];
    start(&stage, EVERY_TEXT);
    play_everything(&stage, "flood", "road/" MARKER "/" MARKER "/north", ticket);
    const char *routes = stage_take_routes(&stage);
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        snprintf(route, sizeof route, "hook request.%s", types[i]);
        CHECK_STR(strstr(routes, route) != nullptr ? route : "", route);
    }
    CHECK(strstr(routes, "robot bundle") != nullptr && strstr(routes, "call ") != nullptr);
    CHECK(has_said_number(&stage, ticket) && !stage_has_said(&stage, "<@"));
    stage_stop(&stage);
}

static void test_a_withdrawal_is_an_event(void)
{
    struct stage stage;
    char ticket[TICKET_SIZE];
    start(&stage, "");
    stage_file(&stage, "flood", "usual", "", ticket);
    stage_sync(&stage);
    CHECK_SENT(&stage, "hook request.filed");
    stage_clear(&stage);
    world_do(stage.world.hub.store, &stage.world.hub.env, OP_WITHDRAW, ticket, "", PROOF_GENUINE);
    stage_pass(&stage, 5 * MINUTE_S);
    CHECK_SENT(&stage, "hook request.withdrawn");
    CHECK(has_said_number(&stage, ticket));
    stage_stop(&stage);
}

static void test_a_confidential_request_shows_only_its_neutral_title(void)
{
    static const char *const never[] = {"talk",     "North", "Elms",    "Deep",
                                        "Liu",      "liu",   "Boss",    "due",
                                        "aised at", "Rated", "Overdue", "withdrawn"};
    struct stage stage;
    char ticket[TICKET_SIZE];
    start(&stage, EVERY_TEXT);
    stage_set_phone(&stage, "head", "");
    stage_set_phone(&stage, "liu", "");
    stage_pass(&stage, 10);
    play_everything(&stage, "talk", "estate/e/77", ticket);
    const char *routes = stage_take_routes(&stage);
    CHECK(strstr(routes, "hook request.changed") != nullptr &&
          strstr(routes, "robot bundle") != nullptr);
    CHECK(strstr(routes, "bad_rating") == nullptr && strstr(routes, "overdue") == nullptr);
    CHECK(stage_has_said(&stage, "Please look · Appointment\n"));
    CHECK(stage_has_said(&stage, "{\"station\":\"demo\",\"confidential\":true,"
                                 "\"title\":{\"zh\":\"Appointment\",\"en\":\"Appointment\"}}\n"));
    CHECK(!has_said_number(&stage, ticket));
    for (size_t i = 0; i < sizeof never / sizeof never[0]; i++) {
        CHECK_STR(stage_has_said(&stage, never[i]) ? never[i] : "", "");
    }
    stage_stop(&stage);
}

static bool start_page_warns(struct stage *stage)
{
    SCOPED_BUF out = {};
    struct ledger_asker asker = {stage->world.hub.store, &stage->world.hub.keys,
                                 &stage->head.member, stage->world.clock.wall, LANG_EN};
    ledger_put_reminders(&asker, "demo", &out);
    return strstr(out.data, "names the account liu") != nullptr;
}

static void test_the_manager_learns_of_a_duty_whose_member_has_left(void)
{
    struct stage stage;
    stage_start(&stage, nullptr);
    stage_add_channel(&stage, "phones", MESSAGING_ALIYUN, "demo");
    CHECK(!start_page_warns(&stage));
    hire_end(&stage.world, "liu");
    CHECK(start_page_warns(&stage));
    stage_stop(&stage);
}

int main(void)
{
    test_news_is_bundled();
    test_a_corrected_grid_is_told_once();
    test_added_words_are_told_once();
    test_a_withdrawal_is_an_event();
    test_a_long_bundle_fits_a_robot();
    test_a_promise_that_ends_at_night();
    test_quiet_hours();
    test_the_course_of_a_request();
    test_a_concern_that_nobody_answers();
    test_a_kiosk_in_trouble();
    test_nobody_is_named_for_a_weekly_duty_on_a_holiday();
    test_nothing_personal_leaves();
    test_a_confidential_request_shows_only_its_neutral_title();
    test_the_manager_learns_of_a_duty_whose_member_has_left();
    return check_done();
}
