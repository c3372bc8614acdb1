/* The part of a channel's staff page that shows the provider's limits on messages to any one
 * phone. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/say.h"
#include "features/notifications/pages.h"

constexpr int LIMIT_DIGITS = 4;

static const char *label_of(const struct ledger_call *call, enum phone_limit limit)
{
    return text_word(call->lang, "phone_limit", phone_limit_name(limit));
}

static const char *say_most(struct ledger_call *call, int64_t most)
{
    return most > 0 ? LN(call, most) : say(call, MSG_PHONE_LIMITS_NONE);
}

static const char *path_of(struct ledger_call *call, const struct channel *channel,
                           enum phone_limit limit)
{
    return LP(call, MESSAGES_CHANNELS "/%s/%s", channel->id, phone_limit_name(limit));
}

static const char *say_reserve(struct ledger_call *call, int kept, int most)
{
    if (kept == 0) {
        return nullptr;
    }
    if (kept == most) {
        return say(call, MSG_PHONE_LIMITS_ALL_KEPT);
    }
    return say(call, MSG_PHONE_LIMITS_KEPT, kept);
}

void limit_pages_add_rows(struct ledger_call *call, const struct channel *channel, bool may_change)
{
    ledger_heading(call, say(call, MSG_PHONE_LIMITS_TITLE));
    for (enum phone_limit limit = 0; limit < PHONE_LIMIT_COUNT; limit++) {
        int most = channel->limits.most[limit], kept = phone_limit_reserve(&channel->limits, limit);
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = LP(call, "limit.%s", phone_limit_name(limit)),
                                               .label = label_of(call, limit),
                                               .line = say_reserve(call, kept, most),
                                               .tag = say_most(call, most),
                                               .go = may_change ? path_of(call, channel, limit)
                                                                : nullptr});
    }
}

static void ask(struct ledger_call *call, const struct channel *channel, enum phone_limit limit)
{
    ledger_title(call, label_of(call, limit), say(call, MSG_PHONE_LIMITS_LINE));
    ledger_note(call, OUTLINE_INFO,
                say(call, MSG_PHONE_LIMITS_ASK,
                    say_most(call, phone_limits_usual(channel->kind).most[limit])),
                nullptr);
    if (call->args[3][0] != '\0') {
        ledger_note(call, OUTLINE_WRONG,
                    say(call, MSG_PHONE_LIMITS_WRONG, LP(call, "%d", PHONE_LIMIT_MAX)), nullptr);
    }
    ledger_ask(call,
               (struct ledger_input){.kind = LEDGER_NUMBER,
                                     .name = "value",
                                     .text = LP(call, "%d", channel->limits.most[limit]),
                                     .most = LIMIT_DIGITS,
                                     .then = LP(call, "%s/check", path_of(call, channel, limit))});
}

bool limit_pages_show(struct ledger_call *call, const struct channel *channel)
{
    const char *name = call->args[2], *back = LP(call, MESSAGES_CHANNELS "/%s", channel->id);
    enum phone_limit limit = 0;
    int64_t most = 0;
    while (limit < PHONE_LIMIT_COUNT && !str_equal(phone_limit_name(limit), name)) {
        limit++;
    }
    if (limit == PHONE_LIMIT_COUNT) {
        return false;
    }
    ledger_form(call, MSG_MESSAGES_CHANNELS, LP(call, "channel/%s/%s", channel->id, name));
    if (call->args[3][0] == '\0' ||
        !str_to_int(ledger_typed(call, "value"), 0, PHONE_LIMIT_MAX, &most)) {
        call->page.up = back;
        ask(call, channel, limit);
        return true;
    }
    json_t *body =
        json_pack("{ss ss}", "channel", channel->id, "limits", LP(call, "%s=%d", name, (int)most));
    ledger_title(call, say(call, MSG_CHANNEL_CHECK), nullptr);
    ledger_fact(call, label_of(call, limit), say_most(call, most));
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_MAIN,
                                     .id = "channel.confirm",
                                     .icon = "check",
                                     .label = say(call, MSG_MESSAGES_SAVE),
                                     .deed = ledger_deed(call, OP_CHANNEL_TEMPLATES, body, nullptr,
                                                         back, say(call, MSG_MESSAGES_SAVED))});
    return true;
}
