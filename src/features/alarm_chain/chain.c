#include "features/alarm_chain/chain.h"

#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/alarms.h"
#include "features/alarm_chain/phone_facts.h"
#include "features/alarm_chain/rehearsal.h"
#include "features/alarm_chain/rota.h"

enum {
    NIGHT_BEGINS_S = 18 * HOUR_S,
    NIGHT_ENDS_S = 8 * HOUR_S,
    NEXT_NIGHT_FROM_S = 6 * HOUR_S, /* From this hour on, "tonight" is the coming night. */
    SHIFTS_MAX = 24,
};

const char *alarm_chain_link_name(enum chain_link_kind kind)
{
#define WORD_OF(name, word) word,
    static const char *const names[] = {CHAIN_LINK_LIST(WORD_OF)};
    return names[kind];
}

/* ---- the night ---- */

/* Returns the next moment after `after` at which the people on duty may change. */
static instant find_change(const struct chain_question *question, instant after)
{
    return presence_find_edge(
        question->catalogue, catalogue_find_station(question->catalogue, question->station), after);
}

static bool is_same_shift(const struct chain_question *question, instant first, instant second)
{
    struct rota before = rota_read(question, first), after = rota_read(question, second);
    bool is_same = before.n == after.n;
    for (size_t i = 0; is_same && i < before.n; i++) {
        const struct on_duty *one = &before.entries[i].on, *other = &after.entries[i].on;
        is_same = one->kind == other->kind && one->is_certain == other->is_certain &&
                  (one->duty == nullptr || str_equal(one->duty->id, other->duty->id));
    }
    return is_same;
}

static struct night rehearse_night(const struct chain_question *question, day_number evening)
{
    struct channel *callers = nullptr;
    struct night night = {.shifts = arena_array(question->arena, SHIFTS_MAX, sizeof *night.shifts),
                          .has_calls = phone_facts_list_callers(question, &callers) > 0};
    instant at = instant_of_day(evening, NIGHT_BEGINS_S);
    instant until = instant_of_day(evening + 1, NIGHT_ENDS_S);
    for (at = at > question->now ? at : question->now; at < until && night.n < SHIFTS_MAX;
         at = find_change(question, at)) {
        if (night.n == 0 || !is_same_shift(question, night.shifts[night.n - 1].at, at)) {
            night.shifts[night.n++] = rehearsal_play(question, at);
        }
    }
    return night;
}

/* Rates how badly an alarm would fare in this shift, from 0 if a person on duty is called at once
 * to 3 if no phone would ring. */
static int rank(const struct rehearsal *shift)
{
    const struct chain_step *first = rehearsal_find_reached(shift);
    if (first == nullptr) {
        return 3;
    }
    if (first->at > shift->at) {
        return 2;
    }
    return !first->is_on_duty;
}

/* Returns the first of the night's shifts in which an alarm would fare worst, or NULL if all fare
 * alike. */
static const struct rehearsal *find_worst(const struct night *night)
{
    const struct rehearsal *worst = night->shifts;
    bool are_alike = true;
    for (size_t i = 1; i < night->n; i++) {
        are_alike = are_alike && rank(&night->shifts[i]) == rank(night->shifts);
        worst = rank(&night->shifts[i]) > rank(worst) ? &night->shifts[i] : worst;
    }
    return are_alike ? nullptr : worst;
}

/* ---- the overall answer ---- */

static bool can_post(const struct rehearsal *played)
{
    for (size_t i = 0; i < played->n; i++) {
        if (played->steps[i].is_post && played->steps[i].state != CHAIN_BROKEN) {
            return true;
        }
    }
    return false;
}

static const char *sum_up_links(const struct chain_question *question, struct alarm_chain *chain)
{
    int doubtful = 0;
    for (int i = 0; i < CHAIN_LINKS; i++) {
        enum chain_state state = chain->links[i].state;
        chain->state = state > chain->state ? state : chain->state;
        chain->broken += state == CHAIN_BROKEN;
        doubtful += state > CHAIN_GOOD && state < CHAIN_BROKEN;
    }
    if (chain->broken > 0) {
        return CHAIN_FILL(question, MSG_CHAIN_SUM_BROKEN, CHAIN_COUNT(question, chain->broken));
    }
    if (doubtful > 0) {
        return CHAIN_FILL(question, MSG_CHAIN_SUM_DOUBTFUL, CHAIN_COUNT(question, doubtful));
    }
    return CHAIN_SAY(question, MSG_CHAIN_SUM_GOOD);
}

