/* Decides which details a form takes from a visitor's card, and which details the form could save
 * on a card (features/riders/card_fill.h). */
#ifndef SERVICE_INTENT_BY_CARD_H
#define SERVICE_INTENT_BY_CARD_H

#include "service/intent/draft.h"
#include "service/intent/intent.h"

/* Whether the form is confidential, or must look like one that is. It never meets a card. */
bool draft_is_discreet(const struct draft *draft, const struct catalogue *catalogue);

/* Leaves to a card with these parts what the form asks and the visitor has not entered. With 0,
 * the form asks for all of it again, and for the consent. */
void draft_use_card(struct draft *draft, const struct catalogue *catalogue, int parts);
/* Asks the hub to fill in what the draft has left to the card. False: the envelope has no room. */
bool intent_use_card(struct intent *intent, const struct draft *draft,
                     const struct catalogue *catalogue, const char *card);

/* Details that a visitor has just typed, as the envelope of a card. */
struct card_details {
    int parts; /* 0: there are none */
    struct intent_person person;
};
/* Takes those of the `wanted` parts that were typed for this errand. */
void card_details_take(const struct intent *intent, const struct draft *draft,
                       const struct catalogue *catalogue, int wanted, struct card_details *out);
void card_details_drop_door(struct card_details *details);
/* One of the parts as it would be saved, or "". */
const char *card_details_say(const struct card_details *details, int part, struct arena *arena);

#endif
