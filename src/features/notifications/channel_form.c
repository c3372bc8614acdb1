/* The form for a channel's URL and keys. It is shown only in a browser, so that no kiosk ever holds
 * them, and it never shows a secret again. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "features/matching/content.h"
#include "features/notifications/pages.h"

enum { FIELDS_MAX = 5 };
enum { SECRET = 1, OPTIONAL = 2 };

/* The names are those of the envelope's fields. */
static const struct form_field {
    const char *name;
    enum msg label, help;
    unsigned flags;
} forms[MESSAGING_KIND_COUNT][FIELDS_MAX + 1] = {
#define FIELD(name, message, flags)                                                                \
    {                                                                                              \
        name, MSG_CHANNEL_FIELD_##message, MSG_CHANNEL_HELP_##message, flags                       \
    }
    [MESSAGING_WECOM] = {FIELD("url", URL, SECRET)},
    [MESSAGING_DINGTALK] = {FIELD("url", URL, SECRET), FIELD("secret", SIGNING, SECRET | OPTIONAL),
                            FIELD("keyword", KEYWORD, OPTIONAL)},
    [MESSAGING_FEISHU] = {FIELD("url", URL, SECRET), FIELD("secret", SIGNING, SECRET | OPTIONAL),
                          FIELD("keyword", KEYWORD, OPTIONAL)},
    [MESSAGING_ALIYUN] = {FIELD("key_id", ALIYUN_ID, SECRET), FIELD("secret", ALIYUN_KEY, SECRET),
                          FIELD("sign_name", SIGN_NAME, 0), FIELD("caller", CALLER, OPTIONAL)},
    [MESSAGING_TENCENT] = {FIELD("key_id", TENCENT_ID, SECRET),
                           FIELD("secret", TENCENT_KEY, SECRET), FIELD("sign_name", SIGN_NAME, 0),
                           FIELD("app_id", APP, 0), FIELD("voice_app_id", VOICE_APP, OPTIONAL)},
#undef FIELD
};

struct form {
    struct ledger_call *call;
    struct channel channel;
    bool is_new;
    const char *path;
    const struct form_field *fields;
};

/* Pasting often brings a space along, which nobody can see in a hidden field. */
static const char *typed_value(const struct form *form, const struct form_field *field)
{
    const char *text = ledger_typed(form->call, field->name);
    size_t len = strlen(text);
    while (len > 0 && text[len - 1] == ' ') {
        len--;
    }
    return arena_strndup(form->call->arena, text, len);
}

/* Returns why the value cannot be used, or NULL. */
static const char *find_mistake(const struct form *form, const struct form_field *field)
{
    const char *value = typed_value(form, field);
    enum messaging_kind kind = form->channel.kind;
    if (value[0] == '\0') {
        return (field->flags & OPTIONAL) != 0 ? NULL : LT(form->call, MSG_LEDGER_MISSING);
    }
    if (str_equal(field->name, "caller") && !messaging_caller_is_valid(value)) {
        return LT(form->call, MSG_CHANNEL_CALLER_WRONG);
    }
    return str_equal(field->name, "url") && !messaging_url_is_official(kind, value)
               ? LF(form->call, MSG_CHANNEL_URL_WRONG, messaging_official_url(kind, MESSAGING_POST))
               : NULL;
}

static void ask(const struct form *form, int step, const char *mistake)
{
    struct ledger_call *call = form->call;
    const struct form_field *field = &form->fields[step];
    ledger_title(call, LT(call, field->label), LT(call, field->help));
    if (mistake != NULL) {
        ledger_note(call, OUTLINE_WRONG, mistake, NULL);
    }
    call->page.up = step > 0       ? LP(call, "%s/%d", form->path, step - 1)
                    : form->is_new ? MESSAGES_CHANNELS
                                   : LP(call, MESSAGES_CHANNELS "/%s", form->channel.id);
    ledger_ask(call, (struct ledger_input){.kind = (field->flags & SECRET) != 0 ? LEDGER_SECRET
                                                                                : LEDGER_TEXT,
                                           .name = field->name,
                                           .most = LEDGER_TEXT_MOST,
                                           .is_optional = (field->flags & OPTIONAL) != 0,
                                           .then = LP(call, "%s/%d", form->path, step + 1)});
}

