#include "core/content/catalogue/own_time.h"

#include "core/content/catalogue/timetable.h"
#include "core/domain/turn.h"
#include "core/i18n/msg/bookings.h"

struct own_time own_time_find(const struct catalogue *catalogue, struct booked_time booked)
{
    struct turns turns = {.n = 0};
    const struct series *series =
        catalogue != nullptr ? timetable_series_of(catalogue, nullptr, booked.session) : nullptr;
    if (series != nullptr) {
        turns_begin(&turns, &series->bookable, (int32_t)(booked.ends_at - booked.starts_at));
    }
    if (booked.turn_at == 0) {
        return turns.n > 0 ? (struct own_time){}
                           : (struct own_time){booked.starts_at, booked.ends_at};
    }
    instant leaves_at = booked.ends_at;
    if (turns.at_once > 0) {
        int32_t more = booked.seats > 1 ? (booked.seats - 1) / turns.at_once : 0;
        leaves_at = booked.turn_at + (instant)(1 + more) * turns.turn_s;
    }
    return (struct own_time){booked.turn_at,
                             leaves_at < booked.ends_at ? leaves_at : booked.ends_at};
}

const char *own_time_say_hours(const struct catalogue *catalogue, struct booked_time booked,
                               enum lang lang, struct arena *arena)
{
    struct own_time own = own_time_find(catalogue, booked);
    if (own.comes_at == 0) {
        return text_get(lang, MSG_OWN_TIME_OPEN);
    }
    return booked.turn_at != 0 ? text_clock(arena, own.comes_at)
                               : text_span(arena, own.comes_at, own.leaves_at);
}

const char *own_time_say_moment(instant comes_at, instant starts_at, instant now, enum lang lang,
                                struct arena *arena)
{
    return comes_at != 0 ? text_moment(arena, lang, comes_at, now)
                         : text_fmt(arena, lang, MSG_OWN_TIME_OPEN_ON,
                                    text_day_near(arena, lang, starts_at, now));
}

const char *own_time_say_open(struct booked_time booked, enum lang lang, struct arena *arena)
{
    return text_fmt(arena, lang, MSG_OWN_TIME_OPEN_LINE,
                    text_span(arena, booked.starts_at, booked.ends_at));
}

const char *own_time_say_arrival(const struct series *series, instant comes_at, instant now,
                                 enum lang lang, struct arena *arena)
{
    int32_t minutes = series->bookable.capacity > 1 ? series->bookable.no_show_minutes : 0;
    instant limit_at = comes_at + (instant)minutes * MINUTE_S;
    if (!series->bookable.has_check_in) {
        return nullptr;
    }
    if (minutes > 0 && comes_at == 0) {
        return text_fmt(arena, lang, MSG_BOOKED_CHECK_IN_WITHIN, text_number(arena, minutes));
    }
    return minutes > 0 && limit_at > now
               ? text_fmt(arena, lang, MSG_BOOKED_CHECK_IN_BY, text_clock(arena, limit_at))
               : text_get(lang, MSG_BOOKED_CHECK_IN);
}
