/* The card that is in use in this visit. The kiosk knows which details it has saved, and never what
 * they are. Main thread. */
#ifndef KIOSK_APP_CARD_H
#define KIOSK_APP_CARD_H

#include "kiosk/app/screen.h"

enum { CARD_IDLE_S = 30 };

/* The visit goes on with this card, and with nothing of another one. */
void card_take(struct app *app, const struct code *code);
/* The visit goes on without a card. A form asks for what it had left to the card. */
void card_drop(struct app *app);
/* Whether the errand at hand would be done with a card. */
bool card_is_in_use(const struct app *app);

/* Whether a card that was scanned now could fill in the form. */
bool card_could_fill(const struct app *app);
/* Has the form leave out what the card can fill in. Call it before choosing the form's next page.
 */
void card_fill_draft(struct app *app);
/* For app_send: marks the errand as the card's, and notes what a card could save of it. False: it
 * is too large to be sent. */
bool card_attach(struct app *app, struct intent *intent);

/* Asks for a name and a phone number, for a card without an errand; and offers that card. */
void card_begin(struct app *app);
void card_offer_draft(struct app *app);
/* Remembers the errand that was just answered, for a card that this visit may still make. */
void card_note_errand(struct app *app);
/* How many earlier errands of this visit a new card with this phone number would list. */
int64_t card_count_earlier(const struct app *app, const char *phone);
/* Names those errands in the envelope of a new card. */
void card_link_earlier(const struct app *app, struct intent_person *person);
/* Saves visit.offer on a new card, or on the one in use. It ends on the screen `card_made`. */
void card_save_offer(struct app *app, struct effects *effects);

/* Asks the hub to erase the card in use, if visit.rider.phone is its number. */
void card_erase(struct app *app, struct effects *effects);

/* Asks the hub for the page visit.rider.page of the errands that were done with the card. */
void rider_ask_reports(struct app *app, struct effects *effects);
/* Forgets the rows of the last page, and asks for these. */
void rider_turn_page(struct app *app, int64_t page, struct effects *effects);
/* The hub's answer came; false: it is not for this. */
bool rider_answered(struct app *app, const struct event *event);

/* After every event. It forgets a card whose holder may have left. */
void card_follow(struct app *app, struct effects *effects);
int64_t card_deadline_ms(const struct app *app);

#endif
