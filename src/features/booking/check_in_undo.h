/* Checks and carries out the undoing of a booking's check-in
 * (features/corrections/correction.h). */
#ifndef FEATURES_BOOKING_CHECK_IN_UNDO_H
#define FEATURES_BOOKING_CHECK_IN_UNDO_H

#include "core/domain/verdict.h"

struct application;
struct store;

/* Returns, on the hub, why the check-in of the op's ticket cannot be undone, or REASON_NONE if it
 * can. */
enum reason check_in_undo_objection(struct application *a);
/* Undoes a check-in on the hub. The booking is then as if nobody had checked in, and is marked as
 * missed when its time has come. A walk-in, whose booking was made by checking in, is cancelled. */
void check_in_undo_apply(struct application *a, const char *ticket);
/* Returns, on a kiosk, whether staff have undone the ticket's check-in here and the hub's verdict
 * on that has not arrived yet. */
bool check_in_undo_is_pending(struct store *store, const char *ticket);

#endif
