/* The screen on which the holder of a slip chooses what to correct, and checks the new answer. */
#ifndef KIOSK_SCREENS_TICKETS_CORRECTION_H
#define KIOSK_SCREENS_TICKETS_CORRECTION_H

#include "kiosk/layout/chrome.h"

/* Whether the ticket that is looked at has anything to correct. */
bool correction_is_offered(const struct app *app);
/* Whether it is a booking of which only the phone number can be changed here. */
bool correction_offers_only_phone(const struct app *app);
/* Opens the list, or the box for a remark if there is nothing else. */
void correction_open(struct app *app);
/* Opens the box for a remark in any case. */
void correction_open_remark(struct app *app);
/* Says what became of the correction that was sent last. */
struct banner correction_describe_outcome(const struct canvas *canvas);

#endif
