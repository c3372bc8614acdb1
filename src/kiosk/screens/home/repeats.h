/* The buttons 照上次 (same as last time), with which the home screen offers a card's latest errands
 * again. A repeat copies choices, and never typed words. */
#ifndef KIOSK_SCREENS_HOME_REPEATS_H
#define KIOSK_SCREENS_HOME_REPEATS_H

#include "kiosk/layout/canvas.h"

enum { REPEATS_SHOWN = 2 };

void repeats_load(struct app *app);
/* Fills at most `max` buttons, and returns how many. */
int repeats_find(const struct canvas *canvas, struct button *out, int max);
/* Carries out ACT_CARD_REPEAT: leads to the first open question, or to the review. */
void repeats_begin(struct app *app, size_t index, struct effects *effects);

#endif
