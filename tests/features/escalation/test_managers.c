/* Tests which managers are called to an alarm while nobody is on duty. Managers who are in charge
 * of all stations come in the third round of calls, or at once if none of the station's own has a
 * phone number. Managers are also told when an outside partner hands back a job whose responsible
 * staff member has left. */
#include <string.h>

#include "base/scope.h"
#include "features/escalation/stage.h"
#include "features/jobs/job.h"
#include "support/check.h"

#define DEPUTY_MOBILE "13800000005"
#define CITY_MOBILE "13800000006"
#define OTHER_MOBILE "13800000007"

static const struct staffing {
    /* the phone numbers of the station's two managers; NULL if none is known */
    const char *head, *deputy;
    /* the phone numbers that must be called in the first two rounds; `second` may be NULL */
    const char *first, *second;
} staffings[] = {
    {HEAD_MOBILE, DEPUTY_MOBILE, HEAD_MOBILE, DEPUTY_MOBILE},
    {HEAD_MOBILE, nullptr, HEAD_MOBILE, nullptr},
    {nullptr, DEPUTY_MOBILE, DEPUTY_MOBILE, nullptr},
    {nullptr, nullptr, CITY_MOBILE, nullptr},
};

static void hire_manager(struct stage *stage, const char *id, const char *station,
                         const char *phone)
{
    struct clerk clerk;
    hire(&stage->world, id, MEMBER_HEAD, station, &clerk);
    if (phone != nullptr) {
        stage_set_phone(stage, id, phone);
    }
}

/* Checks that each of these phone numbers got a call and a text, and that nobody else got anything.
 * `second` may be NULL. */
static void expect_called(struct stage *stage, const char *first, const char *second)
{
    SCOPED_BUF routes = {};
    if (second != nullptr) {
        buf_printf(&routes, "call %s, call %s, text %s, text %s", first, second, first, second);
    } else {
        buf_printf(&routes, "call %s, text %s", first, first);
    }
    CHECK_STR(stage_take_routes(stage), routes.data);
}

static void test_staffing(const struct staffing *staffing)
{
    struct stage stage;
    char id[ALARM_ID_SIZE];
    stage_start(&stage, nullptr);
    stage_leap(&stage, 1, 7);
    stage_add_channel(&stage, "phones", MESSAGING_ALIYUN, "demo");
    if (staffing->head != nullptr) {
        stage_set_phone(&stage, "head", staffing->head);
    }
    /* Liu must not be called: she is not a manager, and her duty is over. */
    stage_set_phone(&stage, "liu", LIU_MOBILE);
    hire_manager(&stage, "deputy", "demo", staffing->deputy);
    hire_manager(&stage, "city", "", CITY_MOBILE);
    hire_manager(&stage, "other", "next", OTHER_MOBILE);

    stage_make(&stage, nullptr, OP_SOS, "{}", id);
    stage_sync(&stage);
    expect_called(&stage, staffing->first, staffing->second);
    stage_pass(&stage, 3 * MINUTE_S);
    expect_called(&stage, staffing->first, staffing->second);
    stage_pass(&stage, 3 * MINUTE_S);
    CHECK(strstr(stage_take_routes(&stage), "call " CITY_MOBILE) != nullptr);
    stage_stop(&stage);
}

static void take_step(struct stage *stage, enum op_kind kind, struct job_body body)
{
    struct store *hub = stage->world.hub.store;
    SCOPED_ARENA arena = {};
    SCOPED_BUF text = {};
    struct job job;
    struct verdict verdict;
    struct apply_context context = {.arrived_at = ++stage->world.clock.wall, .by_staff = true};
    body.job = job_find_current(hub, body.ticket, &arena, &job) ? job.id : nullptr;
    job_put_body(hub, &body, &text);
    CHECK_INT(store_submit(hub, kind, text.data, nullptr, &context, nullptr, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

static void expect_news(struct stage *stage, int day, int hour, const char *words)
{
    stage_clear(stage);
    stage_leap(stage, day, hour);
    stage_pass(stage, 3 * MINUTE_S);
    CHECK_STR(stage_has_said(stage, words) ? words : stage->words.data, words);
}

static void test_a_job_whose_member_has_left(void)
{
    struct stage stage;
    char ticket[TICKET_SIZE];
    stage_start(&stage, ",'lang':'en'");
    stage_add_channel(&stage, "staff", MESSAGING_FEISHU, "demo");
    stage_leap(&stage, 1, 9);
    stage_file(&stage, "flood", "usual", "", ticket);
    stage_sync(&stage);
    take_step(&stage, OP_JOB_PASS, (struct job_body){ticket, .by = "liu", .desk = MARKER});
    hire_end(&stage.world, "liu");
    stage_pass(&stage, 3 * MINUTE_S);
    expect_news(&stage, 1, 12, "Boss: The outside office has not accepted");
    take_step(&stage, OP_JOB_FINISH, (struct job_body){ticket, .by = "head", .note = MARKER});
    expect_news(&stage, 1, 13, "Boss: The outside office says it is finished");
    expect_news(&stage, 2, 16, "Boss: Overdue · The outside office says it is finished");
    stage_stop(&stage);
}

int main(void)
{
    for (size_t i = 0; i < sizeof staffings / sizeof staffings[0]; i++) {
        test_staffing(&staffings[i]);
    }
    test_a_job_whose_member_has_left();
    return check_done();
}
