/* The two halves of app_update, for a caller that shows a frame between them. */
#ifndef KIOSK_APP_UPDATE_H
#define KIOSK_APP_UPDATE_H

#include "kiosk/app/app.h"

/* Clears the effects, and applies the event. Returns whether the second half will search, so that
 * the letter which the event has typed is worth showing first. */
bool app_begin_update(struct app *app, const struct event *event, struct effects *effects);
void app_finish_update(struct app *app, const struct event *event, struct effects *effects);

#endif
