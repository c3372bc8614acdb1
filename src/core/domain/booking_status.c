#include "core/domain/booking_status.h"

#include "base/str.h"

const char *booking_status_word(enum booking_status status)
{
    static const char *const later[] = {[BOOKING_STATUS_CALLED_OFF] = "called_off",
                                        [BOOKING_STATUS_LAPSED] = "lapsed",
                                        [BOOKING_STATUS_OFFERED] = "offered",
                                        [BOOKING_STATUS_OVER] = "over",
                                        [BOOKING_STATUS_UNKNOWN] = ""};
    return later[status] != nullptr ? later[status]
                                    : booking_state_word((enum booking_state)status);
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

bool booking_is_given_up(enum booking_status status)
{
    return status == BOOKING_STATUS_CANCELLED || status == BOOKING_STATUS_LAPSED;
}

bool booking_is_cancelled(enum booking_status status)
{
    return status == BOOKING_STATUS_CANCELLED || booking_is_taken_away(status);
}

enum verdict_code booking_slip_verdict(enum booking_status status)
{
    switch (status) {
    case BOOKING_STATUS_WAITING:
        return VERDICT_WAITING;
    case BOOKING_STATUS_PROVISIONAL:
        return VERDICT_PROVISIONAL;
    default:
        return VERDICT_ACCEPTED;
    }
}

enum booking_state booking_find_stored(enum booking_status status)
{
    if (booking_is_cancelled(status)) {
        return BOOKING_CANCELLED;
    }
    if (status == BOOKING_STATUS_OFFERED) {
        return BOOKING_BOOKED;
    }
    return status < BOOKING_STATUS_REFUSED ? (enum booking_state)status : BOOKING_REFUSED;
}

struct booking_move_facts booking_guest_facts(const char *state, bool has_room, instant starts_at,
                                              instant ends_at)
{
    enum booking_state stored = booking_find_stored(booking_status_of(state));
    bool is_let_in = has_room && (stored == BOOKING_MISSED || stored == BOOKING_WAITING);
    return (struct booking_move_facts){.is_known = true,
                                       .is_proven = true,
                                       .has_clock = true,
                                       .state = is_let_in ? BOOKING_BOOKED : stored,
                                       .starts_at = starts_at,
                                       .ends_at = ends_at};
}
