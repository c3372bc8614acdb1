/* The pages of a station's channels. All staff see their state, and the manager changes them. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/say.h"
#include "features/notifications/advice.h"
#include "features/notifications/pages.h"
#include "features/notifications/trial.h"
#include "features/notifications/webhook.h"

constexpr int TESTS_SHOWN = 3;
constexpr int TEMPLATE_ID_MOST = 63;
constexpr int CAP_DIGITS = 6;

static const char *path_of(struct ledger_call *call, const struct channel *channel,
                           const char *rest)
{
    return LP(call, MESSAGES_CHANNELS "/%s%s", channel->id, rest);
}

static const char *icon_of(enum messaging_kind kind)
{
    if (messaging_kind_is_provider(kind)) {
        return "sms";
    }
    return kind == MESSAGING_WEBHOOK ? "globe" : "talk";
}

static const char *describe_scope(struct ledger_call *call, const struct channel *channel)
{
    if (channel->party[0] != '\0') {
        return LP(call, "%s · %s", channel->id,
                  say(call, MSG_PARTY_ONLY_FOR, message_pages_party(call, channel->party)));
    }
    return channel->station[0] != '\0'
               ? LP(call, "%s", channel->id)
               : LP(call, "%s · %s", channel->id, say(call, MSG_CHANNEL_ALL_STATIONS));
}

/* ---- the list ---- */

static enum msg find_state(struct ledger_call *call, const struct channel *channel)
{
    if (channel->failing_since != 0) {
        return message_pages_failing(channel);
    }
    if (channel->sent_at == 0) {
        return MSG_CHANNEL_UNTRIED;
    }
    return channel->calls.sent_at == 0 &&
                   trial_template(call->store, channel->id, MESSAGING_CALL) != nullptr
               ? MSG_CHANNEL_CALLS_UNTRIED
               : MSG_CHANNEL_WORKING;
}

void channel_pages_add_row(struct ledger_call *call, const struct channel *channel)
{
    enum msg state = find_state(call, channel);
    bool is_failing = channel->failing_since != 0, is_working = state == MSG_CHANNEL_WORKING;
    const char *line = describe_scope(call, channel);
    int64_t undelivered = channel->kind == MESSAGING_WEBHOOK
                              ? webhook_count_undelivered(call->store, channel->id, call->station)
                              : 0;
    if (undelivered > 0) {
        line = LP(call, "%s · %s", line, say(call, MSG_WEBHOOK_UNDELIVERED, undelivered));
    }
    enum outline_tone tone = OUTLINE_INFO;
    if (is_failing) {
        tone = OUTLINE_WRONG;
    } else if (is_working) {
        tone = OUTLINE_GOOD;
    }
    ledger_add(call,
               (struct outline_part){
                   .kind = OUTLINE_ROW,
                   .id = LP(call, "channel.%s", channel->id),
                   .icon = icon_of(channel->kind),
                   .label = message_pages_kind(call, channel->kind),
                   .line = is_failing
                               ? LP(call, "%s · %s", line,
                                    advice_for(call->lang, channel->last_failure.code).problem)
                               : line,
                   .tag = say(call, state),
                   .tone = tone,
                   .go = path_of(call, channel, "")});
}

static void show_list(struct ledger_call *call)
{
    struct channel *channels = nullptr;
    size_t n = channel_list(call->store, call->station, call->arena, &channels);
    message_pages_begin(call, MESSAGES_CHANNELS);
    if (n == 0) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_CHANNEL_NONE),
                    say(call, MSG_CHANNEL_NONE_LINE));
    }
    for (size_t i = 0; i < n; i++) {
        channel_pages_add_row(call, &channels[i]);
    }
    if (call->memory != nullptr) {
        ledger_tool(call, "channel.parties", "wrench", MSG_PARTY_ROBOTS, MESSAGES_PARTIES);
    }
    if (!channel_may_manage(call->member, call->station) || call->memory == nullptr) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_CHANNEL_AT_PC), nullptr);
        return;
    }
    ledger_heading(call, say(call, MSG_CHANNEL_ADD));
    for (enum messaging_kind kind = 0; kind < MESSAGING_KIND_COUNT; kind++) {
        if (kind != MESSAGING_WEBHOOK) {
            const char *name = messaging_kind_name(kind);
            ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                                   .id = LP(call, "add.%s", name),
                                                   .icon = "plus",
                                                   .label = message_pages_kind(call, kind),
                                                   .go = LP(call, "messages/add/%s", name)});
        }
    }
}

