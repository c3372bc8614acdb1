/* When the terminal speaks; what it says is kiosk/accessibility/narrate.h's. Pure: sentences go out
 * with EFFECT_SPEAK, the voice's thread (speak_thread.h) says them. Main thread.
 *
 * Speech is on after 读出, with headphones, and from the first key that moves the ring. Then every
 * change is said. Whatever somebody does cuts off what is being said, and is answered; what happens
 * by itself waits for the voice, unless it is another page. Who goes by keys hears of a new page
 * its title, its words and what can be done there, who goes by finger all of it. */
#ifndef KIOSK_APP_SPEAK_H
#define KIOSK_APP_SPEAK_H

#include "kiosk/app/screen.h"

bool speak_is_on(const struct app *app);
/* Whether 停 has something to stop: a key's short answer is nothing. */
bool speak_is_reading(const struct app *app);
/* Whether the tools for the volume are shown: while what was asked for is read. */
bool speak_shows_volume(const struct app *app);
/* What is being read, on the screen; empty: nothing. */
struct box speak_mark(const struct app *app);
struct listener speak_listener(const struct app *app);
/* For a page that is read from top to bottom. A timetable is the same for everybody, so it is read
 * with its confidential names. The row under the ring is not, because it may be the one chosen. */
struct listener speak_page_listener(const struct app *app);

/* ---- what is said at the end of this update ---- */
/* Somebody has done something. */
void speak_prompt(struct app *app);
/* The ring stands somewhere else. */
void speak_ring(struct app *app);
/* It has come back to where it was: that page needs no telling. */
void speak_back(struct app *app);
/* Somebody goes by keys: they are told how, and answered from now on. Not staff, nor who has asked
 * for silence. */
void speak_guide(struct app *app);
/* A finger has done something: without headphones the keys' guidance is over. */
void speak_touched(struct app *app);
void speak_follow(struct app *app, const struct event *event, struct effects *effects);

/* ---- what is said at once ---- */
/* ACT_SPEAK: reads the page, or stops. Keys are still answered then. */
void speak_toggle(struct app *app, struct effects *effects);
void speak_page(struct app *app, struct effects *effects);
/* Says this, whatever is shown. */
void speak_text(struct app *app, const char *text, struct effects *effects);
/* Says what this is, on or not. */
void speak_node(struct app *app, const struct draw_cmd *cmd, struct effects *effects);
/* A finger left something that cannot be touched: its reason is said, when speech is on. */
void speak_disabled(struct app *app, int x, int y, struct effects *effects);
/* What letting the switch go would do now. */
void speak_hold(struct app *app, enum switch_hold hold, struct effects *effects);
/* Falls silent; nothing when nothing is said. */
void speak_hush(struct app *app, struct effects *effects);
/* EVENT_SPEECH. */
void speak_news(struct app *app, const struct event *event);
/* The visit is about to be wiped: silence, and the volume as it was. */
void speak_end(struct app *app, struct effects *effects);
/* Says what belongs to no visit: that one is over, that a number is called. Nothing waits for it.
 */
void speak_passing(struct app *app, const char *text, enum lang lang, struct effects *effects);
/* Somebody new is there: a loudspeaker that failed may work again. */
void speak_try_again(struct app *app);

/* ---- the voice's own keys (speak_keys.c) ---- */
/* Repeat, pause, pace, volume, help, and a digit while the help's list holds; false: none of them.
 */
bool speak_key(struct app *app, uint32_t key, struct effects *effects);
bool speak_takes_digit(const struct app *app);
/* ACT_VOLUME: a step up or down. */
void speak_volume(struct app *app, int step, struct effects *effects);
/* What is private is said only in the visit in which they were plugged in: what stays in the jack
 * may be a loudspeaker. */
void speak_headphones(struct app *app, bool is_in, struct effects *effects);

/* Says what was said last, from that line. */
void speak_say(struct app *app, enum saying what, int line, struct effects *effects);
/* Messages about the keys themselves, with a number for their placeholder: what was said last stays
 * to be repeated, or waits as after a pause. */
void speak_aside(struct app *app, const enum msg *msgs, size_t n, int number,
                 struct effects *effects);
/* Silence, and nothing can be repeated. */
void speak_forget(struct app *app, struct effects *effects);

#endif
