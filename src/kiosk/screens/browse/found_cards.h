/* The search's best results as cards, for the low room above the keyboard of a small panel. */
#ifndef KIOSK_SCREENS_BROWSE_FOUND_CARDS_H
#define KIOSK_SCREENS_BROWSE_FOUND_CARDS_H

#include "kiosk/layout/canvas.h"

/* Draws as many as the box holds, two side by side. */
void found_cards_put(const struct canvas *canvas, struct box box);

#endif
