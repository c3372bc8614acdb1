/* The best search results as cards, for the little height that is left above the keyboard on a
 * small display. */
#ifndef KIOSK_SCREENS_BROWSE_FOUND_CARDS_H
#define KIOSK_SCREENS_BROWSE_FOUND_CARDS_H

#include "kiosk/layout/canvas.h"

/* Draws as many result cards as the box holds, two side by side. */
void found_cards_put(const struct canvas *canvas, struct box box);

#endif
