/* The command yizhanctl setup. The user's options and answers are all checked before anything is
 * written. Each later step does only what is still missing, so the command can be repeated after
 * any failure. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/crypto/member.h"
#include "core/domain/member_name.h"
#include "core/fleet/address.h"
#include "core/i18n/msg/ctl.h"
#include "core/i18n/say.h"
#include "core/i18n/text.h"
#include "core/staff/account.h"
#include "core/staff/member.h"
#include "core/store/records/gauges.h"
#include "ctl/common/code.h"
#include "ctl/common/sealed.h"
#include "ctl/machine/host.h"
#include "ctl/machine/hub_service.h"

enum { DB, KEY, NAME, ADDRESS, RESERVE, COUNTER, BACKUP_TO, LANG, LEN };
constexpr int PORT_MIN = 1024;
constexpr int PORT_MAX = 65535;

static const struct program_option options[LEN] = {
    [DB] = {"--db", "PATH", "the hub's database; created if missing", OPTION_REQUIRED},
    [KEY] = {"--key", "FILE", "the hub's key file (default: PATH.key)", OPTION_OPTIONAL},
    [NAME] = {"--name", "TEXT", "the first manager's name: a surname and a form of address",
              OPTION_OPTIONAL},
    [ADDRESS] = {"--address", "URL", "the URL or the IP address at which kiosks reach the hub",
                 OPTION_OPTIONAL},
    [RESERVE] = {"--reserve", "URL", "the address that they try when the first does not answer",
                 OPTION_OPTIONAL},
    [COUNTER] = {"--counter", "HOST:PORT",
                 "the staff web page's address, or off (default: port 8444 of --address)",
                 OPTION_OPTIONAL},
    [BACKUP_TO] = {"--backup-to", "REMOTE:FOLDER", "where rclone puts each backup, or off",
                   OPTION_OPTIONAL},
    [LANG] = CTL_OPTION_LANG,
};
static const struct program program = {
    .name = "yizhanctl setup",
    .translate = ctl_translate,
    .purpose = "Sets up a hub: its addresses, the first manager's badge and the recovery code. It "
               "starts an installed\nhub and backs it up. In an interactive shell it asks for a "
               "missing name or address. Running it\nagain keeps what exists, and changes only "
               "--counter and --backup-to.",
    .options = options,
    .options_len = LEN,
};

struct hub_setup {
    const char *values[LEN];
    enum lang lang;
    struct arena arena;
    struct ctl ctl;
    struct hub_service service;
    const char *saved_conf;
    struct addresses addresses;
    struct member manager;
    bool has_staff, has_new_addresses, needs_restart, needs_backup;
};

static void print_message(const struct hub_setup *setup, enum msg msg)
{
    puts(text_get(setup->lang, msg));
}

static int fail(const char *sentence)
{
    (void)fflush(stdout);
    return ctl_fail(&program, "%s", sentence);
}

/* ---- the answers ---- */

/* Asks for an option's value on the terminal, unless it was given. An empty line accepts the
 * suggestion. */
static int ask_if_missing(struct hub_setup *setup, int option, const char *question,
                          const char *suggestion)
{
    SCOPED_FREE char *line = nullptr;
    size_t size = 0;
    if (setup->values[option] != nullptr) {
        return EXIT_SUCCESS;
    }
    if (!isatty(STDIN_FILENO)) {
        return options_complain(&program, "%s is missing; expected %s", options[option].name,
                                options[option].help);
    }
    (void)fprintf(stderr, "%s ", question);
    if (getline(&line, &size, stdin) > 0) {
        const char *answer = line + strspn(line, " \t");
        size_t len = strlen(answer);
        while (len > 0 && strchr(" \t\r\n", answer[len - 1]) != nullptr) {
            len--;
        }
        setup->values[option] = len > 0 ? arena_strndup(&setup->arena, answer, len) : suggestion;
    }
    return setup->values[option] != nullptr && setup->values[option][0] != '\0'
               ? EXIT_SUCCESS
               : fail(text_get(setup->lang, MSG_HUB_SETUP_NO_ANSWER));
}

