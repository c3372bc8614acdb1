/* Tests passing requests to outside partners as jobs: the routing rules, the messages that partners
 * get, and jobs that come back to staff. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/store/internal.h"
#include "features/consent/form.h"
#include "features/escalation/party.h"
#include "features/escalation/stage.h"
#include "features/jobs/job_sql.h"
#include "features/jobs/route.h"
#include "support/check.h"

#define CHECK_SENT(stage, routes) CHECK_STR(stage_take_routes(stage), routes)
#define PLUMBER_MOBILE "13800000009"
#define LIFTS_LANDLINE "01065520000"

static const char partners[] =
    ",['estate','f',{'id':'f','station':'demo','grid':'g1','name':'Firs',"
    "'buildings':[{'first':1,'last':1,'units':1,'floors':1,'rooms':1}]}],"
    "['request','leak',{'id':'leak','station':'demo','name':'Leak','contact':{'phone':'optional'},"
    "'urgencies':[{'id':'now','name':'N','within':{'unit':'minutes','n':30}},"
    "{'id':'usual','name':'U','within':{'unit':'hours','n':72}}],"
    "'fields':[{'id':'door','kind':'place','place':'door','label':'D','class':'personal'}]}],"
    "['request','damp',{'id':'damp','station':'demo','name':'Damp',"
    "'urgencies':[{'id':'usual','name':'U','within':{'unit':'hours','n':72}}]}],"
    "['partner','plumber',{'id':'plumber','station':'demo','icon':'wrench','name':'Plumber',"
    "'phone':'" PLUMBER_MOBILE
    "','routes':[{'request':'leak'},{'request':'talk','straight':true}]}],"
    "['partner','firm',{'id':'firm','station':'demo','icon':'wrench','name':'Firm','routes':["
    "{'request':'leak','estates':['e'],'straight':true,'member':'gone','answer_minutes':30}]}],"
    "['partner','lifts',{'id':'lifts','station':'demo','icon':'wrench','name':'Lifts',"
    "'phone':'010-65520000'}]";

static struct store *hub(struct stage *stage)
{
    return stage->world.hub.store;
}

static enum verdict_code add_robot(struct stage *stage, const char *id, const char *party,
                                   enum messaging_kind kind)
{
    struct verdict verdict;
    struct channel_setup setup = {.id = id,
                                  .station = "demo",
                                  .party = party,
                                  .account = {.kind = kind, .url = "http://127.0.0.1/x"}};
    CHECK_INT(channel_add(hub(stage), &setup, &verdict), OK);
    return verdict.code;
}

static void start(struct stage *stage)
{
    stage_start_with(stage, ",'lang':'en'", partners);
    stage_add_channel(stage, "staff", MESSAGING_FEISHU, "demo");
    CHECK_INT(add_robot(stage, "firm", "firm", MESSAGING_WECOM), VERDICT_ACCEPTED);
    CHECK_INT(store_setting_set(hub(stage), "public_url", "HTTPS://HUB.EXAMPLE"), OK);
    CHECK_INT(store_setting_set(hub(stage), "phones", "on"), OK);
}

static void add_provider(struct stage *stage)
{
    static const struct channel_template templates[] = {{MESSAGING_TEXT, "party_job", "1"},
                                                        {MESSAGING_CALL, "party_job_call", "2"},
                                                        {MESSAGING_TEXT, "party_off", "3"}};
    struct verdict verdict;
    struct channel_setup setup = {
        .id = "phones",
        .account = {.kind = MESSAGING_ALIYUN, .url = "http://127.0.0.1/x"},
        .templates = templates,
        .templates_len = 3};
    CHECK_INT(channel_add(hub(stage), &setup, &verdict), OK);
}

/* Files a request about a leak at the kiosk, without syncing. The housing estate is named only in
 * the op's encrypted personal data. */
static void file_leak(struct stage *stage, const char *estate, const char *urgency,
                      char ticket[TICKET_SIZE])
{
    struct intent_answer answer;
    struct op_maker maker = maker_of(&stage->world.kiosks[0]);
    SCOPED_FREE struct intent *intent = xalloc(sizeof *intent);
    intent->kind = OP_FILE;
    str_copy(intent->file.request, sizeof intent->file.request, "leak");
    str_copy(intent->file.grid, sizeof intent->file.grid, "g1");
    str_copy(intent->file.urgency, sizeof intent->file.urgency, urgency);
    str_copy(intent->file.fields, sizeof intent->file.fields, "{}");
    (void)snprintf(intent->person.json, sizeof intent->person.json,
                   "{\"name\":\"" MARKER
                   "\",\"fields\":{\"door\":{\"estate\":\"%s\",\"room\":\"" MARKER "\"}}}",
                   estate);
    intent->person.erase_days = 30;
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    str_copy(ticket, TICKET_SIZE, answer.ticket);
}

