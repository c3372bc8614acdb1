/* The events of this station that take check-ins now. */
#ifndef KIOSK_LAYOUT_RUNNING_H
#define KIOSK_LAYOUT_RUNNING_H

#include "kiosk/layout/canvas.h"

struct running_event {
    const char *session;
    const struct series *series;
};
/* Lists the events that take check-ins now in the canvas's arena, and returns how many there
 * are. */
size_t running_list_events(const struct canvas *canvas, struct running_event **out);

#endif