/* Reads the hub's present settings. A missing database is not created here, but only after the
 * user's options and answers have been checked. */
static int read_present_state(struct hub_setup *setup)
{
    const char *db = setup->values[DB];
    if (hub_service_find(db, setup->values[KEY], &setup->arena, &setup->service) != OK ||
        (setup->service.conf_path != nullptr && access(setup->service.conf_path, W_OK) != 0)) {
        return ctl_fail(&program, "%s cannot be read and written; run this command as root",
                        setup->service.conf_path);
    }
    setup->saved_conf = setup->service.conf.text;
    if (strstr(db, "://") == nullptr && access(db, F_OK) != 0) {
        return EXIT_SUCCESS;
    }
    int exit_status = ctl_open(&setup->ctl, &program, db, CTL_MAY_CREATE, STORE_READ_WRITE);
    if (exit_status == EXIT_SUCCESS) {
        setup->has_staff = member_list(setup->ctl.store, "", nullptr, 0) > 0;
        addresses_read(setup->ctl.store, &setup->addresses);
    }
    return exit_status;
}

/* Checks that the first manager's name and the hub's address are known or can be asked for. Without
 * a terminal nothing can be asked, so if both options are missing, one error names both. */
static int check_answers(struct hub_setup *setup)
{
    bool lacks_name = !setup->has_staff && setup->values[NAME] == nullptr;
    bool lacks_address = setup->addresses.first[0] == '\0' && setup->values[ADDRESS] == nullptr;
    if (!lacks_name || !lacks_address || isatty(STDIN_FILENO)) {
        return EXIT_SUCCESS;
    }
    const char *guess = host_guess(&setup->arena);
    return options_complain(
        &program,
        "--name and --address are missing; for example: yizhanctl setup --name NAME --address %s",
        guess[0] != '\0' ? guess : "192.168.1.10");
}

static int take_name(struct hub_setup *setup)
{
    if (setup->has_staff) {
        return EXIT_SUCCESS;
    }
    int wrong = ask_if_missing(setup, NAME, text_get(setup->lang, MSG_HUB_SETUP_ASK_NAME), "");
    const char *name = setup->values[NAME];
    struct member *manager = &setup->manager;
    *manager = (struct member){.id = MEMBER_FIRST_MANAGER, .role = MEMBER_HEAD};
    if (wrong == EXIT_SUCCESS &&
        (name == nullptr || !utf8_is_valid(name, strlen(name)) ||
         !ctl_copy_words(manager->name, sizeof manager->name, name, false) ||
         !member_name_is_valid(manager->name))) {
        return options_complain(&program,
                                "--name: expected a name of at most %d characters in UTF-8",
                                MEMBER_NAME_CHARACTERS);
    }
    return wrong;
}

/* Returns the hub's URL from the given value, or else the stored one, or NULL. A bare IP address
 * gets the port of the hub's --tls. */
static const char *choose_url(struct hub_setup *setup, const char *given, const char *stored)
{
    if (given == nullptr) {
        return stored[0] != '\0' ? stored : nullptr;
    }
    const char *tls = hub_conf_get_option(&setup->service.conf, "--tls");
    const char *port = tls != nullptr ? strrchr(tls, ':') : nullptr;
    if (host_is_numeric(given)) {
        return arena_printf(&setup->arena, "https://%s%s", given, port != nullptr ? port : ":8443");
    }
    return given;
}

