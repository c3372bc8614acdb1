/* Lays out the rows of buttons on a booking's page. */
#ifndef KIOSK_SCREENS_BOOKING_REBOOK_H
#define KIOSK_SCREENS_BOOKING_REBOOK_H

#include "kiosk/layout/chrome.h"

/* Puts as many buttons side by side as have room for their words. */
void rebook_put_buttons(struct column *column, const struct button *ways, size_t n);

#endif
