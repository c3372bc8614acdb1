/* On the result of what was refused: why, and what can be done next. */
#ifndef KIOSK_SCREENS_TICKETS_REFUSAL_H
#define KIOSK_SCREENS_TICKETS_REFUSAL_H

#include "kiosk/layout/chrome.h"

void refusal_put(const struct canvas *canvas, struct column *column);
/* The way to other dates, or to check in. False: neither would help. */
bool refusal_button(const struct canvas *canvas, struct button *out);

#endif
