/* Finding a ticket by its short number. */
#include <string.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "kiosk/app/screen.h"

/* So long after it is over a ticket is still found by its short number. The fewer are, the less a
 * guess is worth: of 1,000 one is hit once in 100,000 tries, and 30 an hour are allowed. */
enum { SHORT_HOLDS_S = 30 * DAY_S };

static bool is_of_use(struct app *app, const char *number)
{
    struct lookup_ticket ticket;
    if (!lookup_own(app, number, &ticket)) {
        return false;
    }
    instant over_at = ticket.kind == TICKET_BOOKING ? ticket.ends_at : ticket.closed_at;
    struct slip_date dates[BOOKING_DATES_MAX];
    size_t n = query_dates(app->setup.store, number, dates);
    if (n > 0 && dates[n - 1].ends_at > over_at) {
        over_at = dates[n - 1].ends_at;
    }
    return over_at == 0 || over_at + SHORT_HOLDS_S > app->setup.now;
}

bool lookup_find_short(struct app *app, uint32_t short_number, char out[TICKET_SIZE])
{
    char number[TICKET_SIZE];
    int found = 0;
    if (!app->setup.store || lookup_wait_ms(app, TRIES_SHORT) > 0) {
        return false;
    }
    int64_t enrolment = NUMBER_OF_HUB;
    do {
        for (uint32_t i = 0; number_of_short((uint32_t)enrolment, short_number, i, number); i++) {
            if (is_of_use(app, number)) {
                memcpy(out, number, sizeof number);
                found++;
            }
        }
        enrolment = query_kiosk_after(app->setup.store, app->setup.station, enrolment);
    } while (enrolment != 0 && enrolment < NUMBER_ENROLMENTS);
    if (found != 1) {
        lookup_count_try(app, TRIES_SHORT);
    }
    return found == 1;
}
