/* The page of one ticket, from what is known of it: its state as a tag, what it promises, what
 * happened to it and what comes. Of what is confidential it has only the neutral name. */
#ifndef KIOSK_SCREENS_TICKETS_TICKET_STEPS_H
#define KIOSK_SCREENS_TICKETS_TICKET_STEPS_H

#include "kiosk/layout/chrome.h"

/* Whether something is still to come of it. */
bool ticket_is_open(const struct lookup_ticket *ticket);
/* Its state in a word; a request that is open carries its mark. */
struct tag ticket_tag(const struct canvas *canvas);
/* For a ticket that shows only its state: that state, and how to see more. */
void ticket_put_state_only(const struct canvas *canvas, struct column *column);
/* Until when it is promised, or when it begins; when it is done, whether that was in time. */
void ticket_put_promise(const struct canvas *canvas, struct column *column);
/* What happened, where it stands, and what comes next as far as that is certain. */
void ticket_put_steps(const struct canvas *canvas, struct column *column);
/* Leads to the other sessions of a programme, where one was called off. */
struct button ticket_others_button(const struct canvas *canvas, const struct series *series);
/* Why it is to be done again, and the answer as it is sent, NULL: none is chosen. */
void reopen_put_question(const struct canvas *canvas, struct column *column);
const char *reopen_note(const struct app *app);
/* Where, who, what to bring: as far as there is room. */
void ticket_put_facts(const struct canvas *canvas, struct column *column);
/* ticket_place.c: empty where it is not known here, or confidential. */
struct facts ticket_find_facts(const struct canvas *canvas);
/* … whether its session has got another place since it was booked. */
/* The hours that the booking had at first if it has another length now; otherwise NULL. */
const char *ticket_find_old_hours(const struct lookup_ticket *ticket);
bool ticket_is_relocated(const struct lookup_ticket *ticket);
/* … nothing unless the session has another place. `why` may be NULL. */
void ticket_put_new_place(const struct canvas *canvas, struct column *column, const char *why);

#endif
