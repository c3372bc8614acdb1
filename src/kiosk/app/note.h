/* A spoken note instead of typing, where the station has a microphone: the screen on which it is
 * said, heard again and kept, and what is kept of it. There is one in a draft at most, for a field
 * of personal class; its bytes go into the intent's envelope and are wiped with the draft. The
 * samples stay with the microphone (kiosk/audio/microphone.h) until the screen is left. Pure:
 * commands go out as EFFECT_NOTE, news come in as EVENT_NOTE. */
#ifndef KIOSK_APP_NOTE_H
#define KIOSK_APP_NOTE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "kiosk/app/event.h"
#include "service/intent/draft.h"

struct action;
struct app;

enum { NOTE_MOST_S = 60 };
/* A note that is sent with the touch that ends it waits at most this long for its words. */
enum { NOTE_WORDS_WAIT_MS = 2000 };

enum note_state {
    NOTE_NONE,
    NOTE_WAITS, /* for the microphone to open or the file to be made */
    NOTE_LISTENS,
    NOTE_IS_THERE,
    NOTE_PLAYS,
};

struct note {
    enum note_state state;
    int64_t id; /* of the recording */
    int seconds;
    bool is_to_send; /* as soon as it is there */
    struct buf ogg;  /* of what is there or was kept */
    enum note_trouble { NOTE_NO_TROUBLE, NOTE_WAS_SILENT, NOTE_HAS_FAILED } trouble;
    bool is_steady; /* it seems to hold no speech, so the visitor is asked to check it */
    bool awaits_words;
    int64_t send_by_ms;          /* with is_to_send: the end of the wait for the words */
    char words[NOTE_WORDS_SIZE]; /* as the recogniser heard them, or "" */
};

/* What ACT_NOTE means, its arg. */
enum note_tap {
    NOTE_TAP_OPEN, /* the form's: to the screen */
    NOTE_TAP_FORGET,
    NOTE_TAP_START, /* the screen's */
    NOTE_TAP_STOP,
    NOTE_TAP_PLAY,
    NOTE_TAP_HUSH,
    NOTE_TAP_DROP,
    NOTE_TAP_KEEP,
    NOTE_TAP_SEND,
    NOTE_TAP_LISTEN, /* 说一说, on any screen (listen.h) */
    NOTE_TAP_ATTACH, /* a form takes what she said there */
};

/* Whether the field may be spoken: its words are sealed, and no other one of the draft is. */
bool note_is_offered(const struct app *app, const struct field *field);
/* The form's two taps. */
bool note_open(struct app *app, const struct request_kind *kind, size_t field, enum note_tap tap);

/* A note as the whole request, without its other questions: whether this kind can be filed so here;
 * the screen, which listens at once; and whether it is shown for that. */
bool note_can_be_whole(const struct app *app, const struct request_kind *kind);
void note_open_whole(struct app *app, const struct request_kind *kind, struct effects *effects);
bool note_is_whole(const struct app *app);

/* The field that the note is for; NULL: the content has it no more. */
const struct field *note_field(const struct app *app);
/* The screen's taps. */
bool note_act(struct app *app, const struct action *action, struct effects *effects);

/* Wipes the visit's earlier note, because there is room for only one. */
void note_make_room(struct app *app);
/* Adds the note's words to a personal part that has its recording, unless they do not fit. */
void note_add_words(const struct note *note, struct intent_person *person);
/* When a note that is to be sent stops waiting for its words; INT64_MAX if none waits. */
int64_t note_deadline_ms(const struct app *app);

void note_take(struct app *app, const struct note_news *news);
/* After every update: a recording nobody looks at ends, one that is not kept is wiped. */
void note_follow(struct app *app, const struct event *event, struct effects *effects);
/* The visit is over: the recording goes, and what was kept of it. */
void note_end(struct app *app, struct effects *effects);
void note_destroy(struct note *note);

#endif
