#include "core/content/catalogue/station_periods.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/opening_words.h"

static bool overlaps(const struct station_period *period, enum content_kind kind, instant from,
                     instant until)
{
    return period->kind == kind && period->from < until && from < period->until;
}

static const struct station_period *find_period(const struct station *station,
                                                enum content_kind kind, instant at)
{
    const struct station_period *period = station->periods;
    while (period != nullptr && !overlaps(period, kind, at, at + 1)) {
        period = period->next;
    }
    return period;
}

/* ---- hours ---- */

struct station_hours station_find_hours(const struct station *station, instant at)
{
    const struct station_period *period = find_period(station, CONTENT_STATION, at);
    return period != nullptr ? period->hours : (struct station_hours){station->week, station->desk};
}

const char *station_say_kind(const struct station *station, enum opening_kind kind, instant at,
                             enum lang lang, struct arena *arena)
{
    struct station_hours hours = station_find_hours(station, at);
    if (hours.week != nullptr) {
        return opening_say_fully(arena, lang, hours.week, kind);
    }
    return kind == OPENING_OPEN ? text_in(station->hours, lang)
                                : text_fmt(arena, lang, MSG_HOURS_SAY_DESK,
                                           text_span(arena, instant_of_day(1, hours.desk.opens_s),
                                                     instant_of_day(1, hours.desk.closes_s)));
}

const char *station_say_usual(const struct station *station, instant at, enum lang lang,
                              struct arena *arena)
{
    struct station_hours hours = station_find_hours(station, at);
    const char *text = hours.week != nullptr ? opening_say_week(arena, lang, hours.week)
                                             : text_in(station->hours, lang);
    /* A station without weekly hours describes them in free text. If that text lacks the desk's
     * closing time, the staffed hours are appended. */
    if (hours.week == nullptr &&
        strstr(text, text_clock(arena, instant_of_day(1, hours.desk.closes_s))) == nullptr) {
        text = text_fmt(arena, lang, MSG_HOURS_JOIN_KINDS, text,
                        station_say_kind(station, OPENING_STAFFED, at, lang, arena));
    }
    return text;
}

const char *station_say_closures(const struct station *station, instant at, int days,
                                 enum lang lang, struct arena *arena)
{
    constexpr int TITLES_MAX = 3;
    const struct notice **all =
        station_list_closures(station, at, at + (instant)days * DAY_S, arena);
    const char *text = nullptr;
    for (size_t i = 0; i <= TITLES_MAX && all[i] != nullptr; i++) {
        const char *title = closure_say_title(all[i], at, lang, arena);
        if (i == 0) {
            text = title;
        } else if (i < TITLES_MAX) {
            text = text_fmt(arena, lang, MSG_HOURS_JOIN_KINDS, text, title);
        } else {
            text = arena_printf(arena, "%s…", text);
        }
    }
    return text;
}

/* Returns the first instant after `at` at which a planned change gives the station usual hours that
 * read differently, or INT64_MAX. */
static instant find_other_hours(const struct station *station, instant at, struct arena *arena)
{
    instant first = INT64_MAX;
    for (const struct station_period *one = station->periods; one != nullptr; one = one->next) {
        if (one->kind == CONTENT_STATION && at < one->from && one->from < first &&
            !str_equal(station_say_usual(station, at, LANG_ZH, arena),
                       station_say_usual(station, one->from, LANG_ZH, arena))) {
            first = one->from;
        }
    }
    return first;
}

const char *station_say_planned(const struct station *station, instant at, enum lang lang,
                                struct arena *arena)
{
    instant from = find_other_hours(station, at, arena);
    if (from > at + (instant)CLOSURE_NOTICE_DAYS * DAY_S) {
        return nullptr;
    }
    instant until = find_other_hours(station, from, arena);
    const char *days = text_day(arena, lang, from);
    if (until != INT64_MAX && until > from + DAY_S) {
        days = text_fmt(arena, lang, MSG_CLOSURE_SPAN, days, text_day(arena, lang, until - 1));
    }
    return text_fmt(arena, lang,
                    until == INT64_MAX ? MSG_HOURS_PLANNED_FROM : MSG_HOURS_PLANNED_DAYS, days,
                    station_say_usual(station, from, lang, arena));
}

