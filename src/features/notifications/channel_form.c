/* The form for a channel's URL and keys. It is shown only in a browser, so that no kiosk ever holds
 * them, and it never shows a secret again. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "features/matching/content.h"
#include "features/notifications/pages.h"

constexpr int FIELDS_MAX = 5;
constexpr int SECRET = 1;
constexpr int OPTIONAL = 2;

/* The form's fields for each kind of channel. Their names are those of the fields in the encrypted
 * envelope. */
static const struct form_field {
    const char *name;
    enum msg label, help;
    unsigned flags;
} forms[MESSAGING_KIND_COUNT][FIELDS_MAX + 1] = {
#define FIELD(name, message, flags)                                                                \
    {name, MSG_CHANNEL_FIELD_##message, MSG_CHANNEL_HELP_##message, flags}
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
    const struct form_field *fields;
    const char *values[FIELDS_MAX];
};

static const char *add_field(const struct form *form, const struct form_field *field)
{
    struct ledger_call *call = form->call;
    enum messaging_kind kind = form->channel.kind;
    bool is_secret = (field->flags & SECRET) != 0;
    const char *value = ledger_field(
        call, (struct ledger_field){.kind = is_secret ? LEDGER_FIELD_SECRET : LEDGER_FIELD_TEXT,
                                    .name = field->name,
                                    .label = say(call, field->label),
                                    .hint = say(call, field->help),
                                    .is_optional = (field->flags & OPTIONAL) != 0,
                                    .width = is_secret ? 4 : 2});
    if (value[0] != '\0' && str_equal(field->name, "caller") && !messaging_caller_is_valid(value)) {
        ledger_field_error(call, field->name, say(call, MSG_CHANNEL_CALLER_WRONG));
    }
    if (str_equal(field->name, "url") && !messaging_url_is_official(kind, value)) {
        ledger_field_error(
            call, field->name,
            say(call, MSG_CHANNEL_URL_WRONG, messaging_official_url(kind, MESSAGING_POST)));
    }
    return value;
}

static const struct ledger_deed *make_deed(const struct form *form, const char *station)
{
    struct ledger_call *call = form->call;
    json_t *account = json_object();
    for (size_t i = 0; form->fields[i].name != nullptr; i++) {
        json_object_set_new(account, form->fields[i].name, json_string(form->values[i]));
    }
    json_t *body = json_pack("{ss ss ss}", "channel", form->channel.id, "station", station,
                             "service", messaging_kind_name(form->channel.kind));
    if (form->channel.party[0] != '\0') {
        json_object_set_new(body, "party", json_string(form->channel.party));
    }
    return ledger_deed(call, OP_CHANNEL_ADD, body, account,
                       LP(call, MESSAGES_CHANNELS "/%s", form->channel.id),
                       say(call, MSG_CHANNEL_SAVED));
}

static void show_form(struct form *form)
{
    struct ledger_call *call = form->call;
    call->page.up =
        form->is_new ? MESSAGES_CHANNELS : LP(call, MESSAGES_CHANNELS "/%s", form->channel.id);
    ledger_title(call, message_pages_kind(call, form->channel.kind), nullptr);
    if (form->channel.party[0] != '\0') {
        ledger_note(call, OUTLINE_INFO,
                    say(call, MSG_PARTY_ONLY_FOR, message_pages_party(call, form->channel.party)),
                    say(call, MSG_PARTY_ROBOTS_LINE));
    }
    for (size_t i = 0; form->fields[i].name != nullptr; i++) {
        form->values[i] = add_field(form, &form->fields[i]);
    }
    ledger_submit(call, "channel.save", say(call, MSG_FIELDS_SAVE),
                  make_deed(form, form->channel.station));
    if (form->channel.party[0] == '\0' && form->is_new && call->member->station[0] == '\0' &&
        call->catalogue->stations_len > 1) {
        ledger_submit(call, "channel.save_all", say(call, MSG_CHANNEL_SAVE_FOR_ALL),
                      make_deed(form, ""));
    }
}

/* Sets up a new channel for the form. Its id is the name of its kind, with the first number that is
 * free. */
static bool begin_new(struct ledger_call *call, struct channel *out)
{
    struct channel other;
    int number = 0;
    const char *rest = call->args[1], *kind = id_set_next(call->arena, &rest);
    const char *party = id_set_next(call->arena, &rest);
    const struct partner *partner =
        party != nullptr ? catalogue_find_partner(call->catalogue, party) : nullptr;
    if (kind == nullptr || !messaging_kind_find(kind, &out->kind)) {
        return false;
    }
    if (party != nullptr &&
        (partner == nullptr || !str_equal(partner->station, call->station) ||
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
    struct form form = {.call = call, .is_new = str_equal(call->args[0], "add")};
    bool is_known = form.is_new ? begin_new(call, &form.channel)
                                : message_pages_find(call, call->args[1], &form.channel);
    if (!is_known || !call->is_browser || form.channel.kind == MESSAGING_WEBHOOK ||
        !channel_may_manage(call->member, form.channel.station) || call->args[2][0] != '\0') {
        return false;
    }
    form.fields = forms[form.channel.kind];
    ledger_form(call, MSG_MESSAGES_CHANNELS, call->page.path);
    show_form(&form);
    return true;
}
