/* Tests the text messages that the hub sends to residents. */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/pages/ledger.h"
#include "core/staff/envelope.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/ops/submit.h"
#include "core/store/records/query.h"
#include "features/jobs/job.h"
#include "features/notifications/channel.h"
#include "features/notifications/notification.h"
#include "features/resident_texts/stage.h"
#include "support/check.h"

/* ---- requests ---- */

static void test_a_request_from_taken_to_done(struct stage *s)
{
    const char *ticket = request(s, "repair", MOBILE, "");
    CHECK_STR(send_now(s), "");
    act(s, OP_TAKE, ticket, "");
    CHECK_STR(send_now(s), "text " MOBILE " request_taken 报修");
    CHECK_INT(world_int(s->store, "SELECT count(*) FROM op WHERE kind = 'read'"), 1);
    act(s, OP_WORK, ticket, "");
    CHECK_STR(send_now(s), "");
    act(s, OP_AGREE, ticket,
        arena_printf(&s->arena, ",\"number\":%lld,\"until\":%lld,\"word\":\"1234\"",
                     (long long)at(1, 14), (long long)at(1, 16)));
    CHECK_STR(send_now(s), "text " MOBILE " visit_agreed 报修 11月25日 14:00 16:00");
    act(s, OP_DONE, ticket, ",\"note\":\"ok\"");
    CHECK_STR(send_now(s), "text " MOBILE " request_done 报修");
    /* world_holds rebuilds the tables from the op log and checks that they are unchanged. */
    CHECK(world_holds(&s->world));
    CHECK_STR(send_now(s), "");
}

static void act_on_job(struct stage *s, enum op_kind kind, const char *ticket)
{
    struct job job;
    CHECK(job_find_current(s->store, ticket, &s->arena, &job));
    act(s, kind, ticket, arena_printf(&s->arena, ",\"op\":\"%s\"", job.id));
}

static void test_a_finished_job_is_neither_done_nor_late(struct stage *s)
{
    const char *ticket = request(s, "repair", MOBILE, "");
    act(s, OP_JOB_PASS, ticket, ",\"desk\":\"Waterworks\"");
    CHECK_STR(send_now(s), "text " MOBILE " request_taken 报修");
    s->world.clock.wall += 10L * MINUTE_S;
    act_on_job(s, OP_JOB_FINISH, ticket);
    CHECK_STR(send_now(s), "text " MOBILE " request_finished 报修");
    CHECK_STR(send_at(s, at(0, 14)), "");
    act(s, OP_DONE, ticket, ",\"note\":\"ok\"");
    CHECK_STR(send_now(s), "text " MOBILE " request_done 报修");
}

static void test_a_job_that_is_not_mended_is_not_called_finished(struct stage *s)
{
    s->world.clock.wall = at(0, 21);
    const char *ticket = request(s, "repair", MOBILE, "");
    act(s, OP_JOB_PASS, ticket, ",\"desk\":\"Waterworks\"");
    act_on_job(s, OP_JOB_FINISH, ticket);
    act(s, OP_REDO, ticket, ",\"note\":\"It still drips\"");
    const char *said = send_at(s, at(1, 8));
    CHECK(said[0] != '\0' && strstr(said, "finished") == nullptr);
    CHECK(strstr(send_at(s, at(1, 9)), "finished") == nullptr);
}

static void test_a_route_alone_is_no_taking(struct stage *s)
{
    const char *ticket = request(s, "repair", MOBILE, "");
    submit(s, OP_JOB_PASS,
           arena_printf(&s->arena, "{\"ticket\":\"%s\",\"desk\":\"Waterworks\",\"to\":\"wang\"}",
                        ticket),
           nullptr);
    CHECK_STR(send_now(s), "");
    act_on_job(s, OP_JOB_ACCEPT, ticket);
    CHECK_STR(send_now(s), "text " MOBILE " request_taken 报修");
}

static void test_a_referred_request_is_not_called_refused(struct stage *s)
{
    const char *ticket = request(s, "repair", MOBILE, "");
    act(s, OP_REFUSE, ticket, ",\"note\":\"Ask the waterworks\",\"referred\":1");
    CHECK_STR(send_now(s), "text " MOBILE " request_referred 报修");
}

