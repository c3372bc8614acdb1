/* The limits on answers in a request's form, which are the same at a kiosk and on the telephone. */
#ifndef SERVICE_INTENT_FIELD_LIMITS_H
#define SERVICE_INTENT_FIELD_LIMITS_H

#include "core/content/catalogue/field_range.h"

enum { FIELD_DAYS_MAX = 201, FIELD_HALFDAYS_MAX = 64 };

/* Returns the halves of a day in which the service comes: 1 for the morning, plus 2 for the
 * afternoon. At a station with weekly hours, `working` means the staffed times. A closed day has
 * none. */
unsigned field_find_halves(const struct field *field, const struct catalogue *catalogue,
                           const char *station, day_number day);
/* Returns the first day, counted from today, whose morning or afternoon the question can offer. It
 * comes after the day by which staff promise to contact the resident. */
int32_t field_first_day(const struct field *field, const struct catalogue *catalogue,
                        const char *station, day_number today);
/* Lists the days that a date question offers, and returns how many there are. */
size_t field_list_days(const struct field *field, const struct catalogue *catalogue,
                       const char *station, day_number today, day_number out[FIELD_DAYS_MAX]);
/* The half days that a question offers, as in draft_answer: bit 2 * day + afternoon, counted from
 * today. This morning can be asked for until 8:00, and this afternoon until noon. */
uint64_t field_offer_halfdays(const struct field *field, const struct catalogue *catalogue,
                              const char *station, instant now);

#endif
