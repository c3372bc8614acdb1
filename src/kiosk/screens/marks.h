/* What is drawn over a page to show where one is: what is being read, the ring, and how long a
 * switch has been held. */
#ifndef KIOSK_SCREENS_MARKS_H
#define KIOSK_SCREENS_MARKS_H

#include "kiosk/layout/canvas.h"

void marks_view(const struct canvas *canvas);

#endif