static void test_a_reply_is_announced_without_its_words(struct stage *s)
{
    const char *ticket = request(s, "repair", MOBILE, "");
    act(s, OP_REPLY, ticket, ",\"note\":\"We come at eleven\"");
    CHECK_STR(send_now(s), "text " MOBILE " neutral_news");
    act(s, OP_TAKE, ticket, "");
    CHECK_STR(send_now(s), "text " MOBILE " request_taken 报修");
}

static void test_only_the_latest_step_is_sent_in_the_morning(struct stage *s)
{
    const char *ticket = request(s, "repair", MOBILE, "");
    s->world.clock.wall = at(0, 21);
    act(s, OP_TAKE, ticket, "");
    act(s, OP_DONE, ticket, ",\"note\":\"ok\"");
    CHECK_STR(send_at(s, at(1, 8) - 1), "");
    CHECK_STR(send_at(s, at(1, 8)), "text " MOBILE " request_done 报修");
}

static void test_a_retry_waits_for_the_morning(struct stage *s)
{
    const char *ticket = request(s, "repair", MOBILE, "");
    s->world.clock.wall = at(0, 20) - 3;
    act(s, OP_TAKE, ticket, "");
    CHECK_STR(send_as(s, MESSAGING_RETRY), "text " MOBILE " request_taken 报修");
    CHECK_STR(send_at(s, at(0, 21)), "");
    CHECK_STR(send_at(s, at(1, 8)), "text " MOBILE " request_taken 报修");
}

static const char *take_and_send(struct stage *s, const char *kind, const char *phone,
                                 const char *choice)
{
    s->world.clock.wall += 3L * MINUTE_S;
    const char *ticket = request(s, kind, phone, choice);
    act(s, OP_TAKE, ticket, "");
    const char *said = send_now(s);
    act(s, OP_WITHDRAW, ticket, "");
    return said;
}

static void test_each_way_of_being_notified(struct stage *s)
{
    CHECK_STR(take_and_send(s, "repair", LANDLINE, ""),
              "call " LANDLINE " request_taken_call 报修");
    CHECK_STR(take_and_send(s, "repair", MOBILE, "text"), "text " MOBILE " request_taken 报修");
    CHECK_STR(take_and_send(s, "repair", MOBILE, "family"), "text " MOBILE " request_taken 报修");
    CHECK_STR(take_and_send(s, "harm", MOBILE, ""), "text " MOBILE " neutral_news");
    CHECK_STR(take_and_send(s, "meet", MOBILE, ""), "text " MOBILE " neutral_news");
    CHECK_STR(take_and_send(s, "harm", MOBILE, "family"), "");
    CHECK_STR(take_and_send(s, "repair", LANDLINE, "text"), "");
    CHECK_STR(take_and_send(s, "repair", MOBILE, "neighbour"), "");
    CHECK_STR(take_and_send(s, "repair", "85550101", ""), "");
    CHECK_STR(take_and_send(s, "repair", "0014155550101", ""), "");
    int64_t before = queued_ever(s);
    CHECK_STR(take_and_send(s, "repair", "", "neighbour"), "");
    CHECK_INT(queued_ever(s), before);
}

static void test_with_calls_alone(struct stage *s)
{
    CHECK_STR(take_and_send(s, "repair", MOBILE, ""), "call " MOBILE " request_taken_call 报修");
    CHECK_STR(take_and_send(s, "repair", MOBILE, "text"), "");
}

static void expect_call_about_visit(struct stage *s, const char *phone, const char *expected)
{
    const char *ticket = request(s, "repair", phone, "");
    act(s, OP_TAKE, ticket, "");
    act(s, OP_AGREE, ticket,
        arena_printf(&s->arena, ",\"number\":%lld,\"until\":%lld,\"word\":\"1234\"",
                     (long long)at(1, 14), (long long)at(1, 16)));
    CHECK_STR(send_now(s), arena_printf(&s->arena, "call %s %s", phone, expected));
    s->world.clock.wall += 3L * MINUTE_S;
}

static void set_call_templates(struct stage *s, const char *earlier, const char *shorter)
{
    struct verdict verdict;
    const struct channel_template ids[] = {{MESSAGING_CALL, "visit_agreed_call", earlier},
                                           {MESSAGING_CALL, "visit_agreed_short_call", shorter}};
    struct channel_setup setup = {.id = "sms", .templates = ids, .templates_len = 2};
    CHECK_INT(channel_set_templates(s->store, &setup, &verdict), OK);
}

