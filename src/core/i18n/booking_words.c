#include "core/i18n/booking_words.h"

#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/msg/timetable.h"

const char *booking_say(enum lang lang, enum booking_status status)
{
    return text_word(lang, "booking_state", booking_status_word(status));
}

const char *booking_say_to_staff(enum lang lang, enum booking_status status)
{
    return status == BOOKING_STATUS_OFFERED ? text_get(lang, MSG_SESSIONS_AWAITS_REPLY)
                                            : booking_say(lang, status);
}

const char *booking_say_change(struct arena *arena, enum lang lang, instant was_at,
                               instant starts_at, bool is_called_off, instant now)
{
    const char *was = text_moment(arena, lang, was_at, now);
    const char *is = text_moment(arena, lang, starts_at, now);
    if (is_called_off) {
        return text_fmt(arena, lang, MSG_STAFF_CALLED_OFF, was);
    }
    if (was_at == 0) {
        return text_fmt(arena, lang, MSG_STAFF_PROMOTED, is);
    }
    if (starts_at == 0) {
        return text_fmt(arena, lang, MSG_TICKET_WAS_AT, was);
    }
    if (was_at == starts_at) {
        return text_fmt(arena, lang, MSG_SESSIONS_HELD, is);
    }
    return text_fmt(arena, lang, MSG_STAFF_MOVED, was, is);
}