const char *station_say_hours(const struct station *station, instant at, int days, enum lang lang,
                              struct arena *arena)
{
    const char *text = station_say_usual(station, at, lang, arena),
               *closures = station_say_closures(station, at, days, lang, arena),
               *planned = station_say_planned(station, at, lang, arena);
    text =
        closures != nullptr ? text_fmt(arena, lang, MSG_CLOSURE_AND_USUAL, closures, text) : text;
    return planned != nullptr ? text_fmt(arena, lang, MSG_HOURS_JOIN_KINDS, text, planned) : text;
}

static bool has_staff_on(const struct opening_week *week, unsigned weekdays)
{
    bool has = week == nullptr;
    for (int row = MONDAY; !has && row <= SUNDAY; row++) {
        has = (weekdays == 0 || (weekdays >> row & 1U) != 0) &&
              week->days[row][OPENING_STAFFED].n > 0;
    }
    return has;
}

bool station_is_ever_staffed(const struct station *station, unsigned weekdays, instant at)
{
    return has_staff_on(station_find_hours(station, at).week, weekdays) ||
           has_staff_on(station_find_hours(station, INT64_MAX - 1).week, weekdays);
}

/* ---- the rota ---- */

struct station_rota station_find_rota(const struct catalogue *catalogue,
                                      const struct station *station, instant at)
{
    const struct station_period *period = find_period(station, CONTENT_DUTY, at);
    return period != nullptr ? period->rota
                             : (struct station_rota){catalogue->duties, catalogue->duties_len};
}

struct opening_span duty_find_bounds(const struct duty *duty, struct desk_hours desk)
{
    if (!duty->follows_hours) {
        return (struct opening_span){duty->starts_s, duty->ends_s};
    }
    return duty->is_overnight ? (struct opening_span){desk.closes_s, desk.opens_s + DAY_S}
                              : (struct opening_span){desk.opens_s, desk.closes_s};
}

static bool is_of(const struct duty *duty, const char *station)
{
    return duty->ends_s != 0 && str_equal(duty->station, station);
}

bool duty_is_over(const struct duty *duty, instant now)
{
    return duty->dates_len > 0 &&
           instant_of_day(duty->dates[duty->dates_len - 1], duty->ends_s) <= now;
}

bool station_rota_is_dated(struct station_rota rota, const char *station, day_number day)
{
    for (size_t i = 0; i < rota.n; i++) {
        const struct duty *duty = &rota.all[i];
        if (days_contain(duty->dates, duty->dates_len, day) && is_of(duty, station)) {
            return true;
        }
    }
    return false;
}

bool station_rota_lists(struct station_rota rota, const struct duty *duty, const char *station,
                        day_number day)
{
    return is_of(duty, station) && (days_contain(duty->dates, duty->dates_len, day) ||
                                    ((duty->weekday_mask >> weekday_of_day(day) & 1U) != 0 &&
                                     !station_rota_is_dated(rota, station, day)));
}

/* ---- closures ---- */

/* Formats the start or end of a closure: the day of `of_day` if `at` is midnight, and otherwise the
 * date and time of `at`. The Chinese has no space before the time, so that two dates with times fit
 * into a notice's title. */
static const char *say_edge(instant at, instant of_day, enum lang lang, struct arena *arena)
{
    return second_of_instant(at) == 0 ? text_day(arena, lang, of_day)
                                      : text_fmt(arena, lang, MSG_CLOSURE_MOMENT,
                                                 text_date(arena, lang, at), text_clock(arena, at));
}

