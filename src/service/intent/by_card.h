/* Decides which details a form takes from a visitor's card, and which details the form could save
 * on a card (features/riders/card_fill.h). */
#ifndef SERVICE_INTENT_BY_CARD_H
#define SERVICE_INTENT_BY_CARD_H

#include "service/intent/draft.h"
#include "service/intent/intent.h"

/* Returns whether the form is confidential, or must look like one that is. Such a form never uses a
 * station card. */
bool draft_is_discreet(const struct draft *draft, const struct catalogue *catalogue);

/* Marks the details that the form asks for, and the visitor has not entered, as coming from a card
 * that has these `parts`. If `parts` is 0, the form asks for all of them again, and for the
 * consent. */
void draft_use_card(struct draft *draft, const struct catalogue *catalogue, int parts);
/* Makes the intent ask the hub to fill in the details that come from the card. Returns false if the
 * envelope has no room. */
bool intent_use_card(struct intent *intent, const struct draft *draft,
                     const struct catalogue *catalogue, const char *card);

/* The details that a visitor has just typed, in the form in which a card stores them. */
struct card_details {
    int parts; /* the set of details that are present; 0 if there are none */
    struct intent_person person;
};
/* Copies those of the `wanted` details that the visitor typed for this booking or request. */
void card_details_take(const struct intent *intent, const struct draft *draft,
                       const struct catalogue *catalogue, int wanted, struct card_details *out);
void card_details_drop_door(struct card_details *details);
/* Returns one of the details as it would be saved, or "". */
const char *card_details_say(const struct card_details *details, int part, struct arena *arena);

#endif
