#include "kiosk/app/note.h"

#include <string.h>

#include "base/str.h"
#include "base/wipe.h"
#include "features/requests/additions.h"
#include "kiosk/app/screen.h"

/* ---- what there is ---- */

bool note_is_offered(const struct app *app, const struct field *field)
{
    bool is_sealed = field->kind == FIELD_PLACE ||
                     (field->kind == FIELD_TEXT && field->class == FIELD_CLASS_PERSONAL);
    const struct draft *draft = &app->visit.draft;
    /* The list of participants can show only a typed answer. */
    bool is_for_list = draft->kind == DRAFT_BOOKING && field->kind == FIELD_TEXT;
    return app->setup.can_record && is_sealed && !is_for_list &&
           !draft_sends_note(draft, catalogue_find_request(app->setup.catalogue, draft->ref));
}

static void wipe(struct note *note)
{
    if (note->ogg.data) {
        wipe_memory(note->ogg.data, note->ogg.cap);
    }
    buf_fini(&note->ogg);
    note->ogg = (struct buf){0};
    note->seconds = 0;
    note->is_steady = false;
    note->awaits_words = false;
    wipe_memory(note->words, sizeof note->words);
}

void note_destroy(struct note *note)
{
    wipe(note);
}

static bool is_open(const struct app *app)
{
    for (int i = 0; i < app->visit.trail.n; i++) {
        if (app->visit.trail.locations[i].screen == SCREEN_NOTE) {
            return true;
        }
    }
    return false;
}

static void ask(struct app *app, enum note_command command, struct effects *effects)
{
    effects_add(effects, &(struct effect){.kind = EFFECT_NOTE,
                                          .note = command,
                                          .arg = app->visit.note.id,
                                          .lang = app->visit.lang,
                                          .volume = app->visit.volume});
}

/* A very short recording may be over before a working microphone gives its first sound. */
static void judge_microphone(struct app *app, const struct note_news *news)
{
    enum { DEAD_LEAST_S = 2 };
    if (news->kind == NOTE_READY) {
        app->setup.has_microphone_failed = false;
    } else if (news->kind == NOTE_FAILED ||
               (news->kind == NOTE_SILENT && news->seconds >= DEAD_LEAST_S)) {
        app->setup.has_microphone_failed = true;
    }
}

/* Only the visitor can tell a very quiet voice from an empty socket, so her next touch decides. The
 * question counts as a new page, so that a double tap does not answer it. */
static void ask_to_check(struct app *app)
{
    app->visit.note.is_steady = true;
    app->visit.note.is_to_send = false;
    if (note_is_whole(app)) {
        app_location_mutable(app)->arg++;
    }
    if (app_location(app)->screen == SCREEN_NOTE) {
        app_location_mutable(app)->page = 0;
    }
}

void note_take(struct app *app, const struct note_news *news)
{
    struct note *note = &app->visit.note;
    bool is_of_words = news->kind == NOTE_HEARD || news->kind == NOTE_UNANSWERED;
    judge_microphone(app, news);
    if (news->id != note->id || (is_of_words ? !note->awaits_words : note->state == NOTE_NONE)) {
        return;
    }
    switch (news->kind) {
    case NOTE_RECORDING:
        /* A second that was told before the end was asked for. */
        if (note->state == NOTE_WAITS && news->seconds > 0) {
            return;
        }
        note->state = NOTE_LISTENS;
        note->seconds = news->seconds;
        break;
    case NOTE_READY:
        buf_wipe(&note->ogg);
        buf_append(&note->ogg, news->ogg, news->ogg_len);
        note->seconds = news->seconds;
        note->state = NOTE_IS_THERE;
        if (news->is_steady) {
            ask_to_check(app);
        }
        break;
    case NOTE_PLAYED:
        if (note->state == NOTE_PLAYS) {
            note->state = NOTE_IS_THERE;
        }
        break;
    case NOTE_HEARD:
    case NOTE_UNANSWERED:
        memcpy(note->words, news->words, sizeof note->words);
        note->awaits_words = false;
        break;
    case NOTE_FAILED:
    case NOTE_SILENT:
        wipe(note);
        note->state = NOTE_NONE;
        note->trouble = news->kind == NOTE_SILENT ? NOTE_WAS_SILENT : NOTE_HAS_FAILED;
        break;
    }
    /* Who speaks or listens touches nothing. */
    if (app->visit.idle.state == IDLE_NO) {
        app->visit.idle.since_ms = app->setup.at_ms;
    }
    app->is_stale = true;
}

