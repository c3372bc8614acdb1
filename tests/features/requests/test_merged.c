/* Tests how staff change a request's kind, merge duplicate requests, and reopen one that its
 * resident has confirmed as done. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/ready.h"
#include "core/store/records/query.h"
#include "features/duplicates/merged.h"
#include "features/jobs/job.h"
#include "features/requests/matter.h"
#include "features/requests/notes.h"
#include "lib/db/db.h"
#include "support/check.h"
#include "support/hire.h"

#define WORDS "Mrs Zhang is at home after six"
#define TERM(id, hours)                                                                            \
    "{\"id\":\"" id "\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":" hours "}}"
#define FORM(id, more, terms)                                                                      \
    "[\"request\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"name\":\"" id "\"," more    \
    "\"urgencies\":[" terms "]}]"
#define KEPT(days)                                                                                 \
    "\"contact\":{\"phone\":\"optional\",\"name\":\"surname\",\"erase_days\":" days "},"
#define LEAK FORM("leak", KEPT("30"), TERM("burst", "1") "," TERM("urgent", "48"))
#define SLOW FORM("slow", KEPT("365"), TERM("urgent", "200"))
#define SECRET FORM("secret", "\"confidential\":true,\"shown\":\"S\",", TERM("urgent", "48"))
#define CONCERN FORM("voice", "\"in_public\":{\"answer_hours\":1},", TERM("urgent", "48"))

struct stage {
    struct world world;
    struct clerk head, greeter;
    struct arena arena;
    /* the ticket numbers of two requests about leaks; b was filed an hour before a */
    char a[TICKET_SIZE], b[TICKET_SIZE];
};

static struct store *hub_of(struct stage *s)
{
    return s->world.hub.store;
}

#define READ(s, term, ticket)                                                                      \
    db_int(store_db(hub_of(s)), -1, "SELECT " term " FROM request r WHERE r.ticket = ?1", "s",     \
           ticket)
#define PROMISE "(SELECT due_at FROM request_promise WHERE op = r.op)"
#define HAS_BOX "(SELECT count(box) FROM envelope WHERE op = r.op)"

static struct verdict say(struct stage *s, enum op_kind kind, const char *ticket, const char *more)
{
    struct verdict verdict =
        world_do(hub_of(s), &s->world.hub.env, kind, ticket, more, PROOF_GENUINE);
    world_hub_time(&s->world);
    world_settle(&s->world);
    return verdict;
}

static enum reason merge(struct stage *s, const char *ticket, const char *into)
{
    return say(s, OP_MERGE, ticket, arena_printf(&s->arena, ",\"by\":\"li\",\"into\":\"%s\"", into))
        .reason;
}

static enum reason reclassify(struct stage *s, const char *ticket, const char *kind,
                              const char *urgency)
{
    return say(s, OP_RECLASSIFY, ticket,
               arena_printf(&s->arena, ",\"by\":\"li\",\"request\":\"%s\",\"urgency\":\"%s\"", kind,
                            urgency))
        .reason;
}

static void move(struct stage *s, enum op_kind kind, const char *ticket, const char *words)
{
    CHECK_INT(work(&s->world, &s->head, kind, ticket, words).code, VERDICT_ACCEPTED);
}

/* Returns everything that the holder of a slip is told, as JSON. */
static const char *told(struct stage *s, struct store *store, const char *ticket)
{
    SCOPED_BUF json = {};
    CHECK(query_ticket_opened_json(store, store == hub_of(s) ? &s->world.hub.keys : nullptr, ticket,
                                   &json, nullptr));
    return arena_strdup(&s->arena, json.data);
}

static void check_states(struct stage *s, const char *a, const char *b)
{
    CHECK_STR(world_state(hub_of(s), s->a), a);
    CHECK_STR(world_state(hub_of(s), s->b), b);
    CHECK_STR(world_state(s->world.kiosks[0].store, s->a), a);
    CHECK_STR(world_state(s->world.kiosks[0].store, s->b), b);
}

static void let_days_pass(struct stage *s, int days)
{
    for (int i = 0; i < days; i++) {
        s->world.clock.wall += DAY_S;
        world_hub_time(&s->world);
    }
    world_settle(&s->world);
}

