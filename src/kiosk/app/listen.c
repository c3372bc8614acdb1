#include "kiosk/app/listen.h"

#include <string.h>

#include "base/wipe.h"
#include "kiosk/app/screen.h"
#include "kiosk/app/speak.h"

/* How long to wait for the microphone or the recogniser, so that the visitor gets a message within
 * five seconds even if one of their threads hangs. */
constexpr int PATIENCE_MS = 4500;

bool listen_is_offered(const struct app *app)
{
    return app->setup.can_record && app->setup.can_recognise;
}

bool listen_is_recording(const struct app *app)
{
    enum listen_state state = app->visit.listening.state;
    return state == LISTEN_OPENING || state == LISTEN_RECORDING;
}

bool listen_is_busy(const struct app *app)
{
    enum listen_state state = app->visit.listening.state;
    return listen_is_recording(app) || state == LISTEN_WAITING || state == LISTEN_SLOW;
}

static void ask(struct app *app, enum note_command command, struct effects *effects)
{
    effects_add(effects, &(struct effect){.kind = EFFECT_NOTE,
                                          .note = command,
                                          .arg = app->visit.listening.id,
                                          .lang = app->visit.lang});
}

/* Changes the state while the voice search screen is shown. Each state after LISTEN_WAITING counts
 * as a new page, so that a late tap meant for 说完了 (done speaking) presses nothing on it. */
static void enter(struct app *app, enum listen_state state)
{
    app->visit.listening.state = state;
    app->visit.listening.until_ms =
        app->setup.at_ms + (state == LISTEN_SLOW ? LISTEN_ANSWER_MS : PATIENCE_MS);
    app->visit.listening.is_announced = false;
    app_location_mutable(app)->arg = state > LISTEN_WAITING ? (int)state : 0;
    app_location_mutable(app)->page = 0;
    app->visit.idle.since_ms = app->setup.at_ms;
    app->is_stale = true;
}

void listen_end(struct app *app, struct effects *effects)
{
    if (listen_is_busy(app)) {
        ask(app, NOTE_DROP, effects);
    }
    buf_wipe(&app->visit.listening.ogg);
    wipe_memory(&app->visit.listening, sizeof app->visit.listening);
}

void listen_start(struct app *app, struct effects *effects)
{
    struct listening *listening = &app->visit.listening;
    if (!listen_is_offered(app)) {
        return;
    }
    int tries = listening->tries;
    listen_end(app, effects);
    app_forget(app, SCREEN_LISTEN);
    app_go(app, SCREEN_LISTEN, "");
    listening->tries = tries + 1;
    listening->id = app_number(app);
    enter(app, LISTEN_OPENING);
    speak_forget(app, effects);
    /* Silence the loudspeaker before recording, including an announcement that belongs to no
     * visit. */
    effects_add(effects, &(struct effect){.kind = EFFECT_HUSH});
    ask(app, NOTE_LISTEN, effects);
}

void listen_stop(struct app *app, struct effects *effects)
{
    if (app->visit.listening.state == LISTEN_RECORDING) {
        enter(app, LISTEN_WAITING);
        ask(app, NOTE_STOP, effects);
    }
}

bool listen_can_attach(const struct app *app)
{
    const struct draft *draft = &app->visit.draft;
    return app->visit.listening.state == LISTEN_HEARD && draft->kind == DRAFT_REQUEST &&
           !draft_sends_note(draft, catalogue_find_request(app->setup.catalogue, draft->ref));
}

void listen_attach(struct app *app, struct draft_answer *answer)
{
    struct listening *listening = &app->visit.listening;
    struct note *note = &app->visit.note;
    if (!listen_can_attach(app)) {
        return;
    }
    listening->was_attached = true;
    note_make_room(app);
    buf_append(&note->ogg, listening->ogg.data, listening->ogg.len);
    memcpy(note->words, listening->words, sizeof note->words);
    answer->note_s = note->seconds = listening->seconds;
    wipe_memory(answer->text, sizeof answer->text);
    typing_leave(app);
    app_load(app);
}

int64_t listen_find_awaited(const struct app *app)
{
    if (listen_is_busy(app)) {
        return app->visit.listening.id;
    }
    return app->visit.note.awaits_words ? app->visit.note.id : 0;
}

static void finish(struct app *app, enum listen_state outcome, struct effects *effects)
{
    ask(app, NOTE_DROP, effects);
    if (outcome != LISTEN_HEARD) {
        buf_wipe(&app->visit.listening.ogg);
    }
    enter(app, outcome);
    app_load(app);
}

static void take_news(struct app *app, const struct note_news *news, struct effects *effects)
{
    struct listening *listening = &app->visit.listening;
    switch (news->kind) {
    case NOTE_RECORDING:
        if (listen_is_recording(app)) {
            memmove(listening->levels, listening->levels + 1,
                    sizeof listening->levels - sizeof listening->levels[0]);
            listening->levels[LISTEN_LEVELS - 1] = news->level;
            enter(app, LISTEN_RECORDING);
        }
        break;
    case NOTE_READY:
        buf_append(&listening->ogg, news->ogg, news->ogg_len);
        listening->seconds = news->seconds;
        if (listen_is_recording(app)) {
            enter(app, LISTEN_WAITING);
        }
        break;
    case NOTE_HEARD:
        memcpy(listening->words, news->words, sizeof listening->words);
        finish(app, news->words[0] != '\0' ? LISTEN_HEARD : LISTEN_UNCLEAR, effects);
        break;
    case NOTE_UNANSWERED:
        finish(app, LISTEN_UNANSWERED, effects);
        break;
    case NOTE_SILENT:
        finish(app, LISTEN_SILENT, effects);
        break;
    case NOTE_FAILED:
        finish(app, LISTEN_NO_MICROPHONE, effects);
        break;
    case NOTE_PLAYED:
        break;
    }
}

void listen_follow(struct app *app, const struct event *event, struct effects *effects)
{
    const struct listening *listening = &app->visit.listening;
    if (!listen_is_busy(app)) {
        if (listening->state != LISTEN_NONE && !app_is_on_trail(app, SCREEN_LISTEN)) {
            listen_end(app, effects);
        }
    } else if (app_location(app)->screen != SCREEN_LISTEN || app->visit.idle.state != IDLE_NO) {
        listen_end(app, effects);
    } else if (event->kind == EVENT_NOTE && event->note->id == listening->id) {
        take_news(app, event->note, effects);
    } else if (app->setup.at_ms >= listening->until_ms && listening->state == LISTEN_WAITING) {
        enter(app, LISTEN_SLOW);
    } else if (app->setup.at_ms >= listening->until_ms) {
        bool has_stalled = listen_is_recording(app);
        app->setup.has_microphone_failed = app->setup.has_microphone_failed || has_stalled;
        finish(app, has_stalled ? LISTEN_NO_MICROPHONE : LISTEN_UNANSWERED, effects);
    }
}

int64_t listen_deadline_ms(const struct app *app)
{
    return listen_is_busy(app) ? app->visit.listening.until_ms : INT64_MAX;
}
