/* Simulates repairs that staff pass on to a partner organisation. Now and then the partner
 * declines, or has to come twice. */
#include "base/scope.h"
#include "base/str.h"
#include "features/jobs/job.h"
#include "system/demo/history/history.h"
#include "system/demo/history/request_cases.h"

static const char *find_usual_party(const struct request_case *what)
{
    if (what->offer != nullptr) {
        return nullptr;
    }
    if (str_equal(what->request, "property") || str_equal(what->request, "fire-risk")) {
        return "wutong-property";
    }
    return str_equal(what->request, "home-repair") ? "zhang-repairs" : nullptr;
}

static const char *find_party(const struct history *history, const struct request_case *what)
{
    const char *party = find_usual_party(what);
    return party != nullptr && job_has_partner(history->data.store, party, HISTORY_STATION)
               ? party
               : nullptr;
}

/* Staff enter each step of the partner's job, as they do for a partner who reports by telephone. */
static void enter_step(struct history *history, const struct event *event, enum op_kind kind,
                       const char *note)
{
    struct job job;
    SCOPED_BUF body = {};
    if (job_find_current(history->data.store, event->id, &history->arena, &job)) {
        const struct member *member = &history->staff[event->by];
        job_put_body(
            history->data.store,
            &(struct job_body){.ticket = event->id, .job = job.id, .by = member->id, .note = note},
            &body);
        act_submit(history, (struct act){.kind = kind, .by = member}, body.data);
    }
}

static void schedule_within(struct history *history, const struct event *event, event_step *step,
                            int minutes)
{
    instant from = history->now + chance_between(history, 5, minutes / 2) * (instant)MINUTE_S;
    history_schedule(history, event, step,
                     chance_at_work(history, from, history->now + minutes * (instant)MINUTE_S));
}

static event_step answer;

/* Staff ask the resident whether the repair worked. event->n counts the partner's unsuccessful
 * visits. */
static void ask_resident(struct history *history, struct event *event)
{
    if (event->n == 0 && event->due_at < history->end - 3 * (instant)DAY_S &&
        chance_percent(history, 12)) {
        event->n++;
        ACT_STAFF(
            history, event->by, OP_REDO, "'ticket':'%s','note':'%s'", event->id,
            history_say(history, "居民说还没弄好。", "The resident says it is not fixed yet."));
        schedule_within(history, event, answer, 60);
    } else {
        requests_settle(history, event);
    }
}

static void finish(struct history *history, struct event *event)
{
    const struct request_case *what = event->detail;
    enter_step(history, event, OP_JOB_FINISH, text_in(what->result, history->lang));
    schedule_within(history, event, ask_resident, 40);
}

static void answer(struct history *history, struct event *event)
{
    if (event->n == 0 && chance_percent(history, 7)) {
        enter_step(history, event, OP_JOB_DECLINE,
                   history_say(history, "这两天排满了。", "We are fully booked for two days."));
        enter_step(history, event, OP_JOB_RECALL, nullptr);
        history_schedule(history, event, requests_settle, requests_choose_end(history, event));
    } else {
        enter_step(history, event, OP_JOB_ACCEPT, nullptr);
        history_schedule(history, event, finish, requests_choose_end(history, event));
    }
}

bool jobs_pass_on(struct history *history, struct event *event)
{
    struct job job;
    const char *party = find_party(history, event->detail);
    /* A routing rule in the content may have passed the request on already. */
    if (!job_find_current(history->data.store, event->id, &history->arena, &job)) {
        if (party == nullptr) {
            return false;
        }
        const struct member *member = &history->staff[event->by];
        SCOPED_BUF body = {};
        job_put_body(history->data.store,
                     &(struct job_body){.ticket = event->id, .by = member->id, .party = party},
                     &body);
        act_submit(history, (struct act){.kind = OP_JOB_PASS, .by = member}, body.data);
    }
    event->n = 0;
    schedule_within(history, event, answer, 30);
    return true;
}