static void test_a_call_uses_the_template_that_is_registered(struct stage *s)
{
    set_call_templates(s, "", "NEW");
    expect_call_about_visit(s, LANDLINE, "NEW 报修 11月25日14:00至16:00");
    set_call_templates(s, "OLD", "");
    expect_call_about_visit(s, LANDLINE, "OLD 报修 11月25日 14:00 16:00");
}

static void test_with_texts_alone(struct stage *s)
{
    CHECK_STR(take_and_send(s, "repair", LANDLINE, ""), "");
    CHECK_INT(world_int(s->store, "SELECT count(*) FROM notification WHERE state = 'failed'"), 1);
}

static void test_a_kiosk_that_was_offline_sends_no_old_news(struct stage *s)
{
    struct clerk clerk;
    struct verdict there;
    const char *ticket = request(s, "repair", MOBILE, "");
    hire(&s->world, "li", MEMBER_HEAD, "demo", &clerk);
    struct op_id op = work_there(&s->world, &clerk, OP_TAKE, ticket, "", &there);
    s->world.clock.wall = at(1, 11);
    s->world.clock.mono_ms += (at(1, 11) - TEST_NOW) * 1000;
    world_settle(&s->world);
    CHECK_INT(work_verdict(&s->world, &op).code, VERDICT_ACCEPTED);
    CHECK_STR(send_now(s), "");
    CHECK_INT(queued_ever(s), 0);
}

/* ---- what stops being true ---- */

static const char *agree_visit(struct stage *s, const char *phone, const char *choice)
{
    const char *ticket = request(s, "repair", phone, choice);
    act(s, OP_TAKE, ticket, "");
    act(s, OP_AGREE, ticket,
        arena_printf(&s->arena, ",\"number\":%lld,\"until\":%lld,\"word\":\"1234\"",
                     (long long)at(1, 14), (long long)at(1, 16)));
    CHECK(strstr(send_now(s), "visit_agreed") != nullptr);
    return ticket;
}

static bool is_reminded(struct stage *s)
{
    struct member wang;
    SCOPED_BUF out = {};
    CHECK(member_find(s->store, "wang", &wang));
    struct ledger_asker asker = {s->store, &s->world.hub.keys, &wang, s->world.clock.wall, LANG_EN};
    ledger_put_reminders(&asker, "demo", &out);
    return strstr(out.data, "Not delivered") != nullptr;
}

static void test_staff_learn_of_an_undelivered_visit(struct stage *s)
{
    s->reply = MESSAGING_UNDELIVERED;
    const char *ticket = agree_visit(s, MOBILE, "");
    CHECK(!is_reminded(s));
    CHECK_STR(send_at(s, s->world.clock.wall + MINUTE_S), "text " MOBILE " ?");
    CHECK(is_reminded(s));
    act(s, OP_DONE, ticket, ",\"note\":\"ok\"");
    CHECK(!is_reminded(s));
}

static void delay(struct stage *s, const char *ticket, int days)
{
    act(s, OP_DELAY, ticket,
        arena_printf(&s->arena, ",\"number\":%lld,\"note\":\"x\"", (long long)at(days, 17)));
}

static instant agreed_on_page(struct stage *s, const char *ticket)
{
    SCOPED_BUF json = {};
    struct ticket_view view = {};
    CHECK(query_ticket_json(s->store, ticket, &json, nullptr));
    CHECK_INT(ticket_view_parse(json.data, &s->arena, &view), OK);
    return view.agreed_at;
}

static void test_a_delay_and_a_refusal(struct stage *s)
{
    const char *ticket = agree_visit(s, MOBILE, "");
    delay(s, ticket, 2);
    delay(s, ticket, 3);
    CHECK_STR(send_now(s), "text " MOBILE " visit_off 报修");
    CHECK_STR(send_at(s, at(0, 10)), "");
    delay(s, ticket, 4);
    CHECK_STR(send_now(s), "text " MOBILE " request_delayed 报修 11月28日");
    act(s, OP_REFUSE, ticket, ",\"note\":\"no\"");
    CHECK_STR(send_now(s), "text " MOBILE " request_refused 报修");
    CHECK_STR(send_at(s, at(4, 19)), "");
}

