/* Limits on one staff page request: which URLs are acceptable, and how much memory its page may
 * take. */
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

/* Returns the HTTP status with which to refuse the request's path or query, or 0 if they are
 * acceptable. */
static int judge_address(const struct counter_request *request)
{
    int refusal =
        request->query_len > COUNTER_QUERY_MAX ? ADDRESS_TOO_LONG : judge_part(request->path);
    for (size_t i = 0; refusal == 0 && i < request->query_len; i++) {
        refusal = judge_part(request->query[i].value);
    }
    return refusal;
}

/* Refuses a page that ran out of its memory allowance. Its lists were cut short, so nothing that is
 * based on them may be shown or done. */
static void refuse_too_large(struct turn *turn)
{
    LOG_WARN("refused a staff page that needs too much memory");
    arena_wipe(turn->arena);
    arena_fini(turn->arena);
    *turn->answer = (struct counter_answer){.status = 0};
    arena_fini(&turn->job->paper_arena);
    counter_job_wipe(turn->job);
    if (turn->session != nullptr && turn->found == SESSION_IN) {
        /* Close the content editor, which would keep the incomplete data that it has read. */
        sitting_close(&turn->session->sittings, nullptr);
    }
    turn->query = turn->path = nullptr; /* These strings were in the arena that was just freed. */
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
    /* Load the catalogue before the memory limit applies, because the store caches it and it must
     * be complete. */
    (void)store_catalogue(turn->store);
    arena_budget_begin(&budget, most != 0 ? most : ARENA_BUDGET_USUAL);
    enum counter_next next = route(turn);
    arena_budget_end();
    if (budget.is_spent) {
        refuse_too_large(turn);
        return COUNTER_ANSWERS;
    }
    return next;
}
