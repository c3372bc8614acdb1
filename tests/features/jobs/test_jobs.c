/* Tests that a request which is passed to an outside party as a job is tracked until somebody
 * confirms that it is done. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/text.h"
#include "core/store/envelopes/typed.h"
#include "core/store/records/query.h"
#include "features/jobs/job.h"
#include "features/jobs/job_sql.h"
#include "features/requests/agreed.h"
#include "lib/db/db.h"
#include "support/check.h"
#include "support/hire.h"

#define PARTNER(id, name)                                                                          \
    "[\"partner\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"name\":{\"zh\":\"" name     \
    "\",\"en\":\"" name "\"}}]"

struct stage {
    struct world world;
    struct clerk head;
    struct arena arena;
    char ticket[TICKET_SIZE]; /* the request under test, which is due in two hours */
    struct job job;           /* the request's job as it was after the last op */
};

static struct store *hub_of(struct stage *s)
{
    return s->world.hub.store;
}

static void let_pass(struct stage *s, int64_t seconds)
{
    s->world.clock.wall += seconds;
    world_hub_time(&s->world);
    world_settle(&s->world);
}

static void read_job(struct stage *s)
{
    if (!job_find_current(hub_of(s), s->ticket, &s->arena, &s->job) && s->job.op != 0) {
        CHECK(job_find(hub_of(s), arena_strdup(&s->arena, s->job.id), &s->arena, &s->job));
    }
}

static enum reason step(struct stage *s, enum op_kind kind, struct job_body body)
{
    SCOPED_BUF text = {};
    struct verdict verdict;
    struct apply_context context = {.arrived_at = s->world.clock.wall, .by_staff = true};
    body.ticket = s->ticket;
    body.job = body.job != nullptr || kind == OP_JOB_PASS ? body.job : s->job.id;
    job_put_body(hub_of(s), &body, &text);
    CHECK_INT(store_submit(hub_of(s), kind, text.data, nullptr, &context, nullptr, &verdict), OK);
    world_settle(&s->world);
    read_job(s);
    return verdict.reason;
}

#define STEP(s, kind, ...) CHECK_INT(step(s, kind, (struct job_body){__VA_ARGS__}), REASON_NONE)
#define REFUSED(s, kind, why, ...) CHECK_INT(step(s, kind, (struct job_body){__VA_ARGS__}), why)
#define BY_LINK .by = nullptr

static void pass_and_finish(struct stage *s)
{
    STEP(s, OP_JOB_PASS, .by = "li", .party = "estate");
    STEP(s, OP_JOB_ACCEPT, BY_LINK);
    let_pass(s, HOUR_S);
    STEP(s, OP_JOB_FINISH, .note = "new hose");
}

static struct ticket_view view_at(struct stage *s, struct store *store)
{
    SCOPED_BUF json = {};
    struct ticket_view view = {};
    CHECK(query_ticket_json(store, s->ticket, &json, nullptr));
    CHECK_INT(ticket_view_parse(json.data, &s->arena, &view), OK);
    return view;
}

static struct ticket_view at_kiosk(struct stage *s)
{
    return view_at(s, s->world.kiosks[0].store);
}

static void resident(struct stage *s, enum op_kind kind, const char *more)
{
    struct test_kiosk *kiosk = &s->world.kiosks[0];
    CHECK_INT(world_do(kiosk->store, &kiosk->env, kind, s->ticket, more, PROOF_GENUINE).code,
              VERDICT_PROVISIONAL);
    world_settle(&s->world);
    read_job(s);
}

/* Returns why the outside party's job needs staff's attention again, and checks that job_find_why
 * and the SQL condition JOB_IS_BACK agree. */
static enum job_why why_back(struct stage *s)
{
    instant now = s->world.clock.wall;
    read_job(s);
    enum job_why why = job_find_why(&s->job, now);
    CHECK_INT(db_int(store_db(hub_of(s)), 0,
                     "SELECT count(*) FROM request r WHERE " JOB_IS_BACK("?1"), "i", now),
              why != JOB_WHY_NONE);
    return why;
}

