/* Writing: what stands between keys or a finger and a screen's text. The screen says when it is
 * written on (`types` in struct screen), places the keyboard with writing_put and gets finished
 * characters, KEY_DELETE and KEY_CLEAR through its `key`, as from a physical keyboard, and KEY_DONE
 * through its `act` as ACT_KEY. Nothing else is needed: letters, candidates, ink and the ways to
 * write are looked after here.
 *
 * Candidates are asked for by EFFECT_ENTRY and come as EVENT_ENTRY; the screen never waits for
 * them, and of several questions only the newest one's answer counts. What is written is personal:
 * it goes with the screen, the way to write with the visit. Main thread, pure. */
#ifndef KIOSK_APP_TYPING_H
#define KIOSK_APP_TYPING_H

#include <stdbool.h>
#include <stdint.h>

#include "base/lang.h"
#include "base/status.h"
#include "core/domain/verdict.h"
#include "lib/ime/entry.h"
#include "lib/ui/pad.h"

struct action;
struct app;
struct canvas;
struct effects;
struct event;

/* A question to the thread that has the engines; plain bytes, to be copied and wiped. */
enum entry_ask { ENTRY_ASK_PINYIN, ENTRY_ASK_INK, ENTRY_ASK_CLOSE };
struct entry_query {
    enum entry_ask ask; /* CLOSE: the visit is over, nothing is answered */
    int64_t serial;
    enum entry_fuzzy fuzzy; /* as the station says */
    enum entry_purpose purpose;
    char letters[ENTRY_LETTERS_MAX + 1];
    struct ink ink; /* 0 … PAD_INK_SPAN across the pad */
};
struct entry_news {
    int64_t serial;     /* of the question */
    enum status status; /* not OK: n is 0, that way to write does not work here */
    struct entry_answer answer;
};

enum { INK_WAIT_MS = 400, REPEAT_FIRST_MS = 500, REPEAT_MS = 120, KEYS_HELD_MAX = 32 };

/* A tap that leaves the field, and came before the last stroke was recognised. */
struct waiting_tap {
    bool is_set;
    int kind;
    int64_t arg;
    char ref[CONTENT_ID_SIZE];
};

struct typing {
    enum pad_mode mode, letters_mode; /* as chosen; signs lead back to letters_mode */
    bool is_chosen;                   /* else the language decides; elders write with a finger */
    bool has_left_address_keys;       /* in this field */
    enum key_case key_case;
    struct entry_query now; /* letters and ink as they stand, and the newest question's serial */
    struct entry_news news; /* the newest answer; its candidates stay until the next one */
    /* Keys that were quicker than the engine. The first one needs its answer, and the others keep
     * their order behind it. */
    uint32_t held[KEYS_HELD_MAX];
    int held_n;
    struct waiting_tap waiting;
    bool is_open; /* the list of candidates */
    int page;
    bool was_asked; /* in this visit: there is something to close */
    bool is_drawing;
    int pen_pointer; /* enum pointer; which one draws */
    int64_t pen_finger;
    struct box pad;          /* where the finger draws */
    int64_t recognise_at_ms; /* 0: nothing drawn since the last question */
    int64_t repeat_at_ms;    /* a key that deletes is held; 0: none */
    bool has_repeated;
};

/* Whether the screen shown is written on now. */
bool typing_is_on(const struct app *app);
enum pad_mode typing_mode(const struct app *app);
bool typing_is_address(const struct app *app);
/* `word` counts from PAD_WORD_BUILDING. */
const char *typing_address_word(enum lang lang, int word);
/* What is written next is in this language, whichever the screen speaks. */
void typing_write_in(struct app *app, enum lang lang);
/* What is written next is written with a finger. */
void typing_open_pad(struct app *app);
/* The character that the ink most likely is, or "". It counts without being chosen. */
const char *typing_guess(const struct app *app);
/* Whether a name's pinyin waits for the visitor to choose its characters. Names that sound alike
 * are too common for the kiosk to choose. */
bool typing_must_choose(const struct app *app);
/* The letters under way, or that guess, to be shown behind the text; "" when there are none. */
const char *typing_composed(const struct app *app);

/* false: not for the keyboard. */
bool typing_act(struct app *app, const struct action *action, struct effects *effects);
/* Turns pending letters or ink into text, before something other than a tap leaves the field. */
void typing_finish(struct app *app, struct effects *effects);
/* Hands over the tap that waited for the ink, once the ink is recognised. */
bool typing_take_waiting(struct app *app, struct waiting_tap *out);
/* A key of a physical keyboard. */
bool typing_key(struct app *app, uint32_t key, struct effects *effects);
/* Fingers, by touch.c. What one came down on: the pad, where it draws, or a key that deletes as
 * long as it is held. */
void typing_pressed(struct app *app, const struct draw_cmd *hit, const struct event *event);
/* After what a release means was done. */
void typing_released(struct app *app);
void typing_answered(struct app *app, const struct event *event, struct effects *effects);
/* A deadline may have come. */
void typing_time(struct app *app, struct effects *effects);
int64_t typing_deadline_ms(const struct app *app);
/* ---- the finger that draws (pen.c) ---- */
void pen_down(struct app *app, const struct box *pad, const struct event *event);
void pen_move(struct app *app, const struct event *event);
/* Mistaken: it was water or a palm, the stroke goes. */
enum pen_end { PEN_KEPT, PEN_MISTAKEN };
void pen_up(struct app *app, const struct event *event, enum pen_end end);
/* Ends the stroke of a finger that is still down. A resting palm leaves no stroke. */
void pen_lift(struct app *app);
/* Takes the last stroke back. */
void pen_drop(struct typing *typing);

/* ---- state ---- */
/* Neither candidates awaited nor ink unread. */
bool typing_is_settled(const struct app *app);

/* Nothing of a visitor's stands in it. */
bool typing_is_empty(const struct app *app);
/* Another screen: nothing half-written stays, the way to write does. */
void typing_leave(struct app *app);
/* The visit is over: the engines may rest. */
void typing_end(struct app *app, struct effects *effects);

#endif
