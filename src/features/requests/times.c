#include "features/requests/times.h"

#include <assert.h>

#include "core/content/catalogue/working_time.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/text.h"
#include "core/parse/moment.h"

enum { EVENING_S = 18 * HOUR_S };

static const struct {
    int from_h, until_h;
} hours[COMING_TIMES] = {
    {9, 12}, {14, 17}, /* halves */
    {8, 9},  {9, 10},  {10, 11}, {11, 12}, {14, 15}, {15, 16}, {16, 17}, {17, 18}, {18, 20},
};

struct coming times_coming(day_number day, int n)
{
    assert(n >= 0 && n < COMING_TIMES);
    return (struct coming){instant_of_day(day, hours[n].from_h * HOUR_S),
                           instant_of_day(day, hours[n].until_h * HOUR_S)};
}

const char *times_say_day(const struct catalogue *catalogue, const char *station, day_number day,
                          instant now, enum lang lang, struct arena *arena)
{
    const char *name = text_day_near(arena, lang, instant_of_day(day, 0), now);
    unsigned halves = working_time_find_halves(
        catalogue, catalogue_find_station(catalogue, station), (struct service_days){0}, day);
    static const enum msg words[] = {[0] = MSG_CLOSURE_ALL_DAY,
                                     [HALF_MORNING] = MSG_CLOSURE_AFTERNOON,
                                     [HALF_AFTERNOON] = MSG_CLOSURE_MORNING};
    return halves == (HALF_MORNING | HALF_AFTERNOON) ? name
                                                     : text_fmt(arena, lang, words[halves], name);
}

const int times_delays[DELAYS] = {1, 3, 7};

instant times_delayed(const struct catalogue *catalogue, const char *station, instant due_at,
                      int days, instant now)
{
    instant from = due_at > now ? due_at : now;
    const struct station *found = catalogue_find_station(catalogue, station);
    instant until =
        instant_of_day(working_time_add_days(catalogue, found, day_of_instant(from), days),
                       second_of_instant(from));
    if (found != NULL && presence_find(catalogue, found, until).is_exact) {
        return catalogue_due(catalogue, found, &(struct term){.unit = TERM_WORKING_DAYS, .n = days},
                             from);
    }
    return until;
}

bool times_is_in_reach(instant until, instant now)
{
    return until > now && until <= now + TIMES_AHEAD_DAYS * (instant)DAY_S;
}

const char *times_read_due(const char *typed, instant now, enum lang lang, struct arena *arena,
                           instant *out)
{
    day_number today = day_of_instant(now), day = 0, last = today + TIMES_AHEAD_DAYS - 1;
    const char *problem = moment_read_day(typed, moment_look_ahead(today), lang, arena, &day);
    if (problem != NULL) {
        return problem;
    }
    if (day < today || day > last) {
        return text_fmt(arena, lang, MSG_FINDING_DAY_RANGE,
                        text_date(arena, lang, instant_of_day(last, 0)));
    }
    *out = instant_of_day(day, EVENING_S);
    *out = *out > now ? *out : instant_of_day(day, DAY_S - 1);
    return NULL;
}
