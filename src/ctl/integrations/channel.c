/* yizhanctl channel manages the chat robots, webhooks and providers through which the hub sends
 * messages. */
#include "ctl/integrations/channel.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/base64.h"
#include "base/buf.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/catalogue.h"
#include "core/crypto/hub_data.h"
#include "core/store/disk/location.h"
#include "features/health/health.h"
#include "features/matching/content.h"
#include "features/notifications/channel.h"
#include "features/notifications/templates.h"

/* clang-format off */
enum {
    DB, ID, KIND, STATION, TECHNICIAN, PARTNER, REPLACE,
    URL, URL_FILE, SECRET, SECRET_FILE, KEYWORD, KEY_ID, SIGN_NAME,
    APP_ID, VOICE_APP_ID, REGION, CALLER, CALL_URL, TEMPLATES, DAILY_CAP, LIMITS, PHONE, TEMPLATE,
    KEY, LEN
};
/* clang-format on */
constexpr int SECRET_MAX = 1024;
constexpr int WEBHOOK_SECRET_SIZE = 32;

#define OPTIONAL(name, value, help) {name, value, help, OPTION_OPTIONAL}
static const struct program_option options[LEN] = {
    [DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
    [ID] = OPTIONAL("--id", "ID", "the channel's id: a-z, 0-9 and -"),
    [KIND] = OPTIONAL("--kind", "KIND", "wecom, dingtalk, feishu, webhook, aliyun or tencent"),
    [STATION] = OPTIONAL("--station", "ID", "the station that it serves (default: all stations)"),
    [TECHNICIAN] = OPTIONAL("--technician", nullptr, "it carries only news of the hub's health"),
    [PARTNER] = OPTIONAL("--partner", "ID", "the bot gets only this partner's jobs"),
    [REPLACE] = OPTIONAL("--replace", nullptr, "give an existing channel a new URL and new keys"),
    [URL] = OPTIONAL("--url", "URL", "where to send (default for aliyun and tencent: their own)"),
    [URL_FILE] = OPTIONAL("--url-file", "FILE", "read the URL from a file; - is standard input"),
    [SECRET] = OPTIONAL("--secret", "TEXT", "the signing secret, AccessKey secret or SecretKey"),
    [SECRET_FILE] = OPTIONAL("--secret-file", "FILE", "read the secret from a file, or from -"),
    [KEYWORD] = OPTIONAL("--keyword", "TEXT", "a word that the bot demands in every message"),
    [KEY_ID] = OPTIONAL("--key-id", "TEXT", "Aliyun's AccessKey ID, or Tencent's SecretId"),
    [SIGN_NAME] = OPTIONAL("--sign-name", "TEXT", "the sender's approved name in text messages"),
    [APP_ID] = OPTIONAL("--app-id", "ID", "Tencent's SmsSdkAppId"),
    [VOICE_APP_ID] = OPTIONAL("--voice-app-id", "ID", "Tencent's VoiceSdkAppid"),
    [REGION] = OPTIONAL("--region", "NAME", "Tencent's region (default: ap-guangzhou)"),
    [CALLER] = OPTIONAL("--caller", "NUMBER", "Aliyun's dedicated number that calls come from"),
    [CALL_URL] = OPTIONAL("--call-url", "URL", "where a provider's calls are sent, if elsewhere"),
    [TEMPLATES] =
        OPTIONAL("--templates", "NAME=ID,…", "the provider's template ids; NAME= removes one"),
    [DAILY_CAP] =
        OPTIONAL("--daily-cap", "N", "the most texts to residents in a day (default: 200)"),
    [LIMITS] = OPTIONAL("--limits", "NAME=N,…", "the account's limits for one phone; 0: none"),
    [PHONE] = OPTIONAL("--phone", "NUMBER", "test: the phone that a provider texts or calls"),
    [TEMPLATE] =
        OPTIONAL("--template", "NAME", "test: the template to use (default: the first one)"),
    [KEY] = OPTIONAL("--key", "FILE", "the hub's key file (default: PATH.key)"),
};
static const struct program program = {
    .name = "yizhanctl channel",
    .translate = ctl_translate,
    .purpose =
        "Manages the group bots, webhooks and providers of texts and calls through which\n"
        "the hub reaches people. set changes a provider's template ids, cap and limits.\n"
        "Other users can see a command line, so give secrets with --url-file and --secret-file.",
    .options = options,
    .options_len = LEN,
    .arguments = "list|add|set|test|remove [ID]",
    .arguments_min = 1,
    .arguments_max = 2,
};

/* The state of one run of the command. Each function in this file that returns an int returns 0, or
 * the exit status after it has printed an error. */
struct command {
    const char *values[LEN];
    struct ctl ctl;
    struct arena arena; /* wiped at the end, because it holds secrets */
    struct channel_setup setup;
    bool has_made_secret;
};

/* ---- reading the options ---- */

/* Reads an option's value from the file that `file_option` names. If several options read from
 * standard input, each takes one line, the URL first. */
static int read_from_file(struct command *command, int option, int file_option)
{
    const char *path = command->values[file_option], *name = options[file_option].name;
    if (path == nullptr) {
        return EXIT_SUCCESS;
    }
    if (command->values[option] != nullptr) {
        return options_complain(&program, "give either %s or %s", options[option].name, name);
    }
    char *line = arena_alloc(&command->arena, SECRET_MAX + 2);
    FILE *file = str_equal(path, "-") ? stdin : fopen(path, "re");
    if (file == stdin && isatty(STDIN_FILENO)) {
        fprintf(stderr, "%s: ", options[option].name + strlen("--"));
    }
    bool is_read = file != nullptr && fgets(line, SECRET_MAX + 2, file) != nullptr;
    if (file != nullptr && file != stdin) {
        fclose(file);
    }
    size_t len = strlen(line);
    while (len > 0 && len <= SECRET_MAX && strchr(" \t\r\n", line[len - 1]) != nullptr) {
        line[--len] = '\0';
    }
    if (!is_read || len == 0 || len > SECRET_MAX) {
        return ctl_fail(&program,
                        "%s %s: expected a readable file with one line of at most %d bytes", name,
                        path, SECRET_MAX - 1);
    }
    command->values[option] = line;
    return EXIT_SUCCESS;
}

static int read_limits(struct command *command)
{
    struct phone_limits limits = {{0}};
    const char *text = command->setup.limits = command->values[LIMITS];
    if (text == nullptr || phone_limits_parse(text, &limits)) {
        return EXIT_SUCCESS;
    }
    ctl_tell("the limits are:");
    for (enum phone_limit limit = 0; limit < PHONE_LIMIT_COUNT; limit++) {
        fprintf(stderr, " %s", phone_limit_name(limit));
    }
    fprintf(stderr, "\n");
    return options_complain(&program, "--limits: expected NAME=N, with a number from 0 to %d",
                            PHONE_LIMIT_MAX);
}

static int read_templates(struct command *command)
{
    int64_t cap = 0;
    const char *at = command->values[TEMPLATES] != nullptr ? command->values[TEMPLATES] : "";
    struct channel_template *list = arena_array(&command->arena, strlen(at), sizeof *list);
    command->setup.templates = list;
    for (at += strspn(at, ", "); *at != '\0'; at += strspn(at, ", ")) {
        char *name = arena_strndup(&command->arena, at, strcspn(at, ", ")), *id = strchr(name, '=');
        at += strlen(name);
        if (id == nullptr || !channel_template_id_is_valid(id + 1)) {
            return options_complain(
                &program,
                "--templates: “%s”: expected NAME=ID, with an id of letters, digits, _ and -",
                name);
        }
        *id++ = '\0';
        const struct message_template *template = template_find(name);
        if (template == nullptr) {
            ctl_tell("the templates are:");
            for (size_t i = 0; template_at(i) != nullptr; i++) {
                fprintf(stderr, " %s", template_at(i)->name);
            }
            fprintf(stderr, "\n");
            return options_complain(&program, "--templates: there is no template “%s”", name);
        }
        list[command->setup.templates_len++] =
            (struct channel_template){template_way(template), template->name, id};
    }
    int wrong = options_number(&program, command->values, DAILY_CAP, 1, CHANNEL_CAP_MAX, &cap);
    command->setup.daily_cap = (int)cap;
    return wrong != 0 ? wrong : read_limits(command);
}

#define BIT(option) (1U << (unsigned)(option))

/* Checks the options against the kind of channel. An option that this kind does not use is refused,
 * because the user would expect it to have an effect. */
static int check_options(const char *const *values, enum messaging_kind kind)
{
    enum {
        ROBOT = BIT(SECRET) | BIT(KEYWORD),
        PROVIDER = BIT(URL) | BIT(CALL_URL) | BIT(SIGN_NAME) | BIT(TEMPLATES) | BIT(DAILY_CAP) |
                   BIT(LIMITS),
        KEYS = BIT(KEY_ID) | BIT(SECRET),
    };
    static const struct {
        unsigned needs, takes;
    } uses[MESSAGING_KIND_COUNT] = {
        [MESSAGING_WECOM] = {BIT(URL), 0},
        [MESSAGING_DINGTALK] = {BIT(URL), ROBOT},
        [MESSAGING_FEISHU] = {BIT(URL), ROBOT},
        [MESSAGING_WEBHOOK] = {BIT(URL), BIT(SECRET)},
        [MESSAGING_ALIYUN] = {KEYS | BIT(SIGN_NAME), PROVIDER | BIT(CALLER)},
        [MESSAGING_TENCENT] = {KEYS | BIT(SIGN_NAME) | BIT(APP_ID),
                               PROVIDER | BIT(VOICE_APP_ID) | BIT(REGION)},
    };
    for (int i = URL; i <= LIMITS; i++) {
        const char *value = values[i], *name = options[i].name;
        if (i == URL_FILE || i == SECRET_FILE) {
            continue;
        }
        if ((value == nullptr || value[0] == '\0') && (uses[kind].needs & BIT(i)) != 0) {
            return options_complain(&program, "a channel of kind %s needs %s", values[KIND], name);
        }
        if (value != nullptr && ((uses[kind].needs | uses[kind].takes) & BIT(i)) == 0) {
            return options_complain(&program, "a channel of kind %s takes no %s", values[KIND],
                                    name);
        }
        /* The list of templates is exempt from this check, because it is checked entry by entry and
         * may be longer. */
        if (value != nullptr && i != TEMPLATES &&
            (!utf8_is_valid(value, strlen(value)) || strlen(value) > SECRET_MAX ||
             strpbrk(value, "\r\n\t") != nullptr)) {
            return options_complain(&program, "%s: expected one line of UTF-8, at most %d bytes",
                                    name, SECRET_MAX);
        }
        if (value != nullptr && i == CALLER && !messaging_caller_is_valid(value)) {
            return options_complain(&program, "%s: expected 5 to 20 digits", name);
        }
        if (value != nullptr && (i == URL || i == CALL_URL) && !messaging_url_is_valid(value)) {
            return options_complain(
                &program,
                "%s: expected http:// or https:// and a host, without a user name or spaces", name);
        }
    }
    return EXIT_SUCCESS;
}

static int settle_webhook_secret(struct command *command)
{
    const struct env *env = &command->ctl.env;
    if (command->values[SECRET] != nullptr) {
        return messaging_webhook_secret_is_valid(command->values[SECRET])
                   ? EXIT_SUCCESS
                   : options_complain(
                         &program,
                         "a webhook's secret is whsec_ and the Base64 of 24 to 64 bytes; leave it out to get a new one");
    }
    unsigned char bytes[WEBHOOK_SECRET_SIZE];
    SCOPED_WIPE(bytes);
    SCOPED_SECRET_BUF text = {};
    env->random(env->ctx, bytes, sizeof bytes);
    base64_put(bytes, sizeof bytes, &text);
    command->values[SECRET] = arena_printf(&command->arena, "whsec_%s", text.data);
    command->has_made_secret = true;
    return EXIT_SUCCESS;
}

static int read_account(struct command *command)
{
    const char *const *values = command->values;
    enum messaging_kind kind = MESSAGING_WEBHOOK;
    if (values[KIND] == nullptr || !messaging_kind_find(values[KIND], &kind)) {
        return options_complain(&program, "add needs --kind %s", options[KIND].help);
    }
    int wrong = read_from_file(command, URL, URL_FILE);
    wrong = wrong != 0 ? wrong : read_from_file(command, SECRET, SECRET_FILE);
    wrong = wrong != 0 ? wrong : check_options(values, kind);
    wrong = wrong != 0 || kind != MESSAGING_WEBHOOK ? wrong : settle_webhook_secret(command);
    command->setup.account = (struct messaging_account){.kind = kind,
                                                        .url = values[URL],
                                                        .call_url = values[CALL_URL],
                                                        .secret = values[SECRET],
                                                        .key_id = values[KEY_ID],
                                                        .sign_name = values[SIGN_NAME],
                                                        .app_id = values[APP_ID],
                                                        .voice_app_id = values[VOICE_APP_ID],
                                                        .region = values[REGION],
                                                        .keyword = values[KEYWORD],
                                                        .caller = values[CALLER]};
    return wrong;
}

/* ---- the commands ---- */

static int report(enum status status, const struct verdict *verdict)
{
    if (status == ERR_NOT_FOUND) {
        return ctl_fail(&program, "the database has no keys yet: start its hub once");
    }
    if (status != OK) {
        return ctl_fail(&program, "the database cannot be written: %s", status_text(status));
    }
    return verdict->code == VERDICT_ACCEPTED
               ? EXIT_SUCCESS
               : ctl_fail(&program, "not accepted: %s", reason_word(verdict->reason));
}

static int check_place(struct command *command)
{
    struct channel old;
    const char *id = command->setup.id, *station = command->values[STATION];
    const struct catalogue *catalogue = store_catalogue(command->ctl.store);
    bool exists = channel_find(command->ctl.store, id, &old);
    if (exists && command->values[REPLACE] == nullptr) {
        return ctl_fail(
            &program, "the channel %s exists; add --replace to give it a new URL or new keys", id);
    }
    if (station != nullptr && station[0] != '\0' &&
        (catalogue == nullptr || catalogue_find_station(catalogue, station) == nullptr)) {
        return ctl_fail(&program, "the current content has no station “%s”", station);
    }
    if (command->values[TECHNICIAN] != nullptr && station != nullptr) {
        return options_complain(&program, "--technician cannot be combined with --station");
    }
    station = command->values[TECHNICIAN] != nullptr ? HEALTH_TECHNICIAN_STATION : station;
    command->setup.party = command->values[PARTNER];
    if (command->setup.party != nullptr) {
        const struct partner *partner = catalogue_find_partner(catalogue, command->setup.party);
        if (partner == nullptr || (station != nullptr && !str_equal(station, partner->station))) {
            return ctl_fail(&program, "the current content has no such partner there: “%s”",
                            command->setup.party);
        }
        station = arena_strdup(&command->arena, partner->station);
    }
    /* Without --station, an existing channel keeps its station. Replacing its keys must not
     * silently open it to all stations. */
    command->setup.station =
        station == nullptr && exists ? arena_strdup(&command->arena, old.station) : station;
    return EXIT_SUCCESS;
}

static int add(struct command *command)
{
    struct verdict verdict;
    const struct channel_setup *setup = &command->setup;
    int wrong = check_place(command);
    wrong = wrong != 0 ? wrong : read_account(command);
    if (wrong == 0 && messaging_kind_is_provider(setup->account.kind) &&
        setup->station != nullptr && str_equal(setup->station, HEALTH_TECHNICIAN_STATION)) {
        return options_complain(&program, "--technician needs a group robot or a webhook");
    }
    if (wrong == 0 && setup->party != nullptr && !messaging_kind_is_robot(setup->account.kind)) {
        return options_complain(&program, "--partner needs a group robot");
    }
    wrong = wrong != 0 ? wrong : read_templates(command);
    wrong = wrong != 0 ? wrong : report(channel_add(command->ctl.store, setup, &verdict), &verdict);
    if (wrong != 0) {
        return wrong;
    }
    bool is_provider = messaging_kind_is_provider(setup->account.kind);
    ctl_say("the channel %s is saved; try it with: yizhanctl channel test %s --db %s%s\n",
            setup->id, setup->id, command->values[DB], is_provider ? " --phone NUMBER" : "");
    if (is_provider && setup->templates_len == 0 && command->values[REPLACE] == nullptr) {
        ctl_say(
            "it sends nothing until it has template ids: yizhanctl channel set %s --db %s --templates NAME=ID\n",
            setup->id, command->values[DB]);
    }
    if (command->has_made_secret) {
        ctl_say("give the receiver this secret, which is not shown again:\n    %s\n",
                setup->account.secret);
    }
    return EXIT_SUCCESS;
}

static int set(struct command *command, const struct channel *channel)
{
    struct verdict verdict;
    if (!messaging_kind_is_provider(channel->kind)) {
        return ctl_fail(
            &program,
            "%s is not a provider of texts and calls, so it has no templates and no daily cap",
            channel->id);
    }
    for (int i = KIND; i < TEMPLATES; i++) {
        if (command->values[i] != nullptr) {
            return options_complain(&program, "set takes no %s; change that with add --replace",
                                    options[i].name);
        }
    }
    if (command->values[TEMPLATES] == nullptr && command->values[DAILY_CAP] == nullptr &&
        command->values[LIMITS] == nullptr) {
        return options_complain(&program, "set needs --templates or --daily-cap, or --limits");
    }
    int wrong = read_templates(command);
    wrong = wrong != 0
                ? wrong
                : report(channel_set_templates(command->ctl.store, &command->setup, &verdict),
                         &verdict);
    if (wrong == 0) {
        ctl_say("the channel %s is changed\n", channel->id);
    }
    return wrong;
}

static int test(struct command *command)
{
    const char *const *values = command->values;
    char recorded[META_VALUE_MAX], why[CTL_WHY_SIZE];
    struct hub_keys keys;
    SCOPED_WIPE(keys);
    if (!store_meta_get(command->ctl.store, "hub_key", recorded, sizeof recorded)) {
        return report(ERR_NOT_FOUND, nullptr);
    }
    char beside[PATH_MAX];
    location_name_file(beside, values[DB], ".key");
    const char *path = values[KEY] != nullptr ? values[KEY] : beside;
    if (hub_data_keys(path, recorded, &command->ctl.env, &keys, why, sizeof why) != OK) {
        return ctl_fail(&program, "%s", why);
    }
    return ctl_test_channel(&command->ctl, &program, &keys, command->setup.id, values[PHONE],
                            values[TEMPLATE]);
}

static int remove_channel(struct command *command)
{
    struct verdict verdict;
    int wrong = report(channel_remove(command->ctl.store, command->setup.id, &verdict), &verdict);
    if (wrong == 0) {
        ctl_say("the channel %s is removed, and the hub erases its keys; backups still hold them\n",
                command->setup.id);
    }
    return wrong;
}

static int run(struct command *command, const char *word)
{
    struct channel channel;
    if (str_equal(word, "list")) {
        ctl_print_channels(&command->ctl, true);
        return EXIT_SUCCESS;
    }
    if (str_equal(word, "add")) {
        return add(command);
    }
    if (!channel_find(command->ctl.store, command->setup.id, &channel)) {
        return ctl_fail(&program, "there is no channel %s; yizhanctl channel list shows them",
                        command->setup.id);
    }
    if (str_equal(word, "set")) {
        return set(command, &channel);
    }
    if (str_equal(word, "test")) {
        return test(command);
    }
    return remove_channel(command);
}

int ctl_channel(int argc, char **argv)
{
    struct command command = {};
    const char *arguments[3];
    enum options_result parsed = options_parse(&program, argc, argv, command.values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    const char *word = arguments[0],
               *id = arguments[1] != nullptr ? arguments[1] : command.values[ID];
    bool is_list = str_equal(word, "list");
    if (!is_list && !str_equal(word, "add") && !str_equal(word, "set") &&
        !str_equal(word, "test") && !str_equal(word, "remove")) {
        return options_complain(&program, "“%s”: expected list, add, set, test or remove", word);
    }
    if (!is_list && (id == nullptr || !channel_id_is_valid(id) ||
                     (command.values[ID] != nullptr && !str_equal(id, command.values[ID])))) {
        return options_complain(
            &program, "%s needs one channel id, made of a-z, 0-9 and -, at most %d characters",
            word, CHANNEL_ID_MAX);
    }
    command.setup.id = id;
    int exit_status = ctl_open(&command.ctl, &program, command.values[DB], CTL_MUST_EXIST,
                               is_list ? STORE_READ_ONLY : STORE_READ_WRITE);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = run(&command, word);
    }
    ctl_close(&command.ctl);
    arena_wipe(&command.arena);
    arena_fini(&command.arena);
    return exit_status;
}
