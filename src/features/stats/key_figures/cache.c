#include "features/stats/key_figures/cache.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/measure_sql.h"
#include "core/store/records/counted_changes.h"
#include "features/stats/indicators/row_totals.h"

/* Two years and a month are kept fresh, because in January the page shows last year and compares it
 * with the year before. */
constexpr int REFRESHED_MONTHS = 2 * A_YEAR + 1;

/* The state of the content, the records and the clock when a month was counted. It tells whether
 * the cached sums are still valid. */
struct basis {
    uint64_t terms;
    int64_t stamp;
    instant at;
};

struct kept_month {
    day_number first;
    struct basis basis;
    struct key_sums *sums;
    size_t regions;
    struct buf totals; /* the month's row totals; see features/stats/indicators/row_totals.h */
    struct kept_month *next;
};

struct kept_station {
    char *id;
    struct kept_month *months;
    struct kept_station *next;
};

struct key_cache {
    pthread_mutex_t mutex; /* protects the stations, and is never held while counting */
    struct kept_station *stations;
    int64_t refreshed_op;
    day_number refreshed_day;
};

struct key_cache *key_cache_create(void)
{
    struct key_cache *cache = xalloc(sizeof *cache);
    pthread_mutex_init(&cache->mutex, nullptr);
    return cache;
}

void key_cache_destroy(struct key_cache *cache)
{
    while (cache->stations != nullptr) {
        SCOPED_FREE struct kept_station *station = cache->stations;
        cache->stations = station->next;
        while (station->months != nullptr) {
            SCOPED_FREE struct kept_month *month = station->months;
            station->months = month->next;
            free(month->sums);
            buf_fini(&month->totals);
        }
        free(station->id);
    }
    pthread_mutex_destroy(&cache->mutex);
    free(cache);
}

/* Returns the cache entry of this station and month, and adds an empty one if there is none. The
 * caller holds the mutex. */
static struct kept_month *find_month(struct key_cache *cache, const char *id, day_number first)
{
    struct kept_station *station = cache->stations;
    while (station != nullptr && !str_equal(station->id, id)) {
        station = station->next;
    }
    if (station == nullptr) {
        station = xalloc(sizeof *station);
        *station = (struct kept_station){.id = xstrdup(id), .next = cache->stations};
        cache->stations = station;
    }
    struct kept_month *month = station->months;
    while (month != nullptr && month->first != first) {
        month = month->next;
    }
    if (month == nullptr) {
        month = xalloc(sizeof *month);
        *month = (struct kept_month){.first = first, .next = station->months};
        station->months = month;
    }
    return month;
}

/* Returns whether the passing of time alone may have changed the month's sums since `then`. A
 * request becomes overdue without any op, and a month uses today's content only until it ends. The
 * clock may also have been set back. */
static bool has_time_mattered(const struct key_station *station, struct months month, instant then)
{
    instant end = instant_of_day(month.last + 1, 0), now = station->now;
    if (then >= end || now >= end) {
        return then < end || now < end;
    }
    return db_int(station->store->db, 0,
                  "SELECT 1 FROM request_promise WHERE kiosk" KIOSKS WITHIN("due_at") " LIMIT 1",
                  "sii", station->id, then < now ? then : now, then < now ? now : then) != 0;
}

/* Writes the month's sums for each region to `out`, from the cache if it is still valid, and
 * appends the month's row totals to `totals` unless that is NULL. */
static void read_month(struct key_cache *cache, const struct key_station *station,
                       struct months month, struct key_sums *out, struct buf *totals)
{
    size_t regions = key_station_count_regions(station), size = regions * sizeof *out;
    int64_t failures = store_failures(station->store);
    struct basis basis = {station->terms,
                          counted_changes_read_stamp(station->store, station->id, month.first),
                          station->now};
    pthread_mutex_lock(&cache->mutex);
    struct kept_month *kept = find_month(cache, station->id, month.first);
    struct basis then = kept->basis;
    bool is_same = kept->sums != nullptr && kept->regions == regions && then.terms == basis.terms &&
                   then.stamp == basis.stamp;
    struct buf own = {};
    if (is_same) {
        memcpy(out, kept->sums, size);
        buf_append(&own, kept->totals.data, totals != nullptr ? kept->totals.len : 0);
    }
    pthread_mutex_unlock(&cache->mutex);
    bool is_stale = !is_same || has_time_mattered(station, month, then.at);
    if (is_stale) {
        buf_clear(&own);
        key_station_count(station, month, out, &own);
    }
    if (is_stale && store_failures(station->store) == failures && !arena_budget_is_spent()) {
        pthread_mutex_lock(&cache->mutex);
        free(kept->sums);
        kept->sums = memcpy(xalloc(size), out, size);
        kept->regions = regions;
        kept->basis = basis;
        buf_clear(&kept->totals);
        buf_append(&kept->totals, own.data, own.len);
        pthread_mutex_unlock(&cache->mutex);
    }
    if (totals != nullptr) {
        buf_append(totals, own.data, own.len);
    }
    buf_fini(&own);
}

