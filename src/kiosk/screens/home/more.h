/* The button between the two pages of a home screen in large type. */
#ifndef KIOSK_SCREENS_HOME_MORE_H
#define KIOSK_SCREENS_HOME_MORE_H

#include "kiosk/layout/canvas.h"

/* Draws the button, which names as many of the second page's tiles as it has room for. If `later`
 * is empty, it leads back to the first page. */
void more_view_button(const struct canvas *canvas, struct box box,
                      const struct menu_item *const *later, size_t later_n);

#endif