static void test_the_member_who_was_coming_leaves(struct stage *s)
{
    struct clerk clerk;
    const char *visited = agree_visit(s, MOBILE, "");
    const char *other = request(s, "repair", "13800000002", "");
    act(s, OP_TAKE, other, "");
    CHECK_STR(send_now(s), "text 13800000002 request_taken 报修");
    CHECK_INT(agreed_on_page(s, visited), at(1, 14));
    s->world.clock.wall += MINUTE_S;
    hire_end(&s->world, "wang");
    const char *said = send_now(s);
    CHECK(strstr(said, MOBILE " visit_off 报修") && strstr(said, "02 request_passed 报修"));
    CHECK_INT(agreed_on_page(s, visited), 0);
    hire_alone(&s->world, "wang", MEMBER_HEAD, "demo", &clerk);
    act(s, OP_TAKE, visited, "");
    /* The staff member whose account has ended knew the password that identifies the home visitor,
     * so the resident is sent a new one. */
    CHECK_STR(send_now(s), "text " MOBILE " neutral_news\ntext " MOBILE
                           " visit_agreed 报修 11月25日 14:00 16:00");
    CHECK_INT(agreed_on_page(s, visited), at(1, 14));
    act(s, OP_TAKE, other, "");
    CHECK_STR(send_now(s), "text 13800000002 request_taken 报修");
    CHECK_STR(send_now(s), "");
}

/* The texts that the request was taken and that a visit was agreed use up the day's limit of two,
 * so the text about the visit's cancellation must wait. */
static void test_a_cancelled_visit_waits_for_the_limit(struct stage *s)
{
    struct verdict verdict;
    struct channel_setup setup = {.id = "sms", .limits = "texts_day=2"};
    CHECK_INT(channel_set_templates(s->store, &setup, &verdict), OK);
    CHECK_STR(send_at(s, at(0, 11)), "");
    const char *ticket = request(s, "repair", MOBILE, "text");
    act(s, OP_TAKE, ticket, "");
    CHECK_STR(send_now(s), "text " MOBILE " request_taken 报修");
    act(s, OP_AGREE, ticket,
        arena_printf(&s->arena, ",\"number\":%lld,\"until\":%lld,\"word\":\"1234\"",
                     (long long)at(1, 14), (long long)at(1, 16)));
    CHECK(strstr(send_at(s, at(0, 12)), "visit_agreed") != nullptr);
    hire_end(&s->world, "wang");
    CHECK_STR(send_now(s), "");
    CHECK_STR(send_at(s, at(1, 12)), "text " MOBILE " visit_off 报修");
}

static void pass_on(struct stage *s, const char *ticket)
{
    s->world.clock.wall += MINUTE_S;
    act(s, OP_TRANSFER, ticket, ",\"to\":\"wang\",\"note\":\"x\"");
    s->world.clock.wall += MINUTE_S;
}

static void test_passing_on_is_not_told_twice_in_a_row(struct stage *s)
{
    const char *ticket = request(s, "repair", MOBILE, "");
    for (int i = 0; i < 2; i++) {
        act(s, OP_TAKE, ticket, "");
        CHECK_STR(send_now(s), "text " MOBILE " request_taken 报修");
        pass_on(s, ticket);
        CHECK_STR(send_now(s), "text " MOBILE " request_passed 报修");
    }
    act(s, OP_TAKE, ticket, "");
    pass_on(s, ticket);
    CHECK_STR(send_now(s), "");
}

static void test_nobody_comes(struct stage *s)
{
    agree_visit(s, MOBILE, "");
    CHECK_STR(send_at(s, at(1, 17) - 1), "");
    CHECK_STR(send_at(s, at(1, 17)), "text " MOBILE " request_late 报修");
    CHECK_STR(send_at(s, at(2, 17)), "");
}

static void test_with_the_templates_of_an_earlier_release(struct stage *s)
{
    struct verdict verdict;
    const struct channel_template none[] = {{MESSAGING_TEXT, "visit_off", ""},
                                            {MESSAGING_TEXT, "request_late", ""}};
    struct channel_setup setup = {.id = "sms", .templates = none, .templates_len = 2};
    CHECK_INT(channel_set_templates(s->store, &setup, &verdict), OK);
    delay(s, agree_visit(s, MOBILE, "family"), 2);
    CHECK_STR(send_now(s), "text " MOBILE " neutral_news");
    CHECK_STR(send_at(s, at(2, 19)), "");
}

