/* What all screens show and say while an alarm rings or an emergency response is on. */
#ifndef KIOSK_SCREENS_EMERGENCY_ALARM_H
#define KIOSK_SCREENS_EMERGENCY_ALARM_H

#include "kiosk/layout/chrome.h"

/* For the screen that waits for somebody: draws into box, as much as it holds, what rings and what
 * to do. */
bool alert_is_on(const struct app *app);
void alert_put(const struct canvas *canvas, struct box box);
/* Each event, once the rest has taken it: what rings is said aloud again and again. */
void alert_follow(struct app *app, const struct event *event, struct effects *effects);

#endif
