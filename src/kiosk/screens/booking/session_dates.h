/* Returns whether to offer a choice between the shown session and another date of its event. The
 * event's sessions are in model.agenda. */
#ifndef KIOSK_SCREENS_BOOKING_SESSION_DATES_H
#define KIOSK_SCREENS_BOOKING_SESSION_DATES_H

#include "kiosk/layout/chrome.h"

bool session_dates_has_choice(const struct app *app);
/* Asks which date the visitor wants. It offers the shown date, the nearest other one that can be
 * booked, and a link to the rest. */
void session_dates_put_choice(const struct canvas *canvas, struct column *column);
/* Adds a row that leads to all dates, for a page that does not use session_dates_put_choice. */
void session_dates_put_row(const struct canvas *canvas, struct column *column);
/* The same as a row of a list. Returns false if the page has no such way. */
bool session_dates_make_row(const struct canvas *canvas, struct row *out);
bool session_dates_act(struct app *app, const struct action *action);

#endif