static void test_an_offered_place_lapses(struct stage *s)
{
    const char *first = book(s, "asked.2026-11-27", "13800000002", "");
    const char *second = book(s, "asked.2026-11-27", MOBILE, "");
    act(s, OP_CANCEL, first, "");
    CHECK_STR(send_now(s), "text " MOBILE " place_offered 书法 11月27日 10:00");
    act(s, OP_TELL, second, ",\"note\":\"told\"");
    CHECK_STR(send_at(s, at(0, 14)), "text " MOBILE " place_lapsed 书法 11月27日");
}

/* ---- bookings ---- */

static void test_delivered_texts_are_ticked_off(struct stage *s)
{
    book(s, YOGA, MOBILE, "");
    publish(s, "15:00");
    CHECK_INT(to_phone(s), 1);
    CHECK_STR(send_now(s), "text " MOBILE " session_moved 微课堂防诈骗入门 10:00 11月27日 15:00");
    CHECK_INT(to_phone(s), 0);
    set_session(s, OP_SESSION_OFF, YOGA);
    CHECK_INT(to_phone(s), 1);
    CHECK_STR(send_now(s), "text " MOBILE " session_off 微课堂防诈骗入门 11月27日 15:00");
    CHECK_INT(to_phone(s), 0);
    set_session(s, OP_SESSION_ON, YOGA);
    CHECK_STR(send_now(s), "text " MOBILE " session_held 微课堂防诈骗入门 11月27日 15:00");
    CHECK_INT(to_phone(s), 0);
    CHECK_STR(send_now(s), "");
}

static void test_everybody_else_stays_on_the_list(struct stage *s)
{
    const enum messaging_outcome outcomes[] = {MESSAGING_UNKNOWN, MESSAGING_REJECTED};
    const char *const sessions[] = {YOGA, "yoga.2026-11-28"};
    for (size_t i = 0; i < 2; i++) {
        book(s, sessions[i], MOBILE, "");
        set_session(s, OP_SESSION_OFF, sessions[i]);
        CHECK(str_starts(send_as(s, outcomes[i]), "text " MOBILE " session_off"));
    }
    book(s, "yoga.2026-11-29", LANDLINE, "");
    set_session(s, OP_SESSION_OFF, "yoga.2026-11-29");
    CHECK(str_starts(send_now(s), "call " LANDLINE " session_off"));
    book(s, "talk.2026-11-29", MOBILE, "");
    set_session(s, OP_SESSION_OFF, "talk.2026-11-29");
    CHECK_STR(send_now(s), "text " MOBILE " neutral_news");
    CHECK_INT(to_phone(s), 4);
    CHECK_STR(send_at(s, at(0, 12)), "");
    /* The text about the cancellation may have arrived, so a second one must say that the session
     * takes place. */
    set_session(s, OP_SESSION_ON, YOGA);
    CHECK_STR(send_now(s), "text " MOBILE " session_held 微课堂防诈骗入门 11月27日 10:00");
}

static void test_what_became_untrue_is_not_sent(struct stage *s)
{
    const char *ticket = book(s, YOGA, MOBILE, "");
    set_session(s, OP_SESSION_OFF, YOGA);
    set_session(s, OP_SESSION_ON, YOGA);
    /* The resident may have read on a phone that the session was cancelled. */
    CHECK_STR(send_now(s), "text " MOBILE " session_held 微课堂防诈骗入门 11月27日 10:00");
    publish(s, "14:00");
    publish(s, "15:00");
    CHECK_STR(send_now(s), "text " MOBILE " session_moved 微课堂防诈骗入门 10:00 11月27日 15:00");
    publish(s, "16:00");
    act(s, OP_TELL, ticket, ",\"note\":\"told\"");
    CHECK_STR(send_now(s), "");
    publish(s, "17:00");
    act(s, OP_CANCEL, ticket, "");
    CHECK_STR(send_now(s), "");
    CHECK_STR(send_at(s, at(2, 16)), "");
}

