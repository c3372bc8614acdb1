/* yizhanctl api manages the keys with which other systems use the hub's API. */
#include "ctl/integrations/api.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/staff/administration.h"
#include "ctl/common/ctl.h"
#include "features/api_keys/api_key.h"

enum { DB, NAME, STATION, ALL_STATIONS, RIGHTS, LEN };

#define RIGHT_WORDS "read, personal, file, move, sessions, figures"

static const struct program_option options[LEN] = {
    [DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
    [NAME] = {"--name", "TEXT", "the system's name, which staff see in a request's history",
              OPTION_OPTIONAL},
    [STATION] = {"--station", "ID,…", "the stations that the key is for", OPTION_OPTIONAL},
    [ALL_STATIONS] = {"--all-stations", nullptr, "the key is for all stations, also future ones",
                      OPTION_OPTIONAL},
    [RIGHTS] = {"--rights", "RIGHT,…", "some of " RIGHT_WORDS, OPTION_OPTIONAL},
};
static const struct program program = {
    .name = "yizhanctl api",
    .translate = ctl_translate,
    .purpose =
        "Manages the keys with which other systems use the API. add prints the new key once;\n"
        "the hub keeps only its hash. Keys with the same name belong to the same system.",
    .options = options,
    .options_len = LEN,
    .arguments = "list|add|revoke [ID]",
    .arguments_min = 1,
    .arguments_max = 2,
};

/* The state of one run of the command. Each function in this file that returns an int returns 0, or
 * the exit status after it has printed an error. */
struct command {
    const char *values[LEN];
    struct ctl ctl;
    struct arena arena;
};

/* ---- add ---- */

static int check_right([[maybe_unused]] struct command *command, const char *word)
{
    return api_right_parse(word) >= 0
               ? EXIT_SUCCESS
               : options_complain(&program, "--rights “%s”: expected some of " RIGHT_WORDS, word);
}

static int check_station(struct command *command, const char *word)
{
    return utf8_is_valid(word, strlen(word)) && !admin_station_is_unknown(command->ctl.store, word)
               ? EXIT_SUCCESS
               : ctl_fail(&program, "the content has no station “%s”", word);
}

/* Checks each word of an option's list, and copies the words to `out` with a space between them. */
static int take_list(struct command *command, int option,
                     int (*check)(struct command *command, const char *word), char *out,
                     size_t size)
{
    const char *list = "", *at = command->values[option];
    for (at += strspn(at, ", "); *at != '\0'; at += strspn(at, ", ")) {
        const char *word = arena_strndup(&command->arena, at, strcspn(at, ", "));
        int exit_status = check(command, word);
        if (exit_status != EXIT_SUCCESS) {
            return exit_status;
        }
        list = arena_printf(&command->arena, "%s%s%s", list, list[0] != '\0' ? " " : "", word);
        at += strlen(word);
    }
    if (list[0] == '\0' || !str_copy(out, size, list)) {
        return options_complain(&program, "%s: expected a list of 1 to %zu characters",
                                options[option].name, size - 1);
    }
    return EXIT_SUCCESS;
}

static bool take_name(const char *name, struct api_key *key)
{
    return utf8_is_valid(name, strlen(name)) &&
           ctl_copy_words(key->name, sizeof key->name, name, false) &&
           key->name[strspn(key->name, " ")] != '\0';
}

static int take_key(struct command *command, struct api_key *key)
{
    const char *const *values = command->values;
    if (values[NAME] == nullptr || values[RIGHTS] == nullptr ||
        (values[STATION] == nullptr) == (values[ALL_STATIONS] == nullptr)) {
        return options_complain(
            &program, "add needs --name, --rights, and either --station or --all-stations");
    }
    if (!take_name(values[NAME], key)) {
        return options_complain(&program,
                                "--name: expected at most %d Chinese characters or %d letters",
                                (API_KEY_NAME_SIZE - 1) / 3, API_KEY_NAME_SIZE - 1);
    }
    int exit_status = take_list(command, RIGHTS, check_right, key->rights, sizeof key->rights);
    if (exit_status == EXIT_SUCCESS && !api_key_has_right(key, API_RIGHT_READ) &&
        (api_key_has_right(key, API_RIGHT_PERSONAL) || api_key_has_right(key, API_RIGHT_MOVE))) {
        return options_complain(&program, "--rights: personal and move need read too");
    }
    return exit_status == EXIT_SUCCESS && values[STATION] != nullptr
               ? take_list(command, STATION, check_station, key->stations, sizeof key->stations)
               : exit_status;
}

/* Creates an API key. Only the key is printed to standard output, so that it can be redirected to a
 * file. */
static int add(struct command *command)
{
    struct api_key key = {.id = ""};
    char text[API_KEY_TEXT_SIZE];
    SCOPED_WIPE(text);
    int exit_status = take_key(command, &key);
    if (exit_status != EXIT_SUCCESS) {
        return exit_status;
    }
    enum status status = api_key_add(command->ctl.store, &key, text);
    if (status == OK) {
        ctl_tell("Key %s of %s is shown only this once:\n", key.id, key.name);
        printf("%s\n", text);
    }
    if (status == OK && api_key_has_right(&key, API_RIGHT_PERSONAL)) {
        ctl_tell("Residents are asked whether “%s” may read their details, and it gets only those "
                 "of residents who agree.\n",
                 key.name);
    }
    return status == OK ? EXIT_SUCCESS
                        : ctl_fail(&program, "the key cannot be added: %s", status_text(status));
}

/* ---- list and revoke ---- */

static int list(struct command *command)
{
    struct api_key *keys = nullptr;
    size_t n = api_key_list(command->ctl.store, &command->arena, &keys);
    for (size_t i = 0; i < n; i++) {
        const struct api_key *key = &keys[i];
        char at[CTL_TIME_SIZE];
        ctl_format_time(key->revoked_at != 0 ? key->revoked_at : key->added_at, at);
        ctl_say("%s  %s  stations: %s; rights: %s; %s %s\n", key->id, key->name,
                key->stations[0] != '\0' ? key->stations : "all", key->rights,
                key->revoked_at != 0 ? "revoked" : "added", at);
    }
    if (n == 0) {
        ctl_say("There are no keys.\n");
    }
    return EXIT_SUCCESS;
}

static int revoke_key(struct command *command, const char *id)
{
    struct api_key key;
    struct store *store = command->ctl.store;
    if (!api_key_find(store, id, &key)) {
        return ctl_fail(&program, "there is no key with that id; see yizhanctl api list");
    }
    enum status status = key.revoked_at == 0 ? api_key_revoke(store, id) : OK;
    if (status != OK) {
        return ctl_fail(&program, "the key cannot be revoked: %s", status_text(status));
    }
    ctl_say("Key %s of %s is revoked.\n", key.id, key.name);
    int64_t open = api_key_count_open(store, &key);
    if (open > 0) {
        ctl_say("Open requests that this system has: %lld. Unless it has another key within "
                "an hour, they go back to the station.\n",
                (long long)open);
    }
    return EXIT_SUCCESS;
}

static int check_arguments(const struct command *command, const char *const *arguments)
{
    bool is_add = str_equal(arguments[0], "add"), is_revoke = str_equal(arguments[0], "revoke");
    if (!is_add && !is_revoke && !str_equal(arguments[0], "list")) {
        return options_complain(&program, "“%s”: expected list, add or revoke", arguments[0]);
    }
    if (is_revoke != (arguments[1] != nullptr)) {
        return options_complain(&program, "revoke needs a key's id, and list and add take none");
    }
    for (int i = NAME; !is_add && i < LEN; i++) {
        if (command->values[i] != nullptr) {
            return options_complain(&program, "%s is only for add", options[i].name);
        }
    }
    return EXIT_SUCCESS;
}

int ctl_api(int argc, char **argv)
{
    struct command command = {.values = {nullptr}};
    const char *arguments[3];
    enum options_result parsed = options_parse(&program, argc, argv, command.values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    bool is_list = str_equal(arguments[0], "list");
    int exit_status = check_arguments(&command, arguments);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = ctl_open(&command.ctl, &program, command.values[DB], CTL_MUST_EXIST,
                               is_list ? STORE_READ_ONLY : STORE_READ_WRITE);
    }
    if (exit_status == EXIT_SUCCESS) {
        if (is_list) {
            exit_status = list(&command);
        } else if (arguments[1] != nullptr) {
            exit_status = revoke_key(&command, arguments[1]);
        } else {
            exit_status = add(&command);
        }
    }
    arena_fini(&command.arena);
    ctl_close(&command.ctl);
    return exit_status;
}
