/* Lets a visitor prove that a phone number is theirs: asks the hub to send a confirmation code by
 * SMS, and then sends one query about the visitor's own records with that code. The screens
 * `own_phone` and `own_code` have the query's name as their ref. The state is `visit.lookup.own`.
 * Main thread only. */
#ifndef KIOSK_APP_OWN_LOOKUP_H
#define KIOSK_APP_OWN_LOOKUP_H

#include "kiosk/app/screen.h"

/* Whether the hub sends confirmation codes for this station. Call own_lookup_load first. */
bool own_lookup_is_set_up(const struct app *app);
/* The `load` callback for a screen that offers a look-up by phone number and SMS confirmation
 * code. */
void own_lookup_load(struct app *app);

/* Returns the query, for the visitor's bookings or card, for which the current screen asks for an
 * SMS confirmation code. */
enum own_ask own_lookup_purpose(const struct app *app);
void own_lookup_ask(struct app *app, enum own_ask ask, struct effects *effects);
/* Handles the hub's response to the request for an SMS code, or to the query sent with that code.
 * Returns false if the event is the response to a different query. */
bool own_lookup_answered(struct app *app, const struct event *event);

#endif