/* ---- one channel ---- */

static void add_test_tool(struct ledger_call *call, const struct channel *channel,
                          enum messaging_way way)
{
    static const enum msg labels[] = {[MESSAGING_POST] = MSG_CHANNEL_TEST_POST,
                                      [MESSAGING_TEXT] = MSG_CHANNEL_TEST_SMS,
                                      [MESSAGING_CALL] = MSG_CHANNEL_TEST_CALL};
    if (way != MESSAGING_POST && trial_template(call->store, channel->id, way) == nullptr) {
        return;
    }
    json_t *body = json_pack("{ss ss}", "channel", channel->id, "way", notification_way_name(way));
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_TOOL,
                         .id = LP(call, "test.%s", notification_way_name(way)),
                         .icon = way == MESSAGING_CALL ? "phone" : "send",
                         .label = say(call, labels[way]),
                         .deed = ledger_deed(call, OP_CHANNEL_TEST, body, nullptr, nullptr,
                                             say(call, MSG_CHANNEL_TEST_QUEUED))});
}

static void add_tools(struct ledger_call *call, const struct channel *channel)
{
    if (!messaging_kind_is_provider(channel->kind)) {
        add_test_tool(call, channel, MESSAGING_POST);
    } else if (staff_phone_is_known(call->store, call->member->id)) {
        add_test_tool(call, channel, MESSAGING_TEXT);
        add_test_tool(call, channel, MESSAGING_CALL);
    } else {
        ledger_tool(call, "channel.phone", "phone", MSG_CHANNEL_TEST_NEEDS_PHONE,
                    LP(call, MESSAGES_PHONES "/%s", call->member->id));
    }
    if (call->memory != nullptr && channel->kind != MESSAGING_WEBHOOK) {
        ledger_tool(call, "channel.renew", "key", MSG_CHANNEL_RENEW,
                    LP(call, "messages/renew/%s", channel->id));
    }
    ledger_tool(call, "channel.remove", "trash", MSG_CHANNEL_REMOVE,
                path_of(call, channel, "/remove"));
}

static void add_tests(struct ledger_call *call, const struct channel *channel)
{
    struct notification_entry *tests = nullptr;
    size_t n = notification_list(call->store, CHANNEL_TEST_TOPIC, channel->id, call->arena, &tests);
    size_t shown = 0;
    /* Tests from before the channel was added are skipped, because its id may have been used
     * before, perhaps by another station. */
    while (shown < n && shown < TESTS_SHOWN &&
           tests[n - 1 - shown].created_at >= channel->added_at) {
        if (shown == 0) {
            ledger_heading(call, say(call, MSG_CHANNEL_TESTS));
        }
        message_pages_add_entry(call, &tests[n - 1 - shown++]);
    }
    if (shown > 0 && tests[n - 1].state <= NOTIFICATION_SENDING) {
        ledger_tool(call, "channel.result", "redo", MSG_CHANNEL_TEST_RESULT,
                    path_of(call, channel, ""));
    } else if (shown > 0 && tests[n - 1].state != NOTIFICATION_SENT &&
               tests[n - 1].code[0] != '\0' &&
               channel_health_of(channel, tests[n - 1].way)->failing_since == 0) {
        struct advice advice = advice_for(call->lang, tests[n - 1].code);
        ledger_note(call, OUTLINE_CAUTION, LP(call, "%s (%s)", advice.problem, tests[n - 1].code),
                    advice.remedy);
    }
}

enum group { GROUP_STAFF, GROUP_RESIDENT_TEXTS, GROUP_RESIDENT_CALLS };

static enum group group_of(const struct message_template *template)
{
    if (template_is_for_staff(template)) {
        return GROUP_STAFF;
    }
    return template_way(template) == MESSAGING_TEXT ? GROUP_RESIDENT_TEXTS : GROUP_RESIDENT_CALLS;
}