/* Submits an op on the ticket's job, which is the work passed to an outside party. If `body.by` is
 * not set, that party makes the op. */
static void step(struct stage *stage, enum op_kind kind, struct job_body body)
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF text = {};
    struct job job;
    struct verdict verdict;
    struct apply_context context = {.arrived_at = ++stage->world.clock.wall, .by_staff = true};
    body.job = job_find_current(hub(stage), body.ticket, &arena, &job) ? job.id : nullptr;
    job_put_body(hub(stage), &body, &text);
    CHECK_INT(store_submit(hub(stage), kind, text.data, nullptr, &context, nullptr, &verdict), OK);
    CHECK_STR(reason_word(verdict.reason), reason_word(REASON_NONE));
}

static const char *describe(struct stage *stage, const char *ticket)
{
    static char text[100];
    struct query *row =
        db_query(hub(stage)->db,
                 "SELECT state || ',' || owner || ',' || party_name FROM request WHERE ticket = ?1",
                 "s", ticket);
    str_copy(text, sizeof text, query_next(row) ? query_text(row, 0) : "");
    query_end(row);
    return text;
}

static void leap(struct stage *stage, int seconds)
{
    stage->world.clock.wall += seconds;
    stage->world.clock.mono_ms += 1000L * seconds;
    stage_pass(stage, 3 * MINUTE_S);
}

/* Files a leak in the estate Firs, passes it to a party, and sends all the resulting messages. */
static void pass_leak(struct stage *stage, const char *party, const char *urgency,
                      char ticket[TICKET_SIZE])
{
    file_leak(stage, "f", urgency, ticket);
    world_settle(&stage->world);
    step(stage, OP_JOB_PASS,
         (struct job_body){ticket, .by = "liu", .party = party, .words = MARKER});
    stage_pass(stage, 3 * MINUTE_S);
}

/* ---- routes ---- */

static const char *suggest(struct stage *stage, const char *ticket, bool has_keys,
                           struct arena *arena)
{
    struct route_match *matches = nullptr;
    const char *names = "";
    size_t n = route_suggest(hub(stage), has_keys ? &stage->world.hub.keys : nullptr, ticket, arena,
                             &matches);
    for (size_t i = 0; i < n; i++) {
        names = arena_printf(arena, "%s%s ", names, matches[i].partner->id);
    }
    return names;
}

static void test_routes_suggest_and_are_asked_about(struct stage *stage)
{
    SCOPED_ARENA arena = {};
    char elms[TICKET_SIZE], firs[TICKET_SIZE], talk[TICKET_SIZE];
    file_leak(stage, "e", "usual", elms);
    file_leak(stage, "f", "usual", firs);
    stage_file(stage, "talk", "usual", "", talk);
    stage_sync(stage);
    CHECK_STR(suggest(stage, elms, true, &arena), "firm plumber ");
    CHECK_STR(suggest(stage, elms, false, &arena), "plumber ");
    CHECK_STR(suggest(stage, firs, true, &arena), "plumber ");
    CHECK_STR(suggest(stage, talk, true, &arena), "");
    CHECK_STR(describe(stage, firs), "filed,,");
    CHECK_STR(describe(stage, talk), "filed,,");

    struct store *kiosk = stage->world.kiosks[0].store;
    const struct catalogue *catalogue = store_catalogue(kiosk);
    struct outsiders here = outsiders_read(kiosk, "demo", &arena),
                     next = outsiders_read(kiosk, "next", &arena);
    const struct request_kind *leak = catalogue_find_request(catalogue, "leak");
    struct outside_readers readers = consent_list_readers(catalogue, &here, leak);
    CHECK_INT(readers.n, 2);
    CHECK(outside_readers_find(&readers, JOB_READER "firm") != nullptr);
    CHECK_INT(consent_list_readers(catalogue, &next, leak).n, 0);
    CHECK_INT(consent_list_readers(catalogue, &here, catalogue_find_request(catalogue, "talk")).n,
              0);
    CHECK_INT(consent_list_readers(catalogue, &here, catalogue_find_request(catalogue, "flood")).n,
              0);
}

