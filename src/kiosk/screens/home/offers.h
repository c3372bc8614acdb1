/* What home offers to this visitor above its tiles: the form that they left, and to elders large
 * type. */
#ifndef KIOSK_SCREENS_HOME_OFFERS_H
#define KIOSK_SCREENS_HOME_OFFERS_H

#include "kiosk/layout/chrome.h"

/* With the gap below; 0: there is nothing. */
int offers_height_px(const struct canvas *canvas);
/* Takes that off the top of *box. */
void offers_view(const struct canvas *canvas, struct box *box);

#endif
