/* The days of an absence, which may begin on a later day. */
#ifndef FEATURES_CARE_PAGE_TRIP_H
#define FEATURES_CARE_PAGE_TRIP_H

#include "features/care/page.h"

/* An entry's form offers today and the days before it. */
enum { CARE_DAYS_OFFERED = 4 };

/* Adds the fields to a form that has begun. `leaves_on` is 0 unless she leaves after today. The
 * first day is required only with `is_announced`. */
struct care_trip care_trip_ask(struct ledger_call *call, const struct care_standing *standing,
                               bool is_announced);
/* Adds the buttons that confirm an announced absence and call it off, as parts of this kind. */
void care_trip_offer(struct ledger_call *call, const struct care_case *one, enum care_way way,
                     enum outline_part_kind kind);

#endif
