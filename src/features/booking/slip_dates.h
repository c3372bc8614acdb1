/* Lists the dates of a booking slip with several dates, for the staff's desk. */
#ifndef FEATURES_BOOKING_SLIP_DATES_H
#define FEATURES_BOOKING_SLIP_DATES_H

#include "core/domain/booking_status.h"
#include "core/store/store.h"

struct desk_date {
    const char *ticket, *session;
    enum booking_status status;
    instant starts_at, ends_at;
    instant turn_at; /* 0 if the holder has no personal time slot */
    /* the time of the ticket's last event; for a cancelled date, when it was cancelled */
    instant changed_at;
    bool is_changed_by_staff;
};

/* Lists all dates on the slip of this ticket in order, and returns how many there are. */
size_t slip_dates_list(struct store *store, const char *ticket, instant now, struct arena *arena,
                       struct desk_date out[BOOKING_DATES_MAX]);
/* Returns the ticket of the date that staff mean by the ticket number of a slip with several dates:
 * today's, or else the next. The ticket number of a later date means that date until it has passed.
 * Returns `ticket` if it is no booking. */
const char *slip_dates_find_meant(struct store *store, const char *ticket, instant now,
                                  struct arena *arena);
/* Returns the number that is printed on the slip of this ticket, which is the one to show. Each
 * date has a ticket of its own, but the holder knows only the slip's number. */
const char *slip_dates_find_number(struct store *store, const char *ticket, struct arena *arena);

#endif
