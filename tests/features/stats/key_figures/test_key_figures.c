/* Simulates weeks at a station, with late entries, corrections, imports and public boards. The
 * cached key figures must always equal the matching figures of the content, counted from
 * scratch. */
#include "base/scope.h"
#include "features/stats/key_figures/summary.h"
#include "support/check.h"
#include "system/recount/life.h"

static const char *const ids[KEY_FIGURES] = {[KEY_FILED] = "filed",
                                             [KEY_SETTLED] = "settled",
                                             [KEY_DUE] = "in-time_due",
                                             [KEY_LATE] = "in-time_late",
                                             [KEY_DELAYED] = "in-time_delayed",
                                             [KEY_EVENTS] = "events",
                                             [KEY_ATTENDANCE] = "attendance",
                                             [KEY_CHECK_INS] = "check-ins",
                                             [KEY_LOANS] = "loans",
                                             [KEY_HAND_OUTS] = "hand-outs",
                                             [KEY_ON_TIME_RATE] = "in-time",
                                             [KEY_SATISFACTION] = "satisfied"};

/* Checks the cached sums of the key figures against a fresh count. `seen` adds up the amounts, to
 * show that the simulated history has had some of each figure. */
static void compare(const struct key_station *station, struct months months,
                    const struct key_sums *sums, int64_t *seen, struct arena *arena)
{
    for (enum key_figure key = 0; key < KEY_FIGURES; key++) {
        if (ids[key] == nullptr) {
            continue;
        }
        CHECK_STR(station->figures[key]->id, ids[key]);
        for (size_t i = 0; i < key_station_count_regions(station); i++) {
            struct amount kept = key_amount(station, &sums[i], key);
            struct amount counted = count_amount(station->count, station->figures[key], months,
                                                 key_station_region(station, i));
            if (kept.n != counted.n || kept.is_known != counted.is_known ||
                kept.is_supplemented != counted.is_supplemented ||
                (key >= KEY_SUMS && kept.attention != counted.attention)) {
                check_fail("%s of %s in region %zu, at %lld: kept %lld, counted %lld", ids[key],
                           months_word(months, arena), i, (long long)station->now,
                           (long long)kept.n, (long long)counted.n);
            }
            seen[key] += kept.n;
        }
    }
}

/* Checks that every figure that the content defines, also a filtered one, is the same when it is
 * counted from the cached totals. */
static void compare_totals(struct key_cache *cache, const struct key_station *station,
                           struct months months, struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue(station->store);
    struct count *count = count_begin(station->store, nullptr, station->id, station->now, arena);
    key_cache_prepare_count(cache, station, months, count, arena);
    for (size_t k = 0; k < catalogue_len(catalogue, CONTENT_FIGURE); k++) {
        const struct figure *figure = &catalogue_figures(catalogue)[k];
        if (!catalogue_is_for(figure->station, station->id) || measure_is_stock(figure->measure)) {
            continue;
        }
        for (size_t i = 0; i < key_station_count_regions(station); i++) {
            struct region region = key_station_region(station, i);
            struct amount kept = count_amount(count, figure, months, region);
            struct amount counted = count_amount(station->count, figure, months, region);
            if (kept.n != counted.n || kept.is_known != counted.is_known ||
                kept.is_supplemented != counted.is_supplemented || kept.noted != counted.noted) {
                check_fail("%s of %s in region %zu: %lld from totals, counted %lld", figure->id,
                           months_word(months, arena), i, (long long)kept.n, (long long)counted.n);
            }
        }
    }
}

static void compare_all(struct life *life, struct key_cache *cache, int64_t *seen)
{
    static const char *const periods[] = {"2026-09", "2026-10", "2026-11", "2026-12",
                                          "2026-q4", "2026",    "2025"};
    SCOPED_ARENA arena = {};
    struct key_station station =
        key_station_begin(life_hub(life)->store, LIFE_STATION, life_now(life), &arena);
    for (size_t i = 0; i < sizeof periods / sizeof periods[0]; i++) {
        struct months months;
        CHECK(months_parse(periods[i], &months));
        compare(&station, months, key_cache_read(cache, &station, months, &arena), seen, &arena);
        compare_totals(cache, &station, months, &arena);
    }
}

int main(void)
{
    constexpr int STEP_S = 7 * HOUR_S;
    constexpr int STEPS = 240;
    char folder[FOLDER_SIZE];
    int64_t seen[KEY_FIGURES] = {};
    struct key_cache *cache = key_cache_create();
    folder_make(folder);
    struct life *life = life_begin(&(struct life_plan){.folder = folder,
                                                       .content = "kiosk-config",
                                                       .seed = 1,
                                                       .first = {2026, 10, 10},
                                                       .own = {.residents = 20, .pace = 16},
                                                       .other = {.residents = 5, .pace = 2}});
    for (int step = 0; step < STEPS && check_failures == 0; step++) {
        life_live(life, life_now(life) + STEP_S);
        if (step % 20 == 0) {
            key_cache_refresh(cache, life_hub(life)->store, life_now(life));
        }
        compare_all(life, cache, seen);
    }
    for (enum key_figure key = 0; key < KEY_FIGURES; key++) {
        CHECK(ids[key] == nullptr || seen[key] > 0);
    }
    key_cache_destroy(cache);
    life_end(life);
    fixture_remove(folder);
    return check_done();
}
