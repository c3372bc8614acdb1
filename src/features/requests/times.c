#include "features/requests/times.h"

#include <assert.h>

#include "core/content/catalogue/working_time.h"

static const struct {
    int from_h, until_h;
} hours[COMING_TIMES] = {
    {9, 12}, {14, 17}, /* halves */
    {8, 9},  {9, 10},  {10, 11}, {11, 12}, {14, 15}, {15, 16}, {16, 17}, {17, 18},
};

struct coming times_coming(day_number day, int n)
{
    assert(n >= 0 && n < COMING_TIMES);
    return (struct coming){instant_of_day(day, hours[n].from_h * HOUR_S),
                           instant_of_day(day, hours[n].until_h * HOUR_S)};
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
