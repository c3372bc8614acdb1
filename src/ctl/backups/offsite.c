/* yizhanctl offsite records the reports of the script yizhan-backup, and prints the last one. */
#include "core/fleet/offsite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/utf8.h"
#include "core/fleet/safekeeping.h"
#include "ctl/backups/offsite_steps.h"
#include "ctl/common/ctl.h"

/* The command's options. PASSED and those after it write to the database. */
enum { DB, KEY, FOLDER, TURN, MARK, PASSED, FAILED, UNUSED, PART, SENT, NOT_SENT, LEN };

static const struct program_option options[LEN] = {
    [DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
    [KEY] = {"--key", "FILE", "the hub's key file (default: PATH.key)", OPTION_OPTIONAL},
    [FOLDER] = {"--folder", nullptr, "print the name of this hub's folder at the off-site place",
                OPTION_OPTIONAL},
    [TURN] = {"--turn", "JOB", "wait for this machine's turn at the job backup or journal",
              OPTION_OPTIONAL},
    [MARK] = {"--mark", nullptr, "print the place in the hub's history at which a backup begins",
              OPTION_OPTIONAL},
    [PASSED] = {"--passed", "PLACE", "record that the copy at PLACE has passed a trial restore",
                OPTION_OPTIONAL},
    [FAILED] = {"--failed", "TEXT", "record that the backup has failed for this reason",
                OPTION_OPTIONAL},
    [UNUSED] = {"--unused", nullptr, "record that no off-site place is set", OPTION_OPTIONAL},
    [PART] = {"--part", "FILE", "write the journal's next part, and print its receipt",
              OPTION_OPTIONAL},
    [SENT] = {"--sent", "RECEIPT", "record that this part has arrived", OPTION_OPTIONAL},
    [NOT_SENT] = {"--not-sent", "TEXT", "record that the journal was not sent, for this reason",
                  OPTION_OPTIONAL},
};
static const struct program program = {
    .name = "yizhanctl offsite",
    .translate = ctl_translate,
    .purpose = "Shows the off-site backup's last trial restore and the journal's copy, and exits "
               "with 1 unless both are recent.\nyizhan-backup uses the options.",
    .options = options,
    .options_len = LEN,
};

bool ctl_print_offsite(struct ctl *ctl)
{
    char time[CTL_TIME_SIZE];
    struct offsite_report report = offsite_read(ctl->store, ctl->env.wall(ctl->env.ctx));
    ctl_format_time(report.at, time);
    if (report.state == OFFSITE_UNUSED) {
        ctl_say("off-site backup  none; see --backup-to in yizhanctl setup --help\n");
    } else if (report.state == OFFSITE_RESTORED) {
        ctl_say("off-site backup  none since the restore at %s\n"
                "      needs a person: run systemctl start yizhan-backup\n",
                time);
    } else if (report.state == OFFSITE_FAILED) {
        ctl_say("off-site backup  failed at %s\n"
                "      needs a person: %s; see journalctl -u yizhan-backup\n",
                time, report.text);
    } else {
        ctl_say("off-site backup  %s passed a trial restore at %s\n", report.text, time);
    }
    if (report.state == OFFSITE_LATE) {
        ctl_say("      needs a person: there is no recent one; see journalctl -u yizhan-backup\n");
    }
    return report.state == OFFSITE_PASSED;
}

static bool print_journal_copy(struct ctl *ctl)
{
    char time[CTL_TIME_SIZE];
    struct offsite_report report = journal_copy_read(ctl->store, ctl->env.wall(ctl->env.ctx));
    ctl_format_time(report.at, time);
    if (report.state == OFFSITE_FAILED) {
        ctl_say("journal's copy   failed at %s\n      needs a person: %s\n", time, report.text);
    } else if (report.state != OFFSITE_UNUSED) {
        ctl_say("journal's copy   continues %s until %s\n", report.text, time);
    }
    if (report.state == OFFSITE_LATE) {
        ctl_say(
            "      needs a person: it has stopped; see systemctl status yizhan-journal.timer\n");
    }
    return report.state == OFFSITE_PASSED || report.state == OFFSITE_UNUSED;
}

static int print_both(struct ctl *ctl)
{
    bool has_backup = ctl_print_offsite(ctl);
    return print_journal_copy(ctl) && has_backup ? EXIT_SUCCESS : EXIT_FAILED;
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

/* Records a report on the off-site backup. A text that is too long or is not UTF-8 is cut, because
 * a failure must always be recorded. */
static int record(struct ctl *ctl, int option, enum offsite_state state, const char *text)
{
    struct offsite_report report = {.state = state, .at = ctl->env.wall(ctl->env.ctx)};
    enum status status = option == UNUSED ? offsite_end_parts(ctl->store, report.at, nullptr) : OK;
    if (status == OK && state == OFFSITE_UNUSED &&
        offsite_read(ctl->store, report.at).state == OFFSITE_UNUSED) {
        return EXIT_SUCCESS;
    }
    size_t len = strnlen(text, sizeof report.text - 1);
    while (len > 0 && !utf8_is_valid(text, len)) {
        len--;
    }
    memcpy(report.text, text, len);
    utf8_strip_controls(report.text, false);
    if (status == OK) {
        status = option == NOT_SENT ? journal_copy_write(ctl->store, &report)
                                    : offsite_write(ctl->store, &report);
    }
    return status == OK
               ? EXIT_SUCCESS
               : ctl_fail(&program, "the database cannot be written: %s", status_text(status));
}

static int run(struct ctl *ctl, int option, const char *const *values)
{
    char key[PATH_MAX];
    const char *value = values[option];
    place_find_key(key, values[DB], values[KEY]);
    switch (option) {
    case FOLDER:
        return print_folder(ctl);
    case PASSED:
        return record(ctl, option, OFFSITE_PASSED, value);
    case FAILED:
    case NOT_SENT:
        return record(ctl, option, OFFSITE_FAILED, value);
    case UNUSED:
        return record(ctl, option, OFFSITE_UNUSED, value);
    case MARK:
        return offsite_print_mark(ctl, &program);
    case PART:
        return offsite_write_part(ctl, &(struct hub_place){&program, values[DB], key}, value);
    case SENT:
        return offsite_record_part(ctl, &program, value);
    default:
        return print_both(ctl);
    }
}

int ctl_offsite(int argc, char **argv)
{
    const char *values[LEN] = {nullptr};
    const char *arguments[1];
    struct ctl ctl = {};
    int option = DB;
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    for (int i = FOLDER; i < LEN; i++) {
        if (values[i] != nullptr && option != DB) {
            return options_complain(&program, "%s cannot be combined with %s", options[i].name,
                                    options[option].name);
        }
        option = values[i] != nullptr ? i : option;
    }
    if (option == TURN) {
        int wrong = ctl_check_path(&program, values[DB]);
        return wrong != EXIT_SUCCESS ? wrong
                                     : offsite_take_turn(&program, values[DB], values[TURN]);
    }
    int exit_status = ctl_open(&ctl, &program, values[DB], CTL_AS_IT_IS,
                               option >= PASSED ? STORE_READ_WRITE : STORE_READ_ONLY);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = run(&ctl, option, values);
    }
    ctl_close(&ctl);
    return exit_status;
}
