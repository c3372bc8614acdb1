/* The words for a booking's status, and for a change of its time. */
#ifndef CORE_I18N_BOOKING_WORDS_H
#define CORE_I18N_BOOKING_WORDS_H

#include "core/domain/booking_status.h"
#include "core/i18n/text.h"

/* These return the text for a booking's status, the first for its holder and the second for staff.
 * Both return NULL for an unknown status. */
const char *booking_say(enum lang lang, enum booking_status status);
const char *booking_say_to_staff(enum lang lang, enum booking_status status);
/* Returns a text on a change of a booking's time, for staff to pass on to the holder. `was_at` is
 * the previous start, or 0 if the holder has just got a place from the waiting list. */
const char *booking_say_change(struct arena *arena, enum lang lang, instant was_at,
                               instant starts_at, bool is_called_off, instant now);

#endif