static void test_a_request_from_an_offline_kiosk_goes_straight(struct stage *stage)
{
    char ticket[TICKET_SIZE], taken[TICKET_SIZE], number[NUMBER_SHOWN_SIZE];
    struct verdict there;
    file_leak(stage, "e", "usual", ticket);
    file_leak(stage, "e", "usual", taken);
    (void)work_there(&stage->world, &stage->head, OP_TAKE, taken, "", &there);
    leap(stage, 20 * MINUTE_S);
    stage_sync(stage);
    CHECK_STR(describe(stage, ticket), "taken,liu,Firm");
    CHECK_STR(describe(stage, taken), "taken,head,");
    CHECK_SENT(stage, "firm job.new");
    number_show(ticket, number);
    CHECK(stage_has_said(stage, "Leak · Elms") &&
          stage_has_said(stage, "\nhttps://hub.example/J/"));
    CHECK(!stage_has_said(stage, number));
    stage_pass(stage, 3 * MINUTE_S);
    CHECK_SENT(stage, "staff bundle");
    CHECK(stage_has_said(stage, "Liu: ") && stage_has_said(stage, "Sent straight to Firm"));
    leap(stage, 30 * MINUTE_S);
    CHECK(stage_has_said(stage, "Firm has not accepted"));
    CHECK(world_holds(&stage->world));
}

static void test_without_a_member_it_stays_with_staff(struct stage *stage)
{
    char first[TICKET_SIZE], second[TICKET_SIZE];
    hire_end(&stage->world, "liu");
    file_leak(stage, "e", "usual", first);
    stage_sync(stage);
    CHECK_STR(describe(stage, first), "taken,head,Firm");
    hire_end(&stage->world, "head");
    file_leak(stage, "e", "usual", second);
    stage_sync(stage);
    CHECK_STR(describe(stage, second), "filed,,");
}

static void test_an_emergency_reaches_both(struct stage *stage)
{
    char ticket[TICKET_SIZE];
    file_leak(stage, "e", "now", ticket);
    stage_sync(stage);
    CHECK_SENT(stage, "firm job.new, staff request.raised");
    step(stage, OP_JOB_ACCEPT, (struct job_body){.ticket = ticket});
    stage_pass(stage, 10 * MINUTE_S);
    const char *routes = stage_take_routes(stage);
    CHECK(strstr(routes, "staff request.escalated") != nullptr &&
          strstr(routes, "firm") == nullptr);
    work(&stage->world, &stage->liu, OP_TAKE, ticket, "");
    CHECK_STR(describe(stage, ticket), "taken,liu,Firm");
}

/* ---- the party's messages ---- */

static void test_a_robot_gets_only_its_own_jobs(struct stage *stage)
{
    char ticket[TICKET_SIZE], alarm[ALARM_ID_SIZE];
    CHECK_INT(add_robot(stage, "lifts", "lifts", MESSAGING_WECOM), VERDICT_ACCEPTED);
    CHECK_INT(add_robot(stage, "firm", nullptr, MESSAGING_FEISHU), VERDICT_ACCEPTED);
    CHECK_INT(add_robot(stage, "firm", "lifts", MESSAGING_FEISHU), VERDICT_REFUSED);
    CHECK_INT(add_robot(stage, "firm", nullptr, MESSAGING_WEBHOOK), VERDICT_REFUSED);
    CHECK_INT(add_robot(stage, "staff", "firm", MESSAGING_FEISHU), VERDICT_REFUSED);
    CHECK_INT(add_robot(stage, "other", "nobody", MESSAGING_FEISHU), VERDICT_REFUSED);
    pass_leak(stage, "firm", "usual", ticket);
    CHECK_SENT(stage, "firm job.new");
    stage_clear(stage);
    CHECK_INT(store_setting_set(hub(stage), "phones", "off"), OK);
    step(stage, OP_JOB_REMIND, (struct job_body){ticket, .by = "liu"});
    stage_pass(stage, MINUTE_S);
    CHECK_SENT(stage, "firm job.remind");
    /* With the phone pages off, the message has no link, because it could not be opened. */
    CHECK(!stage_has_said(stage, "/J/"));
    CHECK_INT(store_setting_set(hub(stage), "phones", "on"), OK);
    step(stage, OP_JOB_PASS, (struct job_body){ticket, .by = "liu", .party = "lifts"});
    stage_sync(stage);
    CHECK_SENT(stage, "firm job.recalled, lifts job.new");
    stage_clear(stage);
    work(&stage->world, &stage->liu, OP_REFUSE, ticket, MARKER);
    stage_sync(stage);
    CHECK_SENT(stage, "lifts job.ended");
    CHECK(!stage_has_said(stage, "/J/"));
    stage_make(stage, nullptr, OP_SOS, "{}", alarm);
    stage_sync(stage);
    CHECK_SENT(stage, "staff alarm.raised");
    CHECK(world_holds(&stage->world));
}

