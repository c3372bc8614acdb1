/* The dates of one slip, as the desk needs them. */
#ifndef FEATURES_BOOKING_SLIP_DATES_H
#define FEATURES_BOOKING_SLIP_DATES_H

#include "core/domain/booking_status.h"
#include "core/store/store.h"

struct desk_date {
    const char *ticket, *session;
    enum booking_status status;
    instant starts_at, ends_at;
    instant turn_at;    /* 0: the holder has no time of their own */
    instant changed_at; /* of the last event; for a cancelled date, when it was cancelled */
    bool is_changed_by_staff;
};

/* Lists all dates on the slip of this ticket in order, and returns how many there are. */
size_t slip_dates_list(struct store *store, const char *ticket, instant now, struct arena *arena,
                       struct desk_date out[BOOKING_DATES_MAX]);
/* The date that staff mean by this number: today's, or else the next. The number of a further date
 * means that date until it has passed. Returns `ticket` if it is no booking. */
const char *slip_dates_find_meant(struct store *store, const char *ticket, instant now,
                                  struct arena *arena);
/* Each date has a ticket of its own, but the holder knows only the number on her slip. This
 * returns that number, which is the one to show. */
const char *slip_dates_find_number(struct store *store, const char *ticket, struct arena *arena);

#endif
