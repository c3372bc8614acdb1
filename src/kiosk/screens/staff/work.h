/* Pieces that the desk's pages share. */
#ifndef KIOSK_SCREENS_STAFF_WORK_H
#define KIOSK_SCREENS_STAFF_WORK_H

#include "kiosk/layout/chrome.h"
#include "kiosk/layout/more.h"
#include "service/staff_api/clerk.h"

/* How soon it is due, as a word in its colour: 按时, 快到期, 已超时. */
struct tag work_due_tag(const struct canvas *canvas, const struct clerk_matter *matter);
/* Until when it is to be done, or since when somebody may ring up; and where: “17:30 前 ·
 * 东苑小区”.
 * "": nothing of it is known, or counts any more. */
const char *work_due(const struct canvas *canvas, const struct clerk_matter *matter);
const char *work_title(const struct canvas *canvas, const struct clerk_matter *matter);
/* Name and phone number, once they are open. */
void work_put_person(const struct canvas *canvas, struct column *column);
/* Whether this member calls off sessions at all (session_off.c). */
bool work_may_call_off(const struct app *app);
/* The page on which the time is chosen when somebody comes (agree.c): what is chosen first, the
 * page, and what its button does; time counts from 1. */
void work_begin_agreeing(struct app *app);
void work_put_times(const struct canvas *canvas, struct column *column);
void work_agree(struct app *app, int time, struct effects *effects);
/* “明天 9:00–12:00”; for a matter of which it is agreed. */
const char *work_coming(const struct canvas *canvas, const struct clerk_matter *matter);
/* What became of the last question or move, and that what is shown may be old. */
void work_put_news(const struct canvas *canvas, struct column *column);

/* Of who was offered a place from a waiting list: what to say to them, and what they may answer
 * (offer.c); nothing of anybody else. */
void work_put_offer(const struct canvas *canvas, struct column *column,
                    const struct clerk_concerned *who);
/* That they were told, and until when they may answer; NULL: they have yet to hear of it. */
const char *work_offer_told(const struct canvas *canvas, const struct clerk_concerned *who);

/* Opens the page of guests where one of them is found. */
void work_find(struct app *app, struct effects *effects);
/* Name and the end of the phone number, or, where neither can be read, the number on the slip. */
const char *work_guest_name(const struct canvas *canvas, const struct clerk_guest *guest);
/* A word for why who has booked cannot be let in now; NULL: they can. */
const char *work_why_not_in(const struct canvas *canvas, const struct clerk_guest *guest);
/* Whether staff say which children came, on the ticket's page, instead of checking all in. */
/* The children's names, and once they are checked in which of them came; or NULL. */
const char *work_say_children(const struct canvas *canvas, const struct clerk_guest *guest);

/* ---- what staff who are signed in have on a ticket's page, beside what its holder has ---- */
/* What came of the last thing they did, who it is, and, has_slip, that its slip can be printed. */
void work_put_guest(const struct canvas *canvas, struct column *column, bool has_slip);
/* That the holder has arrived, where that is possible. Returns how many: 0 or 1. */
size_t work_ticket_button(const struct canvas *canvas, struct button *out);
bool work_ticket_act(struct app *app, const struct action *action, struct effects *effects);

/* What ledgers remind of (reminders.c): those that cannot wait, or the others; and ACT_LEDGER. */
void work_put_reminders(const struct canvas *canvas, struct column *column, bool is_urgent);
void work_turn_to(struct app *app, int64_t which, struct effects *effects);
/* What ledgers say comes in one language: asks again when another one is chosen. */
void work_follow_lang(struct app *app, struct effects *effects);

/* Who else works here. */
void work_load_colleagues(struct app *app);

#endif