static void test_a_post_names_the_estate_after_a_change_of_kind(struct stage *stage)
{
    char ticket[TICKET_SIZE], body[200];
    struct verdict verdict;
    file_leak(stage, "f", "usual", ticket);
    world_settle(&stage->world);
    struct apply_context context = {.arrived_at = ++stage->world.clock.wall, .by_staff = true};
    (void)snprintf(body, sizeof body,
                   "{\"ticket\":\"%s\",\"by\":\"head\",\"request\":\"damp\",\"urgency\":\"usual\"}",
                   ticket);
    CHECK_INT(store_submit(hub(stage), OP_RECLASSIFY, body, nullptr, &context, nullptr, &verdict),
              OK);
    CHECK_STR(reason_word(verdict.reason), reason_word(REASON_NONE));
    step(stage, OP_JOB_PASS, (struct job_body){ticket, .by = "liu", .party = "firm"});
    stage_pass(stage, MINUTE_S);
    CHECK(strstr(stage_take_routes(stage), "firm job.new") != nullptr);
    CHECK(stage_has_said(stage, "Damp · Firs"));
}

static void test_a_job_that_was_never_sent_is_not_called_off(struct stage *stage)
{
    char ticket[TICKET_SIZE];
    stage->failing = "firm";
    stage->is_unreachable = true;
    pass_leak(stage, "firm", "usual", ticket);
    CHECK(str_starts(stage_take_routes(stage), "firm job.new"));
    stage->failing = nullptr;
    step(stage, OP_JOB_RECALL, (struct job_body){ticket, .by = "liu"});
    leap(stage, HOUR_S);
    CHECK_SENT(stage, "");
}

static void test_a_failed_message_comes_back_at_once(struct stage *stage)
{
    char ticket[TICKET_SIZE];
    stage->failing = "firm";
    pass_leak(stage, "firm", "usual", ticket);
    stage_pass(stage, 3 * MINUTE_S);
    CHECK(stage_has_said(stage, "Firm has not accepted (no message has reached them"));
}

static void test_phones_are_used_by_day_and_without_a_robot(struct stage *stage)
{
    char ticket[TICKET_SIZE];
    add_provider(stage);
    stage_leap(stage, 0, 22);
    pass_leak(stage, "plumber", "usual", ticket);
    CHECK_SENT(stage, "");
    stage_leap(stage, 1, 8);
    CHECK(strstr(stage_take_routes(stage), "text " PLUMBER_MOBILE) != nullptr);
    CHECK(stage_has_said(stage, "what=Leak Firs") && !stage_has_said(stage, "/J/"));
    stage_pass(stage, 3 * MINUTE_S);
    stage_clear(stage);
    step(stage, OP_JOB_PASS, (struct job_body){ticket, .by = "liu", .party = "lifts"});
    stage_sync(stage);
    CHECK_SENT(stage, "call " LIFTS_LANDLINE ", text " PLUMBER_MOBILE);
    CHECK_INT(add_robot(stage, "plumber", "plumber", MESSAGING_WECOM), VERDICT_ACCEPTED);
    stage_pass(stage, 3 * MINUTE_S);
    stage_clear(stage);
    pass_leak(stage, "plumber", "usual", ticket);
    CHECK_SENT(stage, "plumber job.new");
    stage->failing = "plumber";
    pass_leak(stage, "plumber", "usual", ticket);
    CHECK(strstr(stage_take_routes(stage), "text " PLUMBER_MOBILE) != nullptr);
}

/* ---- coming back ---- */

static void expect_news(struct stage *stage, int after_s, const char *words)
{
    stage_clear(stage);
    leap(stage, after_s);
    CHECK_STR(stage_has_said(stage, words) ? words : stage->words.data, words);
}

