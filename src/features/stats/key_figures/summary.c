#include "features/stats/key_figures/summary.h"

#include "base/str.h"
#include "core/store/records/counted_changes.h"
#include "lib/db/rehearsal.h"

static void add_trend(struct key_summary *summary, struct key_cache *cache,
                      const struct key_station *station, struct arena *arena)
{
    for (struct rehearsal r = db_rehearse(store_db(station->store), KEY_TREND_MONTHS);
         rehearsal_next(&r);) {
        (void)counted_changes_read_stamp(station->store, station->id,
                                         summary->trend[r.i].month.first);
    }
    for (size_t i = 0; i < KEY_TREND_MONTHS; i++) {
        struct key_month *month = &summary->trend[i];
        key_sums_add(&month->sums, key_cache_read(cache, station, month->month, arena));
    }
}

bool key_summary_has_records(const struct key_summary *summary)
{
    bool has_any = false;
    for (enum key_figure key = 0; key < KEY_SUMS; key++) {
        has_any = has_any || summary->sums.of[key].n != 0;
    }
    return has_any;
}

const struct key_summary *key_summary_make(struct key_cache *cache, const struct paper_order *order,
                                           struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue(order->store);
    struct key_summary *summary = arena_alloc(arena, sizeof *summary);
    summary->cache = cache;
    day_number today = day_of_instant(order->now);
    struct months last =
        months_around(order->months.last < today ? order->months.last : today, A_MONTH);
    for (int i = 0; i < KEY_TREND_MONTHS; i++) {
        summary->trend[i].month = months_move(last, i + 1 - KEY_TREND_MONTHS);
    }
    summary->rows = arena_array(arena, catalogue->stations_len + 1, sizeof *summary->rows);
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        const struct station *station = &catalogue->stations[i];
        if (order->station[0] != '\0' && !str_equal(order->station, station->id)) {
            continue;
        }
        struct key_row *row = &summary->rows[summary->rows_len++];
        row->station = station;
        row->key = key_station_begin(order->store, station->id, order->now, arena);
        row->sums = *key_cache_read(cache, &row->key, order->months, arena);
        key_sums_add(&summary->sums, &row->sums);
        key_sums_add(&summary->before,
                     key_cache_read(cache, &row->key, months_before(order->months), arena));
        add_trend(summary, cache, &row->key, arena);
    }
    return summary;
}