static enum msg choose_answer_on_duty(enum chain_state state)
{
    switch (state) {
    case CHAIN_GOOD:
        return MSG_CHAIN_ANSWER_GOOD;
    case CHAIN_UNCONFIRMED:
        return MSG_CHAIN_ANSWER_UNCONFIRMED;
    case CHAIN_UNTRIED:
        return MSG_CHAIN_ANSWER_UNTRIED;
    default:
        return MSG_CHAIN_ANSWER_BUT;
    }
}

/* Sets `chain->answer` and `chain->detail`, the summary of whether an alarm would reach a person,
 * from one simulated alarm. `when` is the phrase that begins the sentence. */
static void answer(const struct chain_question *question, const struct rehearsal *played,
                   const char *when, struct alarm_chain *chain)
{
    const struct chain_step *first = rehearsal_find_reached(played);
    chain->detail = sum_up_links(question, chain);
    if (first == nullptr) {
        bool has_way = can_post(played) || notification_can_send(question->store, question->station,
                                                                 MESSAGING_TEXT, "staff_alarm");
        chain->answer = CHAIN_FILL(
            question, has_way ? MSG_CHAIN_ANSWER_NO_CALL : MSG_CHAIN_ANSWER_NOBODY, when);
    } else if (rank(played) > 0) {
        int64_t minutes = (first->at - played->at) / MINUTE_S;
        chain->answer = CHAIN_FILL(question, MSG_CHAIN_ANSWER_NO_DUTY, when);
        chain->detail =
            minutes > 0 ? CHAIN_FILL(question, MSG_CHAIN_ANSWER_LATER,
                                     CHAIN_COUNT(question, minutes), first->who, chain->detail)
                        : CHAIN_FILL(question, MSG_CHAIN_ANSWER_INSTEAD, first->who, chain->detail);
    } else {
        chain->answer = CHAIN_FILL(question, choose_answer_on_duty(chain->state), first->who);
    }
    if (rank(played) > 0 && chain->state < CHAIN_WEAK) {
        chain->state = CHAIN_WEAK;
    }
}

static struct alarm_chain judge_links(const struct chain_question *question,
                                      const struct night *night)
{
    return (struct alarm_chain){.links = {[CHAIN_ROTA] = link_judge_rota(question, night),
                                          [CHAIN_PHONES] = link_judge_phones(question, night),
                                          [CHAIN_CHANNELS] = link_judge_channels(question, night),
                                          [CHAIN_LIMITS] = link_judge_limits(question, night),
                                          [CHAIN_SENSORS] = link_judge_sensors(question),
                                          [CHAIN_DRILL] = link_judge_drill(question)}};
}

static day_number find_evening(const struct chain_question *question)
{
    return day_of_instant(question->now - NEXT_NIGHT_FROM_S);
}

struct alarm_chain chain_judge_own_links(const struct chain_question *question)
{
    struct night night = rehearse_night(question, find_evening(question));
    return judge_links(question, &night);
}

struct alarm_chain alarm_chain_judge(const struct chain_question *question)
{
    day_number evening = find_evening(question);
    struct night night = rehearse_night(question, evening);
    struct alarm_chain chain = judge_links(question, &night);
    chain.links[CHAIN_KIOSKS] = link_judge_kiosks(question);
    chain.links[CHAIN_HUB] = link_judge_hub(question);
    const struct rehearsal *worst = find_worst(&night);
    instant usual = instant_of_day(evening, CHAIN_USUALLY_PLAYED_S);
    instant usual_or_now = usual > question->now ? usual : question->now;
    struct rehearsal played = worst != nullptr ? *worst : rehearsal_play(question, usual_or_now);
    answer(question, &played,
           worst != nullptr ? CHAIN_FILL(question, MSG_CHAIN_FROM, CHAIN_WHEN(question, worst->at))
                            : CHAIN_SAY(question, MSG_CHAIN_TONIGHT),
           &chain);
    chain.played_at = played.at;
    chain.steps = played.steps;
    chain.steps_len = played.n;
    return chain;
}