static void test_each_cause_reaches_the_member(struct stage *stage)
{
    char ticket[TICKET_SIZE];
    pass_leak(stage, "firm", "usual", ticket);
    step(stage, OP_JOB_DECLINE, (struct job_body){ticket, .note = MARKER});
    expect_news(stage, 0, "Liu: Firm has declined");
    step(stage, OP_JOB_PASS, (struct job_body){ticket, .by = "liu", .party = "firm"});
    step(stage, OP_JOB_ACCEPT,
         (struct job_body){ticket, .until = stage->world.clock.wall + HOUR_S});
    stage_clear(stage);
    leap(stage, 30 * MINUTE_S);
    CHECK_SENT(stage, "");
    expect_news(stage, 30 * MINUTE_S, "Liu: Firm has not reported it finished in time");
    step(stage, OP_JOB_FINISH, (struct job_body){ticket, .note = MARKER});
    expect_news(stage, 0, "Liu: Firm says it is finished");
    expect_news(stage, DAY_S, "Liu: Firm says it is finished");
    stage_sync(stage);
    work(&stage->world, &stage->liu, OP_REDO, ticket, MARKER);
    expect_news(stage, 0, "Firm has not fixed it");
    CHECK_SENT(stage, "firm job.again, staff bundle");
    step(stage, OP_JOB_PASS, (struct job_body){ticket, .by = "liu", .desk = MARKER});
    expect_news(stage, 5 * HOUR_S, "The outside office has not accepted");
    step(stage, OP_JOB_RECALL, (struct job_body){ticket, .by = "liu"});
    stage_clear(stage);
    leap(stage, DAY_S);
    CHECK(!stage_has_said(stage, "accepted"));
}

static void test_reminders_go_on_after_a_wrong_clock(struct stage *stage)
{
    char ticket[TICKET_SIZE];
    pass_leak(stage, "firm", "usual", ticket);
    step(stage, OP_JOB_ACCEPT,
         (struct job_body){ticket, .until = stage->world.clock.wall + HOUR_S});
    leap(stage, 0);
    instant right = stage->world.clock.wall;
    leap(stage, 365 * DAY_S);
    stage->world.clock.wall = right;
    stage_clear(stage);
    leap(stage, 0);
    CHECK(!stage_has_said(stage, "not reported it finished"));
    expect_news(stage, HOUR_S, "Liu: Firm has not reported it finished in time");
    expect_news(stage, DAY_S, "Liu: Firm has not reported it finished in time");
}

static void step_ahead(struct stage *stage, enum op_kind kind, struct job_body body, int ahead_s)
{
    instant right = stage->world.clock.wall;
    leap(stage, ahead_s);
    step(stage, kind, body);
    leap(stage, 0);
    stage->world.clock.wall = right;
}

static void test_a_step_under_a_wrong_clock_keeps_nobody_waiting(struct stage *stage)
{
    char ticket[TICKET_SIZE];
    pass_leak(stage, "firm", "usual", ticket);
    step(stage, OP_JOB_ACCEPT,
         (struct job_body){ticket, .until = stage->world.clock.wall + HOUR_S});
    step_ahead(stage, OP_JOB_REMIND, (struct job_body){ticket, .by = "liu"}, 365 * DAY_S);
    expect_news(stage, HOUR_S, "Liu: Firm has not reported it finished in time");
    step_ahead(stage, OP_JOB_DECLINE, (struct job_body){ticket, .note = MARKER}, 2 * DAY_S);
    /* The daily reminders continue past the wrong future time that the party's op is dated with. */
    for (int day = 0; day < 4; day++) {
        expect_news(stage, day > 0 ? DAY_S : 0, "Firm has declined");
        CHECK_INT(db_int(hub(stage)->db, 0,
                         "SELECT count(*) FROM request r WHERE " JOB_IS_BACK("?1"), "i",
                         stage->world.clock.wall),
                  1);
    }
}

