/* A smoke, fire or gas detector inside the station makes the kiosk tell people to leave. */
#ifndef KIOSK_APP_EVACUATION_H
#define KIOSK_APP_EVACUATION_H

#include "features/emergency/alarm_current.h"
#include "kiosk/app/app.h"

/* Sets model.evacuation. It is called whenever a kiosk in use loads a screen. */
void evacuation_load(struct app *app, struct current_alarms alarms);

#endif
