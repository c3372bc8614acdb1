#include "features/jobs/rules.h"

#include <assert.h>
#include <stddef.h>

#include "base/str.h"

constexpr int ANSWER_LEAST_S = 15 * MINUTE_S;
constexpr int ANSWER_MOST_S = 4 * HOUR_S;
constexpr int PROMISE_MOST_S = 60 * DAY_S;

static const char *const words[] = {
#define JOB_STATE_WORD(name, word) [JOB_##name] = (word),
    JOB_STATE_LIST(JOB_STATE_WORD)
#undef JOB_STATE_WORD
};

const char *job_state_word(enum job_state state)
{
    assert((size_t)state < JOB_STATE_COUNT);
    return words[state];
}

enum job_state job_state_of(const char *word)
{
    enum job_state state = 0;
    while (state < JOB_STATE_COUNT && !str_equal(words[state], word)) {
        state++;
    }
    return state;
}

bool job_state_is_with_party(enum job_state state)
{
    return state == JOB_PASSED || state == JOB_ACCEPTED || state == JOB_FINISHED;
}

bool job_allows(enum job_state state, enum op_kind kind, bool by_staff)
{
    switch (kind) {
    case OP_JOB_ACCEPT:
        return state == JOB_PASSED;
    case OP_JOB_TIME:
    case OP_JOB_LOOK:
        return state == JOB_ACCEPTED;
    case OP_JOB_DECLINE:
    case OP_JOB_REMIND:
    case OP_JOB_STOP:
        return state == JOB_PASSED || state == JOB_ACCEPTED;
    case OP_JOB_FINISH:
        return state == JOB_ACCEPTED || (state == JOB_PASSED && by_staff);
    case OP_JOB_PHOTO:
        return state == JOB_FINISHED;
    case OP_JOB_SHOW:
        return job_state_is_with_party(state);
    default:
        return kind == OP_JOB_RECALL;
    }
}

bool job_may_promise(instant until, instant now)
{
    return until > now && until <= now + PROMISE_MOST_S;
}

instant job_answer_by(instant now, instant due_at, int64_t answer_s)
{
    if (answer_s > 0 && answer_s <= PROMISE_MOST_S) {
        return now + answer_s;
    }
    instant quarter = (due_at - now) / 4;
    if (quarter < ANSWER_LEAST_S) {
        return now + ANSWER_LEAST_S;
    }
    return now + (quarter > ANSWER_MOST_S ? ANSWER_MOST_S : quarter);
}