static void test_both_slips_follow_and_neither_reads_the_other(struct stage *s)
{
    const char *ready = text_get(LANG_ZH, ready_words(OP_DONE, 0));
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    CHECK_INT(matter_count_open(hub_of(s), ""), 1);
    move(s, OP_TAKE, s->a, "");
    move(s, OP_WORK, s->a, WORDS);
    check_states(s, "working", "working");
    move(s, OP_DONE, s->b, ready);
    check_states(s, "done", "done");
    CHECK(strstr(told(s, hub_of(s), s->a), WORDS) && strstr(told(s, hub_of(s), s->a), ready));
    CHECK(!strstr(told(s, hub_of(s), s->b), "Zhang") && !strstr(told(s, hub_of(s), s->b), s->a));
    CHECK(!strstr(told(s, hub_of(s), s->a), s->b));
    CHECK(strstr(told(s, s->world.kiosks[0].store, s->b), "\"kind\":\"merge\""));
    CHECK_INT(say(s, OP_CONFIRM, s->a, ",\"rating\":5").code, VERDICT_ACCEPTED);
    check_states(s, "confirmed", "done");
    CHECK_INT(say(s, OP_REOPEN, s->b, "").code, VERDICT_ACCEPTED);
    check_states(s, "filed", "filed");
    CHECK_INT(READ(s, "due_at", s->a), READ(s, "due_at", s->b));
    CHECK_INT(matter_count_open(hub_of(s), ""), 1);
}

static void test_the_higher_urgency_and_the_earlier_times_hold(struct stage *s)
{
    char burst[TICKET_SIZE];
    instant first = READ(s, "due_at", s->b);
    move(s, OP_TAKE, s->b, "");
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    CHECK_INT(READ(s, "due_at", s->a), first);
    CHECK_INT(READ(s, PROMISE, s->a), first);
    CHECK_INT(READ(s, "owner = 'li'", s->a), 1);
    check_states(s, "taken", "taken");
    file(&s->world, burst);
    CHECK_INT(merge(s, burst, s->a), REASON_NOT_ALIKE);
    CHECK_INT(reclassify(s, burst, "leak", "burst"), REASON_NONE);
    CHECK_INT(merge(s, burst, s->a), REASON_NONE);
    CHECK_INT(READ(s, "urgency = 'burst'", s->b), 1);
    CHECK_INT(READ(s, "due_at", s->b), s->world.clock.wall + HOUR_S);
}

static void test_another_kind_is_merged_and_promised_nothing_past(struct stage *s)
{
    char slow[TICKET_SIZE];
    struct ticket_view view;
    s->world.clock.wall += 3 * DAY_S;
    file_as(&s->world, "slow", "", "", slow);
    CHECK_INT(merge(s, s->a, slow), REASON_NOT_ALIKE);
    CHECK_INT(merge(s, slow, s->a), REASON_NONE);
    CHECK_INT(READ(s, "kind = 'slow' AND due_at < filed_at", slow), 1);
    CHECK_INT(ticket_view_parse(told(s, hub_of(s), slow), &s->arena, &view), OK);
    CHECK(view.due_at == 0 && view.first_due_at == 0);
}

