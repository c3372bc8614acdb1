/* Handles the visitor's card, a scanned code that stands for saved contact details, during one
 * visit. The kiosk knows which details the card has saved, but never their values. Main thread
 * only. */
#ifndef KIOSK_APP_CARD_H
#define KIOSK_APP_CARD_H

#include "kiosk/app/screen.h"

enum { CARD_IDLE_S = 30 };

/* Starts using this scanned card for the visit, and forgets any earlier card. */
void card_take(struct app *app, const struct code *code);
/* Stops using the card. A form then asks for the details that the card would have supplied. */
void card_drop(struct app *app);
/* Whether the booking, request or loan being filled in would use the visitor's scanned card.
 * Anonymous and confidential forms never do. */
bool card_is_in_use(const struct app *app);

/* Whether a card that was scanned now could fill in the form. */
bool card_could_fill(const struct app *app);
/* Makes the form skip the questions that the card can fill in. Call it before choosing the form's
 * next page. */
void card_fill_draft(struct app *app);
/* For app_send: links the intent to the card in use, and notes which of its details a card could
 * save. Returns false if the intent is then too large to be sent. */
bool card_attach(struct app *app, struct intent *intent);

/* card_begin asks for a name and a phone number, to make a visitor's card without a booking,
 * request or loan. card_offer_draft then offers to save those details on a card. */
void card_begin(struct app *app);
void card_offer_draft(struct app *app);
/* Remembers the ticket of the booking, request or loan that has just been decided, so that a
 * visitor's card made later in this visit can list it. */
void card_note_errand(struct app *app);
/* Returns how many tickets made earlier in this visit a new card with this phone number would
 * list. */
int64_t card_count_earlier(const struct app *app, const char *phone);
/* Adds the tickets made earlier in this visit to the encrypted data of a new card. */
void card_link_earlier(const struct app *app, struct intent_person *person);
/* Saves the contact details in visit.offer on a new card, or on the card in use. The visitor ends
 * up on the screen `card_made`. */
void card_save_offer(struct app *app, struct effects *effects);

/* Asks the hub to erase the card in use, if visit.rider.phone is the phone number saved on that
 * card. */
void card_erase(struct app *app, struct effects *effects);

/* Asks the hub for one page (visit.rider.page) of the list of tickets that were made with the
 * card. */
void rider_ask_reports(struct app *app, struct effects *effects);
/* Discards the loaded page of the list of tickets made with the card, and asks the hub for
 * `page`. */
void rider_turn_page(struct app *app, int64_t page, struct effects *effects);
/* Handles the hub's response to a query about the visitor's card. Returns false if the event is the
 * response to another query. */
bool rider_answered(struct app *app, const struct event *event);

/* Call this after every event. It forgets a card whose holder may have left. */
void card_follow(struct app *app, struct effects *effects);
int64_t card_deadline_ms(const struct app *app);

#endif
