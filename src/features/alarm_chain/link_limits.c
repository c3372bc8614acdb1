/* Checks the alarm chain's link "call limits": whether the providers let a phone be rung as often
 * as the escalation wants. */
#include "core/i18n/msg/alarms.h"
#include "features/alarm_chain/phone_facts.h"
#include "features/escalation/ladder.h"

/* Returns in how many of an alarm's first escalation rounds a provider's rate limits would let one
 * phone be called, if every round tried to call it. */
static size_t count_calls(const struct chain_question *question, const struct phone_limits *limits)
{
    const struct escalation *settings =
        catalogue_find_escalation(question->catalogue, question->station);
    struct phone_wish wishes[LADDER_FIRST_ROUNDS];
    instant at = instant_of_day(day_of_instant(question->now), CHAIN_USUALLY_PLAYED_S);
    for (int round = 0; round < LADDER_FIRST_ROUNDS; round++) {
        wishes[round] = (struct phone_wish){at, round == 0 ? PHONE_WHOLE : PHONE_SPARING, 0};
        at += ladder_wait_after(settings, round);
    }
    return phone_limit_play(limits, MESSAGING_CALL, wishes, LADDER_FIRST_ROUNDS);
}

/* Returns advice on raising a provider's call limits. It names each limit that alone would block
 * one of an alarm's rounds of calls, with the lowest value that would not. */
static const char *say_remedy(const struct chain_question *question,
                              const struct phone_limits *limits)
{
    const char *needed[PHONE_LIMIT_COUNT];
    size_t n = 0;
    for (enum phone_limit i = 0; i < PHONE_LIMIT_COUNT; i++) {
        struct phone_limits alone = {{0}};
        alone.most[i] = limits->most[i];
        while (alone.most[i] < PHONE_LIMIT_MAX &&
               count_calls(question, &alone) < LADDER_FIRST_ROUNDS) {
            alone.most[i]++;
        }
        if (alone.most[i] > limits->most[i]) {
            needed[n++] = arena_printf(
                question->arena, "%s ≥ %d",
                text_word(question->lang, "phone_limit", phone_limit_name(i)), alone.most[i]);
        }
    }
    return n == 0 ? CHAIN_SAY(question, MSG_CHAIN_LIMITS_RAISE)
                  : CHAIN_FILL(question, MSG_CHAIN_LIMITS_NEEDED,
                               text_join(question->arena, question->lang, needed, n));
}

/* The names of the first person for whom the providers' limits leave no more calls, and of the
 * first whose last call was refused because of a limit. Each may be NULL. */
struct shortage {
    const char *used_up, *limited;
};

static struct shortage find_shortage(const struct night *night)
{
    struct shortage found = {nullptr, nullptr};
    for (const struct rehearsal *shift = night->shifts; shift < night->shifts + night->n; shift++) {
        for (const struct chain_step *step = shift->steps; step < shift->steps + shift->n; step++) {
            if (!step->is_post && !step->is_neighbour) {
                found.used_up =
                    found.used_up == nullptr && step->is_used_up ? step->who : found.used_up;
                found.limited =
                    found.limited == nullptr && step->is_limited ? step->who : found.limited;
            }
        }
    }
    return found;
}

struct chain_link link_judge_limits(const struct chain_question *question,
                                    const struct night *night)
{
    struct channel *callers = nullptr;
    size_t n = phone_facts_list_callers(question, &callers), most = 0;
    struct chain_link link = {CHAIN_UNUSED, CHAIN_SAY(question, MSG_CHAIN_NO_CALLS),
                              "",           REMEDY_CHANNEL,
                              "",           CHAIN_SAY(question, MSG_CHAIN_SEE_LIMITS)};
    if (n == 0) {
        return link;
    }
    /* The provider that allows the most calls is judged, because a call that one provider must hold
     * back is passed to another. */
    const struct channel *best = callers;
    for (size_t i = 0; i < n; i++) {
        size_t calls = count_calls(question, &callers[i].limits);
        best = calls > most ? &callers[i] : best;
        most = calls > most ? calls : most;
    }
    link.ref = best->id;
    struct shortage shortage = find_shortage(night);
    const char *used_up = shortage.used_up;
    if (used_up == nullptr && shortage.limited == nullptr && most == LADDER_FIRST_ROUNDS) {
        link.state = CHAIN_GOOD;
        link.finding = CHAIN_FILL(question, MSG_CHAIN_LIMITS_GOOD, CHAIN_COUNT(question, most));
        link.detail = CHAIN_SAY(question, MSG_CHAIN_LIMITS_RESERVE);
        return link;
    }
    link.state = used_up != nullptr || most < 2 ? CHAIN_BROKEN : CHAIN_WEAK;
    if (used_up != nullptr) {
        link.finding = CHAIN_FILL(question, MSG_CHAIN_LIMITS_USED_UP, used_up);
    } else if (most < LADDER_FIRST_ROUNDS) {
        link.finding = CHAIN_FILL(question, MSG_CHAIN_LIMITS_LOW, CHAIN_COUNT(question, most));
    } else {
        link.finding = CHAIN_FILL(question, MSG_CHAIN_LIMITS_REFUSED, shortage.limited);
    }
    link.detail = say_remedy(question, &best->limits);
    link.action = CHAIN_SAY(question, MSG_CHAIN_DO_RAISE);
    return link;
}
