/* The other dates of the event whose session is shown. They are in model.agenda. */
#ifndef KIOSK_SCREENS_BOOKING_SESSION_DATES_H
#define KIOSK_SCREENS_BOOKING_SESSION_DATES_H

#include "kiosk/layout/chrome.h"

bool session_dates_has_choice(const struct app *app);
/* Asks which date the visitor wants. It offers the shown one, the nearest other one that can be
 * booked, and the way to the rest. */
void session_dates_put_choice(const struct canvas *canvas, struct column *column);
/* The way to all dates, for a page without that question. */
void session_dates_put_row(const struct canvas *canvas, struct column *column);
/* The same as a row of a list. Returns false if the page has no such way. */
bool session_dates_make_row(const struct canvas *canvas, struct row *out);
bool session_dates_act(struct app *app, const struct action *action);

#endif
