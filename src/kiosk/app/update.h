/* The two halves of app_update, for a caller that shows a frame between them. */
#ifndef KIOSK_APP_UPDATE_H
#define KIOSK_APP_UPDATE_H

#include "kiosk/app/app.h"

/* Clears the effects, and applies the event. Returns whether app_finish_update will run a search,
 * in which case it is worth showing the typed letter first. */
bool app_begin_update(struct app *app, const struct event *event, struct effects *effects);
void app_finish_update(struct app *app, const struct event *event, struct effects *effects);

#endif
