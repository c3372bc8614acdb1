#include "core/domain/booking_status.h"

#include "base/str.h"

const char *booking_status_word(enum booking_status status)
{
    static const char *const later[] = {[BOOKING_STATUS_CALLED_OFF] = "called_off",
                                        [BOOKING_STATUS_LAPSED] = "lapsed",
                                        [BOOKING_STATUS_OFFERED] = "offered",
                                        [BOOKING_STATUS_OVER] = "over",
                                        [BOOKING_STATUS_UNKNOWN] = ""};
    return later[status] != NULL ? later[status] : booking_state_word((enum booking_state)status);
}

enum booking_status booking_status_of(const char *word)
{
    enum booking_status status = BOOKING_STATUS_BOOKED;
    while (status < BOOKING_STATUS_UNKNOWN && !str_equal(booking_status_word(status), word)) {
        status++;
    }
    return status;
}

enum booking_status booking_status_at(const char *word, bool is_offered, instant ends_at,
                                      instant now)
{
    enum booking_status status = booking_status_of(word);
    if (booking_is_open(status) && ends_at <= now) {
        return BOOKING_STATUS_OVER;
    }
    return status == BOOKING_STATUS_BOOKED && is_offered ? BOOKING_STATUS_OFFERED : status;
}

bool booking_is_open(enum booking_status status)
{
    return status == BOOKING_STATUS_BOOKED || status == BOOKING_STATUS_OFFERED ||
           status == BOOKING_STATUS_WAITING || status == BOOKING_STATUS_PROVISIONAL;
}

bool booking_is_current(enum booking_status status)
{
    return booking_is_open(status) || status == BOOKING_STATUS_CHECKED_IN;
}

bool booking_has_place(enum booking_status status)
{
    return status == BOOKING_STATUS_BOOKED || status == BOOKING_STATUS_OFFERED ||
           status == BOOKING_STATUS_CHECKED_IN;
}

bool booking_is_taken_away(enum booking_status status)
{
    return status == BOOKING_STATUS_CALLED_OFF || status == BOOKING_STATUS_LAPSED;
}

bool booking_is_cancelled(enum booking_status status)
{
    return status == BOOKING_STATUS_CANCELLED || booking_is_taken_away(status);
}

enum verdict_code booking_slip_verdict(enum booking_status status)
{
    return status == BOOKING_STATUS_WAITING       ? VERDICT_WAITING
           : status == BOOKING_STATUS_PROVISIONAL ? VERDICT_PROVISIONAL
                                                  : VERDICT_ACCEPTED;
}
