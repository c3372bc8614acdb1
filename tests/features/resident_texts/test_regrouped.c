/* Tests the text messages that residents get after staff have merged their requests, or changed a
 * request's kind. */
#include "base/scope.h"
#include "core/store/records/query.h"
#include "features/jobs/job.h"
#include "features/requests/agreed.h"
#include "features/resident_texts/stage.h"
#include "support/check.h"

#define NEIGHBOUR "13800000002"

struct pair {
    const char *lead, *other;
};

static struct pair merge_two(struct stage *s)
{
    struct pair pair;
    pair.lead = request(s, "repair", MOBILE, "");
    pair.other = request(s, "repair", NEIGHBOUR, "");
    act(s, OP_MERGE, pair.other, arena_printf(&s->arena, ",\"into\":\"%s\"", pair.lead));
    CHECK_STR(send_now(s), "");
    return pair;
}

/* Checks that both residents get this text once, in any order, and that nothing else is sent. */
static void expect_both(struct stage *s, const char *text)
{
    const char *own = arena_printf(&s->arena, "text " MOBILE " %s", text);
    const char *other = arena_printf(&s->arena, "text " NEIGHBOUR " %s", text);
    const char *said = send_now(s);
    CHECK(strstr(said, own) != nullptr && strstr(said, other) != nullptr);
    CHECK_STR(send_now(s), "");
    s->world.clock.wall += 10L * MINUTE_S;
}

static void act_on_job(struct stage *s, enum op_kind kind, const char *ticket)
{
    struct job job;
    CHECK(job_find_current(s->store, ticket, &s->arena, &job));
    act(s, kind, ticket, arena_printf(&s->arena, ",\"op\":\"%s\"", job.id));
}

static void test_a_step_on_either_is_told_to_both(struct stage *s)
{
    struct pair pair = merge_two(s);
    act(s, OP_TAKE, pair.other, "");
    expect_both(s, "request_taken 报修");
    act(s, OP_REPLY, pair.lead, ",\"note\":\"We come at eleven\"");
    CHECK_STR(send_now(s), "text " MOBILE " neutral_news");
    act(s, OP_DONE, pair.lead, ",\"note\":\"ok\"");
    expect_both(s, "request_done 报修");
}

static void test_both_hear_that_it_is_referred(struct stage *s)
{
    act(s, OP_REFUSE, merge_two(s).lead, ",\"note\":\"Ask the waterworks\",\"referred\":1");
    expect_both(s, "request_referred 报修");
}

static void test_only_the_lead_is_asked_about_a_finished_job(struct stage *s)
{
    struct pair pair = merge_two(s);
    act(s, OP_JOB_PASS, pair.lead, ",\"desk\":\"Waterworks\"");
    expect_both(s, "request_taken 报修");
    act_on_job(s, OP_JOB_FINISH, pair.lead);
    CHECK_STR(send_now(s), "text " MOBILE " request_finished 报修");
    act(s, OP_DONE, pair.lead, ",\"note\":\"ok\"");
    expect_both(s, "request_done 报修");
}

static void test_she_who_has_withdrawn_hears_no_more(struct stage *s)
{
    struct pair pair = merge_two(s);
    act(s, OP_WITHDRAW, pair.lead, "");
    act(s, OP_TAKE, pair.other, "");
    CHECK_STR(send_now(s), "text " NEIGHBOUR " request_taken 报修");
}

/* The text message that a request was taken is held until the morning. The request has become
 * confidential by then, so the text must not name its earlier kind. */
static void test_a_kind_that_becomes_confidential_is_not_named(struct stage *s)
{
    s->world.clock.wall = at(0, 21);
    const char *ticket = request(s, "repair", MOBILE, "");
    act(s, OP_TAKE, ticket, "");
    CHECK_STR(send_now(s), "");
    act(s, OP_RECLASSIFY, ticket, ",\"request\":\"harm\",\"urgency\":\"u\"");
    const char *said = send_at(s, at(1, 8));
    CHECK(strstr(said, "text " MOBILE " neutral_news") != nullptr);
    CHECK(strstr(said, "request_") == nullptr);
}

static void test_another_kind_is_announced(struct stage *s)
{
    const char *ticket = request(s, "repair", MOBILE, "");
    act(s, OP_RECLASSIFY, ticket, ",\"request\":\"meet\",\"urgency\":\"u\"");
    CHECK_STR(send_now(s), "text " MOBILE " neutral_news");
}

static bool slip_shows_visit(struct stage *s, const char *ticket)
{
    SCOPED_BUF json = {};
    struct ticket_view view = {};
    CHECK(query_ticket_json(s->store, ticket, &json, nullptr));
    CHECK_INT(ticket_view_parse(json.data, &s->arena, &view), OK);
    return view.agreed_at != 0;
}

static void test_a_withdrawn_job_calls_off_the_neighbours_visit(struct stage *s)
{
    struct pair pair = merge_two(s);
    act(s, OP_JOB_PASS, pair.lead, ",\"desk\":\"Waterworks\"");
    act_on_job(s, OP_JOB_ACCEPT, pair.lead);
    act(s, OP_AGREE, pair.other,
        arena_printf(&s->arena, ",\"number\":%lld,\"until\":%lld,\"word\":\"1234\"",
                     (long long)at(1, 14), (long long)at(1, 16)));
    CHECK(strstr(send_now(s), "visit_agreed") != nullptr);
    s->world.clock.wall += 10L * MINUTE_S;
    act(s, OP_WITHDRAW, pair.lead, "");
    CHECK_STR(send_now(s), "text " NEIGHBOUR " visit_off 报修");
    CHECK(!slip_shows_visit(s, pair.other) && agreed_find_leak(s->store, pair.other) != 0);
    s->world.clock.wall = at(1, 17);
    act(s, OP_TAKE, pair.other, "");
    CHECK(!slip_shows_visit(s, pair.other));
}

static void test_another_clerk_does_not_call_off_the_repairer(struct stage *s)
{
    const char *ticket = request(s, "repair", MOBILE, "");
    act(s, OP_JOB_PASS, ticket, ",\"desk\":\"Waterworks\"");
    act_on_job(s, OP_JOB_ACCEPT, ticket);
    act(s, OP_AGREE, ticket,
        arena_printf(&s->arena, ",\"number\":%lld,\"until\":%lld,\"word\":\"1234\"",
                     (long long)at(1, 14), (long long)at(1, 16)));
    CHECK(strstr(send_now(s), "visit_agreed") != nullptr);
    s->world.clock.wall += 10L * MINUTE_S;
    act(s, OP_TRANSFER, ticket, ",\"note\":\"Off duty\"");
    CHECK_STR(send_now(s), "");
    CHECK(slip_shows_visit(s, ticket));
    act_on_job(s, OP_JOB_RECALL, ticket);
    CHECK_STR(send_now(s), "text " MOBILE " visit_off 报修");
}

int main(void)
{
    static void (*const tests[])(struct stage *s) = {
        test_a_step_on_either_is_told_to_both,
        test_both_hear_that_it_is_referred,
        test_another_clerk_does_not_call_off_the_repairer,
        test_a_withdrawn_job_calls_off_the_neighbours_visit,
        test_only_the_lead_is_asked_about_a_finished_job,
        test_she_who_has_withdrawn_hears_no_more,
        test_a_kind_that_becomes_confidential_is_not_named,
        test_another_kind_is_announced};
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct stage stage;
        start(&stage, TEXTS);
        tests[i](&stage);
        stop(&stage);
    }
    return check_done();
}
