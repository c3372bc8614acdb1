#include "kiosk/state.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/wipe.h"
#include "kiosk/app/screen.h"
#include "kiosk/app/update.h"
#include "kiosk/paper.h"
#include "kiosk/screens/maintenance/acceptance_file.h"
#include "kiosk/screens/maintenance/pause_file.h"

#define LOG_MODULE "kiosk"
#include "base/file.h"
#include "base/log.h"

enum paper { PAPER_SLIP, PAPER_TEST };

static void do_print(struct shell *shell, enum paper paper, int64_t job)
{
    enum status status = paper == PAPER_SLIP
                             ? paper_print(&shell->app, shell->render, shell->printer, job)
                             : paper_print_sample(&shell->app, shell->render, shell->printer, job);
    if (status == OK) {
        return;
    }
    LOG_WARN("cannot send slip %lld to the printer: %s", (long long)job, status_text(status));
    struct event failed = {.kind = EVENT_PRINT_JOB,
                           .at_ms = shell_now_ms(shell),
                           .now = shell_now(shell),
                           .printer = shell->app.printer,
                           .job = job,
                           .job_state = PRINTER_JOB_FAILED};
    struct effects none;
    app_update(&shell->app, &failed, &none);
}

static void do_entry(struct shell *shell, const struct entry_query *query)
{
    const struct store_options store = kiosk_data_store(&shell->data, &shell->env);
    if (!shell->entry &&
        entry_thread_start(&store, post_entry, &shell->post, &shell->entry) != OK) {
        post_entry(&shell->post, &(struct entry_news){.serial = query->serial, .status = ERR_IO});
    } else {
        entry_thread_ask(shell->entry, shell->station, query);
    }
}

/* The pinyin model takes half a second to open, and a visitor longer to find the first key. No
 * question of the app has a negative serial, so the answer is dropped. */
void shell_prepare_entry(struct shell *shell)
{
    static const struct entry_query any = {.ask = ENTRY_ASK_PINYIN, .serial = -1, .letters = "a"};
    struct app *app = &shell->app;
    if (app_location(app)->screen == SCREEN_SEARCH && typing_mode(app) == PAD_PINYIN &&
        !app->visit.typing.was_asked) {
        app->visit.typing.was_asked = true;
        do_entry(shell, &any);
    }
}

static void do_ask_desk(struct shell *shell, const struct effect *effect)
{
    if (shell->link && shell->app.link.state == LINK_ONLINE && !effect->is_here) {
        link_ask(shell->link, effect->arg, effect->text);
    } else if (shell->worker) { /* during the start there is none */
        worker_ask(shell->worker, effect->arg, effect->text, &shell->app.visit.staff.clerk.keys);
    }
}

static void do_link(struct shell *shell, const struct effect *effect)
{
    struct enrol_code code;
    if (!shell->link) {
        return;
    }
    if (effect->kind == EFFECT_ASK) {
        link_ask(shell->link, effect->arg, effect->text);
    } else if (effect->kind == EFFECT_LINK_RETRY) {
        link_retry(shell->link, effect->arg != 0);
    } else if (enrol_code_parse(effect->text, &code)) {
        link_follow(shell->link, &code);
    }
}

/* An alarm that was open when the program ended is called out before the first screen is up. */
static void do_speak(struct shell *shell, const struct effect *effect)
{
    if (!shell->speak) {
        shell_prepare_speech(shell);
    }
    if (shell->speak) {
        speak_thread_do(shell->speak, effect);
    }
}

static void do_note(struct shell *shell, const struct effect *effect)
{
    const struct microphone_calls calls = {&shell->post, post_note, &shell->audio,
                                           shell->recogniser, shell->options->microphone};
    microphone_do(&shell->microphone, &calls, effect);
}

static void do_network(struct shell *shell, const struct network_request *request)
{
    network_call_end(shell->network); /* It has answered, or this request would have waited. */
    shell->network =
        network_call_start(getenv("YIZHAN_NETWORK_HELPER"), request, post_network, &shell->post);
}

static void do_effect(struct shell *shell, const struct effect *effect)
{
    switch (effect->kind) {
    case EFFECT_SUBMIT:
        desk_sent(shell, effect->intent);
        worker_submit(shell->worker, effect->intent);
        break;
    case EFFECT_ASK:
    case EFFECT_LINK_RETRY:
    case EFFECT_ENROL:
        do_link(shell, effect);
        break;
    case EFFECT_ASK_DESK:
        do_ask_desk(shell, effect);
        break;
    case EFFECT_DRAFT:
        worker_keep_draft(shell->worker, effect->arg, effect->text);
        break;
    case EFFECT_SIGN_IN:
        worker_sign_in(shell->worker, effect->try);
        break;
    case EFFECT_ASK_PHONE:
        worker_make_contact(shell->worker, effect->arg, effect->text);
        break;
    case EFFECT_PRINT:
        do_print(shell, PAPER_SLIP, effect->arg);
        break;
    case EFFECT_PRINT_TEST:
        do_print(shell, PAPER_TEST, effect->arg);
        break;
    case EFFECT_PRINT_DAY:
        desk_print_day(shell, effect->text, effect->arg != 0);
        break;
    case EFFECT_PRINT_CANCEL:
        printer_cancel(shell->printer, effect->arg);
        break;
    case EFFECT_PRINTER_WATCH:
        printer_watch(shell->printer, effect->arg != 0);
        break;
    case EFFECT_ENTRY:
        do_entry(shell, effect->entry);
        break;
    case EFFECT_SPEAK:
    case EFFECT_HUSH:
    case EFFECT_VOLUME:
        do_speak(shell, effect);
        break;
    case EFFECT_NOTE:
        do_note(shell, effect);
        break;
    case EFFECT_NETWORK:
        do_network(shell, effect->network);
        break;
    case EFFECT_ACCEPTANCE:
        acceptance_file_keep(shell->options->data, &shell->env, &shell->app.acceptance);
        break;
    case EFFECT_DISK:
    case EFFECT_PAUSE:
        break; /* answer */
    }
}