static void test_the_resident_confirms_as_of_the_finishing(struct stage *s)
{
    instant due_at = at_kiosk(s).due_at;
    pass_and_finish(s);
    instant finished_at = s->world.clock.wall;
    CHECK_STR(s->job.owner, "li");
    /* A week without a reaction from the resident does not confirm the job. */
    let_pass(s, 7 * (int64_t)DAY_S);
    struct ticket_view view = at_kiosk(s);
    CHECK_STR(view.state, "taken");
    CHECK_STR(view.party, "Estate");
    CHECK_INT(view.status.passed, PASSED_FINISHED);
    CHECK_INT(view.due_at, due_at);
    CHECK_INT(why_back(s), JOB_WHY_TO_CONFIRM);
    resident(s, OP_CONFIRM, ",\"rating\":4");
    view = at_kiosk(s);
    CHECK_STR(view.state, "confirmed");
    CHECK_INT(view.closed_at, finished_at);
    CHECK_INT(view.status.passed, PASSED_NO);
    CHECK_STR(view.events[view.events_len - 2].kind, "done");
    CHECK_INT(view.events[view.events_len - 2].at, finished_at);
    CHECK_INT(s->job.state, JOB_CONFIRMED);
    CHECK_INT(world_int(hub_of(s), "SELECT rating FROM job"), 4);
    CHECK(!job_is_live(hub_of(s), &s->job));
}

static void test_staff_confirm_and_the_resident_reopens(struct stage *s)
{
    pass_and_finish(s);
    instant finished_at = s->world.clock.wall;
    let_pass(s, DAY_S);
    CHECK_INT(work(&s->world, &s->head, OP_DONE, s->ticket, "seen").code, VERDICT_ACCEPTED);
    CHECK_STR(at_kiosk(s).state, "done");
    CHECK_INT(at_kiosk(s).closed_at, finished_at);
    resident(s, OP_REOPEN, "");
    CHECK_STR(at_kiosk(s).state, "filed");
    CHECK_INT(world_int(hub_of(s), "SELECT reopened_at FROM job"), s->world.clock.wall);
    CHECK(!job_is_live(hub_of(s), &s->job));
}

static void test_not_mended_keeps_the_due_time(struct stage *s)
{
    instant due_at = at_kiosk(s).due_at;
    pass_and_finish(s);
    resident(s, OP_REOPEN, "");
    struct ticket_view view = at_kiosk(s);
    CHECK_STR(view.state, "taken");
    CHECK_INT(view.due_at, due_at);
    CHECK_STR(view.events[view.events_len - 1].kind, JOB_EVENT_NOT_MENDED);
    CHECK_INT(why_back(s), JOB_WHY_NOT_MENDED);
    CHECK_INT(
        world_do(hub_of(s), &s->world.hub.env, OP_CONFIRM, s->ticket, "", PROOF_GENUINE).reason,
        REASON_NOT_ALLOWED_NOW);
    REFUSED(s, OP_JOB_FINISH, REASON_NOT_ALLOWED_NOW, BY_LINK);
    STEP(s, OP_JOB_ACCEPT, BY_LINK);
    CHECK_INT(why_back(s), JOB_WHY_NONE);
}

static void test_silence_and_broken_promises_come_back(struct stage *s)
{
    STEP(s, OP_JOB_PASS, .by = "li", .party = "estate");
    let_pass(s, 30 * MINUTE_S - 1);
    CHECK_INT(why_back(s), JOB_WHY_NONE);
    let_pass(s, 1);
    STEP(s, OP_JOB_REMIND, .by = "li");
    CHECK_INT(why_back(s), JOB_WHY_SILENT);
    REFUSED(s, OP_JOB_ACCEPT, REASON_TOO_LATE, .until = s->world.clock.wall);
    STEP(s, OP_JOB_ACCEPT, .until = s->world.clock.wall + MINUTE_S);
    let_pass(s, MINUTE_S);
    CHECK_INT(why_back(s), JOB_WHY_NONE);
    let_pass(s, 1);
    CHECK_INT(why_back(s), JOB_WHY_OVERDUE);
    STEP(s, OP_JOB_TIME, .until = s->world.clock.wall + DAY_S);
    CHECK_INT(why_back(s), JOB_WHY_NONE);
    CHECK_INT(at_kiosk(s).party_comes_at, s->job.comes_at);
    /* The time that the party has promised does not move the resident's due time. */
    let_pass(s, 2 * (int64_t)HOUR_S);
    CHECK_INT(why_back(s), JOB_WHY_OVERDUE);
}

