/* Sends a check-in by phone number (features/booking/arrival.h), and shows its outcome. The number
 * is in visit.lookup.phone, and the screen is `ticket_phone` with the session as its ref. */
#ifndef KIOSK_SCREENS_BOOKING_OWN_ARRIVAL_H
#define KIOSK_SCREENS_BOOKING_OWN_ARRIVAL_H

#include "kiosk/layout/chrome.h"

/* Returns whether a phone number can check in for this session here and now. */
bool own_arrival_is_offered(const struct app *app, const char *session);
/* Sends the check-in. `people` is the visitor's answer to the question how many have come, or 0 if
 * that was not asked. */
void own_arrival_send(struct app *app, int32_t people, struct effects *effects);
/* Returns whether the screen shows the outcome instead of the keypad. */
bool own_arrival_is_sent(const struct app *app);
/* Draws the outcome of the check-in by phone number. `call` is the button that calls staff, or
 * NULL. */
void own_arrival_view(struct canvas *canvas, const struct button *call);
bool own_arrival_act(struct app *app, const struct action *action, struct effects *effects);
/* Wipes the phone number once it is no longer needed. */
void own_arrival_follow(struct app *app, struct effects *effects);

#endif