static int64_t size_of(const char *path)
{
    struct stat info;
    return stat(path, &info) == 0 ? (int64_t)info.st_size : 0;
}

static struct disk_news look_at_disk(const struct shell *shell)
{
    int64_t free_bytes = file_disk_free(shell->options->data);
    char log[PATH_MAX + 8];
    if (free_bytes < 0) {
        return (struct disk_news){.state = DISK_SILENT};
    }
    (void)snprintf(log, sizeof log, "%s-wal", shell->data.db);
    return (struct disk_news){
        .state = DISK_READ, .free = free_bytes, .database = size_of(shell->data.db) + size_of(log)};
}

bool shell_keep_pause(struct shell *shell, const struct pause *wanted)
{
    struct pause pause = *wanted;
    enum status status = pause_file_keep(shell->options->data, &pause);
    if (status != OK) {
        LOG_ERR("cannot save that the kiosk is %s service: %s", pause.is_on ? "out of" : "in",
                status_text(status));
    }
    shell_update(shell,
                 &(struct event){.kind = EVENT_PAUSE, .pause = status == OK ? &pause : NULL});
    return status == OK;
}

/* What is answered at once, by an update of its own: after all that the last one wanted. */
static void answer(struct shell *shell, const struct effect *effect)
{
    if (effect->kind == EFFECT_DISK) {
        shell_update(shell, &(struct event){.kind = EVENT_DISK, .disk = look_at_disk(shell)});
    } else if (effect->kind == EFFECT_PAUSE) {
        (void)shell_keep_pause(shell, effect->pause);
    }
}

void shell_look_at_pause(struct shell *shell)
{
    struct pause pause;
    if (!shell->app.pause.is_on) {
        return;
    }
    pause_file_read(shell->options->data, &pause);
    if (!pause.is_on) {
        shell_update(shell, &(struct event){.kind = EVENT_PAUSE, .pause = &pause});
    }
}

static bool is_ailing(enum printer_state state)
{
    return state != PRINTER_OK && state != PRINTER_UNKNOWN && state != PRINTER_NONE;
}

/* An idle terminal asks its printers nothing, so it is a touch by which it learns that one was
 * mended. */
static void note_touch(struct shell *shell, int64_t at_ms)
{
    ending_note_touch(&shell->ending, at_ms);
    if (shell->link) {
        link_note_touch(shell->link);
    }
    if (is_ailing((enum printer_state)shell->app.printer)) {
        printer_look(shell->printer);
    }
    if (shell->desk.printer && is_ailing(shell->desk.state)) {
        printer_look(shell->desk.printer);
    }
}

static void count_use(struct shell *shell, const struct event *event)
{
    struct use_entry entry;
    if (shell->worker != NULL && use_counter_follow(&shell->use, &shell->app, event, &entry)) {
        worker_record_use(shell->worker, &entry);
        wipe_memory(&entry, sizeof entry);
    }
}

void shell_update(struct shell *shell, struct event *event)
{
    event->now = shell_now(shell);
    event->has_lost_time = shell->has_lost_time;
    if (event->at_ms == 0) {
        event->at_ms = shell_now_ms(shell);
    }
    if (event->kind == EVENT_TOUCH_DOWN || event->kind == EVENT_KEY) {
        note_touch(shell, event->at_ms);
    }
    if (app_begin_update(&shell->app, event, &shell->effects)) {
        shell_show(shell);
    }
    app_finish_update(&shell->app, event, &shell->effects);
    count_use(shell, event);
    recogniser_want(shell->recogniser, listen_find_awaited(&shell->app));
    /* Its button may move others, so not while a finger is down. */
    if (event->kind == EVENT_TOUCH_UP && !shell->app.setup.can_record &&
        microphone_has_come(shell->app.setup.catalogue, shell->station)) {
        shell->app.setup.can_record = shell->app.is_stale = true;
    }
    struct effects effects = shell->effects;
    for (int i = 0; i < effects.n; i++) {
        do_effect(shell, &effects.items[i]);
    }
    for (int i = 0; i < effects.n; i++) {
        answer(shell, &effects.items[i]);
    }
}

/* The screen is up; what it may have to say is prepared meanwhile. */
void shell_prepare_speech(struct shell *shell)
{
    shell->app.setup.can_record =
        microphone_is_possible(shell->app.setup.catalogue, shell->station);
    if (!shell->app.setup.can_speak) {
        return;
    }
    if (!shell->speak) {
        const struct recording_places recordings = {kiosk_data_store(&shell->data, &shell->env),
                                                    shell->options->content};
        speak_thread_create(
            &recordings,
            &(struct speak_calls){&shell->post, post_speech, &shell->audio, post_voice},
            &shell->speak);
        speak_thread_plug_in(shell->speak, shell->options->voices, shell->options->data,
                             &shell->env);
    }
    speak_thread_load(shell->speak, shell->app.setup.catalogue, shell->station);
}
