/* The form fields for the days of a resident's absence, which may begin on a later day. */
#ifndef FEATURES_CARE_PAGE_TRIP_H
#define FEATURES_CARE_PAGE_TRIP_H

#include "features/care/page.h"

/* The form for a care entry offers this many days, counting back from today. */
enum { CARE_DAYS_OFFERED = 4 };

/* Adds the date fields for a resident's absence to a form that has begun, and returns the days
 * entered. `leaves_on` is 0 unless the resident leaves after today. The day of leaving is required
 * only with `is_announced`. */
struct care_trip care_trip_ask(struct ledger_call *call, const struct care_standing *standing,
                               bool is_announced);
/* Adds the buttons that confirm an announced absence and call it off, as parts of this kind. */
void care_trip_offer(struct ledger_call *call, const struct care_case *one, enum care_way way,
                     enum outline_part_kind kind);

#endif
