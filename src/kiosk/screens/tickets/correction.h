/* The screen on which the holder of a slip chooses which detail of the request or booking to
 * correct, and checks the new value before sending it. */
#ifndef KIOSK_SCREENS_TICKETS_CORRECTION_H
#define KIOSK_SCREENS_TICKETS_CORRECTION_H

#include "kiosk/layout/chrome.h"

/* Whether the looked-up ticket has any detail that the visitor may correct. */
bool correction_is_offered(const struct app *app);
/* Whether it is a booking of which only the phone number can be changed here. */
bool correction_offers_only_phone(const struct app *app);
/* Opens the list, or the box for a remark if there is nothing else. */
void correction_open(struct app *app);
/* Opens the field for a remark, even if there are other things to correct. */
void correction_open_remark(struct app *app);
/* Returns the banner that tells the result of the visitor's last correction. */
struct banner correction_describe_outcome(const struct canvas *canvas);

#endif
