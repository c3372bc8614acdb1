/* The wizard that creates a station. The rules are in service/setup. Each step saves its form in a
 * draft of its own, so the manager can move freely between the steps, and the last step reads all
 * the drafts. */
#ifndef HUB_WEB_SETUP_SETUP_H
#define HUB_WEB_SETUP_SETUP_H

#include "hub/web/counter_private.h"

#define SETUP_ROOT "/setup"
#define SETUP_FOLLOW SETUP_ROOT "/follow"
#define SETUP_DONE SETUP_ROOT "/done"

/* Leads to the first step, or says who can start a station. */
turn_handler setup_show_start;
/* Show, and take the posted form of, the wizard step named by the rest of the URL path
 * (turn->rest). */
turn_handler setup_show_step, setup_take_step;
/* Redraws the last step from its posted form, so that its promises and preview update while the
 * manager types. */
turn_handler setup_take_typing;
/* The page on which the wizard ends. */
turn_handler setup_show_done;

/* Writes a card with what a new station still lacks: a kiosk, colleagues, and a channel for alarms.
 * For any station whose forms have no places to choose from, it also offers to enter the nearby
 * housing estates. Writes nothing if nothing is lacking, or if the signed-in staff member could not
 * add it. A `station` of "" means the station that this member has selected. */
void setup_put_next_steps(const struct turn *turn, struct html *html, const char *station);

/* Writes the card on the wizard's final page that says whether residents can use their phones, and
 * offers to print the QR poster for the station's home page (phones.c). */
void setup_put_phones(struct html *html, const char *station);
/* Offers to make the QR poster that lets residents use the station's pages on their phones, if the
 * station has never had one. */
void setup_offer_phones(const struct turn *turn, struct html *html, const char *station);

#endif