static void add_templates(struct ledger_call *call, const struct channel *channel, enum group group)
{
    const struct message_template *template = nullptr;
    bool may_change = channel_may_manage(call->member, channel->station);
    for (size_t i = 0; (template = template_at(i)) != nullptr; i++) {
        if (group_of(template) != group) {
            continue;
        }
        const char *id = channel_template_id(call->store, channel->id, template_way(template),
                                             template->name, call->arena);
        bool is_older = template_find_short(template->name) != nullptr;
        if (is_older && id == nullptr) {
            continue;
        }
        const char *label = message_pages_template(call, template->name);
        const char *go = path_of(call, channel, LP(call, "/%s", template->name));
        ledger_add(
            call,
            (struct outline_part){
                .kind = OUTLINE_ROW,
                .id = LP(call, "template.%s", template->name),
                .label = is_older ? say(call, MSG_CHANNEL_OLDER_WORDING, label) : label,
                .line = id != nullptr ? LP(call, "%s · %s", template->name, id) : template->name,
                .tag = say(call, id != nullptr ? MSG_MESSAGES_IS_SET : MSG_MESSAGES_NOT_SET),
                .tone = id != nullptr ? OUTLINE_GOOD : OUTLINE_INFO,
                .go = may_change ? go : nullptr});
    }
}

static void add_settings(struct ledger_call *call, const struct channel *channel, bool may_change)
{
    ledger_heading(call, say(call, MSG_CHANNEL_TEMPLATES));
    add_templates(call, channel, GROUP_STAFF);
    limit_pages_add_rows(call, channel, may_change);
    ledger_heading(call, say(call, MSG_CHANNEL_COST));
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_ROW,
                                     .id = "channel.cap",
                                     .label = say(call, MSG_CHANNEL_CAP),
                                     .line = say(call, MSG_CHANNEL_CAP_LINE),
                                     .tag = LN(call, channel->daily_cap),
                                     .go = may_change ? path_of(call, channel, "/cap") : nullptr});
    ledger_heading(call, say(call, MSG_CHANNEL_RESIDENT_TEMPLATES));
    add_templates(call, channel, GROUP_RESIDENT_TEXTS);
    ledger_tool(call, "channel.calls", "phone", MSG_CHANNEL_CALL_TEMPLATES,
                path_of(call, channel, "/calls"));
}

static void show_call_templates(struct ledger_call *call, const struct channel *channel)
{
    ledger_title(call, say(call, MSG_CHANNEL_CALL_TEMPLATES),
                 say(call, MSG_CHANNEL_CALL_TEMPLATES_LINE));
    add_templates(call, channel, GROUP_RESIDENT_CALLS);
}

static const char *say_moment(struct ledger_call *call, instant at)
{
    return text_moment(call->arena, call->lang, at, call->now);
}

/* Adds a note about a failing channel. `way` says whether calls or texts fail, and is NULL for a
 * robot or webhook. */
static void add_problem(struct ledger_call *call, const struct channel_health *health,
                        const char *way)
{
    if (health->failing_since != 0) {
        struct advice advice = advice_for(call->lang, health->last_failure.code);
        const char *problem = LP(call, "%s (%s)", advice.problem, health->last_failure.code);
        ledger_note(call, OUTLINE_WRONG,
                    way != nullptr ? say(call, MSG_CHANNEL_WAY_PROBLEM, way, problem) : problem,
                    advice.remedy);
    }
}

static const char *say_health(struct ledger_call *call, const struct channel_health *health)
{
    if (health->failing_since != 0) {
        return say(call, MSG_CHANNEL_WAY_FAILING, say_moment(call, health->failing_since));
    }
    if (health->sent_at != 0) {
        return say(call, MSG_CHANNEL_WAY_SENT, say_moment(call, health->sent_at));
    }
    return say(call, MSG_CHANNEL_WAY_UNTRIED);
}

static void add_way(struct ledger_call *call, enum msg label, const struct channel_health *health)
{
    ledger_fact(call, say(call, label), say_health(call, health));
}

