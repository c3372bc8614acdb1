/* yizhanctl: finds the command. */
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/log.h"
#include "base/str.h"
#include "base/version.h"
#include "ctl/ctl.h"

static const struct command {
    const char *name;
    const char *use, *purpose;
    int (*run)(int argc, char **argv);
} commands[] = {
    {"check", "DIR", "name every mistake in a content directory", ctl_check},
    {"load", "DIR --db PATH [--from DATE] [--until DATE]",
     "tell what a content directory changes, and put it in force", ctl_load},
    {"export", "DIR --db PATH", "write the content in force into a content directory", ctl_export},
    {"address", "[URL [RESERVE]] --db PATH", "tell all terminals where the hub listens, or will",
     ctl_address},
    {"enroll", "--db PATH --station ID [--qr]",
     "print a code that enrols one kiosk within 24 hours", ctl_enroll},
    {"revisions", "[ID] --db PATH", "list what was loaded and published, by whom and when",
     ctl_revisions},
    {"back", "ID --db PATH", "take back a publication, or the last load", ctl_back},
    {"retire", "KIOSK --db PATH", "end a kiosk: its key counts no more", ctl_retire},
    {"status", "--db PATH", "print what stations, content and requests are at", ctl_status},
    {"recovery", "--db PATH", "print the code, once, to which backups seal the hub's keys",
     ctl_recovery},
    {"backup", "--db PATH FILE", "write a checked copy of the database, and its keys sealed",
     ctl_backup},
    {"restore", "FILE --db PATH [--recovery CODE]",
     "put a copy in the database's place, the hub stopped", ctl_restore},
    {"request", "NUMBER take|work|done|refuse|transfer|delay|redo --db PATH --by STAFF --note TEXT",
     "move a request along", ctl_request},
    {"call", "[KIOSK answer|close --by STAFF] --db PATH",
     "list who calls the desk, or say that somebody goes", ctl_call},
    {"changed", "--db PATH", "list whose slip is not right any more", ctl_changed},
    {"badge", "--id ID --name TEXT", "make a staff member's badge", ctl_badge},
    {"thing", "--group GROUP --last N", "print the codes for things that are lent", ctl_thing},
    {"staff", "list|add|renew|end --db PATH", "who of staff can sign in", ctl_staff},
    {"import", "FILE --db PATH --station ID",
     "take a table of residents or buildings into the register", ctl_import},
    {"report", "[PAPER FILE] --db PATH --station ID [--months 2026-11]",
     "write a form, an overview, pages of events or rows as PDF, xlsx or CSV", ctl_report},
    {"counter", "--db PATH", "how the counter's PC opens the page for staff", ctl_counter},
    {"keys", "[--lang zh]", "explain the keys that staff also edit on a screen", ctl_keys},
    {"printer", "test URI", "print a page that shows what a printer can do, and say what was found",
     ctl_printer},
    {"grid", "PICTURE OUT.png", "draw a grid over a picture, to read places for plans.yaml from",
     ctl_grid},
    {"rebuild", "--db PATH", "derive every table from the ops again and compare", ctl_rebuild},
};

enum { COMMANDS_LEN = sizeof commands / sizeof commands[0] };

static void print_help(void)
{
    printf("Usage: yizhanctl COMMAND …\n\nLooks after a hub's database.\n\n");
    for (int i = 0; i < COMMANDS_LEN; i++) {
        printf("  %s %s\n      %s\n", commands[i].name, commands[i].use, commands[i].purpose);
    }
    printf("  --help, --version; each command has a --help of its own\n");
}

static int complain(const char *word)
{
    fprintf(stderr, "yizhanctl: %s%s%s; expected one of", word == NULL ? "no command" : "“",
            word == NULL ? "" : word, word == NULL ? "" : "” is no command");
    for (int i = 0; i < COMMANDS_LEN; i++) {
        fprintf(stderr, "%s %s", i > 0 ? "," : "", commands[i].name);
    }
    fprintf(stderr, "\nTry: yizhanctl --help\n");
    return EXIT_USAGE;
}

int main(int argc, char **argv)
{
    const char *word = argc > 1 ? argv[1] : NULL;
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
    for (int i = 0; word != NULL && i < COMMANDS_LEN; i++) {
        if (str_equal(word, commands[i].name)) {
            int status = commands[i].run(argc - 1, argv + 1);
            /* A full disk behind a redirected output is a failure, too. */
            return status == EXIT_SUCCESS && fflush(stdout) != 0 ? EXIT_FAILED : status;
        }
    }
    return complain(word);
}
