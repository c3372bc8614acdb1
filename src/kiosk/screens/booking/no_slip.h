/* Helps a visitor who has neither a slip nor a station card. For an ordinary event, typing the
 * booking's phone number checks the visitor in (own_arrival.h). Otherwise the phone number is
 * passed to staff, who do the check-in or look up the tickets. */
#ifndef KIOSK_SCREENS_BOOKING_NO_SLIP_H
#define KIOSK_SCREENS_BOOKING_NO_SLIP_H

#include "kiosk/layout/chrome.h"

/* Whether visitors can check in now for this session of an event. */
bool no_slip_is_in_time(const struct app *app, const char *session);
/* Returns whether staff can be called. They cannot if the kiosk has no station, or if staff are
 * signed in at it. */
bool no_slip_can_call(const struct app *app);
/* Makes the button that calls staff. Returns false and leaves `out` unchanged if staff cannot be
 * called or are here already. */
bool no_slip_make_button(const struct canvas *canvas, struct button *out);
/* Makes the button for a visitor who has entered a phone number that already has a booking in this
 * session. The button checks in with that phone number if possible, and is otherwise the button
 * that calls staff (no_slip_make_button). */
bool no_slip_make_check_in(const struct canvas *canvas, const char *session, struct button *out);
/* Returns the text beside the button from no_slip_make_check_in, which explains how to check in. */
const char *no_slip_say_how(const struct canvas *canvas, const char *session);
/* Handles the actions of the buttons declared here. It also handles ACT_CALL with the ref
 * CALL_TO_LOOK_UP, and ACT_ARRIVED with a session as its ref, which asks for the visitor's phone
 * number. */
bool no_slip_act(struct app *app, const struct action *action, struct effects *effects);
/* Returns whether the visitor reached this screen through a check-in page. Scanning a slip or
 * typing its short code then checks the visitor in at once, even where it would otherwise only show
 * the ticket. */
bool no_slip_came_to_check_in(const struct app *app);

#endif
