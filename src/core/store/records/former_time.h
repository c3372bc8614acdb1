/* The time that a booking had before it was moved. */
#ifndef CORE_STORE_RECORDS_FORMER_TIME_H
#define CORE_STORE_RECORDS_FORMER_TIME_H

#include "core/store/records/query.h"

/* Sets `view->was_at` to the time that a moved booking had at first. `first_turn_at` is the start
 * of the holder's first time slot, or 0. Most ticket events note only the session's start, which a
 * holder with a time slot was never told, so such a holder's history shows no former time except
 * that first one. */
void former_time_find(struct ticket_view *view, instant first_turn_at, struct arena *arena);

#endif