static void test_groups_are_merged_whole_and_never_in_a_circle(struct stage *s)
{
    char c[TICKET_SIZE];
    file_as(&s->world, "leak", "", "", c);
    CHECK_INT(merge(s, s->a, s->a), REASON_NOT_ALIKE);
    CHECK_INT(merge(s, s->a, "nonsense"), REASON_UNKNOWN_TICKET);
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    CHECK_INT(merge(s, s->a, s->b), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(merge(s, s->a, c), REASON_NONE);
    move(s, OP_REFUSE, c, WORDS);
    check_states(s, "refused", "refused");
    CHECK_INT(world_int(hub_of(s), "SELECT count(*) FROM report_request WHERE merged_into IS NULL"),
              1);
}

/* Staff record their arrival twice. The second time is the first arrival only for the request with
 * the higher ticket number, which was merged in between. A duplicate that is merged later must show
 * both arrivals. */
static void test_a_late_duplicate_is_told_each_first_arrival(struct stage *s)
{
    char late[TICKET_SIZE];
    const char *lower = strcmp(s->a, s->b) < 0 ? s->a : s->b;
    const char *higher = lower == s->a ? s->b : s->a;
    move(s, OP_TAKE, lower, "");
    move(s, OP_WORK, lower, "");
    CHECK_INT(merge(s, higher, lower), REASON_NONE);
    move(s, OP_DONE, lower, WORDS);
    CHECK_INT(say(s, OP_REOPEN, lower, "").code, VERDICT_ACCEPTED);
    move(s, OP_TAKE, lower, "");
    move(s, OP_WORK, lower, "");
    file_as(&s->world, "leak", "", "", late);
    CHECK_INT(merge(s, late, lower), REASON_NONE);
    int arrivals = 0;
    for (const char *at = told(s, hub_of(s), late); (at = strstr(at, "\"work\"")); at++) {
        arrivals++;
    }
    CHECK_INT(arrivals, 2);
}

static void test_the_lead_withdraws(struct stage *s)
{
    struct test_kiosk *kiosk = &s->world.kiosks[0];
    move(s, OP_TAKE, s->a, "");
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    CHECK_INT(say(s, OP_WITHDRAW, s->a, "").code, VERDICT_ACCEPTED);
    check_states(s, "withdrawn", "taken");
    CHECK_INT(READ(s, REQUEST_IS_OPEN, s->b), 1);
    CHECK_INT(READ(s, REQUEST_IS_COUNTED, s->a), 0);
    let_days_pass(s, 31);
    CHECK_INT(READ(s, HAS_BOX, s->a), 0);
    CHECK_INT(READ(s, HAS_BOX, s->b), 1);
    move(s, OP_DONE, s->b, WORDS);
    CHECK_STR(world_state(kiosk->store, s->a), "withdrawn");
}

static void test_a_duplicate_withdraws(struct stage *s)
{
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    CHECK_INT(say(s, OP_WITHDRAW, s->b, "").code, VERDICT_ACCEPTED);
    move(s, OP_TAKE, s->a, "");
    check_states(s, "taken", "withdrawn");
    CHECK_INT(READ(s, REQUEST_IS_COUNTED, s->b), 0);
}

static void test_a_step_from_an_offline_kiosk_moves_both(struct stage *s)
{
    struct verdict there;
    move(s, OP_TAKE, s->b, "");
    work_there(&s->world, &s->head, OP_DONE, s->b, WORDS, &there);
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    check_states(s, "done", "done");
    let_days_pass(s, 29);
    CHECK_INT(READ(s, HAS_BOX, s->a) + READ(s, HAS_BOX, s->b), 2);
    let_days_pass(s, 2);
    CHECK_INT(world_int(hub_of(s), "SELECT count(box) FROM envelope"), 0);
}

static void test_a_colleague_who_leaves_frees_both(struct stage *s)
{
    CHECK_INT(work(&s->world, &s->greeter, OP_TAKE, s->a, "").code, VERDICT_ACCEPTED);
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    hire_end(&s->world, "wang");
    world_settle(&s->world);
    check_states(s, "filed", "filed");
    CHECK_INT(READ(s, "owner = ''", s->b), 1);
}

static void test_work_of_outsiders_and_visits_stand_in_the_way(struct stage *s)
{
    const char *pass = ",\"by\":\"li\",\"desk\":\"plumber\"";
    CHECK_INT(say(s, OP_JOB_PASS, s->a, pass).reason, REASON_NONE);
    CHECK_INT(merge(s, s->a, s->b), REASON_WITH_OUTSIDER);
    CHECK_INT(reclassify(s, s->a, "secret", "urgent"), REASON_WITH_OUTSIDER);
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    CHECK_INT(READ(s, "passed = 'passed'", s->b), 1);
    CHECK_INT(say(s, OP_JOB_PASS, s->b, pass).reason, REASON_NOT_ALLOWED_NOW);
    CHECK_INT(work(&s->world, &s->head, OP_DONE, s->b, WORDS).reason, REASON_WITH_OUTSIDER);
    CHECK_INT(say(s, OP_WITHDRAW, s->a, "").code, VERDICT_ACCEPTED);
    CHECK_INT(READ(s, "passed = '' AND " REQUEST_IS_OPEN, s->b), 1);
    long long now = (long long)s->world.clock.wall;
    const char *visit =
        arena_printf(&s->arena, ",\"by\":\"li\",\"number\":%lld,\"until\":%lld,\"word\":\"A B\"",
                     now, now + HOUR_S);
    move(s, OP_TAKE, s->b, "");
    CHECK_INT(say(s, OP_AGREE, s->b, visit).reason, REASON_NONE);
    file_as(&s->world, "leak", "", "", s->a);
    CHECK_INT(merge(s, s->b, s->a), REASON_VISIT_AGREED);
}

/* Resubmits an op that the hub had accepted before a restore, and that no longer fits. Checks that
 * it changes nothing and gives staff a task instead. */
static void check_set_aside(struct stage *s, enum op_kind kind, const char *ticket,
                            const char *more)
{
    instant now = s->world.clock.wall;
    struct verdict verdict, recorded = {.code = VERDICT_ACCEPTED, .judged_at = now, .left = -1};
    struct apply_context context = {
        .arrived_at = now, .by_staff = true, .proof = PROOF_GENUINE, .recorded = &recorded};
    const char *body = arena_printf(&s->arena, "{\"ticket\":\"%s\",%s}", ticket, more);
    int64_t tasks = world_staff(&s->world, "excess", ticket);
    CHECK_INT(store_submit(hub_of(s), kind, body, nullptr, &context, nullptr, &verdict), OK);
    world_settle(&s->world);
    CHECK_INT(world_staff(&s->world, "excess", ticket), tasks + 1);
    check_states(s, "taken", "taken");
    CHECK_INT(world_int(hub_of(s), "SELECT count(*) FROM job WHERE is_current = 1"), 1);
    CHECK_INT(world_int(hub_of(s), "SELECT count(*) FROM request WHERE merged_into <> ''"), 1);
}

static void test_no_step_from_before_a_restore_passes_a_job_by(struct stage *s)
{
    char third[TICKET_SIZE];
    CHECK_INT(file_as(&s->world, "leak", "", "", third).code, VERDICT_ACCEPTED);
    CHECK_INT(say(s, OP_JOB_PASS, s->a, ",\"by\":\"li\",\"desk\":\"plumber\"").reason, REASON_NONE);
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    check_set_aside(s, OP_MERGE, third,
                    arena_printf(&s->arena, "\"by\":\"li\",\"into\":\"%s\"", s->b));
    check_set_aside(s, OP_MERGE, s->a,
                    arena_printf(&s->arena, "\"by\":\"li\",\"into\":\"%s\"", third));
    check_set_aside(s, OP_JOB_PASS, s->b, "\"by\":\"li\",\"desk\":\"roofer\"");
    check_set_aside(s, OP_TRANSFER, s->b, "\"by\":\"li\",\"to\":\"wang\",\"note\":\"yours\"");
    check_set_aside(s, OP_REFUSE, s->b, "\"by\":\"li\",\"note\":\"not ours\"");
    check_set_aside(s, OP_DONE, s->b, "\"by\":\"li\",\"note\":\"mended\"");
    CHECK(world_holds(&s->world));
    world_replay_as_released(&s->world, OP_DONE);
    CHECK_STR(world_state(hub_of(s), s->b), "done");
}

static void test_a_duplicate_never_closes_before_it_was_filed(struct stage *s)
{
    char late[TICKET_SIZE];
    struct job job;
    CHECK_INT(say(s, OP_JOB_PASS, s->a, ",\"by\":\"li\",\"desk\":\"plumber\"").reason, REASON_NONE);
    CHECK(job_find_current(hub_of(s), s->a, &s->arena, &job));
    const char *finish =
        arena_printf(&s->arena, ",\"by\":\"li\",\"op\":\"%s\",\"note\":\"mended\"", job.id);
    CHECK_INT(say(s, OP_JOB_FINISH, s->a, finish).reason, REASON_NONE);
    instant finished_at = s->world.clock.wall;
    s->world.clock.wall += HOUR_S;
    CHECK_INT(file_as(&s->world, "leak", "", "", late).code, VERDICT_ACCEPTED);
    CHECK_INT(merge(s, late, s->a), REASON_NONE);
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    s->world.clock.wall += HOUR_S;
    move(s, OP_DONE, s->a, WORDS);
    CHECK_INT(READ(s, "closed_at", s->a), finished_at);
    CHECK_INT(READ(s, "closed_at", s->b), finished_at);
    CHECK_INT(READ(s, "closed_at", late), finished_at + HOUR_S);
}

static bool is_shown_referred(struct stage *s, struct store *store, const char *ticket)
{
    SCOPED_BUF json = {};
    CHECK(matter_put(store, &s->head.member, ticket, &json));
    return strstr(json.data, "\"is_referred\":1") != nullptr;
}

static void test_staff_see_a_referral_also_offline(struct stage *s)
{
    struct verdict there;
    struct store *kiosk = s->world.kiosks[0].store;
    work_there(&s->world, &s->head, OP_REFUSE, s->a, text_get(LANG_ZH, ready_words(OP_REFUSE, 0)),
               &there);
    work_there(&s->world, &s->head, OP_REFUSE, s->b, text_get(LANG_ZH, ready_words(OP_REFUSE, 1)),
               &there);
    CHECK(is_shown_referred(s, kiosk, s->a) && !is_shown_referred(s, kiosk, s->b));
    CHECK(!is_shown_referred(s, hub_of(s), s->a));
    world_settle(&s->world);
    check_states(s, "refused", "refused");
    CHECK(is_shown_referred(s, kiosk, s->a) && !is_shown_referred(s, kiosk, s->b));
    CHECK(is_shown_referred(s, hub_of(s), s->a));
}

static void test_a_duplicate_shares_the_referral(struct stage *s)
{
    SCOPED_BUF json = {};
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    CHECK_INT(
        work(&s->world, &s->head, OP_REFUSE, s->a, text_get(LANG_ZH, ready_words(OP_REFUSE, 0)))
            .code,
        VERDICT_ACCEPTED);
    world_settle(&s->world);
    CHECK(strstr(told(s, s->world.kiosks[0].store, s->b), "\"kind\":\"refer\""));
    CHECK(matter_put(hub_of(s), &s->head.member, s->b, &json));
    CHECK(strstr(json.data, "\"kind\":\"refer\""));
}

static void test_another_kind_keeps_the_promise_and_the_days(struct stage *s)
{
    instant first = READ(s, "due_at", s->a);
    CHECK_INT(reclassify(s, s->a, "slow", "urgent"), REASON_NONE);
    CHECK_INT(READ(s, "due_at", s->a), first);
    CHECK_INT(request_notes_erase_days(hub_of(s), s->a), 30);
    CHECK(strstr(told(s, s->world.kiosks[0].store, s->a), "\"programme\":\"slow\""));
    CHECK(strstr(told(s, s->world.kiosks[0].store, s->a), "\"note\":\"slow\""));
    CHECK_INT(reclassify(s, s->a, "hazard", "urgent"), REASON_NONE);
    CHECK_INT(READ(s, "due_at", s->a), s->world.clock.wall + 2 * (instant)HOUR_S);
    CHECK_INT(READ(s, PROMISE, s->a), first);
    CHECK_INT(READ(s, "first_kind = 'leak'", s->a), 1);
    CHECK_INT(reclassify(s, s->a, "voice", "urgent"), REASON_OWN_COURSE);
    CHECK_INT(reclassify(s, s->a, "leak", "none"), REASON_UNKNOWN_KIND);
}

static void test_a_confidential_request_stays_so(struct stage *s)
{
    CHECK_INT(work(&s->world, &s->greeter, OP_TAKE, s->a, "").code, VERDICT_ACCEPTED);
    CHECK_INT(reclassify(s, s->a, "slow", "urgent"), REASON_NONE);
    db_run(store_db(hub_of(s)),
           "INSERT INTO search_block(id, until, subjects, box) VALUES(0, 0, '', ?1)", "b", "x",
           (size_t)1);
    CHECK_INT(world_int(hub_of(s), "SELECT count(box) FROM search_block"), 1);
    CHECK_INT(reclassify(s, s->a, "secret", "urgent"), REASON_NONE);
    CHECK_INT(world_int(hub_of(s), "SELECT count(box) FROM search_block WHERE length(box) = 1"), 0);
    CHECK_INT(READ(s, "owner = '' AND state = 'filed'", s->a), 1);
    CHECK(!strstr(told(s, hub_of(s), s->a), "slow"));
    CHECK_INT(reclassify(s, s->a, "leak", "urgent"), REASON_SHOWS_MORE);
    CHECK_INT(reclassify(s, s->b, "secret", "urgent"), REASON_NONE);
    CHECK_INT(merge(s, s->b, s->a), REASON_NOT_ALIKE);
}

static void test_a_group_changes_its_kind_together(struct stage *s)
{
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    CHECK_INT(reclassify(s, s->a, "secret", "urgent"), REASON_NOT_ALIKE);
    CHECK_INT(reclassify(s, s->b, "slow", "urgent"), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(reclassify(s, s->a, "slow", "urgent"), REASON_NONE);
    CHECK_INT(READ(s, "kind = 'slow'", s->b), 1);
}

static void test_staff_reopen_what_was_confirmed(struct stage *s)
{
    move(s, OP_TAKE, s->a, "");
    move(s, OP_DONE, s->a, WORDS);
    CHECK_INT(say(s, OP_CONFIRM, s->a, ",\"rating\":1").code, VERDICT_ACCEPTED);
    move(s, OP_REDO, s->a, "still leaking");
    check_states(s, "filed", "filed");
    let_days_pass(s, 31);
    CHECK_INT(READ(s, HAS_BOX, s->a), 1);
}

static void test_a_neighbour_reads_why_and_who_reopened(struct stage *s)
{
    struct store *kiosk = s->world.kiosks[0].store;
    const char *referral = ",\"by\":\"li\",\"referred\":1,\"note\":\"" WORDS "\"";
    const char *by_neighbour = text_get(LANG_ZH, MSG_REGROUP_TOLD_REOPENED);
    const char *unreached = text_get(LANG_ZH, ready_words(OP_REFUSE, 2));
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    CHECK_INT(say(s, OP_REFUSE, s->a, referral).reason, REASON_NONE);
    CHECK(strstr(told(s, kiosk, s->b), text_get(LANG_ZH, MSG_REGROUP_TOLD_REFERRED)));
    CHECK(!strstr(told(s, hub_of(s), s->b), WORDS));
    CHECK_INT(say(s, OP_REOPEN, s->b, "").reason, REASON_NONE);
    CHECK(strstr(told(s, kiosk, s->a), by_neighbour) &&
          !strstr(told(s, kiosk, s->b), by_neighbour));
    move(s, OP_REFUSE, s->a, unreached);
    CHECK(strstr(told(s, kiosk, s->a), unreached) && !strstr(told(s, kiosk, s->b), unreached));
    CHECK(strstr(told(s, kiosk, s->b), text_get(LANG_ZH, MSG_REGROUP_TOLD_REFUSED)));
    CHECK_INT(say(s, OP_REOPEN, s->a, "").reason, REASON_NONE);
    CHECK_INT(
        say(s, OP_REFUSE, s->a, arena_printf(&s->arena, "%s,\"for_group\":1", referral)).reason,
        REASON_NONE);
    CHECK(strstr(told(s, hub_of(s), s->b), WORDS));
    let_days_pass(s, 31);
    CHECK(!strstr(told(s, hub_of(s), s->b), WORDS));
}

/* Returns whether the outside party of request a's job had to be told of a change, and records that
 * it was told. */
static bool tell_party(struct stage *s)
{
    struct job job;
    CHECK(job_find_current(hub_of(s), s->a, &s->arena, &job));
    const char *more = arena_printf(&s->arena, ",\"by\":\"li\",\"op\":\"%s\",\"told\":1", job.id);
    CHECK_INT(say(s, OP_JOB_REMIND, s->a, more).reason, REASON_NONE);
    return job.untold_op != 0;
}

static void test_the_party_hears_only_what_a_neighbour_changes(struct stage *s)
{
    char later[TICKET_SIZE];
    struct job job;
    long long from = (long long)s->world.clock.wall + DAY_S;
    CHECK_INT(say(s, OP_JOB_PASS, s->a, ",\"by\":\"li\",\"desk\":\"plumber\"").reason, REASON_NONE);
    CHECK(job_find_current(hub_of(s), s->a, &s->arena, &job));
    CHECK_INT(say(s, OP_JOB_ACCEPT, s->a, arena_printf(&s->arena, ",\"op\":\"%s\"", job.id)).reason,
              REASON_NONE);
    file_as(&s->world, "leak", "", "", later);
    CHECK_INT(merge(s, later, s->a), REASON_NONE);
    CHECK_INT(say(s, OP_WITHDRAW, later, "").reason, REASON_NONE);
    CHECK(!tell_party(s));
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE); /* Request b is due an hour earlier. */
    CHECK(tell_party(s));
    CHECK_INT(say(s, OP_AGREE, s->b,
                  arena_printf(&s->arena,
                               ",\"by\":\"li\",\"number\":%lld,\"until\":%lld,\"word\":\"A B\"",
                               from, from + HOUR_S))
                  .reason,
              REASON_NONE);
    CHECK(tell_party(s));
    const struct job_visit *visit = job_list_visits(hub_of(s), &job, &s->arena);
    CHECK(visit != nullptr && visit->is_neighbours && visit->from == from &&
          visit->next == nullptr);
    CHECK_INT(reclassify(s, s->a, "hazard", "urgent"), REASON_NONE);
    CHECK_INT(READ(s, "due_at", s->a), from + HOUR_S);
    CHECK(tell_party(s));
    CHECK_INT(say(s, OP_WITHDRAW, s->b, "").reason, REASON_NONE);
    CHECK(tell_party(s));
    CHECK(job_list_visits(hub_of(s), &job, &s->arena) == nullptr);
}

static bool offers_done(struct stage *s, const char *ticket)
{
    SCOPED_BUF json = {};
    CHECK(matter_put(s->world.kiosks[0].store, &s->head.member, ticket, &json));
    const char *moves = strstr(json.data, "\"moves\":");
    bool offers = strstr(moves, "done") != nullptr;
    CHECK(strstr(moves, "agree") != nullptr && offers == (strstr(moves, "refuse") != nullptr) &&
          offers == (strstr(moves, "transfer") != nullptr));
    return offers;
}

static void test_an_offline_kiosk_leaves_the_job_to_the_lead(struct stage *s)
{
    struct job job;
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    CHECK_INT(say(s, OP_JOB_PASS, s->a, ",\"by\":\"li\",\"desk\":\"plumber\"").reason, REASON_NONE);
    CHECK(offers_done(s, s->a) && !offers_done(s, s->b));
    CHECK(job_find_current(hub_of(s), s->a, &s->arena, &job));
    const char *more =
        arena_printf(&s->arena, ",\"by\":\"li\",\"op\":\"%s\",\"note\":\"no\"", job.id);
    CHECK_INT(say(s, OP_JOB_DECLINE, s->a, more).reason, REASON_NONE);
    CHECK(!offers_done(s, s->b));
    CHECK_INT(say(s, OP_JOB_RECALL, s->a, more).reason, REASON_NONE);
    CHECK(offers_done(s, s->b));
}

static void test_staff_must_take_over_from_a_withdrawn_job(struct stage *s)
{
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    CHECK_INT(say(s, OP_JOB_PASS, s->a, ",\"by\":\"li\",\"desk\":\"plumber\"").reason, REASON_NONE);
    CHECK(!merged_has_lost_job(hub_of(s), s->b));
    CHECK_INT(say(s, OP_WITHDRAW, s->a, "").reason, REASON_NONE);
    check_states(s, "withdrawn", "filed");
    move(s, OP_TAKE, s->b, "");
    CHECK(merged_has_lost_job(hub_of(s), s->b) && offers_done(s, s->b));
    move(s, OP_WORK, s->b, "");
    CHECK(!merged_has_lost_job(hub_of(s), s->b));
}

static void test_a_neighbour_has_agreed_to_no_postponement(struct stage *s)
{
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    move(s, OP_TAKE, s->a, "");
    for (int i = 0; i < 2; i++) {
        const char *words = text_get(LANG_ZH, ready_words(OP_DELAY, i));
        instant until = READ(s, "due_at", s->a) + DAY_S;
        CHECK_INT(work_to(&s->world, &s->head, OP_DELAY, s->a, words, "", until).code,
                  VERDICT_ACCEPTED);
        CHECK(strstr(told(s, hub_of(s), s->a), words) != nullptr);
        CHECK_INT(strstr(told(s, hub_of(s), s->b), words) != nullptr, i);
    }
}

/* An earlier release showed a note to the residents of merged requests too if it happened to equal
 * a standard message, and did not record it as typed text. Rebuilding the tables must give the same
 * result. */
static void test_a_note_that_a_release_shared_survives_a_rebuild(struct stage *s)
{
    struct verdict verdict;
    struct apply_context context = {.arrived_at = s->world.clock.wall, .by_staff = true};
    CHECK_INT(merge(s, s->b, s->a), REASON_NONE);
    move(s, OP_TAKE, s->a, "");
    const char *body =
        arena_printf(&s->arena, "{\"ticket\":\"%s\",\"by\":\"li\",\"note\":\"记好了\"}", s->a);
    CHECK_INT(store_submit(hub_of(s), OP_DONE, body, nullptr, &context, nullptr, &verdict), OK);
    CHECK_INT(world_int(hub_of(s), "SELECT count(*) FROM ticket_event WHERE note = '记好了'"), 1);
    CHECK(world_holds(&s->world));
    db_script(
        store_db(hub_of(s)),
        "DELETE FROM typed_text; UPDATE ticket_event SET note = '记好了' WHERE kind = 'done'");
    CHECK(world_holds(&s->world));
}

/* Files a work order at the kiosk, which accepts it without the hub. */
static void file_order(struct stage *s, uint32_t serial, char ticket[TICKET_SIZE])
{
    struct test_kiosk *kiosk = &s->world.kiosks[0];
    int64_t enrolment = world_int(hub_of(s), "SELECT min(number) FROM kiosk");
    number_make((uint32_t)enrolment, serial, ticket);
    const char *more = arena_printf(&s->arena,
                                    ",\"request\":\"leak\",\"urgency\":\"urgent\",\"work_order\":"
                                    "{\"source\":\"hotline\",\"number\":\"A7\",\"due\":%lld}",
                                    (long long)s->world.clock.wall + 5LL * DAY_S);
    CHECK_INT(world_do(kiosk->store, &kiosk->env, OP_FILE, ticket, more, PROOF_NONE).code,
              VERDICT_ACCEPTED);
}

static void test_an_order_that_was_accepted_twice_is_one_request(struct stage *s)
{
    char first[TICKET_SIZE], second[TICKET_SIZE], third[TICKET_SIZE];
    file_order(s, 1, first);
    file_order(s, 2, second);
    world_settle(&s->world);
    CHECK_INT(READ(s, PROMISE, first), s->world.clock.wall + 5 * DAY_S);
    CHECK_INT(READ(s, "merged_into <> ''", second), 1);
    CHECK_INT(matter_count_open(hub_of(s), ""), 3);
    move(s, OP_TAKE, first, "");
    move(s, OP_DONE, first, WORDS);
    file_order(s, 3, third);
    world_settle(&s->world);
    CHECK_STR(world_state(hub_of(s), second), "done");
    CHECK_STR(world_state(s->world.kiosks[0].store, third), "done");
    CHECK_INT(world_int(hub_of(s), "SELECT count(*) FROM request WHERE order_number = 'A7'"), 1);
}

int main(void)
{
    static void (*const tests[])(struct stage *s) = {
        test_both_slips_follow_and_neither_reads_the_other,
        test_the_higher_urgency_and_the_earlier_times_hold,
        test_another_kind_is_merged_and_promised_nothing_past,
        test_groups_are_merged_whole_and_never_in_a_circle,
        test_a_late_duplicate_is_told_each_first_arrival,
        test_the_lead_withdraws,
        test_an_offline_kiosk_leaves_the_job_to_the_lead,
        test_staff_must_take_over_from_a_withdrawn_job,
        test_a_neighbour_has_agreed_to_no_postponement,
        test_a_duplicate_withdraws,
        test_a_note_that_a_release_shared_survives_a_rebuild,
        test_a_step_from_an_offline_kiosk_moves_both,
        test_a_colleague_who_leaves_frees_both,
        test_work_of_outsiders_and_visits_stand_in_the_way,
        test_no_step_from_before_a_restore_passes_a_job_by,
        test_a_duplicate_never_closes_before_it_was_filed,
        test_staff_see_a_referral_also_offline,
        test_a_duplicate_shares_the_referral,
        test_another_kind_keeps_the_promise_and_the_days,
        test_a_confidential_request_stays_so,
        test_a_group_changes_its_kind_together,
        test_staff_reopen_what_was_confirmed,
        test_a_neighbour_reads_why_and_who_reopened,
        test_the_party_hears_only_what_a_neighbour_changes,
        test_an_order_that_was_accepted_twice_is_one_request,
    };
    static struct stage stage;
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        world_start_with(&stage.world, 1, LEAK "," SLOW "," SECRET "," CONCERN);
        hire(&stage.world, "li", MEMBER_HEAD, "demo", &stage.head);
        hire(&stage.world, "wang", MEMBER_GREETER, "demo", &stage.greeter);
        CHECK_INT(file_as(&stage.world, "leak", "", "", stage.b).code, VERDICT_ACCEPTED);
        stage.world.clock.wall += HOUR_S;
        CHECK_INT(file_as(&stage.world, "leak", "", "", stage.a).code, VERDICT_ACCEPTED);
        tests[i](&stage);
        /* world_stop checks that rebuilding the tables from the op log gives the same rows. */
        world_stop(&stage.world);
        arena_reset(&stage.arena);
    }
    arena_fini(&stage.arena);
    return check_done();
}
