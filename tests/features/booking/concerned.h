/* Reads the rows of 要通知的人 (people to notify), as a member who may open every ticket sees
 * them. */
#ifndef FEATURES_BOOKING_CONCERNED_H
#define FEATURES_BOOKING_CONCERNED_H

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "features/booking/guest.h"

static inline size_t concerned_list(struct store *store, const char *station, instant now,
                                    struct concerned_row *out, size_t max)
{
    SCOPED_FREE struct concerned_row *rows = nullptr;
    size_t n = guest_changed(store, station, now, &rows);
    n = guest_keep_untold(store, nullptr, rows, n);
    n = n < max ? n : max;
    memcpy(out, rows, n * sizeof *rows);
    return n;
}

#endif
