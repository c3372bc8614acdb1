/* A visit: who stands there, how long nobody touched anything, the warning, and the wipe. */
#ifndef KIOSK_APP_VISIT_H
#define KIOSK_APP_VISIT_H

#include "kiosk/app/screen.h"

/* Whether the station has a menu for this visitor, and who is taken to stand there until somebody
 * says otherwise: a resident, or whom the station's first menu is for. */
bool visit_has_menu(const struct app *app, enum visitor visitor);
enum visitor visit_first(const struct app *app);
/* Nobody has been here yet: everything of the one before is overwritten. */
void visit_begin(struct app *app, enum screen_id where);
/* Whether somebody is there, by what there is of theirs to wipe: on an untouched home nobody is. */
bool visit_is_on(const struct app *app);
/* Something was touched or typed. */
void visit_touched(struct app *app, int64_t at_ms);
/* A deadline may have come. */
void visit_time(struct app *app, struct effects *effects);
int64_t visit_deadline_ms(const struct app *app);
/* How long nothing may be touched before the warning: 60 s; 120 s where something is entered, in
 * large type and by keys, unless the page shows something personal and nobody writes, speaks,
 * listens or steps; 300 s for who waits for the desk. */
int64_t visit_idle_ms(const struct app *app);
/* The clock went on from `before`: what was entered by the day stays what it was. */
void visit_turn_day(struct app *app, instant before);
/* 首页 was touched: a form that was begun is kept for this visit, in the place of an earlier one.
 * Not what is confidential, whose name home would show, nor what staff note down. */
void visit_keep_form(struct app *app);
/* 结束 or 首页 was touched, which stand beside 叫人帮我 and 返回: true when that would wipe a
 * half-filled form, and the warning asks about it now. Unanswered it ends the visit, as ever. */
bool visit_asks_first(struct app *app, enum leaves leaves);
/* What it is for; empty: there is nothing to go on with. */
struct text visit_kept_title(const struct app *app);
/* Leads to where it was left, by today's date and content. */
void visit_resume_form(struct app *app);
/* Whether opening this request's form from here means the kept one: the way to it settles the same.
 */
bool visit_has_kept(const struct app *app, const char *request);
/* Whether new content that has been there since then may be put in place: whoever stands there ends
 * on what they began with, unless that takes too long, content is what they edit, or it is the
 * first. */
enum { CONTENT_WAITS_MS = 10 * MINUTE_S * 1000 };
bool visit_takes_content(const struct app *app, int64_t since_ms);
/* The terminal is out of use from now on: nothing stays of whoever stood here. */
void visit_close(struct app *app, struct effects *effects);
/* Staff took the terminal out of use, or put it into use again; NULL: it could not be kept, and is
 * as it was. */
void visit_pause(struct app *app, const struct pause *pause, struct effects *effects);
/* Something changed: who was ended, or has a new badge by now, is signed in no longer. */
void visit_watch_staff(struct app *app, struct effects *effects);
/* The catalogue changed: what the visitor looks at may be gone. */
void visit_new_content(struct app *app);

/* All is said, and the next one waits: it ends after IDLE_DONE_S, without a question. */
bool visit_ends_itself(const struct app *app);
/* The argument of ACT_END for a button that finishes an errand. It erases the visitor's details
 * too, but large type stays, because she may have more to do. */
enum { VISIT_END_ERRAND = 1 };
/* Erases the visit, except for its language, type size, contrast and reach. */
void visit_wipe_keeping_look(struct app *app, struct effects *effects);

#endif
