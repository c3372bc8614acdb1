#include "ctl/kiosks/remote.h"

#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "base/file.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/fleet/vitals.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/text.h"
#include "core/store/records/query.h"
#include "ctl/common/ctl.h"
#include "features/remote_help/command.h"

constexpr int USUAL_WAIT_S = 60;
constexpr int LOOK_MS = 200;
constexpr int SHOWN_MAX = 10;
constexpr int FILE_MODE = 0600;

struct job {
    const struct program *program;
    struct ctl ctl;
    const char *kiosk, *file;
    enum lang lang;
    int64_t wait_s;
};

static const char *describe_state(const struct job *job, const struct remote_command *command)
{
    return text_word(job->lang, "remote_state", remote_state_name(command->state));
}

static int refuse(const struct job *job, enum admin_refusal refusal)
{
    if (refusal == ADMIN_KIOSK_TOO_OLD) {
        return ctl_fail(job->program, "%s: %s", job->kiosk,
                        text_get(job->lang, MSG_ADMIN_REFUSAL_KIOSK_TOO_OLD));
    }
    return ctl_fail(job->program, "%s “%s”; yizhanctl status lists the kiosks",
                    refusal == ADMIN_ENDED ? "there is only a retired kiosk" : "there is no kiosk",
                    job->kiosk);
}

static int show(struct job *job)
{
    struct kiosk_row kiosk;
    struct vitals vitals;
    struct remote_command commands[SHOWN_MAX];
    SCOPED_ARENA arena = {};
    char at[CTL_TIME_SIZE];
    if (!query_kiosk(job->ctl.store, job->kiosk, &kiosk)) {
        return refuse(job, ADMIN_UNKNOWN);
    }
    printf("%s", job->kiosk);
    ctl_print_kiosk_name(&job->ctl, job->kiosk);
    if (!vitals_read(job->ctl.store, job->kiosk, &vitals) || !vitals.takes_commands) {
        printf("%s\n", text_get(job->lang, MSG_ADMIN_REFUSAL_KIOSK_TOO_OLD));
    } else {
        printf("%s: %s\n", text_get(job->lang, MSG_REMOTE_ADDRESS),
               vitals.address[0] != '\0' ? vitals.address
                                         : text_get(job->lang, MSG_ADMIN_USED_UNKNOWN));
        printf("%s\n",
               text_get(job->lang, vitals.is_paused ? MSG_REMOTE_PAUSED : MSG_REMOTE_IN_SERVICE));
    }
    for (size_t i = 0, n = remote_list(job->ctl.store, job->kiosk, commands, SHOWN_MAX); i < n;
         i++) {
        const char *member = commands[i].member;
        const char *name = member[0] == '\0' ? text_get(job->lang, MSG_ADMIN_LOG_OPERATOR)
                                             : ctl_find_staff(&job->ctl, member, job->lang, &arena);
        ctl_format_time(commands[i].asked_at, at);
        printf("%s  %-10s  %s: %s\n", at, remote_kind_name(commands[i].kind),
               name != nullptr ? name : member, describe_state(job, &commands[i]));
    }
    return EXIT_SUCCESS;
}

static int ask(struct job *job, enum remote_kind kind, int64_t *op)
{
    struct store *store = job->ctl.store;
    struct remote_reply reply = {};
    enum status status = store_begin(store);
    if (status == OK) {
        status = remote_ask(store, nullptr,
                            &(struct remote_request){job->kiosk, kind, REMOTE_SEEN_ALL}, &reply);
        status = status == OK ? store_commit(store) : status;
    }
    if (status != OK) {
        store_rollback(store);
        return ctl_fail(job->program, "the database cannot be written: %s", status_text(status));
    }
    *op = reply.op;
    return reply.refusal == ADMIN_ALLOWED ? EXIT_SUCCESS : refuse(job, reply.refusal);
}

/* Waits until the remote command has ended or the time is over. Returns false if the command's
 * state cannot be read. */
static bool wait_for_end(struct job *job, int64_t op, struct remote_command *command)
{
    const struct env *env = &job->ctl.env;
    int64_t until_ms = env->mono_ms(env->ctx) + 1000 * job->wait_s;
    enum remote_state shown = REMOTE_ASKED;
    while (remote_find(job->ctl.store, op, command)) {
        if (!remote_state_is_open(command->state) || env->mono_ms(env->ctx) >= until_ms) {
            return true;
        }
        if (command->state != shown) {
            fprintf(stderr, "%s: %s\n", job->kiosk, describe_state(job, command));
        }
        shown = command->state;
        nanosleep(&(struct timespec){.tv_nsec = LOOK_MS * 1000000L}, nullptr);
    }
    return false;
}

