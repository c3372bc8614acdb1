/* Asks the hub for a confirmation code, and then asks one question with that code. The screens
 * `own_phone` and `own_code` have the question's word as their ref. The state is
 * `visit.lookup.own`. Main thread. */
#ifndef KIOSK_APP_OWN_LOOKUP_H
#define KIOSK_APP_OWN_LOOKUP_H

#include "kiosk/app/screen.h"

/* Whether the hub sends codes for this station. It needs own_lookup_load. */
bool own_lookup_is_set_up(const struct app *app);
/* The `load` of a screen that offers the look-up. */
void own_lookup_load(struct app *app);

/* Returns the question for which the shown screen takes a code. */
enum own_ask own_lookup_purpose(const struct app *app);
void own_lookup_ask(struct app *app, enum own_ask ask, struct effects *effects);
/* False: the event answers another question. */
bool own_lookup_answered(struct app *app, const struct event *event);

#endif
