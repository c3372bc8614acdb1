/* The screen on which a visitor enlarges a notice's pictures. */
#ifndef KIOSK_SCREENS_HOME_NOTICE_PICTURE_H
#define KIOSK_SCREENS_HOME_NOTICE_PICTURE_H

#include "kiosk/layout/canvas.h"

/* Returns the notice that the location names, if visitors may read it today, or else NULL. */
const struct notice *notice_picture_find_notice(const struct app *app);
/* Loads the pictures of the location's notice into the model. Call it from a screen's `load`
 * function. */
void notice_picture_load(struct app *app);
/* Makes the button that opens the notice's pictures on the screen for enlarging them. */
struct button notice_picture_make_button(const struct canvas *canvas, const struct notice *notice);

#endif
