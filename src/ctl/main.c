/* yizhanctl: finds the command. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/buf.h"
#include "base/log.h"
#include "base/str.h"
#include "base/version.h"
#include "core/crypto/json_wipe.h"
#include "core/i18n/msg/ctl.h"
#include "core/i18n/text.h"
#include "core/store/disk/location.h"
#include "ctl/backups/postgres.h"
#include "ctl/backups/unseal.h"
#include "ctl/common/ctl.h"
#include "ctl/integrations/api.h"
#include "ctl/integrations/channel.h"
#include "ctl/integrations/sensors.h"
#include "ctl/kiosks/remote.h"
#include "ctl/kiosks/update.h"
#include "ctl/machine/installation.h"

/* The help lists the commands in this order, so the rows of one group stay together. A command
 * whose use has "--db PATH" gets the installed hub's database if none is given. */
static const struct command {
    enum msg group;
    const char *name, *use;
    enum msg purpose;
    int (*run)(int argc, char **argv);
} commands[] = {
    {MSG_CTL_GROUP_HUB, "setup", "--db PATH [--name TEXT] [--address URL] [--reserve URL]",
     MSG_CTL_COMMAND_SETUP, ctl_setup},
    {MSG_CTL_GROUP_HUB, "doctor", "--db PATH", MSG_CTL_COMMAND_DOCTOR, ctl_doctor},
    {MSG_CTL_GROUP_HUB, "status", "--db PATH [--json]", MSG_CTL_COMMAND_STATUS, ctl_status},
    {MSG_CTL_GROUP_HUB, "address", "[URL [RESERVE]] --db PATH", MSG_CTL_COMMAND_ADDRESS,
     ctl_address},
    {MSG_CTL_GROUP_HUB, "counter", "--db PATH", MSG_CTL_COMMAND_COUNTER, ctl_counter},

    {MSG_CTL_GROUP_BACKUPS, "backup", "--db PATH FILE", MSG_CTL_COMMAND_BACKUP, ctl_backup},
    {MSG_CTL_GROUP_BACKUPS, "offsite", "--db PATH", MSG_CTL_COMMAND_OFFSITE, ctl_offsite},
    {MSG_CTL_GROUP_BACKUPS, "fetch", "FILE --recovery CODE", MSG_CTL_COMMAND_FETCH, ctl_fetch},
    {MSG_CTL_GROUP_BACKUPS, "restore", "FILE --db PATH [--recovery CODE]", MSG_CTL_COMMAND_RESTORE,
     ctl_restore},
    {MSG_CTL_GROUP_BACKUPS, "unseal", "FILE OUT --db PATH", MSG_CTL_COMMAND_UNSEAL, ctl_unseal},
    {MSG_CTL_GROUP_BACKUPS, "recovery", "--db PATH", MSG_CTL_COMMAND_RECOVERY, ctl_recovery},
    {MSG_CTL_GROUP_BACKUPS, "rebuild", "--db PATH", MSG_CTL_COMMAND_REBUILD, ctl_rebuild},
    {MSG_CTL_GROUP_BACKUPS, "migrate", "--db PATH --to URL|FILE", MSG_CTL_COMMAND_MIGRATE,
     ctl_migrate},

    {MSG_CTL_GROUP_KIOSKS, "enroll", "--db PATH --station ID [--qr]", MSG_CTL_COMMAND_ENROLL,
     ctl_enroll},
    {MSG_CTL_GROUP_KIOSKS, "name", "KIOSK [NAME] --db PATH", MSG_CTL_COMMAND_NAME, ctl_name},
    {MSG_CTL_GROUP_KIOSKS, "retire", "KIOSK --db PATH", MSG_CTL_COMMAND_RETIRE, ctl_retire},
    {MSG_CTL_GROUP_KIOSKS, "remote", "KIOSK [screenshot|log|print|restart|pause|resume] --db PATH",
     MSG_CTL_COMMAND_REMOTE, ctl_remote},
    {MSG_CTL_GROUP_KIOSKS, "update", "[list|add|release|withdraw] [FILE or VERSION] --db PATH",
     MSG_CTL_COMMAND_UPDATE, ctl_update},
    {MSG_CTL_GROUP_KIOSKS, "printer", "test URI", MSG_CTL_COMMAND_PRINTER, ctl_printer},

    {MSG_CTL_GROUP_CONTENT, "check", "DIR", MSG_CTL_COMMAND_CHECK, ctl_check},
    {MSG_CTL_GROUP_CONTENT, "load", "DIR --db PATH [--from DATE] [--until DATE]",
     MSG_CTL_COMMAND_LOAD, ctl_load},
    {MSG_CTL_GROUP_CONTENT, "export", "DIR --db PATH", MSG_CTL_COMMAND_EXPORT, ctl_export},
    {MSG_CTL_GROUP_CONTENT, "revisions", "[ID] --db PATH", MSG_CTL_COMMAND_REVISIONS,
     ctl_revisions},
    {MSG_CTL_GROUP_CONTENT, "back", "ID --db PATH", MSG_CTL_COMMAND_BACK, ctl_back},
    {MSG_CTL_GROUP_CONTENT, "keys", "[--lang zh]", MSG_CTL_COMMAND_KEYS, ctl_keys},
    {MSG_CTL_GROUP_CONTENT, "grid", "PICTURE OUT.png", MSG_CTL_COMMAND_GRID, ctl_grid},

    {MSG_CTL_GROUP_WORK, "staff", "list|add|change|renew|phone|confirm|end --db PATH",
     MSG_CTL_COMMAND_STAFF, ctl_staff},
    {MSG_CTL_GROUP_WORK, "badge", "--id ID --name TEXT", MSG_CTL_COMMAND_BADGE, ctl_badge},
    {MSG_CTL_GROUP_WORK, "request",
     "NUMBER take|work|done|refuse|transfer|delay|redo --db PATH --by STAFF --note TEXT",
     MSG_CTL_COMMAND_REQUEST, ctl_request},
    {MSG_CTL_GROUP_WORK, "call", "[KIOSK answer|close --by STAFF] --db PATH", MSG_CTL_COMMAND_CALL,
     ctl_call},
    {MSG_CTL_GROUP_WORK, "changed", "--db PATH", MSG_CTL_COMMAND_CHANGED, ctl_changed},
    {MSG_CTL_GROUP_WORK, "thing", "--group GROUP --last N", MSG_CTL_COMMAND_THING, ctl_thing},
    {MSG_CTL_GROUP_WORK, "report", "[PAPER FILE] --db PATH --station ID [--months 2026-11]",
     MSG_CTL_COMMAND_REPORT, ctl_report},
    {MSG_CTL_GROUP_WORK, "import", "FILE --db PATH --station ID", MSG_CTL_COMMAND_IMPORT,
     ctl_import},
    {MSG_CTL_GROUP_WORK, "person", "WHO --db PATH --by STAFF [--copy MARKS] [--erase MARKS]",
     MSG_CTL_COMMAND_PERSON, ctl_person},

    {MSG_CTL_GROUP_SYSTEMS, "channel", "list|add|set|test|remove [ID] --db PATH",
     MSG_CTL_COMMAND_CHANNEL, ctl_channel},
    {MSG_CTL_GROUP_SYSTEMS, "api", "list|add|revoke [ID] --db PATH", MSG_CTL_COMMAND_API, ctl_api},
    {MSG_CTL_GROUP_SYSTEMS, "sensors", "list|add|revoke|attach [NAME] --db PATH",
     MSG_CTL_COMMAND_SENSORS, ctl_sensors},
};

