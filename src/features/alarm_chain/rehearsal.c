#include "features/alarm_chain/rehearsal.h"

#include "base/str.h"
#include "core/domain/phone.h"
#include "core/i18n/msg/alarms.h"
#include "core/staff/member.h"
#include "features/alarm_chain/phone_facts.h"
#include "features/alarm_chain/pretend.h"
#include "features/alarm_chain/rota.h"
#include "features/escalation/ladder.h"
#include "features/escalation/reach_update.h"

constexpr int STEPS_MAX = 40;
constexpr int ENTRIES_MAX = 3 * STEPS_MAX;

struct stage {
    const struct chain_question *question;
    struct rehearsal played;
    /* The simulated outbox of this round, and the people on duty in it. */
    struct notification_entry entries[ENTRIES_MAX];
    size_t entries_len;
    struct rota rota;
};

/* ---- steps ---- */

static int order_of(const struct chain_step *step)
{
    if (step->is_post) {
        return 0;
    }
    return step->is_on_duty ? 1 : 2;
}

static void add_step(struct stage *stage, struct chain_step step)
{
    struct chain_step *steps = stage->played.steps;
    size_t at = stage->played.n;
    if (at == STEPS_MAX) {
        return;
    }
    for (; at > 0 && steps[at - 1].at == step.at && order_of(&steps[at - 1]) > order_of(&step);
         at--) {
        steps[at] = steps[at - 1];
    }
    steps[at] = step;
    stage->played.n++;
}

static bool has_step(const struct stage *stage, bool is_post, const char *member, const char *phone)
{
    for (size_t i = 0; i < stage->played.n; i++) {
        const struct chain_step *step = &stage->played.steps[i];
        if (step->is_post == is_post && str_equal(step->member, member) &&
            str_equal(step->phone, phone)) {
            return true;
        }
    }
    return false;
}

static enum chain_state judge_channel(const struct channel *channel, instant now)
{
    if (channel->failing_since != 0) {
        return CHAIN_BROKEN;
    }
    return channel->sent_at < now - CHAIN_PROOF_S ? CHAIN_UNTRIED : CHAIN_GOOD;
}

static void play_post(struct stage *stage, instant at)
{
    const struct chain_question *question = stage->question;
    struct channel *channels = nullptr;
    struct chain_step step = {at,
                              CHAIN_SAY(question, MSG_CHAIN_GROUP),
                              CHAIN_SAY(question, MSG_CHAIN_ROLE_GROUP),
                              CHAIN_UNUSED,
                              .is_post = true,
                              .member = "",
                              .phone = ""};
    size_t n = channel_list(question->store, question->station, question->arena, &channels);
    for (const struct channel *one = channels; one < channels + n; one++) {
        enum chain_state state = judge_channel(one, question->now);
        if (messaging_kind_is_robot(one->kind) &&
            (step.state == CHAIN_UNUSED || state < step.state)) {
            step.state = state;
        }
    }
    if (step.state != CHAIN_UNUSED) {
        add_step(stage, step);
    }
}

/* Returns the role label for a holiday duty's call in the simulated alarm, with the phone number if
 * the call has one. A duty is called both on its member's own number and on the duty's phone, and
 * the page must tell the two calls apart. */
static const char *say_holiday(const struct chain_question *question, const struct chain_step *step)
{
    const char *role = CHAIN_SAY(question, MSG_CHAIN_ROLE_HOLIDAY);
    return step->phone[0] != '\0' ? arena_printf(question->arena, "%s · %s", role, step->phone)
                                  : role;
}

static const char *say_duty_role(const struct chain_question *question,
                                 const struct chain_step *step, const struct on_duty *duty)
{
    if (step->has_left) {
        return CHAIN_SAY(question, MSG_CHAIN_ROLE_LEFT);
    }
    if (!duty->is_certain) {
        return say_holiday(question, step);
    }
    if (step->member[0] != '\0') {
        return CHAIN_SAY(question, MSG_CHAIN_ROLE_DUTY);
    }
    return CHAIN_FILL(question, MSG_CHAIN_ROLE_DUTY_PHONE, duty->phone);
}

static void find_role(const struct stage *stage, struct chain_step *step)
{
    const struct chain_question *question = stage->question;
    struct member member;
    for (size_t i = 0; i < stage->rota.n; i++) {
        const struct on_duty *one = &stage->rota.entries[i].on;
        if (step->member[0] != '\0' ? str_equal(one->member, step->member)
                                    : str_equal(one->phone, step->phone)) {
            step->has_left = stage->rota.entries[i].has_left;
            step->is_on_duty = one->is_certain;
            step->who = step->member[0] != '\0' ? step->who : stage->rota.entries[i].name;
            step->role = say_duty_role(question, step, one);
            return;
        }
    }
    bool is_member = member_find(question->store, step->member, &member);
    step->is_neighbour = !is_member || !catalogue_is_for(member.station, question->station);
    step->role =
        CHAIN_SAY(question, step->is_neighbour ? MSG_CHAIN_ROLE_NEIGHBOUR : MSG_CHAIN_ROLE_MANAGER);
}

