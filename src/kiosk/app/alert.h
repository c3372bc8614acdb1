/* The alarms and the emergency response that every screen knows of (struct alert). */
#ifndef KIOSK_APP_ALERT_H
#define KIOSK_APP_ALERT_H

#include "kiosk/app/app.h"

/* Fills model.alert and model.evacuation, which must be empty. It is called whenever a kiosk in use
 * loads a screen. */
void alert_load(struct app *app);
/* Whether an alarm that was raised at this kiosk is open, so that somebody may be waiting here. */
bool alert_is_waited_for(const struct app *app);

#endif