static void add_provider_health(struct ledger_call *call, const struct channel *channel)
{
    add_problem(call, &channel->calls, say(call, MSG_CHANNEL_CALLS_FAILING));
    add_problem(call, &channel->texts, say(call, MSG_CHANNEL_TEXTS_FAILING));
    for (enum messaging_way way = MESSAGING_TEXT; way <= MESSAGING_CALL; way++) {
        if (channel_health_of(channel, way)->cannot_ask) {
            struct advice advice = advice_for_queries(call->lang, channel->kind, way, call->arena);
            ledger_note(call, OUTLINE_CAUTION, advice.problem, advice.remedy);
        }
    }
    if (trial_template(call->store, channel->id, MESSAGING_TEXT) == nullptr &&
        trial_template(call->store, channel->id, MESSAGING_CALL) == nullptr) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_CHANNEL_NO_TEMPLATES), nullptr);
    }
    add_way(call, MSG_CHANNEL_CALLS, &channel->calls);
    add_way(call, MSG_CHANNEL_TEXTS, &channel->texts);
}

static void add_post_health(struct ledger_call *call, const struct channel *channel)
{
    add_problem(call, &channel->texts, nullptr);
    if (channel->failing_since != 0) {
        ledger_fact(call, say(call, MSG_CHANNEL_FAILING_SINCE),
                    say_moment(call, channel->failing_since));
    }
    ledger_fact(call, say(call, MSG_CHANNEL_LAST_SENT),
                channel->sent_at != 0 ? say_moment(call, channel->sent_at)
                                      : say(call, MSG_CHANNEL_UNTRIED));
}

static void add_undelivered(struct ledger_call *call, const struct channel *channel)
{
    int64_t count = webhook_count_undelivered(call->store, channel->id, call->station);
    bool is_gone = channel->texts.last_failure.outcome == MESSAGING_GONE;
    if (count == 0) {
        return;
    }
    ledger_note(call, OUTLINE_CAUTION, say(call, MSG_WEBHOOK_UNDELIVERED, count),
                is_gone ? say(call, MSG_WEBHOOK_TEST_FIRST) : nullptr);
    if (!is_gone && channel_may_manage(call->member, call->station)) {
        json_t *body =
            json_pack("{ss ss si}", "channel", channel->id, "station", call->station, "resend", 1);
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_TOOL,
                             .id = "channel.resend",
                             .icon = "redo",
                             .label = say(call, MSG_WEBHOOK_RESEND),
                             .deed = ledger_deed(call, OP_CHANNEL_TEST, body, nullptr, nullptr,
                                                 say(call, MSG_WEBHOOK_RESEND_QUEUED))});
    }
}

static void show_one(struct ledger_call *call, const struct channel *channel)
{
    bool may_change = channel_may_manage(call->member, channel->station);
    bool is_provider = messaging_kind_is_provider(channel->kind);
    ledger_title(call, message_pages_kind(call, channel->kind), describe_scope(call, channel));
    if (is_provider) {
        add_provider_health(call, channel);
    } else {
        add_post_health(call, channel);
    }
    ledger_fact(call, say(call, MSG_CHANNEL_ADDED),
                LP(call, "%s · %s", text_date_year(call->arena, call->lang, channel->added_at),
                   channel->added_by[0] != '\0' ? ledger_member_name(call, channel->added_by)
                                                : say(call, MSG_CHANNEL_OPERATOR)));
    if (channel->kind == MESSAGING_WEBHOOK) {
        add_undelivered(call, channel);
    }
    if (may_change) {
        add_tools(call, channel);
    }
    add_tests(call, channel);
    if (is_provider) {
        add_settings(call, channel, may_change);
    }
}

/* ---- changes ---- */

static void add_main(struct ledger_call *call, const char *icon, enum msg label,
                     const struct ledger_deed *deed)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "channel.confirm",
                                           .icon = icon,
                                           .label = say(call, label),
                                           .deed = deed});
}

static void ask_to_remove(struct ledger_call *call, const struct channel *channel)
{
    ledger_title(call, say(call, MSG_CHANNEL_REMOVE_ASK, message_pages_kind(call, channel->kind)),
                 describe_scope(call, channel));
    ledger_note(call, OUTLINE_CAUTION, say(call, MSG_CHANNEL_REMOVE_EFFECT), nullptr);
    add_main(call, "trash", MSG_CHANNEL_REMOVE,
             ledger_deed(call, OP_CHANNEL_REMOVE, json_pack("{ss}", "channel", channel->id),
                         nullptr, MESSAGES_CHANNELS, say(call, MSG_CHANNEL_REMOVED)));
}

