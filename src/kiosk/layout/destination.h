/* Finds the kiosk screen that a link or button in a description leads to. */
#ifndef KIOSK_LAYOUT_DESTINATION_H
#define KIOSK_LAYOUT_DESTINATION_H

#include "kiosk/layout/canvas.h"
#include "service/describe/description.h"

/* Returns the action that opens the destination. Its kind is ACT_NONE if the kiosk cannot go
 * there. */
struct action destination_find_action(const struct destination *to);

#endif
