/* The buttons with which a visit begins on the idle screen. Each function draws at the foot of
 * *box, and takes its height off. */
#ifndef KIOSK_SCREENS_HOME_ATTRACT_WAYS_H
#define KIOSK_SCREENS_HOME_ATTRACT_WAYS_H

#include "kiosk/layout/canvas.h"

/* What the bottom bar has beside Emergency, which is always at its right end. */
enum attract_bar {
    ATTRACT_BAR_VIEWS,      /* large type and the other language */
    ATTRACT_BAR_WITH_START, /* large type, the other language and the main button */
    /* nothing; the buttons for large type and language are in a row above the bar */
    ATTRACT_BAR_NARROW,
};
void attract_put_bar(const struct canvas *canvas, struct box *box, enum attract_bar kind);

/* Draws the idle screen's main button with a gap above it. At a rest stop this is the riders'
 * check-in button, and a button for the home screen is beside it. */
void attract_put_start(const struct canvas *canvas, struct box *box);

#endif