static void test_an_urgent_job_climbs_the_ladder_again(struct stage *stage)
{
    char ticket[TICKET_SIZE];
    stage_add_channel(stage, "phones", MESSAGING_ALIYUN, "demo");
    stage_set_phone(stage, "liu", LIU_MOBILE);
    stage_leap(stage, 1, 23);
    pass_leak(stage, "firm", "now", ticket);
    stage_clear(stage);
    stage_pass(stage, 13 * MINUTE_S);
    const char *routes = stage_take_routes(stage);
    CHECK(strstr(routes, "call " LIU_MOBILE) != nullptr &&
          strstr(routes, "staff request.raised") != nullptr);
    CHECK(stage_has_said(stage, "Firm has not accepted\n") &&
          stage_has_said(stage, "take it back"));
    step(stage, OP_JOB_REMIND, (struct job_body){ticket, .by = "liu"});
    stage_pass(stage, MINUTE_S);
    stage_clear(stage);
    stage_pass(stage, 10 * MINUTE_S);
    CHECK_SENT(stage, "");
    stage_pass(stage, 6 * MINUTE_S);
    CHECK(strstr(stage_take_routes(stage), "staff request.raised") != nullptr);
}

static void test_the_group_hears_who_has_an_urgent_job(struct stage *stage)
{
    char ticket[TICKET_SIZE];
    pass_leak(stage, "firm", "now", ticket);
    step(stage, OP_JOB_ACCEPT, (struct job_body){.ticket = ticket});
    expect_news(stage, HOUR_S, "Firm has not reported it finished in time\n");
    expect_news(stage, HOUR_S, "To follow up");
    CHECK(!stage_has_said(stage, "not taken"));
    expect_news(stage, 2 * DAY_S, "Firm has not reported it finished in time\n");
    CHECK(strstr(stage_take_routes(stage), "staff request.reminder") != nullptr);
    step(stage, OP_JOB_FINISH, (struct job_body){ticket, .note = MARKER});
    expect_news(stage, 0, "\nFirm says it is finished");
}

static void test_no_answer_is_asked_for_in_the_night(struct stage *stage)
{
    char ticket[TICKET_SIZE];
    stage_leap(stage, 1, 10);
    pass_leak(stage, "firm", "usual", ticket);
    CHECK(stage_has_said(stage, "accept or decline by"));
    stage_leap(stage, 1, 23);
    stage_clear(stage);
    pass_leak(stage, "firm", "usual", ticket);
    CHECK(stage_has_said(stage, "accept or decline soon"));
    stage_clear(stage);
    pass_leak(stage, "firm", "now", ticket);
    CHECK(stage_has_said(stage, "accept or decline by"));
}

static void test_confirmed_work_is_reported_as_done_once(struct stage *stage)
{
    char ticket[TICKET_SIZE];
    stage_add_channel(stage, "hook", MESSAGING_WEBHOOK, "demo");
    pass_leak(stage, "firm", "usual", ticket);
    step(stage, OP_JOB_ACCEPT,
         (struct job_body){ticket, .until = stage->world.clock.wall + HOUR_S});
    step(stage, OP_JOB_FINISH, (struct job_body){ticket, .note = MARKER});
    leap(stage, 10 * MINUTE_S);
    CHECK(strstr(stage_take_routes(stage), "request.done") == nullptr);
    for (int i = 0; i < 2; i++) {
        struct verdict verdict =
            world_do(hub(stage), &stage->world.hub.env, i == 0 ? OP_CONFIRM : OP_RATE, ticket,
                     i == 0 ? "" : ",\"rating\":5", PROOF_GENUINE);
        CHECK_INT(verdict.code, VERDICT_ACCEPTED);
        leap(stage, 10 * MINUTE_S);
        CHECK_INT(strstr(stage_take_routes(stage), "hook request.done") != nullptr, i == 0);
    }
}

/* ---- changes and endings ---- */

/* Makes an op that changes the request, and returns whether staff must still tell the outside party
 * that has its job. */
static bool change(struct stage *stage, enum op_kind kind, const char *ticket, const char *more)
{
    SCOPED_ARENA arena = {};
    struct job job;
    stage_clear(stage);
    CHECK_INT(world_do(hub(stage), &stage->world.hub.env, kind, ticket,
                       arena_printf(&arena, ",\"by\":\"liu\",%s", more), PROOF_GENUINE)
                  .reason,
              REASON_NONE);
    stage_pass(stage, MINUTE_S);
    return job_find_current(hub(stage), ticket, &arena, &job) && job.untold_op != 0;
}