static int take_addresses(struct hub_setup *setup)
{
    const struct addresses stored = setup->addresses;
    if (stored.first[0] == '\0') {
        const char *guess = host_guess(&setup->arena);
        int wrong =
            ask_if_missing(setup, ADDRESS, say(setup, MSG_HUB_SETUP_ASK_ADDRESS, guess), guess);
        if (wrong != EXIT_SUCCESS) {
            return wrong;
        }
    }
    const char *const urls[] = {choose_url(setup, setup->values[ADDRESS], stored.first),
                                choose_url(setup, setup->values[RESERVE], stored.reserve)};
    int wrong = ctl_take_addresses(&program, urls, &setup->addresses);
    setup->has_new_addresses = !str_equal(stored.first, setup->addresses.first) ||
                               !str_equal(stored.reserve, setup->addresses.reserve);
    /* A hub that is set up already refuses a new address here, so that an old command line from the
     * shell's history cannot send the kiosks elsewhere. */
    return setup->has_new_addresses && setup->has_staff && stored.first[0] != '\0'
               ? fail(text_get(setup->lang, MSG_HUB_SETUP_OTHER_ADDRESS))
               : wrong;
}

static int refuse_setting(const struct hub_setup *setup, const char *name)
{
    return ctl_fail(&program,
                    "%s in %s cannot be changed; expected a value on one line, without a "
                    "backslash or a double quote inside it",
                    name, setup->service.conf_path);
}

static int check_installed(struct hub_setup *setup)
{
    if (setup->service.conf_path == nullptr &&
        (setup->values[COUNTER] != nullptr || setup->values[BACKUP_TO] != nullptr)) {
        return options_complain(&program, "--counter and --backup-to change hub.conf, so they "
                                          "work only with the database of an installed hub");
    }
    return EXIT_SUCCESS;
}

static bool is_local_port(struct arena *arena, const char *address)
{
    const char *host = host_of(arena, address), *rest = address + strlen(host);
    int64_t port = 0;
    return host_is_local(host) && str_starts(address, host) && rest[0] == ':' &&
           str_to_int(rest + 1, PORT_MIN, PORT_MAX, &port);
}

static int take_counter(struct hub_setup *setup)
{
    struct hub_conf *conf = &setup->service.conf;
    const char *counter = setup->values[COUNTER], *before = conf->text;
    const char *host = host_of(&setup->arena, setup->addresses.first);
    if (counter == nullptr && !setup->has_staff && host_is_local(host) &&
        hub_conf_get_option(conf, "--counter") == nullptr) {
        counter = arena_printf(&setup->arena, "%s:8444", host);
    }
    if (counter == nullptr || setup->service.conf_path == nullptr) {
        return EXIT_SUCCESS;
    }
    bool is_off = str_equal(counter, "off");
    if (!is_off && !is_local_port(&setup->arena, counter)) {
        return options_complain(&program,
                                "--counter “%s”: expected off, or an IP address of this machine "
                                "and a port from %d on, such as 192.168.1.10:8444",
                                counter, PORT_MIN);
    }
    if (!hub_conf_set_option(conf, "--counter", is_off ? nullptr : counter)) {
        return refuse_setting(setup, "OPTIONS");
    }
    setup->needs_restart = !str_equal(conf->text, before);
    return EXIT_SUCCESS;
}

static int take_backup_place(struct hub_setup *setup)
{
    const char *place = setup->values[BACKUP_TO];
    if (place == nullptr) {
        return EXIT_SUCCESS;
    }
    bool is_off = str_equal(place, "off");
    /* Only a plain remote name is accepted before the colon. rclone also takes a remote's settings
     * there, but those can hold a password. */
    size_t remote_len = strcspn(place, ":/,@");
    if (!is_off && (remote_len == 0 || place[remote_len] != ':' || place[0] == '-' ||
                    !utf8_is_valid(place, strlen(place)))) {
        return options_complain(&program, "--backup-to: expected off, or the name of an rclone "
                                          "remote and a folder, such as offsite:yizhan");
    }
    setup->needs_backup = true;
    return hub_conf_set(&setup->service.conf, "BACKUP_TO", is_off ? "" : place)
               ? EXIT_SUCCESS
               : refuse_setting(setup, "BACKUP_TO");
}