static void test_declining_passing_elsewhere_and_taking_back(struct stage *s)
{
    STEP(s, OP_JOB_PASS, .by = "li", .party = "estate");
    const char *first = arena_strdup(&s->arena, s->job.id);
    REFUSED(s, OP_JOB_DECLINE, REASON_NEEDS_NOTE, BY_LINK);
    STEP(s, OP_JOB_DECLINE, .note = "not ours");
    CHECK_INT(why_back(s), JOB_WHY_DECLINED);
    struct ticket_view view = view_at(s, hub_of(s));
    CHECK_INT(view.status.passed, PASSED_NO);
    CHECK_STR(view.events[view.events_len - 1].note, "");
    /* A second browser tab that has not seen the first job must not replace it. */
    REFUSED(s, OP_JOB_PASS, REASON_NOT_ALLOWED_NOW, .by = "li", .party = "plumber");
    STEP(s, OP_JOB_PASS, .by = "li", .party = "plumber", .job = first);
    REFUSED(s, OP_JOB_ACCEPT, REASON_NOT_ALLOWED_NOW, .job = first);
    CHECK_STR(at_kiosk(s).party, "Plumber");
    STEP(s, OP_JOB_RECALL, .by = "li");
    REFUSED(s, OP_JOB_ACCEPT, REASON_NOT_ALLOWED_NOW, BY_LINK);
    CHECK_INT(why_back(s), JOB_WHY_NONE);
    CHECK_INT(at_kiosk(s).status.passed, PASSED_NO);
    CHECK_INT(world_int(hub_of(s), "SELECT count(*) FROM report_job"
                                   " WHERE state IN('declined', 'recalled')"),
              2);
}

static void test_a_rule_needs_no_member_and_withdrawing_ends_the_job(struct stage *s)
{
    REFUSED(s, OP_JOB_PASS, REASON_NOT_ALLOWED_NOW, .party = "estate", .to = "nobody");
    STEP(s, OP_JOB_PASS, .party = "estate");
    CHECK_STR(at_kiosk(s).state, "filed");
    CHECK(job_is_live(hub_of(s), &s->job));
    resident(s, OP_WITHDRAW, "");
    CHECK_INT(s->job.state, JOB_ENDED);
    REFUSED(s, OP_JOB_PASS, REASON_NOT_ALLOWED_NOW, .party = "estate");
}

static void test_a_removed_partner_loses_the_job(struct stage *s)
{
    STEP(s, OP_JOB_PASS, .by = "li", .party = "estate");
    fixture_publish(hub_of(s), 3, 12);
    CHECK(!job_is_live(hub_of(s), &s->job));
    let_pass(s, 1);
    CHECK_INT(why_back(s), JOB_WHY_STOPPED);
    CHECK_INT(at_kiosk(s).status.passed, PASSED_NO);
}