/* Simulates one call, and returns whether the provider would accept it. */
static bool play_call(struct stage *stage, const struct notification_entry *call, const char *phone,
                      bool can_send)
{
    const struct chain_question *question = stage->question;
    struct chain_step step = {
        .at = call->created_at,
        .who = reach_name_recipient(question->store, call, question->lang, question->arena),
        .member = arena_strdup(question->arena, call->member),
        .phone = phone};
    struct phone_facts facts = phone_facts_read(question, &step);
    find_role(stage, &step);
    step.is_used_up = facts.is_used_up;
    step.is_limited = facts.is_limited;
    bool rings = can_send && facts.problem == nullptr && !facts.is_used_up;
    if (!rings || step.has_left) {
        step.state = CHAIN_BROKEN;
    } else if (facts.is_proven) {
        step.state = CHAIN_GOOD;
    } else {
        step.state = facts.is_accepted ? CHAIN_UNCONFIRMED : CHAIN_UNTRIED;
    }
    if (!has_step(stage, false, step.member, step.phone)) {
        add_step(stage, step);
    }
    return rings;
}

/* Adds entries to the simulated alarm for vacant duties and for phone numbers that cannot be
 * dialled. A real escalation skips them, but the alarm readiness page must show them. */
static void add_passed_over(struct stage *stage, instant at)
{
    for (size_t i = 0; i < stage->rota.n; i++) {
        const struct on_duty *one = &stage->rota.entries[i].on;
        if (!has_step(stage, false, "", one->phone) && !has_step(stage, false, one->member, "")) {
            struct chain_step step = {at, stage->rota.entries[i].name, .state = CHAIN_BROKEN,
                                      .member = "", .phone = one->phone};
            find_role(stage, &step);
            add_step(stage, step);
        }
    }
}

/* ---- the simulated outbox ---- */

static int add(const struct message_context *context, const struct notification *message)
{
    struct stage *stage = context->outlet->ctx;
    const char *phone = message->public_phone != nullptr ? message->public_phone : "";
    struct notification_entry entry = {.key = message->key,
                                       .way = message->way,
                                       .member = message->member != nullptr ? message->member : "",
                                       .recipient = message->recipient,
                                       .created_at = context->now};
    bool is_sent = notification_can_send(context->store, message->station, message->way,
                                         message->template_name);
    bool is_added = is_sent;
    if (phone[0] != '\0' && !phone_is_national(phone)) {
        return 0;
    }
    if (message->way == MESSAGING_CALL) {
        struct channel *callers = nullptr;
        is_added = is_sent || phone_facts_list_callers(stage->question, &callers) > 0;
        is_sent = play_call(stage, &entry, phone, is_sent);
    } else if (message->way == MESSAGING_POST && !has_step(stage, true, "", "")) {
        play_post(stage, context->now);
    }
    if (is_added && stage->entries_len < ENTRIES_MAX) {
        entry.state = is_sent ? NOTIFICATION_SENT : NOTIFICATION_FAILED;
        stage->entries[stage->entries_len++] = entry;
    }
    return is_added;
}

static size_t list(const struct message_context *context, struct notification_entry **out)
{
    struct stage *stage = context->outlet->ctx;
    *out = stage->entries;
    return stage->entries_len;
}

struct rehearsal rehearsal_play(const struct chain_question *question, instant at)
{
    struct stage *stage = arena_alloc(question->arena, sizeof *stage);
    stage->question = question;
    stage->played = (struct rehearsal){
        .at = at, .steps = arena_array(question->arena, STEPS_MAX, sizeof(struct chain_step))};
    struct message_context context =
        message_begin(question->store, question->arena, question->station, at);
    struct incident incident = pretend_incident("", question->station, at);
    struct message_round round = {.began_at = at};
    context.outlet = &(struct message_outlet){add, list, stage};
    for (; round.round < LADDER_FIRST_ROUNDS; round.round++) {
        stage->entries_len = 0;
        stage->rota = rota_read(question, context.now);
        instant wait_s = ladder_play_round(&context, &incident, &round);
        add_passed_over(stage, context.now);
        context.now += wait_s;
    }
    return stage->played;
}

const struct chain_step *rehearsal_find_reached(const struct rehearsal *rehearsal)
{
    for (size_t i = 0; i < rehearsal->n; i++) {
        if (!rehearsal->steps[i].is_post && rehearsal->steps[i].state != CHAIN_BROKEN) {
            return &rehearsal->steps[i];
        }
    }
    return nullptr;
}
