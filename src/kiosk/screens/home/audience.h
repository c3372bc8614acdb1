/* The row 我是 (I am) on the home screen, in which visitors choose the group that they belong
 * to. */
#ifndef KIOSK_SCREENS_HOME_AUDIENCE_H
#define KIOSK_SCREENS_HOME_AUDIENCE_H

#include "kiosk/layout/canvas.h"

/* Whether the station has a menu for another audience than the present one. */
bool audience_can_be_chosen(const struct app *app);
/* Whether box is high enough for the label to be above the buttons. */
bool audience_fits_stacked(const struct canvas *canvas, struct box box);
void audience_view(const struct canvas *canvas, struct box box);
/* Draws a row of buttons, each as wide as its words need. It may remove their icons. */
void audience_put_buttons(const struct ui *ui, struct box box, struct button *buttons, int n,
                          int gap);

#endif