static void test_a_kind_that_becomes_confidential_loses_the_job(struct stage *s)
{
    struct verdict verdict;
    SCOPED_BUF body = {};
    struct apply_context context = {.arrived_at = s->world.clock.wall, .by_staff = true};
    STEP(s, OP_JOB_PASS, .by = "li", .party = "estate");
    buf_puts(&body, "{\"revision\":3,\"objects\":[");
    struct query *row = db_query(store_db(hub_of(s)), "SELECT kind, id, body FROM content", "");
    for (const char *comma = ""; query_next(row); comma = ",") {
        buf_printf(&body, "%s[\"%s\",\"%s\",{%s%s]", comma, query_text(row, 0), query_text(row, 1),
                   str_equal(query_text(row, 1), "hazard") ? "\"confidential\":true," : "",
                   query_text(row, 2) + 1);
    }
    buf_puts(&body, "]}");
    CHECK_INT(store_submit(hub_of(s), OP_PUBLISH, body.data, nullptr, &context, nullptr, &verdict),
              OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    CHECK(!job_is_live(hub_of(s), &s->job));
    let_pass(s, 1);
    CHECK_INT(why_back(s), JOB_WHY_STOPPED);
    REFUSED(s, OP_JOB_PASS, REASON_NOT_ALLOWED_NOW, .by = "li", .party = "plumber",
            .job = s->job.id);
}

static void test_the_phone_needs_acceptance_and_agreement(struct stage *s)
{
    STEP(s, OP_JOB_PASS, .by = "li", .party = "estate");
    STEP(s, OP_JOB_ACCEPT, BY_LINK);
    REFUSED(s, OP_JOB_LOOK, REASON_NOT_ALLOWED_NOW, BY_LINK);
    CHECK_INT(world_do(hub_of(s), &s->world.hub.env, OP_CONSENT, s->ticket,
                       ",\"by\":\"li\",\"reader\":\"partner.estate\",\"number\":1", PROOF_GENUINE)
                  .reason,
              REASON_NONE);
    STEP(s, OP_JOB_LOOK, BY_LINK);
    CHECK_INT(world_int(hub_of(s), "SELECT count(*) FROM report_access WHERE kind = 'job_look'"),
              1);
    STEP(s, OP_JOB_FINISH, BY_LINK);
    REFUSED(s, OP_JOB_LOOK, REASON_NOT_ALLOWED_NOW, BY_LINK);
}

static void test_referring_is_apart_from_refusing(struct stage *s)
{
    const char *referral = text_get(LANG_ZH, MSG_STAFF_WORDS_REFUSE_1);
    CHECK_INT(work(&s->world, &s->head, OP_REFUSE, s->ticket, referral).code, VERDICT_ACCEPTED);
    CHECK(at_kiosk(s).status.is_referred);
    CHECK_INT(world_int(hub_of(s), "SELECT referred FROM report_request WHERE state = 'refused'"),
              1);
    resident(s, OP_REOPEN, "");
    CHECK_INT(work(&s->world, &s->head, OP_REFUSE, s->ticket, "no").code, VERDICT_ACCEPTED);
    CHECK(!at_kiosk(s).status.is_referred);
    struct store *stores[] = {hub_of(s), s->world.kiosks[0].store};
    for (size_t i = 0; i < 2; i++) {
        struct ticket_view view = view_at(s, stores[i]);
        CHECK_STR(view.events[view.events_len - 3].kind, EVENT_REFERRAL);
        CHECK_STR(view.events[view.events_len - 1].kind, "refuse");
    }
    CHECK(typed_is_ready(text_get(LANG_ZH, MSG_PASSED_FORMER_CLOSING)));
}

static void test_a_system_replaces_the_party_and_is_shown_alike(struct stage *s)
{
    STEP(s, OP_JOB_PASS, .by = "li", .party = "estate");
    CHECK_INT(work_to(&s->world, &s->head, OP_TRANSFER, s->ticket, "theirs", "City (API)", 0).code,
              VERDICT_ACCEPTED);
    read_job(s);
    CHECK_INT(s->job.state, JOB_RECALLED);
    CHECK_STR(at_kiosk(s).party, "City");
    CHECK_INT(
        world_int(hub_of(s), "SELECT count(*) FROM report_request WHERE passed_on = 'passed'"), 1);
}

static void test_texts_go_with_the_request(struct stage *s)
{
    STEP(s, OP_JOB_PASS, .by = "li", .desk = "Mr Zheng", .words = "third floor");
    STEP(s, OP_JOB_FINISH, .by = "li", .note = "new hose");
    CHECK_STR(at_kiosk(s).party, "");
    CHECK_STR(s->job.words, "third floor");
    resident(s, OP_CONFIRM, "");
    for (int day = 0; day < 31; day++) {
        let_pass(s, DAY_S);
    }
    read_job(s);
    CHECK_STR(s->job.desk, TYPED_ERASED_MARK);
    CHECK_STR(s->job.words, TYPED_ERASED_MARK);
    CHECK_STR(s->job.note, TYPED_ERASED_MARK);
}

static void agree(struct stage *s, instant from, instant until)
{
    const char *more = arena_printf(
        &s->arena, ",\"by\":\"li\",\"number\":%lld,\"until\":%lld,\"word\":\"" TYPED_MARK "\"",
        (long long)from, (long long)until);
    CHECK_INT(world_do(hub_of(s), &s->world.hub.env, OP_AGREE, s->ticket, more, PROOF_GENUINE).code,
              VERDICT_ACCEPTED);
    world_settle(&s->world);
}

static void test_a_visit_replaces_the_time_of_the_party(struct stage *s)
{
    instant now = s->world.clock.wall;
    STEP(s, OP_JOB_PASS, .by = "li", .party = "estate");
    STEP(s, OP_JOB_ACCEPT, .until = now + MINUTE_S);
    agree(s, now, now + HOUR_S);
    CHECK_INT(at_kiosk(s).party_comes_at, 0);
    CHECK_INT(why_back(s), JOB_WHY_UNTOLD);
    REFUSED(s, OP_JOB_TIME, REASON_NOT_ALLOWED_NOW, .until = now + DAY_S);
    STEP(s, OP_JOB_REMIND, .by = "li", .has_told = true);
    CHECK_INT(s->job.reminders, 0);
    let_pass(s, HOUR_S);
    CHECK_INT(why_back(s), JOB_WHY_NONE);
    let_pass(s, 1);
    CHECK_INT(why_back(s), JOB_WHY_OVERDUE);
    STEP(s, OP_JOB_TIME, .until = now + DAY_S);
    STEP(s, OP_JOB_FINISH, BY_LINK);
    CHECK_INT(at_kiosk(s).agreed_at, now);
    resident(s, OP_REOPEN, "");
    CHECK_INT(at_kiosk(s).agreed_at, 0);
}

static bool does_agreeing_change_words(struct stage *s)
{
    struct agreed before, after;
    let_pass(s, 1);
    agreed_read(hub_of(s), s->ticket, &before);
    agree(s, s->world.clock.wall, s->world.clock.wall + HOUR_S);
    agreed_read(hub_of(s), s->ticket, &after);
    return !str_equal(before.word, after.word);
}

static void test_words_that_a_former_party_knows_are_replaced(struct stage *s)
{
    static const enum op_kind ends[] = {OP_JOB_RECALL, OP_JOB_DECLINE};
    STEP(s, OP_JOB_PASS, .by = "li", .party = "estate");
    CHECK(does_agreeing_change_words(s));
    /* This party never accepted the job, so it never saw the password by which the resident
     * recognises a home visitor. */
    STEP(s, OP_JOB_RECALL, .by = "li");
    for (size_t i = 0; i < sizeof ends / sizeof ends[0]; i++) {
        STEP(s, OP_JOB_PASS, .by = "li", .party = "plumber");
        STEP(s, OP_JOB_ACCEPT, BY_LINK);
        CHECK(!does_agreeing_change_words(s));
        STEP(s, ends[i], .by = "li", .note = "busy");
        CHECK_INT(agreed_find_leak(hub_of(s), s->ticket), s->world.clock.wall);
        CHECK(does_agreeing_change_words(s));
        CHECK_INT(agreed_find_leak(hub_of(s), s->ticket), 0);
    }
}

static void test_accepting_by_the_link_shows_the_visit(struct stage *s)
{
    instant now = s->world.clock.wall;
    STEP(s, OP_JOB_PASS, .by = "li", .party = "estate");
    agree(s, now, now + HOUR_S);
    STEP(s, OP_JOB_ACCEPT, .until = now + DAY_S);
    CHECK_INT(s->job.comes_at, 0);
    CHECK_INT(why_back(s), JOB_WHY_NONE);
    STEP(s, OP_JOB_PASS, .by = "li", .party = "plumber", .job = s->job.id);
    agree(s, now, now + MINUTE_S);
    STEP(s, OP_JOB_ACCEPT, .by = "li");
    CHECK_INT(why_back(s), JOB_WHY_UNTOLD);
}

static void test_a_visit_gives_time_unless_the_party_is_late(struct stage *s)
{
    instant tomorrow = s->world.clock.wall + DAY_S;
    STEP(s, OP_JOB_PASS, .by = "li", .party = "estate");
    agree(s, tomorrow, tomorrow + HOUR_S);
    let_pass(s, DAY_S + HOUR_S + 1);
    agree(s, tomorrow + DAY_S, tomorrow + DAY_S + HOUR_S);
    CHECK_INT(world_int(hub_of(s), "SELECT due_at FROM job"), tomorrow + HOUR_S);
}

static void test_closing_credits_only_a_party_that_has_accepted(struct stage *s)
{
    for (int has_accepted = 0; has_accepted < 2; has_accepted++) {
        STEP(s, OP_JOB_PASS, .by = "li", .party = "estate");
        if (has_accepted) {
            STEP(s, OP_JOB_ACCEPT, BY_LINK);
        }
        CHECK_INT(work(&s->world, &s->head, OP_DONE, s->ticket, "seen").code, VERDICT_ACCEPTED);
        resident(s, OP_RATE, ",\"rating\":4");
        CHECK_INT(s->job.state, has_accepted ? JOB_CONFIRMED : JOB_ENDED);
        CHECK_INT(s->job.finished_at, has_accepted ? s->world.clock.wall : 0);
        CHECK_INT(world_int(hub_of(s), "SELECT max(rating) FROM job"), has_accepted ? 4 : 0);
        resident(s, OP_REOPEN, "");
        CHECK(job_was_done(hub_of(s), &s->job));
    }
}

static void test_a_closing_of_an_earlier_release_keeps_its_effect(struct stage *s)
{
    bool is_same = true;
    char difference[100];
    STEP(s, OP_JOB_PASS, .by = "li", .party = "estate");
    STEP(s, OP_JOB_ACCEPT, BY_LINK);
    CHECK_INT(work(&s->world, &s->head, OP_DONE, s->ticket, "seen").code, VERDICT_ACCEPTED);
    db_run(store_db(hub_of(s)), "UPDATE op SET data = replace(data, ?1, '')", "s", ",\"others\":1");
    db_run(store_db(hub_of(s)), "UPDATE job SET state = 'ended', finished_at = 0", "");
    CHECK_INT(store_rebuild(hub_of(s), &is_same, difference, sizeof difference), OK);
    CHECK(is_same);
}

int main(void)
{
    static void (*const tests[])(struct stage *) = {
        test_the_resident_confirms_as_of_the_finishing,
        test_staff_confirm_and_the_resident_reopens,
        test_not_mended_keeps_the_due_time,
        test_silence_and_broken_promises_come_back,
        test_declining_passing_elsewhere_and_taking_back,
        test_a_rule_needs_no_member_and_withdrawing_ends_the_job,
        test_a_removed_partner_loses_the_job,
        test_a_kind_that_becomes_confidential_loses_the_job,
        test_the_phone_needs_acceptance_and_agreement,
        test_referring_is_apart_from_refusing,
        test_a_system_replaces_the_party_and_is_shown_alike,
        test_texts_go_with_the_request,
        test_a_visit_gives_time_unless_the_party_is_late,
        test_a_visit_replaces_the_time_of_the_party,
        test_words_that_a_former_party_knows_are_replaced,
        test_accepting_by_the_link_shows_the_visit,
        test_closing_credits_only_a_party_that_has_accepted,
        test_a_closing_of_an_earlier_release_keeps_its_effect,
    };
    static struct stage stage;
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        world_start_with(&stage.world, 1,
                         PARTNER("estate", "Estate") "," PARTNER("plumber", "Plumber"));
        hire(&stage.world, "li", MEMBER_HEAD, "demo", &stage.head);
        file(&stage.world, stage.ticket);
        stage.job = (struct job){.op = 0};
        tests[i](&stage);
        /* world_stop checks that rebuilding the tables from the op log gives the same rows. */
        world_stop(&stage.world);
        arena_reset(&stage.arena);
    }
    arena_fini(&stage.arena);
    return check_done();
}
