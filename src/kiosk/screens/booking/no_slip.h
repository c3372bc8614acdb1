/* A visitor who has neither slip nor card calls staff, who check her in or look her tickets up. She
 * types her phone number for them. The kiosk itself shows nothing for a number. */
#ifndef KIOSK_SCREENS_BOOKING_NO_SLIP_H
#define KIOSK_SCREENS_BOOKING_NO_SLIP_H

#include "kiosk/layout/chrome.h"

/* Whether visitors can check in now for this session of an event. */
bool no_slip_is_in_time(const struct app *app, const char *session);
/* False if the kiosk has no station, or staff are signed in at it. */
bool no_slip_can_call(const struct app *app);
/* Makes the button that calls staff. False: no staff can be called, or they are here already, and
 * `out` is unchanged. */
bool no_slip_make_button(const struct canvas *canvas, struct button *out);
/* Takes that button's action, and ACT_CALL with the ref CALL_TO_LOOK_UP. */
bool no_slip_act(struct app *app, const struct action *action, struct effects *effects);

#endif
