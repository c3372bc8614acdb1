#include "core/content/catalogue/staffing.h"

enum {
    DUTIES_MAX = 32,
    SHIFTS_MAX = DUTIES_MAX + OPENING_SPANS_MAX
}; /* that begin on one day: the desk's and the rota's */

struct shift {
    instant from, until;
};

struct opening_day staffing_find_desk(const struct catalogue *catalogue,
                                      const struct station *station, day_number day)
{
    if (station->week != NULL) {
        return *opening_find_day(station->week, &catalogue->calendar, day, OPENING_STAFFED);
    }
    return (struct opening_day){{{station->desk.opens_s, station->desk.closes_s}},
                                calendar_is_working_day(&catalogue->calendar, day) ? 1 : 0};
}

static size_t list_shifts(const struct catalogue *catalogue, const struct station *station,
                          day_number day, struct shift out[SHIFTS_MAX])
{
    const struct calendar *calendar = &catalogue->calendar;
    const struct duty *duties[DUTIES_MAX];
    size_t len = catalogue_list_duties(catalogue, station->id, day, duties, DUTIES_MAX), n = 0;
    bool is_holiday = days_contain(calendar->holidays, calendar->holidays_len, day);
    instant midnight = instant_of_day(day, 0);
    struct opening_day desk = staffing_find_desk(catalogue, station, day);
    for (int32_t i = 0; i < desk.n; i++) {
        out[n++] =
            (struct shift){midnight + desk.spans[i].from_s, midnight + desk.spans[i].until_s};
    }
    for (size_t i = 0; i < len; i++) {
        if (!is_holiday || duties[i]->dates_len > 0) {
            out[n++] = (struct shift){midnight + duties[i]->starts_s, midnight + duties[i]->ends_s};
        }
    }
    return n;
}

/* The end of the longest shift that has this moment; 0: none has. */
static instant find_end(const struct catalogue *catalogue, const struct station *station,
                        instant at)
{
    struct shift shifts[SHIFTS_MAX];
    instant end = 0;
    for (day_number day = day_of_instant(at) - 1; day <= day_of_instant(at); day++) {
        size_t n = list_shifts(catalogue, station, day, shifts);
        for (size_t i = 0; i < n; i++) {
            if (shifts[i].from <= at && at < shifts[i].until && shifts[i].until > end) {
                end = shifts[i].until;
            }
        }
    }
    return end;
}

static instant find_next(const struct catalogue *catalogue, const struct station *station,
                         instant at)
{
    struct shift shifts[SHIFTS_MAX];
    instant next = 0;
    for (day_number day = day_of_instant(at); day < day_of_instant(at) + STAFFING_DAYS && next == 0;
         day++) {
        size_t n = list_shifts(catalogue, station, day, shifts);
        for (size_t i = 0; i < n; i++) {
            if (shifts[i].from > at && (next == 0 || shifts[i].from < next)) {
                next = shifts[i].from;
            }
        }
    }
    return next;
}

struct staffing staffing_find(const struct catalogue *catalogue, const struct station *station,
                              instant at)
{
    instant until = find_end(catalogue, station, at);
    if (until == 0) {
        return (struct staffing){.changes_at = find_next(catalogue, station, at)};
    }
    /* One takes over from the other. */
    while (until < at + (instant)STAFFING_DAYS * DAY_S) {
        instant later = find_end(catalogue, station, until);
        if (later == 0) {
            return (struct staffing){.is_there = true, .changes_at = until};
        }
        until = later;
    }
    return (struct staffing){.is_there = true};
}

bool staffing_is_there_between(const struct catalogue *catalogue, const struct station *station,
                               instant from, instant until)
{
    if (find_end(catalogue, station, from) != 0) {
        return true;
    }
    instant next = find_next(catalogue, station, from);
    return next != 0 && next < until;
}

const struct opening_week *staffing_find_week(const struct catalogue *catalogue,
                                              const char *station)
{
    const struct station *found =
        catalogue != NULL ? catalogue_find_station(catalogue, station) : NULL;
    return found != NULL ? found->week : NULL;
}

bool staffing_is_open(const struct catalogue *catalogue, const struct station *station, instant at)
{
    int32_t second = second_of_instant(at);
    return station->week != NULL &&
           opening_day_covers(opening_find_day(station->week, &catalogue->calendar,
                                               day_of_instant(at), OPENING_OPEN),
                              second, second + 1);
}

struct desk_phone staffing_find_phone(const struct catalogue *catalogue,
                                      const struct station *station, instant at)
{
    if (find_end(catalogue, station, at) == 0) {
        bool has_night = station->night_phone[0] != '\0';
        return (struct desk_phone){.number = has_night ? station->night_phone : station->phone,
                                   .is_night = has_night,
                                   .is_unanswered = !has_night && station->week != NULL};
    }
    const struct duty *duty = catalogue_find_duty(catalogue, station->id, at);
    return (struct desk_phone){.number = duty != NULL ? duty->phone : station->phone, .duty = duty};
}

instant staffing_find_unkept(const struct catalogue *catalogue, const struct station *station,
                             const struct term *term, instant from)
{
    enum { STEP_S = 15 * MINUTE_S, WEEK_S = 7 * DAY_S };
    if (station->week == NULL || station->night_phone[0] != '\0' ||
        term->unit == TERM_WORKING_DAYS || term->unit == TERM_DESK_HOURS) {
        return 0;
    }
    for (instant at = from - from % STEP_S + STEP_S; at <= from + WEEK_S; at += STEP_S) {
        if (staffing_is_open(catalogue, station, at) &&
            !staffing_is_there_between(catalogue, station, at,
                                       catalogue_due(catalogue, station, term, at))) {
            return at;
        }
    }
    return 0;
}

/* The station's own goes before that of all. */
const struct request_kind *staffing_find_message(const struct catalogue *catalogue,
                                                 const char *station)
{
    const struct request_kind *found = NULL;
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if (kind->is_for_messages && kind->visitors != 0 && request_is_offered(kind, station) &&
            (found == NULL || kind->station[0] != '\0')) {
            found = kind;
        }
    }
    return found;
}
