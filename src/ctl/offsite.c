/* offsite: the script yizhan-backup reports here, and people read its last report. */
#include "core/fleet/offsite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/utf8.h"
#include "ctl/ctl.h"

enum { DB, FOLDER, PASSED, FAILED, UNUSED, LEN };

static const struct program_option options[LEN] = {
    [DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
    [FOLDER] = {"--folder", NULL, "print the name of this hub's folder at the off-site place",
                OPTION_OPTIONAL},
    [PASSED] = {"--passed", "PLACE", "record that the copy at PLACE has passed a trial restore",
                OPTION_OPTIONAL},
    [FAILED] = {"--failed", "TEXT", "record that the backup has failed for this reason",
                OPTION_OPTIONAL},
    [UNUSED] = {"--unused", NULL, "record that no off-site place is set", OPTION_OPTIONAL},
};
static const struct program program = {
    .name = "yizhanctl offsite",
    .purpose = "Shows the last trial restore of the off-site backup, and exits with 1 unless a "
               "recent one has passed.\nThe nightly backup uses the options.",
    .options = options,
    .options_len = LEN,
};

bool ctl_print_offsite(struct ctl *ctl)
{
    char time[CTL_TIME_SIZE];
    struct offsite_report report = offsite_read(ctl->store, ctl->env.wall(ctl->env.ctx));
    ctl_format_time(report.at, time);
    if (report.state == OFFSITE_UNUSED) {
        printf("off-site backup  none; see --backup-to in yizhanctl setup --help\n");
    } else if (report.state == OFFSITE_FAILED) {
        printf("off-site backup  failed at %s\n"
               "      needs a person: %s; see journalctl -u yizhan-backup\n",
               time, report.text);
    } else {
        printf("off-site backup  %s passed a trial restore at %s\n", report.text, time);
    }
    if (report.state == OFFSITE_LATE) {
        printf("      needs a person: there is no recent one; see journalctl -u yizhan-backup\n");
    }
    return report.state == OFFSITE_PASSED;
}

static int print_folder(struct ctl *ctl)
{
    char key[META_VALUE_MAX];
    if (!store_meta_get(ctl->store, "hub_key", key, sizeof key)) {
        return ctl_fail(&program, "the hub has no keys yet; start it once");
    }
    printf("%.16s\n", key);
    return EXIT_SUCCESS;
}

/* A text that is too long or is not UTF-8 is cut, because a failure must always be recorded. */
static int record(struct ctl *ctl, enum offsite_state state, const char *text)
{
    struct offsite_report report = {.state = state, .at = ctl->env.wall(ctl->env.ctx)};
    if (state == OFFSITE_UNUSED && offsite_read(ctl->store, report.at).state == OFFSITE_UNUSED) {
        return EXIT_SUCCESS;
    }
    size_t len = strnlen(text, sizeof report.text - 1);
    while (len > 0 && !utf8_is_valid(text, len)) {
        len--;
    }
    memcpy(report.text, text, len);
    utf8_strip_controls(report.text, false);
    enum status status = offsite_write(ctl->store, &report);
    return status == OK
               ? EXIT_SUCCESS
               : ctl_fail(&program, "the database cannot be written: %s", status_text(status));
}

static int run(struct ctl *ctl, int option, const char *value)
{
    switch (option) {
    case FOLDER:
        return print_folder(ctl);
    case PASSED:
        return record(ctl, OFFSITE_PASSED, value);
    case FAILED:
        return record(ctl, OFFSITE_FAILED, value);
    case UNUSED:
        return record(ctl, OFFSITE_UNUSED, value);
    default:
        return ctl_print_offsite(ctl) ? EXIT_SUCCESS : EXIT_FAILED;
    }
}

int ctl_offsite(int argc, char **argv)
{
    const char *values[LEN] = {NULL};
    const char *arguments[1];
    struct ctl ctl = {0};
    int option = DB;
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    for (int i = FOLDER; i < LEN; i++) {
        if (values[i] != NULL && option != DB) {
            return options_complain(&program, "%s cannot be combined with %s", options[i].name,
                                    options[option].name);
        }
        option = values[i] != NULL ? i : option;
    }
    int exit_status = ctl_open(&ctl, &program, values[DB], CTL_AS_IT_IS,
                               option >= PASSED ? STORE_READ_WRITE : STORE_READ_ONLY);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = run(&ctl, option, values[option]);
    }
    ctl_close(&ctl);
    return exit_status;
}