/* Shows the form for the provider's id of a message template, or for the daily SMS cap if
 * `template` is NULL. */
static void show_setting(struct ledger_call *call, const struct channel *channel,
                         const struct message_template *template)
{
    const char *name = call->args[2], *path = path_of(call, channel, LP(call, "/%s", name));
    const char *title =
        template != nullptr ? message_pages_template(call, name) : say(call, MSG_CHANNEL_CAP);
    bool is_call = template != nullptr && group_of(template) == GROUP_RESIDENT_CALLS;
    const char *list = path_of(call, channel, is_call ? "/calls" : "");
    ledger_form(call, MSG_MESSAGES_CHANNELS, LP(call, "channel/%s/%s", channel->id, name));
    const char *typed = ledger_typed(call, "value");
    int64_t cap = 0;
    bool is_valid = template != nullptr ? channel_template_id_is_valid(typed)
                                        : str_to_int(typed, 1, CHANNEL_CAP_MAX, &cap);
    ledger_title(call, title,
                 say(call, template ? MSG_CHANNEL_TEMPLATE_ASK : MSG_CHANNEL_CAP_LINE));
    if (call->args[3][0] == '\0' || !is_valid) {
        call->page.up = list;
        if (template != nullptr) {
            ledger_note(call, OUTLINE_INFO, say(call, MSG_CHANNEL_WORDING),
                        template_wording(template, channel->kind, call->arena));
        }
        if (call->args[3][0] != '\0') {
            ledger_note(call, OUTLINE_WRONG,
                        template != nullptr ? say(call, MSG_CHANNEL_TEMPLATE_WRONG)
                                            : say(call, MSG_CHANNEL_CAP_WRONG, CHANNEL_CAP_MAX),
                        nullptr);
        }
        ledger_ask(call,
                   (struct ledger_input){
                       .kind = template != nullptr ? LEDGER_TEXT : LEDGER_NUMBER,
                       .name = "value",
                       .text = template == nullptr
                                   ? LN(call, channel->daily_cap)
                                   : channel_template_id(call->store, channel->id,
                                                         template_way(template), name, call->arena),
                       .most = template != nullptr ? TEMPLATE_ID_MOST : CAP_DIGITS,
                       .is_optional = template != nullptr,
                       .then = LP(call, "%s/check", path)});
        return;
    }
    json_t *body = template != nullptr
                       ? json_pack("{ss s{ss}}", "channel", channel->id,
                                   notification_way_name(template_way(template)), name, typed)
                       : json_pack("{ss sI}", "channel", channel->id, "cap", (json_int_t)cap);
    ledger_title(call, say(call, MSG_CHANNEL_CHECK), nullptr);
    ledger_fact(call, title, typed[0] != '\0' ? typed : say(call, MSG_MESSAGES_NOT_SET));
    add_main(call, "check", MSG_MESSAGES_SAVE,
             ledger_deed(call, OP_CHANNEL_TEMPLATES, body, nullptr, list,
                         say(call, MSG_MESSAGES_SAVED)));
}

bool channel_pages_show(struct ledger_call *call)
{
    struct channel channel;
    const char *action = call->args[2];
    if (call->args[1][0] == '\0') {
        show_list(call);
        return true;
    }
    bool is_reading = action[0] == '\0' || str_equal(action, "calls");
    if (!message_pages_find(call, call->args[1], &channel) ||
        (!is_reading && !channel_may_manage(call->member, channel.station))) {
        return false;
    }
    if (action[0] == '\0') {
        show_one(call, &channel);
    } else if (str_equal(action, "calls") && messaging_kind_is_provider(channel.kind)) {
        show_call_templates(call, &channel);
    } else if (str_equal(action, "remove")) {
        ask_to_remove(call, &channel);
    } else if (messaging_kind_is_provider(channel.kind) &&
               (str_equal(action, "cap") || template_find(action) != nullptr)) {
        show_setting(call, &channel, template_find(action));
    } else {
        return messaging_kind_is_provider(channel.kind) && limit_pages_show(call, &channel);
    }
    return true;
}
