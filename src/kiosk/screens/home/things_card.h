/* The card of facilities on the riders' home screen. */
#ifndef KIOSK_SCREENS_HOME_THINGS_CARD_H
#define KIOSK_SCREENS_HOME_THINGS_CARD_H

#include "kiosk/layout/canvas.h"

/* Return the least height of the facilities card, which holds one row of facilities, and the most
 * that it can use. Both return 0 if the station has no facilities. */
int things_card_least_px(const struct canvas *canvas, int width_px);
int things_card_most_px(const struct canvas *canvas, int width_px);
/* Draws as much of the facilities card as `box` holds, and returns the height used. With `is_read`
 * nothing on it can be tapped. */
int things_card_put(const struct canvas *canvas, struct box box, bool is_read);
/* The height of both rows of facilities, without the heading and the picture. */
int things_card_bare_px(const struct canvas *canvas, int width_px);

#endif
