#include "features/notifications/trial.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/text.h"
#include "features/notifications/rows.h"

constexpr int VARIABLES_MAX = 8;
constexpr int TRIAL_LASTS_S = 15 * MINUTE_S;

const struct message_template *trial_template(struct store *store, const char *channel,
                                              enum messaging_way way)
{
    SCOPED_ARENA arena = {};
    const struct message_template *template = nullptr;
    for (size_t i = 0; (template = template_at(i)) != nullptr; i++) {
        if (channel_template_id(store, channel, way, template->name, &arena) != nullptr) {
            break;
        }
    }
    return template;
}

/* Returns a realistic value for a template's variable, because a provider may check that it looks
 * like the time, date or number it was approved for. */
static const char *sample_value(const char *name, instant now, struct arena *arena)
{
    if (str_equal(name, "time") || str_equal(name, "from") || str_equal(name, "until") ||
        str_equal(name, "deadline")) {
        return text_clock(arena, now);
    }
    if (str_equal(name, "date") || str_equal(name, "old")) {
        return text_date(arena, LANG_ZH, now);
    }
    if (str_equal(name, "when")) {
        return arena_printf(arena, "%s%s", text_date(arena, LANG_ZH, now), text_clock(arena, now));
    }
    if (str_equal(name, "code")) {
        return "123456";
    }
    return str_equal(name, "count") ? "1" : text_get(LANG_ZH, MSG_CHANNEL_TEST_WORD);
}

struct messaging_message trial_message(const struct message_template *template, instant now,
                                       struct arena *arena)
{
    struct messaging_variable *variables = arena_array(arena, VARIABLES_MAX, sizeof *variables);
    struct messaging_message message = {
        .way = template != nullptr ? template_way(template) : MESSAGING_POST,
        .text = template != nullptr ? "" : text_get(LANG_ZH, MSG_CHANNEL_TEST_TEXT),
        .type = "channel.test",
        .data_json = "{}",
        .created_at = now,
        .variables = variables};
    const char *at = template != nullptr ? template->variables : "";
    for (; *at != '\0' && message.variables_len < VARIABLES_MAX; at += strspn(at, " ")) {
        const char *name = arena_strndup(arena, at, strcspn(at, " "));
        variables[message.variables_len++] =
            (struct messaging_variable){name, sample_value(name, now, arena)};
        at += strlen(name);
    }
    return message;
}

static void put_variables(const struct messaging_message *message, struct buf *out)
{
    buf_putc(out, '[');
    for (size_t i = 0; i < message->variables_len; i++) {
        buf_printf(out, "%s[\"%s\",", i > 0 ? "," : "", message->variables[i].name);
        buf_put_json(out, message->variables[i].value);
        buf_putc(out, ']');
    }
    buf_putc(out, ']');
}

void trial_queue(struct application *a, const struct channel *channel)
{
    instant now = a->context->arrived_at;
    bool is_provider = messaging_kind_is_provider(channel->kind);
    bool is_call = rows_find_way(row_text(a->body.json, "way")) == MESSAGING_CALL;
    enum messaging_way way = is_call ? MESSAGING_CALL : MESSAGING_TEXT;
    const struct message_template *template =
        is_provider ? trial_template(a->store, channel->id, way) : nullptr;
    char key[2 * OP_ID_SIZE + 1];
    SCOPED_ARENA arena = {};
    SCOPED_BUF variables = {};
    struct messaging_message message = trial_message(template, now, &arena);
    hex_encode(a->op->id.bytes, sizeof a->op->id.bytes, key);
    put_variables(&message, &variables);
    rows_insert(
        a->store,
        &(struct notification){.key = key,
                               .station = channel->station,
                               .topic = CHANNEL_TEST_TOPIC,
                               .ref = channel->id,
                               .type = message.type,
                               .priority = NOTIFICATION_ROUTINE,
                               .way = is_provider ? way : MESSAGING_POST,
                               .member = is_provider ? a->body.by : nullptr,
                               .text = message.text,
                               .data_json = message.data_json,
                               .template_name = template != nullptr ? template->name : nullptr,
                               .variables_json = variables.data,
                               .happened_at = a->judged_at,
                               .expires_at = a->judged_at + TRIAL_LASTS_S},
        channel->id, now);
}
