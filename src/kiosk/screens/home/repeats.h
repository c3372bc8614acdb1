/* The buttons 照上次 (same as last time), with which the home screen offers to repeat the latest
 * requests and bookings of a scanned station card. A repeat copies the chosen options, and never
 * typed text. */
#ifndef KIOSK_SCREENS_HOME_REPEATS_H
#define KIOSK_SCREENS_HOME_REPEATS_H

#include "kiosk/layout/canvas.h"

enum { REPEATS_SHOWN = 2 };

void repeats_load(struct app *app);
/* Fills `out` with at most `max` "same as last time" buttons, and returns how many. */
int repeats_find(const struct canvas *canvas, struct button *out, int max);
/* Carries out ACT_CARD_REPEAT, which opens the form at its first unanswered question, or at the
 * review. */
void repeats_begin(struct app *app, size_t index, struct effects *effects);

#endif
