/* Shows the open bookings and requests that were made with the visitor's scanned station card. They
 * take the next event's place on the home screen. */
#ifndef KIOSK_SCREENS_HOME_ERRANDS_CARD_H
#define KIOSK_SCREENS_HOME_ERRANDS_CARD_H

#include "kiosk/layout/canvas.h"

/* Whether the visitor has scanned a card that has open bookings or requests, or whose list of them
 * cannot be fetched. */
bool errands_card_is_wanted(const struct canvas *canvas);
/* Makes a one-line strip that leads to the card's open bookings and requests, for layouts that have
 * no room to list them. */
struct strip errands_card_make_strip(const struct canvas *canvas, bool is_read);
/* Draws as many of the card's open bookings and requests as `box` holds, and at least one. Returns
 * the height used. With `is_read` the rows cannot be tapped. */
int errands_card_put(const struct canvas *canvas, const struct ui *ui, struct box box,
                     bool is_read);

#endif
