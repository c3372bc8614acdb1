/* What a scanner read, taken to where it belongs, from any screen. Whatever was being filled in is
 * kept: after a ticket “back” leads to it, before a card takes somebody home they are asked.
 *
 *   a ticket        its page
 *   a card          its holder's home; a form stays, and takes the card's saved details
 *                   (core/domain/code.h: YZC-…).
 *                   Without a network a terminal may not know it yet; all goes on as with it
 *   a thing         what is lent: its page, where it is taken or given back; else the page of what
 *                   stands ready, where content names its group (YZT-…)
 *   a Wi-Fi code    the network screen, for whoever may change the network (network.h)
 *   anything else   a sentence that says what can be scanned, and to staff what came and how the
 *                   scanner should be set; where there is an input it is text
 *
 * Sentences stand in a dialog over the screen until they are closed. Main thread. */
#ifndef KIOSK_APP_SCAN_H
#define KIOSK_APP_SCAN_H

#include "kiosk/app/screen.h"

/* False, and nothing changed: the text is nothing this terminal knows. It is hostile. */
bool scan_take(struct app *app, const char *text, struct effects *effects);
/* Whether the text is one of ours from its first character to its last. An enrolment code that has
 * lost its end counts too, so that it is refused in words. */
bool scan_is_whole(const char *text);
/* Returns whether more characters could make the text a link or one of our codes. */
bool scan_may_begin(const char *text);
/* Something was scanned that is none of these; false: nobody is told here. */
bool scan_take_unknown(struct app *app, const char *text);

/* What the buttons of the dialog do; false: not its action. */
bool scan_act(struct app *app, const struct action *action);

/* ---- riders ---- */
/* Whether the station has the check-in, and its hub understands it. */
bool rider_is_offered(const struct app *app);
/* A new card for the phone number typed: an intent that ends on screen `card_made`. */
void rider_make_card(struct app *app, struct effects *effects);
/* They are here: leads to screen `present`. */
void rider_check_in(struct app *app, struct effects *effects);
/* An intent was answered: perhaps the one for a card, which is known and printed then. */
void rider_submitted(struct app *app, const struct event *event, struct effects *effects);

/* Reads into the model how the station's amenities are. */
void amenities_load(struct app *app);
/* The page of this station that lists what stands ready (scan.c); NULL when none does. */
const struct page *page_of_amenities(const struct app *app);

#endif