static int deliver_result(struct job *job, enum remote_kind kind)
{
    struct remote_command command;
    struct buf result = {};
    if (!remote_find_result(job->ctl.store, job->kiosk, kind, &command, &result)) {
        return ctl_fail(job->program, "the hub no longer has the result; ask again");
    }
    enum status status = OK;
    if (job->file != nullptr) {
        status = file_replace(job->file, result.data, result.len, FILE_MODE);
    } else if (fwrite(result.data, 1, result.len, stdout) != result.len) {
        status = ERR_IO;
    }
    buf_fini(&result);
    if (status != OK) {
        return ctl_fail(job->program, "%s cannot be written: %s",
                        job->file != nullptr ? job->file : "the output", status_text(status));
    }
    return EXIT_SUCCESS;
}

static int give_command(struct job *job, enum remote_kind kind)
{
    struct remote_command command;
    int64_t op = 0;
    int exit_status = ask(job, kind, &op);
    if (exit_status != EXIT_SUCCESS) {
        return exit_status;
    }
    if (!wait_for_end(job, op, &command)) {
        return ctl_fail(job->program, "the command was given, but its state cannot be read");
    }
    if (remote_state_is_open(command.state)) {
        return ctl_fail(job->program, "%s: %s\n%s", job->kiosk, describe_state(job, &command),
                        text_get(job->lang, MSG_REMOTE_STAYS_OPEN));
    }
    if (command.state != REMOTE_DONE) {
        return ctl_fail(job->program, "%s: %s", job->kiosk, describe_state(job, &command));
    }
    if (remote_kind_has_result(kind)) {
        return deliver_result(job, kind);
    }
    printf("%s: %s\n", job->kiosk, describe_state(job, &command));
    return EXIT_SUCCESS;
}

static int check_arguments(const struct job *job, const char *name, enum remote_kind kind)
{
    if (name != nullptr && kind == REMOTE_KIND_COUNT) {
        return options_complain(
            job->program, "“%s”: expected screenshot, log, print, restart, pause or resume", name);
    }
    if (kind == REMOTE_SCREENSHOT && job->file == nullptr) {
        return options_complain(job->program, "screenshot needs --out FILE for the JPEG");
    }
    if (job->file != nullptr && !remote_kind_has_result(kind)) {
        return options_complain(job->program, "--out is only for screenshot and log");
    }
    return EXIT_SUCCESS;
}

int ctl_remote(int argc, char **argv)
{
    enum { DB, OUT, WAIT, LANG, LEN };
    static const struct program_option options[LEN] = {
        [DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
        [OUT] = {"--out", "FILE", "the file for the screenshot (a JPEG) or the log",
                 OPTION_OPTIONAL},
        [WAIT] = {"--wait", "SECONDS", "how long to wait for the outcome (default: 60)",
                  OPTION_OPTIONAL},
        [LANG] = CTL_OPTION_LANG,
    };
    static const struct program program = {
        .name = "yizhanctl remote",
        .translate = ctl_translate,
        .purpose = "Gives a kiosk a command and waits for the outcome. Without a command it shows "
                   "the kiosk's address and its last commands.",
        .options = options,
        .options_len = LEN,
        .arguments = "KIOSK [screenshot|log|print|restart|pause|resume]",
        .arguments_min = 1,
        .arguments_max = 2};
    const char *values[LEN] = {}, *arguments[3] = {};
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    struct job job = {
        .program = &program, .kiosk = arguments[0], .file = values[OUT], .wait_s = USUAL_WAIT_S};
    enum remote_kind kind = remote_kind_parse(arguments[1] != nullptr ? arguments[1] : "");
    if (check_arguments(&job, arguments[1], kind) != EXIT_SUCCESS ||
        options_number(&program, values, WAIT, 0, REMOTE_LIFE_S, &job.wait_s) != EXIT_SUCCESS ||
        ctl_take_lang(&program, values[LANG], &job.lang) != EXIT_SUCCESS) {
        return EXIT_USAGE;
    }
    int exit_status = ctl_open(&job.ctl, &program, values[DB], CTL_MUST_EXIST, STORE_READ_WRITE);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = arguments[1] == nullptr ? show(&job) : give_command(&job, kind);
    }
    ctl_close(&job.ctl);
    return exit_status;
}
