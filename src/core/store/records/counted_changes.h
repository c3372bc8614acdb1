/* Tells whether the records that the statistics count have changed, for one station and month. A
 * reader that keeps sums compares the stamp instead of counting again. The records are requests,
 * event records, check-ins, loans, hand-outs and manual entries. Hub only. */
#ifndef CORE_STORE_RECORDS_COUNTED_CHANGES_H
#define CORE_STORE_RECORDS_COUNTED_CHANGES_H

#include "core/domain/calendar.h"
#include "core/store/store.h"

/* These change the stamp of the month of that day, or of all the station's months. */
void counted_changes_mark_day(struct store *store, const char *station, day_number day);
void counted_changes_mark_station(struct store *store, const char *station);
/* Changes the stamp of every month in which the request counts or has counted. It does nothing for
 * another kind of ticket. */
void counted_changes_mark_request(struct store *store, const char *ticket);
/* The same after a new event in the ticket's history. It also fills table reopened_completion. */
void counted_changes_note_event(struct store *store, const char *ticket, const char *kind);

/* The stamp of the month of that day. */
int64_t counted_changes_read_stamp(struct store *store, const char *station, day_number day);

#endif
