/* The staff page that corrects the answers that a booking's holder gave to the event's questions.
 * Saving it also records that staff have seen the holder's own corrections that it showed
 * (booking_marks.h). */
#ifndef FEATURES_CONTACTS_BOOKING_ANSWERS_PAGE_H
#define FEATURES_CONTACTS_BOOKING_ANSWERS_PAGE_H

#include "core/pages/ledger.h"

/* Builds the page that corrects a booking's answers. Returns false if there is no such booking, or
 * the member may not correct it. */
bool contact_show_booking_answers(struct ledger_call *call, const char *ticket);

#endif
