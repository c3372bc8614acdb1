#include "base/crash_file.h"
#include "base/scope.h"
#include "kiosk/state.h"

#include "base/version.h"
#include "kiosk/app/screen.h"
#include "kiosk/app/use.h"
#include "kiosk/paper.h"
#include "lib/image/screenshot.h"

#define LOG_MODULE "remote"
#include "base/log.h"

static enum remote_state take_screenshot(struct shell *shell, struct buf *out)
{
    const struct draw_list *list = app_frame(&shell->app);
    struct picture screen = {.width_px = list->window.w, .height_px = list->window.h};
    screen.dots = xalloc((size_t)screen.width_px * (size_t)screen.height_px * sizeof *screen.dots);
    render_paint(shell->render, list, screen.dots, screen.width_px, screen.height_px,
                 screen.width_px);
    enum status status = screenshot_encode(&screen, out);
    picture_fini(&screen);
    return status == OK ? REMOTE_DONE : REMOTE_FAILED;
}

static enum remote_state print_test_page(struct shell *shell)
{
    int64_t job = app_number(&shell->app);
    if (shell->app.printer == PRINTER_NONE) {
        return REMOTE_NO_PRINTER;
    }
    if (paper_print_test(&shell->app, shell->printer, job) != OK) {
        return REMOTE_FAILED;
    }
    shell->remote.print_job = job;
    return REMOTE_ASKED;
}

/* Pauses or resumes the kiosk. If it is already paused, the pause message that staff chose at the
 * kiosk is kept. */
static enum remote_state set_pause(struct shell *shell, bool is_on)
{
    struct pause pause = {.is_on = is_on, .words = PAUSE_PLAIN};
    if (shell->app.pause.is_on == is_on) {
        return REMOTE_DONE;
    }
    return shell->remote.keep_pause(shell, &pause) ? REMOTE_DONE : REMOTE_DISK_FAILED;
}

static enum remote_state run_command(void *ctx, enum remote_kind kind, struct buf *result)
{
    struct shell *shell = ctx;
    switch (kind) {
    case REMOTE_SCREENSHOT:
        return take_screenshot(shell, result);
    case REMOTE_LOG:
        recent_log_read(shell->remote.log, result);
        return REMOTE_DONE;
    case REMOTE_PRINT:
        return print_test_page(shell);
    case REMOTE_RESTART:
        LOG_INFO("the kiosk restarts at the hub's command");
        shell->remote.is_restarting = true;
        return REMOTE_DONE;
    case REMOTE_PAUSE:
    case REMOTE_RESUME:
        return set_pause(shell, kind == REMOTE_PAUSE);
    case REMOTE_KIND_COUNT:
        break;
    }
    return REMOTE_UNSUPPORTED;
}

static void wake(void *ctx)
{
    struct shell *shell = ctx;
    post_merged(&shell->post);
}

/* Copies the last crash report into the log, so that a technician can fetch it without visiting the
 * kiosk. */
static void note_last_crash(struct shell *shell)
{
    SCOPED_ARENA arena = {};
    char path[PATH_MAX];
    kiosk_data_name_crash_file(shell->options, path);
    struct crashes crashes = crash_file_read_recent(&arena, path, shell->env.wall(shell->env.ctx));
    if (crashes.count > 0) {
        shell->crashed_at = crashes.at;
        recent_log_add(shell->remote.log, crashes.report);
    }
}

void remote_help_start(struct shell *shell)
{
    recent_log_use_file(shell->remote.log, shell->options->data);
    note_last_crash(shell);
    LOG_INFO("the kiosk has started, version %s", version_text);
    shell->remote.agent = remote_agent_open(
        &(struct remote_agent_setup){shell->options->data, &shell->env, shell, wake, run_command});
}

void remote_help_run(struct shell *shell)
{
    struct remote_agent *agent = shell->remote.agent;
    int64_t now_ms = shell->env.mono_ms(shell->env.ctx);
    shell->remote.look_ms = 0;
    if (agent == nullptr || shell->is_ending || !remote_agent_has_work(agent)) {
        return;
    }
    enum remote_use use = app_find_use(&shell->app, shell->ending.quiet_ms, now_ms);
    if (use == REMOTE_USE_NONE && !app_is_settled(&shell->app)) {
        return; /* This function runs again after the event that makes the app idle. */
    }
    if (remote_agent_run(agent, use)) {
        link_kick(shell->link);
    }
    shell->remote.look_ms = now_ms < shell->ending.quiet_ms ? shell->ending.quiet_ms : 0;
}

static enum remote_state state_after_printing(enum printer_job_state job)
{
    switch (job) {
    case PRINTER_JOB_CONFIRMED:
        return REMOTE_DONE;
    case PRINTER_JOB_UNCONFIRMED:
        return REMOTE_PRINT_UNCONFIRMED;
    case PRINTER_JOB_WAITING:
        return REMOTE_PRINTER_NOT_READY;
    default:
        return REMOTE_NO_PRINTER;
    }
}

void remote_help_take_printer_notice(struct shell *shell, const struct printer_notice *notice)
{
    if (notice->kind != PRINTER_NOTICE_JOB || notice->job_id != shell->remote.print_job ||
        notice->job == PRINTER_JOB_QUEUED || notice->job == PRINTER_JOB_SENDING) {
        return;
    }
    /* Cancel a print job that is still waiting for the printer, so that the page is not printed
     * hours later during a visit. */
    if (notice->job == PRINTER_JOB_WAITING) {
        printer_cancel(shell->printer, notice->job_id);
    }
    shell->remote.print_job = 0;
    remote_agent_finish(shell->remote.agent, state_after_printing(notice->job));
    link_kick(shell->link);
}