static void test_each_change_reaches_the_party_or_staff(struct stage *stage)
{
    char ticket[TICKET_SIZE], visit[200];
    long long from = instant_of_day(day_of_instant(stage->world.clock.wall) + 1, 14 * HOUR_S);
    (void)snprintf(visit, sizeof visit,
                   "\"number\":%lld,\"until\":%lld,\"word\":\"apple moon\",\"note\":\"N\"", from,
                   from + HOUR_S);
    pass_leak(stage, "firm", "usual", ticket);
    step(stage, OP_JOB_ACCEPT, (struct job_body){.ticket = ticket});
    CHECK(!change(stage, OP_AGREE, ticket, visit));
    CHECK_SENT(stage, "firm job.changed");
    CHECK(stage_has_said(stage, "15:00") && stage_has_said(stage, "/J/") &&
          !stage_has_said(stage, "apple"));
    CHECK(!change(stage, OP_DELAY, ticket, visit));
    CHECK(stage_has_said(stage, "no longer applies"));
    CHECK(!change(stage, OP_RECLASSIFY, ticket, "\"request\":\"damp\",\"urgency\":\"usual\""));
    CHECK_SENT(stage, "firm job.changed");
    CHECK(stage_has_said(stage, "Damp") && stage_has_said(stage, "14:00"));
    CHECK(!change(stage, OP_REPLY, ticket, "\"note\":\"N\""));
    CHECK_SENT(stage, "");
    stage->failing = "firm";
    CHECK(change(stage, OP_AGREE, ticket, visit));
    CHECK(world_holds(&stage->world));
}

static void test_an_ending_says_whether_it_was_done(struct stage *stage)
{
    char ticket[TICKET_SIZE];
    add_provider(stage);
    pass_leak(stage, "firm", "usual", ticket);
    (void)change(stage, OP_DONE, ticket, "\"note\":\"N\"");
    CHECK(stage_has_said(stage, "has been done"));
    pass_leak(stage, "firm", "usual", ticket);
    (void)change(stage, OP_REFUSE, ticket, "\"note\":\"N\"");
    CHECK(stage_has_said(stage, "was cancelled"));
    pass_leak(stage, "plumber", "usual", ticket);
    step(stage, OP_JOB_ACCEPT, (struct job_body){.ticket = ticket});
    (void)change(stage, OP_DONE, ticket, "\"note\":\"N\"");
    CHECK_SENT(stage, "text " PLUMBER_MOBILE);
}

static void test_a_party_hears_that_its_work_was_reopened(struct stage *stage)
{
    char ticket[TICKET_SIZE];
    pass_leak(stage, "firm", "usual", ticket);
    step(stage, OP_JOB_ACCEPT, (struct job_body){.ticket = ticket});
    step(stage, OP_JOB_FINISH, (struct job_body){.ticket = ticket});
    (void)change(stage, OP_DONE, ticket, "\"note\":\"N\"");
    CHECK(strstr(stage_take_routes(stage), "firm job.confirmed") != nullptr);
    leap(stage, 5 * DAY_S);
    (void)change(stage, OP_REDO, ticket, "\"note\":\"N\"");
    CHECK(strstr(stage_take_routes(stage), "firm job.reopened") != nullptr);
    CHECK(stage_has_said(stage, "the station has reopened it"));
}

int main(void)
{
    static void (*const tests[])(struct stage *) = {
        test_routes_suggest_and_are_asked_about,
        test_a_request_from_an_offline_kiosk_goes_straight,
        test_without_a_member_it_stays_with_staff,
        test_an_emergency_reaches_both,
        test_a_robot_gets_only_its_own_jobs,
        test_a_post_names_the_estate_after_a_change_of_kind,
        test_a_job_that_was_never_sent_is_not_called_off,
        test_a_failed_message_comes_back_at_once,
        test_phones_are_used_by_day_and_without_a_robot,
        test_each_cause_reaches_the_member,
        test_reminders_go_on_after_a_wrong_clock,
        test_a_step_under_a_wrong_clock_keeps_nobody_waiting,
        test_confirmed_work_is_reported_as_done_once,
        test_an_urgent_job_climbs_the_ladder_again,
        test_the_group_hears_who_has_an_urgent_job,
        test_each_change_reaches_the_party_or_staff,
        test_an_ending_says_whether_it_was_done,
        test_a_party_hears_that_its_work_was_reopened,
        test_no_answer_is_asked_for_in_the_night};
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct stage stage;
        start(&stage);
        tests[i](&stage);
        stage_stop(&stage);
    }
    return check_done();
}