static const struct ledger_deed *make_deed(const struct form *form, const char *station)
{
    struct ledger_call *call = form->call;
    json_t *account = json_object();
    for (const struct form_field *field = form->fields; field->name != NULL; field++) {
        json_object_set_new(account, field->name, json_string(typed_value(form, field)));
    }
    json_t *body = json_pack("{ss ss ss}", "channel", form->channel.id, "station", station,
                             "service", messaging_kind_name(form->channel.kind));
    if (form->channel.party[0] != '\0') {
        json_object_set_new(body, "party", json_string(form->channel.party));
    }
    return ledger_deed(call, OP_CHANNEL_ADD, body, account,
                       LP(call, MESSAGES_CHANNELS "/%s", form->channel.id),
                       LT(call, MSG_CHANNEL_SAVED));
}

static void confirm(const struct form *form, int steps)
{
    struct ledger_call *call = form->call;
    call->page.up = LP(call, "%s/%d", form->path, steps - 1);
    ledger_title(call, message_pages_kind(call, form->channel.kind), LT(call, MSG_CHANNEL_CHECK));
    for (const struct form_field *field = form->fields; field->name != NULL; field++) {
        const char *value = typed_value(form, field);
        ledger_fact(call, LT(call, field->label),
                    value[0] == '\0'               ? LT(call, MSG_MESSAGES_NOT_SET)
                    : (field->flags & SECRET) != 0 ? LT(call, MSG_CHANNEL_HIDDEN)
                                                   : value);
    }
    if (form->channel.party[0] != '\0') {
        ledger_note(call, OUTLINE_INFO,
                    LF(call, MSG_PARTY_ONLY_FOR, message_pages_party(call, form->channel.party)),
                    LT(call, MSG_PARTY_ROBOTS_LINE));
    } else if (form->is_new && call->member->station[0] == '\0' &&
               call->catalogue->stations_len > 1) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                               .id = "channel.save_all",
                                               .icon = "building",
                                               .label = LT(call, MSG_CHANNEL_SAVE_FOR_ALL),
                                               .deed = make_deed(form, "")});
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "channel.save",
                                           .icon = "check",
                                           .label = LT(call, MSG_MESSAGES_SAVE),
                                           .deed = make_deed(form, form->channel.station)});
}

/* A new channel is named after its kind, with the first number that is free. */
static bool begin_new(struct ledger_call *call, struct channel *out)
{
    struct channel other;
    int number = 0;
    const char *rest = call->args[1], *kind = id_set_next(call->arena, &rest);
    const char *party = id_set_next(call->arena, &rest);
    const struct partner *partner =
        party != NULL ? catalogue_find_partner(call->catalogue, party) : NULL;
    if (kind == NULL || !messaging_kind_find(kind, &out->kind)) {
        return false;
    }
    if (party != NULL &&
        (partner == NULL || !str_equal(partner->station, call->station) ||
         !messaging_kind_is_robot(out->kind) || !str_copy(out->party, sizeof out->party, party))) {
        return false;
    }
    do {
        str_copy(out->id, sizeof out->id, LP(call, "%s-%d", kind, ++number));
    } while (channel_find(call->store, out->id, &other));
    return str_copy(out->station, sizeof out->station, call->station);
}

bool channel_form_show(struct ledger_call *call)
{
    struct form form = {.call = call,
                        .is_new = str_equal(call->args[0], "add"),
                        .path = LP(call, "messages/%s/%s", call->args[0], call->args[1])};
    int64_t wanted = 0;
    bool is_known = form.is_new ? begin_new(call, &form.channel)
                                : message_pages_find(call, call->args[1], &form.channel);
    if (!is_known || call->memory == NULL || form.channel.kind == MESSAGING_WEBHOOK ||
        !channel_may_manage(call->member, form.channel.station) ||
        (call->args[2][0] != '\0' && !str_to_int(call->args[2], 0, FIELDS_MAX, &wanted))) {
        return false;
    }
    form.fields = forms[form.channel.kind];
    ledger_form(call, MSG_MESSAGES_CHANNELS, LP(call, "%s/%s", form.path, call->station));
    int step = 0;
    for (; form.fields[step].name != NULL; step++) {
        const char *mistake = step < wanted ? find_mistake(&form, &form.fields[step]) : NULL;
        if (step == wanted || mistake != NULL) {
            ask(&form, step, mistake);
            return true;
        }
    }
    confirm(&form, step);
    return true;
}
