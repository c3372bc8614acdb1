#include "features/tickets/date_tally.h"

#include "core/domain/booking_status.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/kiosk.h"

struct date_tally date_tally_count(const struct slip_date *dates, size_t n, instant now)
{
    struct date_tally tally = {};
    for (const struct slip_date *date = dates; date < dates + n; date++) {
        enum booking_status status = booking_status_of(date->state);
        tally.held += !booking_is_cancelled(status);
        tally.booked += booking_has_place(status);
        tally.waiting += status == BOOKING_STATUS_WAITING && date->ends_at > now;
    }
    return tally;
}

const char *date_tally_say_result(struct date_tally tally, bool has_refused, enum lang lang)
{
    bool is_partial = tally.booked > 0 && (tally.waiting > 0 || has_refused);
    return is_partial ? text_get(lang, MSG_RESULT_BOOKED_SOME) : nullptr;
}

const char *date_tally_say_count(struct date_tally tally, enum lang lang, struct arena *arena)
{
    const char *held = text_number(arena, tally.held);
    if (tally.waiting == 0) {
        return text_fmt(arena, lang, MSG_DATES_COUNT, held);
    }
    return text_fmt(arena, lang, MSG_DATES_COUNT_WAITING, held, text_number(arena, tally.waiting));
}