void note_end(struct app *app, struct effects *effects)
{
    if (app->visit.note.state != NOTE_NONE) {
        ask(app, NOTE_DROP, effects);
    }
    wipe(&app->visit.note);
}

void note_add_words(const struct note *note, struct intent_person *person)
{
    enum { CARD_ROOM = 1024, ESCAPED_MOST = 6 }; /* A card's members are added later. */
    if (person->note == NULL || note->words[0] == '\0') {
        return;
    }
    struct buf member = {0};
    buf_reserve(&member, ESCAPED_MOST * sizeof note->words);
    buf_puts(&member, ",\"" NOTE_DRAFT_MEMBER "\":");
    buf_put_json(&member, note->words);
    buf_putc(&member, '}');
    size_t len = strlen(person->json);
    if (len + member.len + CARD_ROOM < sizeof person->json) {
        memcpy(person->json + len - 1, member.data, member.len + 1);
    }
    buf_wipe(&member);
}

int64_t note_deadline_ms(const struct app *app)
{
    const struct note *note = &app->visit.note;
    return note->is_to_send && note->awaits_words && app->setup.at_ms < note->send_by_ms
               ? note->send_by_ms
               : INT64_MAX;
}

void note_follow(struct app *app, const struct event *event, struct effects *effects)
{
    struct note *note = &app->visit.note;
    /* Whatever the visitor does next, her request has been sent before. */
    if ((event->kind == EVENT_TOUCH_DOWN || event->kind == EVENT_KEY) &&
        note->state == NOTE_IS_THERE) {
        note->send_by_ms = 0;
    }
    if (!is_open(app)) {
        if (note->state != NOTE_NONE) {
            ask(app, NOTE_DROP, effects);
        }
        note->state = NOTE_NONE;
        note->trouble = NOTE_NO_TROUBLE;
        if ((note->ogg.data || note->awaits_words) && !draft_has_note(&app->visit.draft) &&
            !draft_has_note(&app->visit.kept.draft)) {
            wipe(note);
        }
        return;
    }
    /* Somebody was called meanwhile: what they talk about is not recorded. */
    bool is_shown = app_location(app)->screen == SCREEN_NOTE;
    if (!is_shown && note->state == NOTE_LISTENS) {
        ask(app, NOTE_STOP, effects);
        note->state = NOTE_WAITS;
    } else if (!is_shown && note->state == NOTE_PLAYS) {
        ask(app, NOTE_HUSH, effects);
        note->state = NOTE_IS_THERE;
    }
}

/* ---- acting ---- */

const struct field *note_field(const struct app *app)
{
    const struct location *location = app_location(app);
    const struct request_kind *kind =
        catalogue_find_request(app->setup.catalogue, app->visit.draft.ref);
    for (size_t i = 0; kind && i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        if (str_equal(kind->fields[i].id, location->filter)) {
            return &kind->fields[i];
        }
    }
    return NULL;
}

bool note_open(struct app *app, const struct request_kind *kind, size_t index, enum note_tap tap)
{
    const struct field *field = &kind->fields[index];
    if (tap == NOTE_TAP_FORGET) {
        app->visit.draft.answers[index].note_s = 0;
        app_load(app);
        return true;
    }
    if (tap != NOTE_TAP_OPEN || !note_is_offered(app, field)) {
        return false;
    }
    app_go(app, SCREEN_NOTE, kind->id);
    str_copy(app_location_mutable(app)->filter, CONTENT_ID_SIZE, field->id);
    return true;
}