/* Returns whether the period's sums equal the sums of its months. They do not if an amount was
 * imported for a whole quarter or year, because that amount counts in none of the single months. */
static bool is_sum_of_months(const struct key_station *station, struct months months)
{
    constexpr int LONGEST_MONTH_DAYS = 31;
    return months_count(months) == A_MONTH ||
           db_int(station->store->db, 0,
                  "SELECT 1 FROM supplement WHERE station = ?1 AND last_day >= ?2"
                  " AND last_day <= ?3 AND last_day - first_day >= ?4 LIMIT 1",
                  "siii", station->id, (int64_t)months.first, (int64_t)months.last,
                  (int64_t)LONGEST_MONTH_DAYS) == 0;
}

struct key_sums *key_cache_read(struct key_cache *cache, const struct key_station *station,
                                struct months months, struct arena *arena)
{
    size_t regions = key_station_count_regions(station);
    struct key_sums *total = arena_array(arena, regions, sizeof *total);
    if (!months_are_whole(months) || !is_sum_of_months(station, months)) {
        key_station_count(station, months, total, nullptr);
        return total;
    }
    struct key_sums *one = arena_array(arena, regions, sizeof *one);
    for (struct months month = months_around(months.first, A_MONTH);
         month.last <= months.last && month.first <= day_of_instant(station->now);
         month = months_move(month, 1)) {
        read_month(cache, station, month, one, nullptr);
        for (size_t i = 0; i < regions; i++) {
            key_sums_add(&total[i], &one[i]);
        }
    }
    return total;
}

/* Counts part of one month from the database and appends its row totals. The cache holds only whole
 * months. */
static void append_days(const struct key_station *station, struct months days, struct buf *totals)
{
    SCOPED_SECRET_ARENA arena = {};
    row_totals_append(count_begin(station->store, nullptr, station->id, station->now, &arena), days,
                      totals);
}

void key_cache_prepare_count(struct key_cache *cache, const struct key_station *station,
                             struct months months, struct count *count, struct arena *arena)
{
    SCOPED_BUF totals = {};
    struct key_sums *sums = arena_array(arena, key_station_count_regions(station), sizeof *sums);
    for (struct months month = months_around(months.first, A_MONTH); month.first <= months.last;
         month = months_move(month, 1)) {
        struct months days = months_overlap(month, months);
        if (months_equal(days, month)) {
            read_month(cache, station, month, sums, &totals);
        } else {
            append_days(station, days, &totals);
        }
    }
    row_totals_use(count, months, &totals);
}

/* Refreshes the cached months of the station at this index. Returns false if the catalogue has no
 * such station. */
static bool refresh_station(struct key_cache *cache, struct store *store, size_t index, instant now)
{
    SCOPED_ARENA arena = {};
    store_hold(store);
    const struct catalogue *catalogue = store_catalogue(store);
    bool is_there = catalogue != nullptr && index < catalogue->stations_len;
    if (is_there) {
        struct key_station station =
            key_station_begin(store, catalogue->stations[index].id, now, &arena);
        struct months month = months_around(day_of_instant(now), A_MONTH);
        for (int back = 0; back < REFRESHED_MONTHS; back++) {
            (void)key_cache_read(cache, &station, months_move(month, -back), &arena);
        }
    }
    store_let_go(store);
    return is_there;
}

void key_cache_refresh(struct key_cache *cache, struct store *store, instant now)
{
    int64_t op = db_int(store->db, 0, "SELECT max(n) FROM op", "");
    if (op == cache->refreshed_op && day_of_instant(now) == cache->refreshed_day) {
        return;
    }
    cache->refreshed_op = op;
    cache->refreshed_day = day_of_instant(now);
    size_t index = 0;
    while (refresh_station(cache, store, index, now)) {
        index++;
    }
}