const char *closure_say_time(const struct closure *closure, enum lang lang, struct arena *arena)
{
    instant from = closure->from, until = closure->until;
    const char *time = text_day(arena, lang, from);
    if (day_of_instant(from) != day_of_instant(until - 1)) {
        time = text_fmt(arena, lang, MSG_CLOSURE_SPAN, say_edge(from, from, lang, arena),
                        say_edge(until, until - 1, lang, arena));
    } else if (second_of_instant(from) != 0 && second_of_instant(until) != 0) {
        time = arena_printf(arena, "%s %s", time, text_span(arena, from, until));
    } else if (second_of_instant(from) != 0) {
        time = text_fmt(arena, lang, MSG_CLOSURE_FROM, time, text_clock(arena, from));
    } else if (second_of_instant(until) != 0) {
        time = text_fmt(arena, lang, MSG_CLOSURE_UNTIL, time, text_clock(arena, until));
    }
    return time;
}

const char *closure_say_title(const struct notice *notice, instant at, enum lang lang,
                              struct arena *arena)
{
    const char *title = text_in(notice->title, lang);
    return notice->closure->from <= at || strpbrk(title, "0123456789") != nullptr
               ? title
               : arena_printf(arena, "%s · %s", title,
                              closure_say_time(notice->closure, lang, arena));
}

bool closure_calls_off(const struct closure *closure, const char *programme)
{
    for (size_t i = 0; i < closure->except_len; i++) {
        if (str_equal(closure->except[i], programme)) {
            return !closure->is_shut;
        }
    }
    return closure->is_shut;
}

const struct notice *station_find_closure(const struct station *station, instant from,
                                          instant until)
{
    const struct notice *found = nullptr;
    instant first = until;
    for (const struct station_period *one = station->periods; one != nullptr; one = one->next) {
        instant start = one->from > from ? one->from : from;
        if (overlaps(one, CONTENT_NOTICE, from, until) &&
            (start < first || (start == first && one->notice->closure->is_shut))) {
            first = start;
            found = one->notice;
        }
    }
    return found;
}

bool closure_ids_have(struct closure_ids ids, const char *id)
{
    for (size_t i = 0; i < ids.n; i++) {
        if (str_equal(ids.all[i], id)) {
            return true;
        }
    }
    return false;
}

const struct notice *station_find_absence(const struct station *station, const struct duty *duty,
                                          instant from, instant until)
{
    for (const struct station_period *one = station->periods; one != nullptr; one = one->next) {
        if (duty->attends != DUTY_BY_PHONE && overlaps(one, CONTENT_NOTICE, from, until) &&
            !closure_ids_have(duty->during, one->notice->id)) {
            return one->notice;
        }
    }
    return nullptr;
}

const struct notice *station_find_call_off(const struct station *station,
                                           const struct session_plan *plan)
{
    for (const struct station_period *one = station->periods; one != nullptr; one = one->next) {
        if (overlaps(one, CONTENT_NOTICE, plan->starts_at, plan->ends_at) &&
            closure_calls_off(one->notice->closure, plan->series->id) &&
            (plan->change == nullptr || !closure_ids_have(plan->change->during, one->notice->id))) {
            return one->notice;
        }
    }
    return nullptr;
}

const struct notice **station_list_closures(const struct station *station, instant from,
                                            instant until, struct arena *arena)
{
    size_t n = 0, most = 1;
    for (const struct station_period *one = station->periods; one != nullptr; one = one->next) {
        most += overlaps(one, CONTENT_NOTICE, from, until);
    }
    const struct notice **all = (const struct notice **)arena_array(arena, most, sizeof(void *));
    for (const struct station_period *one = station->periods; one != nullptr; one = one->next) {
        if (overlaps(one, CONTENT_NOTICE, from, until)) {
            size_t i = n++;
            for (; i > 0 && all[i - 1]->closure->from > one->notice->closure->from; i--) {
                all[i] = all[i - 1];
            }
            all[i] = one->notice;
        }
    }
    all[n] = nullptr;
    return all;
}