static void keep(struct app *app, struct effects *effects)
{
    const struct request_kind *kind =
        catalogue_find_request(app->setup.catalogue, app->visit.draft.ref);
    const struct field *field = note_field(app);
    bool is_addition = str_equal(app_location(app)->filter, ADDITION_FIELD);
    if ((!field && !is_addition) || app->visit.note.ogg.len == 0) {
        return;
    }
    struct draft_answer *answer =
        is_addition ? &app->visit.draft.addition : &app->visit.draft.answers[field - kind->fields];
    answer->note_s = app->visit.note.seconds;
    wipe_memory(answer->text, sizeof answer->text);
    wipe_memory(answer->place.words, sizeof answer->place.words);
    ask(app, NOTE_DROP, effects);
    app->visit.note.state = NOTE_NONE;
    app_back(app);
}

void note_make_room(struct app *app)
{
    if (draft_has_note(&app->visit.kept.draft)) { /* there is room for one */
        app_drop_kept(app);
    }
    for (size_t i = 0; i < DRAFT_ANSWERS_MAX; i++) { /* of a question that counts no more */
        app->visit.draft.answers[i].note_s = 0;
    }
    wipe(&app->visit.note);
}

static void start(struct app *app, struct effects *effects)
{
    note_make_room(app);
    app->visit.note.id = app_number(app);
    app->visit.note.trouble = NOTE_NO_TROUBLE;
    app->visit.note.awaits_words = app->setup.can_recognise;
    app->visit.note.is_to_send = false;
    app->visit.note.state = NOTE_WAITS;
    ask(app, NOTE_RECORD, effects);
}

bool note_can_be_whole(const struct app *app, const struct request_kind *kind)
{
    return kind && app->setup.can_record && kind->contact.phone != PHONE_REQUIRED &&
           request_first_field(kind, FIELD_TEXT, FIELD_CLASS_PERSONAL);
}

void note_open_whole(struct app *app, const struct request_kind *kind, struct effects *effects)
{
    const struct field *field = request_first_field(kind, FIELD_TEXT, FIELD_CLASS_PERSONAL);
    draft_begin_request(&app->visit.draft, kind);
    (void)note_open(app, kind, (size_t)(field - kind->fields), NOTE_TAP_OPEN);
    if (app_location(app)->screen == SCREEN_NOTE) {
        app_location_mutable(app)->arg = 1;
        start(app, effects);
    }
}

bool note_is_whole(const struct app *app)
{
    return app_location(app)->screen == SCREEN_NOTE && app_location(app)->arg != 0;
}

bool note_act(struct app *app, const struct action *action, struct effects *effects)
{
    enum note_state state = app->visit.note.state;
    bool is_there = state == NOTE_IS_THERE || state == NOTE_PLAYS;
    if (action->kind != ACT_NOTE) {
        return false;
    }
    switch ((enum note_tap)action->arg) {
    case NOTE_TAP_START:
        if (state == NOTE_NONE && app->setup.can_record) {
            start(app, effects);
        }
        break;
    case NOTE_TAP_SEND:
    case NOTE_TAP_STOP:
        app->visit.note.is_to_send = action->arg == NOTE_TAP_SEND;
        app->visit.note.send_by_ms = app->setup.at_ms + NOTE_WORDS_WAIT_MS;
        if (state == NOTE_LISTENS) {
            app->visit.note.state = NOTE_WAITS;
            ask(app, NOTE_STOP, effects);
        }
        break;
    case NOTE_TAP_PLAY:
        if (state == NOTE_IS_THERE) {
            app->visit.note.state = NOTE_PLAYS;
            ask(app, NOTE_PLAY, effects);
        }
        break;
    case NOTE_TAP_HUSH:
        if (state == NOTE_PLAYS) {
            app->visit.note.state = NOTE_IS_THERE;
            ask(app, NOTE_HUSH, effects);
        }
        break;
    case NOTE_TAP_DROP:
        if (is_there) {
            wipe(&app->visit.note);
            app->visit.note.state = NOTE_NONE;
            ask(app, NOTE_DROP, effects);
        }
        break;
    case NOTE_TAP_KEEP:
        if (is_there) {
            keep(app, effects);
        }
        break;
    default:
        return false;
    }
    return true;
}
