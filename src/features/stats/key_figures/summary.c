#include "features/stats/key_figures/summary.h"
#include "core/store/records/counted_changes.h"
#include "lib/db/rehearsal.h"

struct builder {
    struct key_cache *cache;
    const struct key_question *question;
    struct arena *arena;
    struct key_summary *summary;
};

/* Returns a row for each of the station's first `n` regions. */
static struct key_row *read_rows(const struct builder *builder, const struct key_station *station,
                                 size_t n)
{
    struct months months = builder->question->months;
    const struct key_sums *sums = key_cache_read(builder->cache, station, months, builder->arena);
    const struct key_sums *before =
        key_cache_read(builder->cache, station, months_before(months), builder->arena);
    struct key_row *rows = arena_array(builder->arena, n, sizeof *rows);
    for (size_t i = 0; i < n; i++) {
        struct region region = key_station_region(station, i);
        rows[i] = (struct key_row){.station = station,
                                   .region = region,
                                   .name = {"", ""},
                                   .sums = sums[i],
                                   .before = before[i]};
    }
    return rows;
}

static void add_trend(const struct builder *builder, const struct key_station *station,
                      size_t region)
{
    for (struct rehearsal r = db_rehearse(store_db(station->store), KEY_TREND_MONTHS);
         rehearsal_next(&r);) {
        (void)counted_changes_read_stamp(station->store, station->id,
                                         builder->summary->trend[r.i].month.first);
    }
    for (size_t i = 0; i < KEY_TREND_MONTHS; i++) {
        struct key_month *month = &builder->summary->trend[i];
        key_sums_add(&month->sums, &key_cache_read(builder->cache, station, month->month,
                                                   builder->arena)[region]);
    }
}

static const struct key_station *begin_station(const struct builder *builder, const char *id)
{
    struct key_station *station = arena_alloc(builder->arena, sizeof *station);
    *station =
        key_station_begin(builder->question->store, id, builder->question->now, builder->arena);
    return station;
}

bool key_row_has_records(const struct key_row *row)
{
    bool has_any = false;
    for (enum key_figure key = 0; key < KEY_SUMS; key++) {
        has_any = has_any || row->sums.of[key].n != 0;
    }
    return has_any;
}

static void summarise_station(const struct builder *builder)
{
    struct key_summary *summary = builder->summary;
    const struct key_station *station = begin_station(builder, builder->question->station);
    struct key_row *rows = read_rows(builder, station, key_station_count_regions(station));
    size_t grids = station->grids.n;
    size_t grid = count_grid_index(station->count, builder->question->grid);
    size_t chosen = grid < grids ? grid + 1 : 0;
    for (size_t i = 0; i < grids; i++) {
        rows[i + 1].name = station->grids.all[i]->name;
    }
    summary->chosen = rows[chosen];
    summary->total = rows[0];
    summary->rows = rows + 1;
    summary->rows_len = grids + (grids > 0 && key_row_has_records(&rows[grids + 1]));
    add_trend(builder, station, chosen);
}

static void summarise_street(const struct builder *builder)
{
    struct key_summary *summary = builder->summary;
    const struct catalogue *catalogue = store_catalogue(builder->question->store);
    summary->rows_len = catalogue->stations_len;
    summary->rows = arena_array(builder->arena, summary->rows_len + 1, sizeof *summary->rows);
    summary->total.name = (struct text){"", ""};
    for (size_t i = 0; i < summary->rows_len; i++) {
        const struct key_station *station = begin_station(builder, catalogue->stations[i].id);
        struct key_row *row = &summary->rows[i];
        *row = *read_rows(builder, station, 1);
        row->name = catalogue->stations[i].name;
        key_sums_add(&summary->total.sums, &row->sums);
        key_sums_add(&summary->total.before, &row->before);
        add_trend(builder, station, 0);
    }
    summary->chosen = summary->total;
}

const struct key_summary *key_summary_make(struct key_cache *cache,
                                           const struct key_question *question, struct arena *arena)
{
    int64_t failures = store_failures(question->store);
    struct builder builder = {cache, question, arena, arena_alloc(arena, sizeof *builder.summary)};
    day_number today = day_of_instant(question->now);
    struct months last =
        months_around(question->months.last < today ? question->months.last : today, A_MONTH);
    for (int i = 0; i < KEY_TREND_MONTHS; i++) {
        builder.summary->trend[i].month = months_move(last, i + 1 - KEY_TREND_MONTHS);
    }
    (question->station[0] != '\0' ? summarise_station : summarise_street)(&builder);
    return store_failures(question->store) == failures ? builder.summary : NULL;
}
