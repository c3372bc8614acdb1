/* Lets the holder of a slip add its ticket to a station card that was scanned in the same visit. */
#ifndef KIOSK_SCREENS_TICKETS_TICKET_CARD_H
#define KIOSK_SCREENS_TICKETS_TICKET_CARD_H

#include "kiosk/layout/chrome.h"

/* Adds the row that puts the ticket on the card, if the card could list the ticket and does not
 * yet. */
void ticket_card_put_row(const struct canvas *canvas, struct column *column);
/* Handles a tap on the row from ticket_card_put_row, and returns false for any other action. After
 * a success, the card's list is shown. */
bool ticket_card_act(struct app *app, const struct action *action, struct effects *effects);

#endif
