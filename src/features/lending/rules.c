#include "features/lending/rules.h"

#include <string.h>

#include "core/domain/calendar.h"

static const char *const words[] = {
#define X(name, word) [THING_##name] = word,
    THING_ACT_LIST(X)
#undef X
};

const char *thing_act_word(enum thing_act act)
{
    return words[act];
}

int thing_act_parse(const char *word)
{
    for (int i = 0; i < THING_ACT_COUNT; i++) {
        if (strcmp(words[i], word) == 0) {
            return i;
        }
    }
    return -1;
}

instant loan_due(const struct loan_term *term, instant lent_at)
{
    enum { STEP_S = 30 * MINUTE_S, LAST_S = DAY_S - MINUTE_S };
    if (term->days > 0) {
        return instant_of_day(day_of_instant(lent_at) + term->days, LAST_S);
    }
    instant due_at = lent_at + term->hours * (instant)HOUR_S;
    return (due_at + STEP_S - 1) / STEP_S * STEP_S;
}

instant loan_pause_end(const struct loan_term *term, instant due_at, instant returned_at,
                       instant now)
{
    instant begins = due_at + term->pause_after_days * (instant)DAY_S;
    instant ends = begins + term->pause_days * (instant)DAY_S;
    bool was_kept = returned_at == 0 || returned_at > begins;
    return was_kept && now >= begins && now < ends ? ends : 0;
}

/* Whether it lies there for others after this was said of it. */
static int32_t lies_there(enum thing_act act)
{
    return act == THING_BACK ? 1 : 0;
}

int32_t thing_delta(enum thing_act act, int before)
{
    /* What nobody ever spoke of stood on the shelf when it was counted, unless it is brought.
     * That exception only replays the returns of earlier releases (features/lending/thing.h). */
    int32_t was = before < 0 ? 1 - lies_there(act) : lies_there((enum thing_act)before);
    return lies_there(act) - was;
}

int32_t thing_delta_counted(enum thing_act act)
{
    return act == THING_BACK ? 1 : act == THING_LENT ? -1 : 0;
}
