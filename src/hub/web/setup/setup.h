/* The wizard that starts a station. The rules are in service/setup. Each step has a draft of its
 * own, so the head can move between the steps in any way, and the last step reads them all. */
#ifndef HUB_WEB_SETUP_SETUP_H
#define HUB_WEB_SETUP_SETUP_H

#include "hub/web/counter_private.h"

#define SETUP_ROOT "/setup"
#define SETUP_FOLLOW SETUP_ROOT "/follow"
#define SETUP_DONE SETUP_ROOT "/done"

/* Leads to the first step, or says who can start a station. */
turn_handler setup_show_start;
/* The step whose name is turn->rest. */
turn_handler setup_show_step, setup_take_step;
/* Answers the last step's form with that step, so that its promises and preview follow the typing.
 */
turn_handler setup_take_typing;
/* The page on which the wizard ends. */
turn_handler setup_show_done;

/* Writes a card with what a new station still lacks: a kiosk, colleagues, and a channel for alarms.
 * A station of any age is offered to list its estates, while it has no place to choose from.
 * It writes nothing if all of them exist, or if the member could not add them. A station of "" is
 * the one that the member has chosen. */
void setup_put_next_steps(const struct turn *turn, struct html *html, const char *station);

/* phones.c: says at the wizard's end what phones can do, and offers the poster of the home page. */
void setup_put_phones(struct html *html, const char *station);
/* Offers a station that the wizard has not opened to phones to make its poster. */
void setup_offer_phones(const struct turn *turn, struct html *html, const char *station);

#endif