enum { COMMANDS_LEN = sizeof commands / sizeof commands[0] };

/* assets/package/make_help.py makes the man page and the completion from this layout. */
static void print_help(void)
{
    struct installation installation;
    enum lang lang = ctl_lang_of_locale();
    printf("%s\n\n%s\n", text_get(lang, MSG_CTL_HELP_USAGE), text_get(lang, MSG_CTL_HELP_PURPOSE));
    for (int i = 0; i < COMMANDS_LEN; i++) {
        const struct command *command = &commands[i];
        if (i == 0 || command->group != commands[i - 1].group) {
            printf("\n%s\n", text_get(lang, command->group));
        }
        printf("  %s %s\n      %s\n", command->name, command->use,
               text_get(lang, command->purpose));
    }
    printf("\n%s\n", text_get(lang, MSG_CTL_HELP_MORE));
    if (installation_find(&installation)) {
        struct arena arena = {0};
        puts(text_fmt(&arena, lang, MSG_CTL_HELP_DATABASE, installation.db));
        arena_fini(&arena);
    }
}

static bool names_database(int argc, char **argv)
{
    for (int i = 1; i < argc && !str_equal(argv[i], "--"); i++) {
        if (str_equal(argv[i], "--db") || strncmp(argv[i], "--db=", strlen("--db=")) == 0) {
            return true;
        }
    }
    return false;
}

