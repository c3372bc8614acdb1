/* Attendance that staff tick on a session's own list, also on a later day.
 *
 * A check-in or a walk-in with the field ATTENDANCE_FIELD is about exactly that date. Once the
 * session has ended, it records who was there and so needs no free place. */
#ifndef FEATURES_BOOKING_ATTENDANCE_H
#define FEATURES_BOOKING_ATTENDANCE_H

#include "core/content/catalogue/catalogue.h"
#include "core/domain/booking.h"

#define ATTENDANCE_FIELD "attended"

enum { ATTENDANCE_DAYS = 31 };

struct application;

bool attendance_is_in_op(const struct application *a);
/* Returns whether staff can tick off who came on the session's attendance list. They can from when
 * check-in opens, for ATTENDANCE_DAYS. */
bool attendance_is_open(const struct session_plan *plan, instant now);
/* Returns whether a booking in this state can be ticked as attended after its session's end. */
bool attendance_may_have_come(enum booking_state state);
/* Returns whether a walk-in needs no place and is only counted, because the event has ended or has
 * no places to book. */
bool attendance_needs_no_place(const struct session_plan *plan, instant now);

#endif
