/* The limits of one request: what its address may be, and how much memory its page may take. */
#include <string.h>

#include "base/utf8.h"
#include "hub/web/counter_private.h"

#define LOG_MODULE "counter"
#include "base/log.h"
#include "core/i18n/msg/counter.h"

constexpr int BAD_REQUEST = 400;
constexpr int ADDRESS_TOO_LONG = 414;
constexpr int TOO_LARGE = 422;

static int judge_part(const char *part)
{
    size_t len = strlen(part);
    if (len > COUNTER_ADDRESS_MAX) {
        return ADDRESS_TOO_LONG;
    }
    if (len > 0 && !utf8_is_valid(part, len)) {
        return BAD_REQUEST;
    }
    return 0;
}

/* The status to refuse it with, or 0. */
static int judge_address(const struct counter_request *request)
{
    int refusal =
        request->query_len > COUNTER_QUERY_MAX ? ADDRESS_TOO_LONG : judge_part(request->path);
    for (size_t i = 0; refusal == 0 && i < request->query_len; i++) {
        refusal = judge_part(request->query[i].value);
    }
    return refusal;
}

/* Nothing may be shown or done that rests on lists which were cut short. */
static void refuse_too_large(struct turn *turn)
{
    LOG_WARN("refused a staff page that needs too much memory");
    arena_wipe(turn->arena);
    arena_fini(turn->arena);
    *turn->answer = (struct counter_answer){.status = 0};
    arena_fini(&turn->job->paper_arena);
    counter_job_wipe(turn->job);
    if (turn->session != nullptr && turn->found == SESSION_IN) {
        sitting_close(&turn->session->sittings, nullptr); /* the studio keeps what it has read */
    }
    turn->query = turn->path = nullptr; /* they were in the arena */
    counter_refuse(turn, TOO_LARGE, MSG_COUNTER_TOO_LARGE);
}

enum counter_next turn_run(struct turn *turn, enum counter_next (*route)(struct turn *turn))
{
    struct arena_budget budget;
    size_t most = turn->request->memory_most;
    int refusal = judge_address(turn->request);
    if (refusal != 0) {
        counter_refuse(turn, refusal, MSG_COUNTER_BAD_ADDRESS);
        return COUNTER_ANSWERS;
    }
    (void)store_catalogue(turn->store); /* the store keeps it, so it must not be cut short */
    arena_budget_begin(&budget, most != 0 ? most : ARENA_BUDGET_USUAL);
    enum counter_next next = route(turn);
    arena_budget_end();
    if (budget.is_spent) {
        refuse_too_large(turn);
        return COUNTER_ANSWERS;
    }
    return next;
}