/* --lang overrides the locale before the options are parsed, so that it also applies to the help
 * and to errors in the other options. */
static void follow_lang_option(int argc, char **argv)
{
    for (int i = 1; i < argc && !str_equal(argv[i], "--"); i++) {
        const char *value = str_starts(argv[i], "--lang=") ? argv[i] + strlen("--lang=")
                            : str_equal(argv[i], "--lang") && i + 1 < argc ? argv[i + 1]
                                                                           : "";
        if (str_equal(value, "zh") || str_equal(value, "en")) {
            setenv("YIZHAN_LANG", value, 1);
        }
    }
}

/* argv begins with the command's name. */
static int run_command(const struct command *command, int argc, char **argv)
{
    struct installation installation;
    if (strstr(command->use, "--db PATH") == NULL || names_database(argc, argv) ||
        !installation_find(&installation)) {
        return command->run(argc, argv);
    }
    char option[] = "--db";
    char **words = xalloc(((size_t)argc + 3) * sizeof *words);
    words[0] = argv[0];
    words[1] = option;
    words[2] = installation.db;
    memcpy(words + 3, argv + 1, (size_t)argc * sizeof *words); /* with the final NULL */
    int status = command->run(argc + 2, words);
    free(words);
    return status;
}

static int complain(const char *word)
{
    struct buf names = {0};
    for (int i = 0; i < COMMANDS_LEN; i++) {
        buf_printf(&names, "%s%s", i > 0 ? ", " : "", commands[i].name);
    }
    if (word == NULL) {
        ctl_tell("yizhanctl: no command; expected one of %s\n", names.data);
    } else {
        ctl_tell("yizhanctl: “%s” is not a command; expected one of %s\n", word, names.data);
    }
    ctl_tell("Try: yizhanctl --help\n");
    buf_fini(&names);
    return EXIT_USAGE;
}

int main(int argc, char **argv)
{
    json_wipe_install();
    const char *word = argc > 1 ? argv[1] : NULL;
    for (int i = 1; i < argc; i++) {
        location_hide_password(argv[i]);
    }
    follow_lang_option(argc, argv);
    log_set_level(LOG_LEVEL_ERROR);
    umask(077); /* databases and copies are nobody else's business */
    if (word != NULL && str_equal(word, "--help")) {
        print_help();
        return EXIT_SUCCESS;
    }
    if (word != NULL && str_equal(word, "--version")) {
        printf("yizhanctl %s\n", version_text);
        return EXIT_SUCCESS;
    }
    if (argc == 3 && str_equal(word, "--translate")) { /* for the messages of yizhan-backup */
        struct arena arena = {0};
        puts(ctl_translate(&arena, argv[2]));
        arena_fini(&arena);
        return EXIT_SUCCESS;
    }
    /* Debian starts pg_dump through Perl, whose warning about a locale that is not installed would
     * come before the reason for a failure. */
    setenv("PERL_BADLANG", "0", 0);
    for (int i = 0; word != NULL && i < COMMANDS_LEN; i++) {
        if (str_equal(word, commands[i].name)) {
            int status = run_command(&commands[i], argc - 1, argv + 1);
            /* A full disk behind a redirected output is a failure, too. */
            return status == EXIT_SUCCESS && fflush(stdout) != 0 ? EXIT_FAILED : status;
        }
    }
    return complain(word);
}
