/* GET /figures, which returns the stations' key statistics. */
#include <jansson.h>

#include "features/stats/key_figures/cache.h"
#include "service/api/station.h"
#include "service/api/values.h"

static const char *const names[KEY_FIGURES] = {
    [KEY_FILED] = "filed",
    [KEY_SETTLED] = "settled",
    [KEY_DUE] = "due",
    [KEY_IN_TIME] = "in_time",
    [KEY_LATE] = "late",
    [KEY_DELAYED] = "delayed",
    [KEY_RATED] = "rated",
    [KEY_SATISFIED] = "satisfied",
    [KEY_EVENTS] = "events",
    [KEY_ATTENDANCE] = "attendance",
    [KEY_ON_TIME_RATE] = "on_time_permille",
    [KEY_SATISFACTION] = "satisfied_permille",
};

/* Returns a station's key statistics as a JSON object. A figure is left out if it is unknown, which
 * the staff web page shows as a dash. */
static json_t *make_figures(const struct key_station *station, const struct key_sums *sums)
{
    json_t *figures = json_object();
    for (enum key_figure key = 0; key < KEY_FIGURES; key++) {
        struct amount amount = key_amount(station, sums, key);
        if (amount.is_known) {
            json_object_set_new(figures, names[key], json_integer(amount.n));
        }
    }
    return figures;
}

void api_show_figures(struct api_call *call)
{
    char first[DATE_TEXT_SIZE], last[DATE_TEXT_SIZE];
    struct months months = months_around(day_of_instant(call->now), A_MONTH);
    const char *period = api_parameter(call, "period");
    const struct station *found = api_find_station(call, api_parameter(call, "station"));
    if (found == nullptr) {
        return;
    }
    if (period != nullptr && !months_parse(period, &months)) {
        api_fail(call, API_BAD_PARAMETER, "period must be like 2027-01, 2027-q1 or 2027.");
        return;
    }
    struct key_station station = key_station_begin(call->store, found->id, call->now, call->arena);
    const struct key_sums *sums = key_cache_read(call->figures, &station, months, call->arena);
    json_t *grids = json_array();
    for (size_t i = 0; i < station.grids.n; i++) {
        json_t *grid = api_name(station.grids.all[i]->id, station.grids.all[i]->name);
        json_object_set_new(grid, "figures", make_figures(&station, &sums[i + 1]));
        json_array_append_new(grids, grid);
    }
    date_write(months.first, first);
    date_write(months.last, last);
    api_answer(call, 200,
               json_pack("{ss ss ss so so so}", "station", found->id, "first_day", first,
                         "last_day", last, "figures", make_figures(&station, &sums[0]), "grids",
                         grids, "outside_grids",
                         make_figures(&station, &sums[station.grids.n + 1])));
}
