/* A result for who goes by keys or by ear, and so cannot use a slip: the short number, the page
 * once more, and the way to the ticket. */
#ifndef KIOSK_SCREENS_TICKETS_RESULT_KEYS_H
#define KIOSK_SCREENS_TICKETS_RESULT_KEYS_H

#include "kiosk/layout/chrome.h"

/* Whether the result has these. */
bool result_has_keys(const struct app *app);
/* Nothing for others. */
void result_put_keys(const struct canvas *canvas, struct column *column);
/* False: not its action. */
bool result_keys_act(struct app *app, const struct action *action, struct effects *effects);
/* The `arg` of an ACT_LOOK_UP that goes on from the ticket to its other times, or to its number. */
enum { RESULT_TO_CHANGE = 1, RESULT_TO_PHONE };
/* The way to correct the phone number of a booking that was just made. */
void result_put_phone(const struct canvas *canvas, struct column *column);

#endif
