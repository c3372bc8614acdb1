/* What the pages of this folder have in common. */
#include <string.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/say.h"
#include "features/booking/slip_dates.h"
#include "features/matching/content.h"
#include "features/notifications/advice.h"
#include "features/notifications/pages.h"

void message_pages_begin(struct ledger_call *call, const char *path)
{
    static const struct {
        const char *id, *path;
        enum msg label;
    } tabs[] = {{"tab.log", "messages", MSG_MESSAGES_LOG},
                {"tab.channels", MESSAGES_CHANNELS, MSG_MESSAGES_CHANNELS},
                {"tab.phones", MESSAGES_PHONES, MSG_MESSAGES_PHONES}};
    call->page.up = "";
    ledger_title(call, say(call, MSG_MESSAGES_TITLE), nullptr);
    for (size_t i = 0; i < sizeof tabs / sizeof tabs[0]; i++) {
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_TAB,
                                         .id = tabs[i].id,
                                         .label = say(call, tabs[i].label),
                                         .state = str_equal(path, tabs[i].path) ? OUTLINE_CHOSEN
                                                                                : OUTLINE_PLAIN,
                                         .go = tabs[i].path});
    }
}

const char *message_pages_kind(const struct ledger_call *call, enum messaging_kind kind)
{
    return text_word(call->lang, "channel_kind", messaging_kind_name(kind));
}

const char *message_pages_template(const struct ledger_call *call, const char *name)
{
    const char *label = text_word(call->lang, "message_template", name);
    return label != nullptr ? label : name;
}

const char *message_pages_party(const struct ledger_call *call, const char *party)
{
    const struct partner *partner = catalogue_find_partner(call->catalogue, party);
    return partner != nullptr ? text_in(partner->name, call->lang) : party;
}

enum msg message_pages_failing(const struct channel *channel)
{
    bool do_calls_fail = channel->calls.failing_since != 0;
    if (!messaging_kind_is_provider(channel->kind) ||
        (do_calls_fail && channel->texts.failing_since != 0)) {
        return MSG_CHANNEL_FAILING;
    }
    return do_calls_fail ? MSG_CHANNEL_CALLS_FAILING : MSG_CHANNEL_TEXTS_FAILING;
}

bool message_pages_find(struct ledger_call *call, const char *id, struct channel *out)
{
    return channel_find(call->store, id, out) && catalogue_is_for(out->station, call->station);
}

static const char *name_phoned_person(struct ledger_call *call,
                                      const struct notification_entry *entry)
{
    if (entry->priority == NOTIFICATION_RESIDENT || entry->envelope_op != 0) {
        return say(call, MSG_MESSAGES_RESIDENT);
    }
    if (entry->member[0] != '\0') {
        return ledger_member_name(call, entry->member);
    }
    return say(call, MSG_MESSAGES_DUTY_PHONE);
}

static const char *describe_recipient(struct ledger_call *call,
                                      const struct notification_entry *entry)
{
    struct channel channel;
    enum msg sent_to = entry->way == MESSAGING_CALL ? MSG_MESSAGES_CALL_TO : MSG_MESSAGES_TEXT_TO;
    if (str_equal(entry->topic, NOTIFICATION_TOPIC_JOB)) {
        const char *party = message_pages_party(call, entry->recipient);
        return entry->way == MESSAGING_POST ? party : say(call, sent_to, party);
    }
    if (entry->way == MESSAGING_POST) {
        return channel_find(call->store, entry->channel, &channel)
                   ? LP(call, "%s %s", message_pages_kind(call, channel.kind), entry->channel)
                   : entry->channel;
    }
    return say(call, sent_to, name_phoned_person(call, entry));
}

/* Returns a label for a webhook event. Such an event has only a type, such as request.due_soon, and
 * no text. */
static const char *describe_event(struct ledger_call *call, const char *type)
{
    char *word = arena_strdup(call->arena, type), *dot = strchr(word, '.');
    const char *label = nullptr;
    if (dot != nullptr) {
        *dot = '_';
        label =
            str_starts(type, "request.") ? text_word(call->lang, "staff_news", dot + 1) : nullptr;
    }
    label = label != nullptr ? label : text_word(call->lang, "message_event", word);
    return label != nullptr ? label : say(call, MSG_MESSAGE_EVENT_OTHER);
}

static const char *describe_subject(struct ledger_call *call,
                                    const struct notification_entry *entry)
{
    char ticket[TICKET_SIZE], number[NUMBER_SHOWN_SIZE];
    if (str_equal(entry->topic, CHANNEL_TEST_TOPIC)) {
        return say(call, MSG_MESSAGES_TEST);
    }
    bool is_post = entry->way == MESSAGING_POST;
    size_t len = is_post ? strcspn(entry->text, "\n") : 0;
    if (len > 0) {
        return arena_strndup(call->arena, entry->text, len);
    }
    const char *what = is_post ? describe_event(call, entry->type)
                               : message_pages_template(call, entry->template_name);
    /* The ticket number is not shown for "request.changed", because that type may be about a
     * confidential request. */
    if ((is_post && str_equal(entry->type, "request.changed")) ||
        !number_parse(entry->ref, ticket)) {
        return what;
    }
    number_show(slip_dates_find_number(call->store, ticket, call->arena), number);
    return LP(call, "%s · %s", what, say(call, MSG_STAFF_SLIP_NUMBER, number));
}

static enum outline_tone choose_tone(const struct notification_entry *entry)
{
    if (advice_is_unconfirmed(entry)) {
        return OUTLINE_INFO;
    }
    if (entry->state == NOTIFICATION_SENT) {
        return OUTLINE_GOOD;
    }
    if (entry->state == NOTIFICATION_FAILED) {
        return OUTLINE_WRONG;
    }
    return entry->state == NOTIFICATION_UNKNOWN ? OUTLINE_CAUTION : OUTLINE_INFO;
}

void message_pages_add_entry(struct ledger_call *call, const struct notification_entry *entry)
{
    static const char *const icons[] = {
        [MESSAGING_POST] = "talk", [MESSAGING_TEXT] = "sms", [MESSAGING_CALL] = "phone"};
    const char *line =
        LP(call, "%s · %s", text_moment(call->arena, call->lang, entry->created_at, call->now),
           describe_recipient(call, entry));
    const char *outcome = advice_say_outcome(call->lang, entry);
    const char *tag = outcome != nullptr ? outcome
                                         : text_word(call->lang, "message_state",
                                                     notification_state_name(entry->state));
    if (entry->code[0] != '\0' && (outcome == nullptr || advice_is_unconfirmed(entry))) {
        line = LP(call, "%s · %s", line, advice_for(call->lang, entry->code).problem);
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = LP(call, "message.%lld", (long long)entry->row),
                                           .icon = icons[entry->way],
                                           .label = describe_subject(call, entry),
                                           .line = line,
                                           .tag = tag,
                                           .tone = choose_tone(entry)});
}
