/* The button between the two pages of a home screen in large type. */
#ifndef KIOSK_SCREENS_HOME_MORE_H
#define KIOSK_SCREENS_HOME_MORE_H

#include "kiosk/layout/canvas.h"

/* It names as many of the second page's tiles as it has room for. Without any it leads back. */
void more_view_button(const struct canvas *canvas, struct box box,
                      const struct menu_item *const *later, size_t later_n);

#endif