/* ---- the changes ---- */

static int save_addresses(struct hub_setup *setup)
{
    if (setup->ctl.store == nullptr && ctl_open(&setup->ctl, &program, setup->values[DB],
                                                CTL_MAY_CREATE, STORE_READ_WRITE) != EXIT_SUCCESS) {
        return EXIT_FAILED;
    }
    enum status status =
        setup->has_new_addresses ? addresses_write(setup->ctl.store, &setup->addresses) : OK;
    return status == OK
               ? EXIT_SUCCESS
               : ctl_fail(&program, "the database cannot be written: %s", status_text(status));
}

static int save_conf(struct hub_setup *setup)
{
    const struct hub_service *service = &setup->service;
    if (str_equal(service->conf.text, setup->saved_conf)) {
        return EXIT_SUCCESS;
    }
    enum status status = hub_conf_write(&service->conf, service->conf_path);
    if (status != OK) {
        return ctl_fail(&program, "%s cannot be written: %s", service->conf_path,
                        status_text(status));
    }
    puts(say(setup, MSG_HUB_SETUP_SAVED, service->conf_path));
    return EXIT_SUCCESS;
}

static int add_manager(struct hub_setup *setup)
{
    char code[BADGE_CODE_SIZE], pin[PIN_SIZE];
    SCOPED_WIPE(code);
    SCOPED_WIPE(pin);
    struct member *manager = &setup->manager;
    struct account_change change = {.action = ACCOUNT_ADD, .wanted = manager};
    enum admin_refusal refusal = ADMIN_ALLOWED;
    if (setup->has_staff) {
        print_message(setup, MSG_HUB_SETUP_HAS_STAFF);
        return EXIT_SUCCESS;
    }
    enum status status = account_make_badge(&setup->ctl.env, &member_cost_real, manager, code, pin);
    status = status == OK ? account_submit(setup->ctl.store, &change, &refusal) : status;
    bool is_added = status == OK && refusal == ADMIN_ALLOWED;
    if (is_added) {
        if (isatty(STDOUT_FILENO)) {
            (void)code_print(code);
        }
        printf("\n%s\n    %s\n%s\n    %s\n",
               say(setup, MSG_HUB_SETUP_BADGE, manager->name, manager->id), code,
               text_get(setup->lang, MSG_HUB_SETUP_PIN), pin);
    }
    if (is_added) {
        return EXIT_SUCCESS;
    }
    return ctl_fail(&program, "the manager's account was not created: %s",
                    status != OK ? status_text(status) : admin_refusal_word(refusal));
}

static int make_recovery_code(struct hub_setup *setup)
{
    char path[PATH_MAX];
    struct hub_place place = {&program, setup->values[DB], setup->service.key};
    place_name_recovery(&place, path);
    bool has_code = access(path, F_OK) == 0;
    if (has_code) {
        print_message(setup, MSG_HUB_SETUP_HAS_RECOVERY);
    } else {
        printf("%s\n    ", text_get(setup->lang, MSG_HUB_SETUP_RECOVERY));
        if (ctl_make_recovery_code(&place, &setup->ctl.env, path, nullptr) != EXIT_SUCCESS) {
            return EXIT_FAILED;
        }
        setup->needs_backup = true;
    }
    if (!has_code || !setup->has_staff) {
        printf("%s\n\n", text_get(setup->lang, MSG_HUB_SETUP_WRITE_DOWN));
    }
    return EXIT_SUCCESS;
}

/* ---- the service ---- */

static int control(struct hub_setup *setup, const char *verb, const char *unit)
{
    /* The unit's failed state is reset first, because systemd refuses to start a unit that has
     * failed several times in quick succession. */
    if (hub_service_control(&setup->service, "is-failed", unit)) {
        (void)hub_service_control(&setup->service, "reset-failed", unit);
    }
    return hub_service_control(&setup->service, verb, unit)
               ? EXIT_SUCCESS
               : fail(say(setup, MSG_HUB_SETUP_UNIT_FAILED, unit));
}