static void test_places_from_the_waiting_list(struct stage *s)
{
    const char *first = book(s, YOGA, "13800000002", "");
    book(s, YOGA, MOBILE, "");
    act(s, OP_CANCEL, first, "");
    /* The resident has not yet been told of getting a place from the waiting list, so one text
     * covers both that and the new time. */
    publish(s, "15:00");
    CHECK_STR(send_now(s), "text " MOBILE " place_given 微课堂防诈骗入门 11月27日 15:00");
    CHECK_INT(to_phone(s), 0);
    first = book(s, "asked.2026-11-27", "13800000002", "");
    book(s, "asked.2026-11-27", MOBILE, "");
    act(s, OP_CANCEL, first, "");
    CHECK_STR(send_now(s), "text " MOBILE " place_offered 书法 11月27日 15:00");
    CHECK_INT(to_phone(s), 1);
    CHECK_INT(world_int(s->store, "SELECT max(answer_by) FROM booking"), 0);
}

static void test_one_text_for_a_slip_with_several_dates(struct stage *s)
{
    const char *lead = book(s, YOGA, MOBILE, "");
    visit(s, OP_BOOK,
          arena_printf(
              &s->arena,
              "\"session\":\"yoga.2026-11-28\",\"seats\":1,\"pool\":\"hub\",\"lead\":\"%s\"", lead),
          MOBILE, "");
    publish(s, "15:00");
    CHECK_STR(send_now(s), "text " MOBILE " dates_changed 微课堂防诈骗入门");
    CHECK_INT(to_phone(s), 2);
    act(s, OP_TELL, lead, ",\"note\":\"told\"");
    CHECK_STR(send_now(s), "");
    CHECK_STR(send_at(s, at(2, 16)),
              "text " MOBILE " session_reminder 微课堂防诈骗入门 11月27日 15:00");
    CHECK_STR(send_at(s, at(3, 16)),
              "text " MOBILE " session_reminder 微课堂防诈骗入门 11月28日 15:00");
}

static void test_without_a_channel_and_after_adding_one(struct stage *s)
{
    book(s, YOGA, MOBILE, "");
    book(s, YOGA, "13800000002", "");              /* This resident is only on the waiting list. */
    book(s, "yoga.2026-11-25", "13800000003", ""); /* This booking is for tomorrow. */
    book(s, "yoga.2026-11-28", "13800000004", "");
    set_session(s, OP_SESSION_OFF, "yoga.2026-11-28");
    CHECK_INT(to_phone(s), 1);
    CHECK_INT(world_int(s->store, "SELECT count(*) FROM due WHERE kind LIKE 'resident%'"), 0);
    add_provider(s, TEXTS);
    CHECK_STR(send_now(s), "");
    CHECK_STR(send_at(s, at(0, 16)), "");
    CHECK_STR(send_at(s, at(2, 16) - 1), "");
    CHECK_INT(queued_ever(s), 0);
    CHECK_STR(send_at(s, at(2, 16)),
              "text " MOBILE " session_reminder 微课堂防诈骗入门 11月27日 10:00");
}

static void test_a_restored_hub_repeats_nothing(struct stage *s)
{
    book(s, YOGA, MOBILE, "");
    world_copy(&s->world, "hub");
    CHECK(str_starts(send_at(s, at(2, 16)), "text " MOBILE " session_reminder"));
    link_hub_stop(&s->world.hub);
    world_put_back(&s->world, "hub");
    link_hub_start(&s->world.hub, s->world.folder, &s->world.clock);
    s->store = s->world.hub.store;
    CHECK_INT(notification_note_restore(s->store, at(2, 17)), OK);
    CHECK_STR(send_at(s, at(2, 17)), "");
    CHECK_INT(world_int(s->store, "SELECT count(*) FROM notification WHERE state = 'unknown'"), 1);
}

/* ---- loans ---- */

static void test_loans_that_fall_due(struct stage *s)
{
    visit(s, OP_LEND, "\"item\":\"bank\",\"group\":\"bank\",\"thing\":\"BANK1\"", MOBILE, "");
    visit(s, OP_LEND, "\"item\":\"chair\",\"group\":\"chair\",\"thing\":\"CHAIR1\"", MOBILE, "");
    visit(s, OP_LEND, "\"item\":\"chair\",\"group\":\"chair\",\"thing\":\"CHAIR2\"", "13800000002",
          "");
    CHECK_STR(send_at(s, at(0, 12)), "");
    CHECK_STR(send_at(s, at(0, 13)), "text " MOBILE " loan_due 轮椅 11月24日 13:30");
    s->world.clock.wall = at(2, 16);
    world_hub_time(&s->world);
    CHECK_INT(queued_ever(s), 3);
    submit(s, OP_RETURN, "{\"group\":\"chair\",\"thing\":\"CHAIR2\"}", nullptr);
    CHECK_STR(send_now(s), "text " MOBILE " loan_due 轮椅 11月27日 23:59");
}

