/* What every view draws with, and the words that several of them say. */
#ifndef KIOSK_LAYOUT_CANVAS_H
#define KIOSK_LAYOUT_CANVAS_H

#include "core/content/catalogue/presence.h"
#include "core/i18n/text.h"
#include "kiosk/app/screen.h"
#include "lib/ui/card.h"
#include "lib/ui/input.h"
#include "lib/ui/page.h"
#include "lib/ui/widget.h"

struct canvas {
    const struct app *app;
    bool has_keys;      /* they leave little room for the rest */
    bool is_tall;       /* set before chrome_begin: the content is never low */
    bool is_asking;     /* the column's head is a question, which stays above its answers */
    bool is_submitting; /* chrome_column_submit's own: a main button submits */
    bool is_one_column; /* its column has a table, which needs all of a wide window */
    bool is_beside;     /* a wide window keeps the column's head at the left of its content */
    struct ui ui;
    struct press press;
    struct arena *arena;
    enum lang lang;
    const void *subject; /* what a view has worked out once, for its column's body; else NULL */
};

#define T(canvas, msg) text_get((canvas)->lang, (msg))
#define TF(canvas, msg, ...) text_fmt((canvas)->arena, (canvas)->lang, (msg), __VA_ARGS__)
#define TN(canvas, number) text_number((canvas)->arena, (number))
const char *canvas_text(const struct canvas *canvas, struct text text);
/* What a ticket is for, also where the content has it no more. */
const char *programme_words(const struct canvas *canvas, struct text title);
/* What the main button of the bottom bar says: the brief words where the full ones do not fit. */
const char *button_words(const struct canvas *canvas, const char *full, const char *brief);
/* "12 号楼", or what content calls it. */
const char *plan_name(const struct canvas *canvas, const struct plan_point *point);
/* The number by which visitors know a building, or 0 if they know the point by a name. */
int32_t plan_number(const struct app *app, const struct plan_point *point);
/* That number, or else the name. */
const char *plan_tag(const struct canvas *canvas, const struct plan_point *point);
/* A session's places as a tag, and as a sentence. */
struct tag session_tag(const struct canvas *canvas, const struct session_info *info);
const char *session_words(const struct canvas *canvas, const struct session_info *info);
/* The small words beside the heading of an activity that the visitor has opened. Others can read a
 * heading from afar, so it is the neutral title, and a confidential name is put before these words.
 */
const char *series_small_words(const struct canvas *canvas, const struct series *series,
                               const char *words);
/* “A12”; and of the one that was called a moment ago “请 A12 到服务窗口”, else NULL. */
const char *queue_number_words(const struct canvas *canvas, const struct queue_number *number);
const char *queue_call_words(const struct canvas *canvas);
/* Calls the first `n` of these numbers; NULL if there is none. */
const char *queue_say_calls(const struct canvas *canvas, const struct queue_number *called,
                            size_t n);
/* The i-th notice shown at this station today, those first that are new or that something falls out
 * or changes; NULL past the last. */
const struct notice *notice_shown(const struct app *app, size_t i);
/* What it says in one line; of a session that staff called off, which one. */
const char *notice_title(const struct canvas *canvas, const struct notice *notice);
struct banner notice_banner(const struct canvas *canvas, const struct notice *notice);
/* The phone that is answered now. Its number is "" only while the content has no such station. */
struct desk_phone desk_phone(const struct app *app);
/* What stands beside that number; otherwise, where the day has no name, is the caller's. */
const char *desk_phone_words(const struct canvas *canvas, const struct desk_phone *phone,
                             enum msg otherwise);
/* The number behind those words, on a line below `before`, which may be NULL. A sentence must not
 * ask a visitor to ring a number, because it may be unanswered. */
const char *desk_phone_say(const struct canvas *canvas, struct desk_phone phone,
                           const char *before);
/* For a slip, which is also read on other days: the phone that is answered now, and below it the
 * station's own if that is another one. */
const char *slip_phone_words(const struct canvas *canvas);
/* What has to be done at once, by what was answered. */
struct banner warning_banner(const struct canvas *canvas, const struct draft_warning *warning);
/* A place on a slip: who reads no Chinese has it in both languages, to show it to somebody. */
const char *slip_place_words(struct arena *arena, enum lang lang, struct text place);
/* At a slip's foot; NULL while nobody knows the time. */
const char *slip_printed_at(const struct canvas *canvas);
/* Its action is ACT_REPRINT, for app_print_page; then it says what the printer does. */
struct button print_page_button(const struct canvas *canvas, const char *id, enum msg label);

#endif
