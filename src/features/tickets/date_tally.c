#include "features/tickets/date_tally.h"

#include "base/str.h"
#include "core/domain/booking_status.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/results.h"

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

struct noted_day {
    struct date date;
    const char *hours, *state; /* `state` is "" if the date has a confirmed place. */
};

static bool shares_words(const struct noted_day *a, const struct noted_day *b)
{
    return a->date.month == b->date.month && str_equal(a->hours, b->hours) &&
           str_equal(a->state, b->state);
}

static const char *append(struct arena *arena, const char *words, const char *more)
{
    return more[0] != '\0' ? arena_printf(arena, "%s %s", words, more) : words;
}

enum tally_hours { HOURS_NEVER, HOURS_IF_THEY_DIFFER, HOURS_ALWAYS };

static const char *say_runs(const struct slip_date *dates, size_t n, enum tally_hours hours,
                            enum lang lang, struct arena *arena)
{
    struct noted_day *days = arena_array(arena, n, sizeof *days);
    const char **runs = arena_array(arena, n, sizeof *runs);
    size_t held = 0, runs_n = 0;
    bool has_hours = hours != HOURS_NEVER, do_hours_differ = false;
    for (const struct slip_date *date = dates; date < dates + n; date++) {
        enum booking_status status = booking_status_of(date->state);
        if (booking_is_cancelled(status)) {
            continue;
        }
        bool is_unsure = status == BOOKING_STATUS_WAITING || status == BOOKING_STATUS_PROVISIONAL;
        days[held] =
            (struct noted_day){date_of_day(day_of_instant(date->starts_at)),
                               has_hours ? text_span(arena, date->starts_at, date->ends_at) : "",
                               is_unsure ? booking_say(lang, status) : ""};
        do_hours_differ = do_hours_differ || !str_equal(days[held].hours, days[0].hours);
        held++;
    }
    for (size_t i = 0; i < held;) {
        const struct noted_day *first = &days[i];
        const char *numbers = text_number(arena, first->date.day);
        for (i++; i < held && shares_words(first, &days[i]); i++) {
            numbers =
                text_fmt(arena, lang, MSG_DATES_AND, numbers, text_number(arena, days[i].date.day));
        }
        const char *month = text_get(lang, (enum msg)(MSG_MONTH_JAN + first->date.month - 1));
        const char *run = text_fmt(arena, lang, MSG_DAY_SHORT, month, numbers);
        run = append(arena, run,
                     do_hours_differ || (hours == HOURS_ALWAYS && i == held) ? first->hours : "");
        runs[runs_n++] = append(arena, run, first->state);
    }
    return text_join(arena, lang, runs, runs_n);
}

const char *date_tally_say_days(const struct slip_date *dates, size_t n, bool has_hours,
                                enum lang lang, struct arena *arena)
{
    return say_runs(dates, n, has_hours ? HOURS_IF_THEY_DIFFER : HOURS_NEVER, lang, arena);
}

const char *date_tally_say_times(const struct slip_date *dates, size_t n, bool has_hours,
                                 enum lang lang, struct arena *arena)
{
    return say_runs(dates, n, has_hours ? HOURS_ALWAYS : HOURS_NEVER, lang, arena);
}