/* Tests the reminder for a loan that staff entered on the web page. Such a loan has no kiosk from
 * which its station could be derived. */
static void test_a_loan_at_the_pc(struct stage *s)
{
    SCOPED_BUF personal = {};
    struct envelope envelope = {};
    struct verdict verdict;
    SCOPED_FREE unsigned char *box = nullptr;
    char ticket[TICKET_SIZE];
    number_make(NUMBER_OF_HUB, 1, ticket);
    buf_puts(&personal, "{\"phone\":\"" MOBILE "\"}");
    CHECK_INT(envelope_seal(s->store, &s->world.hub.env, &contact_cost_least, &personal, MOBILE,
                            &box, &envelope),
              OK);
    const char *body = arena_printf(&s->arena,
                                    "{\"ticket\":\"%s\",\"group\":\"chair\",\"thing\":\"CHAIR1\","
                                    "\"station\":\"demo\",\"helper\":\"li\"}",
                                    ticket);
    struct apply_context context = {.arrived_at = s->world.clock.wall, .by_staff = true};
    CHECK_INT(store_submit(s->store, OP_LEND, body, &envelope, &context, nullptr, &verdict), OK);
    CHECK_STR(send_at(s, at(2, 16)), "text " MOBILE " loan_due 轮椅 11月27日 23:59");
    CHECK_INT(world_int(s->store, "SELECT count(*) FROM notification WHERE station = 'demo'"), 1);
}

int main(void)
{
    static const struct {
        void (*run)(struct stage *s);
        int ways;
    } tests[] = {{test_a_request_from_taken_to_done, TEXTS},
                 {test_a_finished_job_is_neither_done_nor_late, TEXTS},
                 {test_a_job_that_is_not_mended_is_not_called_finished, TEXTS},
                 {test_a_route_alone_is_no_taking, TEXTS},
                 {test_a_referred_request_is_not_called_refused, TEXTS},
                 {test_a_reply_is_announced_without_its_words, TEXTS},
                 {test_only_the_latest_step_is_sent_in_the_morning, TEXTS},
                 {test_a_retry_waits_for_the_morning, TEXTS},
                 {test_each_way_of_being_notified, TEXTS | CALLS},
                 {test_with_calls_alone, CALLS},
                 {test_a_call_uses_the_template_that_is_registered, TEXTS | CALLS},
                 {test_with_texts_alone, TEXTS},
                 {test_a_kiosk_that_was_offline_sends_no_old_news, TEXTS},
                 {test_a_delay_and_a_refusal, TEXTS},
                 {test_the_member_who_was_coming_leaves, TEXTS},
                 {test_a_cancelled_visit_waits_for_the_limit, TEXTS},
                 {test_passing_on_is_not_told_twice_in_a_row, TEXTS},
                 {test_nobody_comes, TEXTS},
                 {test_staff_learn_of_an_undelivered_visit, TEXTS},
                 {test_with_the_templates_of_an_earlier_release, TEXTS},
                 {test_an_offered_place_lapses, TEXTS},
                 {test_delivered_texts_are_ticked_off, TEXTS},
                 {test_everybody_else_stays_on_the_list, TEXTS | CALLS},
                 {test_what_became_untrue_is_not_sent, TEXTS},
                 {test_places_from_the_waiting_list, TEXTS},
                 {test_one_text_for_a_slip_with_several_dates, TEXTS},
                 {test_without_a_channel_and_after_adding_one, 0},
                 {test_a_restored_hub_repeats_nothing, TEXTS},
                 {test_loans_that_fall_due, TEXTS},
                 {test_a_loan_at_the_pc, TEXTS}};
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct stage stage;
        start(&stage, tests[i].ways);
        tests[i].run(&stage);
        stop(&stage);
    }
    return check_done();
}