static int start_hub(struct hub_setup *setup)
{
    ctl_close(&setup->ctl);
    if (!hub_service_control(&setup->service, "is-enabled", UNIT_HUB)) {
        return fail(text_get(setup->lang, MSG_HUB_SETUP_DISABLED));
    }
    /* A hub that is not running gets a new backup, because it may just have been restored and still
     * have the former machine's record of backups. */
    if (!hub_service_control(&setup->service, "is-active", UNIT_HUB)) {
        setup->needs_backup = true;
    }
    if (control(setup, setup->needs_restart ? "restart" : "start", UNIT_HUB) != EXIT_SUCCESS) {
        return EXIT_FAILED;
    }
    puts(say(setup, MSG_HUB_SETUP_RUNNING, setup->addresses.first));
    return ctl_open(&setup->ctl, &program, setup->values[DB], CTL_MUST_EXIST, STORE_READ_ONLY);
}

static int back_up(struct hub_setup *setup)
{
    struct gauges gauges;
    struct ctl *ctl = &setup->ctl;
    if (!setup->needs_backup &&
        gauges_read(ctl->store, ctl->env.wall(ctl->env.ctx), &gauges) == OK &&
        gauges.backed_up_at != 0) {
        return EXIT_SUCCESS;
    }
    print_message(setup, MSG_HUB_SETUP_BACKING_UP);
    int exit_status = control(setup, "start", UNIT_BACKUP);
    if (setup->values[BACKUP_TO] != nullptr) {
        (void)ctl_print_offsite(ctl);
    }
    return exit_status;
}

static int print_next_steps(struct hub_setup *setup)
{
    struct ctl_staff_page page;
    ctl_read_staff_page(&setup->ctl, &page);
    if (page.problem[0] != '\0') {
        return fail(arena_printf(&setup->arena, "%s %s",
                                 say(setup, MSG_DOCTOR_PAGE_OFF, page.problem),
                                 text_get(setup->lang, MSG_DOCTOR_PAGE_DO)));
    }
    if (page.url[0] == '\0') {
        print_message(setup, MSG_HUB_SETUP_NO_PAGE);
    } else {
        printf("\n%s\n    %s\n%s\n    %s\n", text_get(setup->lang, MSG_HUB_SETUP_NEXT_CERTIFICATE),
               page.certificate, text_get(setup->lang, MSG_HUB_SETUP_NEXT_PAGE), page.url);
    }
    print_message(setup, MSG_HUB_SETUP_NEXT_DOCTOR);
    return EXIT_SUCCESS;
}

static int start_service(struct hub_setup *setup)
{
    if (!setup->service.has_systemd) {
        print_message(setup, MSG_HUB_SETUP_START_BY_HAND);
        return EXIT_SUCCESS;
    }
    int exit_status = start_hub(setup);
    exit_status = exit_status == EXIT_SUCCESS ? back_up(setup) : exit_status;
    return exit_status == EXIT_SUCCESS ? print_next_steps(setup) : exit_status;
}

int ctl_setup(int argc, char **argv)
{
    static int (*const steps[])(struct hub_setup *) = {
        read_present_state, check_installed, check_answers,      take_name,
        take_addresses,     take_counter,    take_backup_place,  save_addresses,
        save_conf,          add_manager,     make_recovery_code, start_service};
    struct hub_setup setup = {};
    const char *arguments[1];
    enum options_result parsed = options_parse(&program, argc, argv, setup.values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    int exit_status = ctl_take_lang(&program, setup.values[LANG], &setup.lang);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0] && exit_status == EXIT_SUCCESS; i++) {
        exit_status = steps[i](&setup);
    }
    ctl_close(&setup.ctl);
    arena_fini(&setup.arena);
    return exit_status;
}
