/* Tells whether the records that the statistics count have changed, for one station and month. Each
 * month has a stamp, a number that changes with them, which code that caches sums compares instead
 * of counting again. The records are requests, event records, check-ins, loans, hand-outs and
 * manual entries. Hub only. */
#ifndef CORE_STORE_RECORDS_COUNTED_CHANGES_H
#define CORE_STORE_RECORDS_COUNTED_CHANGES_H

#include "core/domain/calendar.h"
#include "core/store/store.h"

/* These change the stamp that invalidates cached sums: the first for the month of `day`, and the
 * second for all of the station's months. */
void counted_changes_mark_day(struct store *store, const char *station, day_number day);
void counted_changes_mark_station(struct store *store, const char *station);
/* Invalidates the cached statistics of every month in which the request counts or has counted, by
 * changing those months' stamps. It does nothing for a ticket that is not a request. */
void counted_changes_mark_request(struct store *store, const char *ticket);
/* Like counted_changes_mark_request, after a new event in the ticket's history. It also fills the
 * table reopened_completion. */
void counted_changes_note_event(struct store *store, const char *ticket, const char *kind);

/* Returns the station's change stamp for the month of `day`: a number that changes whenever a
 * record that the statistics count in that month does. */
int64_t counted_changes_read_stamp(struct store *store, const char *station, day_number day);

#endif
