#include "features/stats/key_figures/key_figures.h"

#include "base/hash.h"
#include "base/scope.h"
#include "core/i18n/msg/figures.h"
#include "core/store/internal.h"
#include "features/stats/indicators/row_totals.h"

/* The id for built-in key figures. No figure in the content can have this id, so no manual entry
 * matches it. */
#define BUILT_IN "_key"

static const struct {
    enum msg name;
    enum measure measure;
    /* whether manual entries are added to this figure; rates always ignore them */
    bool takes_entries;
    enum key_figure part, whole; /* for a rate: its numerator and denominator */
} keys[KEY_FIGURES] = {
    [KEY_FILED] = {MSG_TREND_FILED, MEASURE_FILED, .takes_entries = true},
    [KEY_SETTLED] = {MSG_TREND_SETTLED, MEASURE_SETTLED, .takes_entries = true},
    [KEY_DUE] = {MSG_TREND_DUE, .measure = MEASURE_DUE},
    [KEY_IN_TIME] = {MSG_TREND_IN_TIME, .measure = MEASURE_SETTLED_IN_TIME},
    [KEY_LATE] = {MSG_TREND_LATE, .measure = MEASURE_LATE},
    [KEY_DELAYED] = {MSG_TREND_POSTPONED, .measure = MEASURE_DELAYED},
    [KEY_RATED] = {MSG_TREND_RATED, .measure = MEASURE_RATED},
    [KEY_SATISFIED] = {MSG_TREND_SATISFIED, .measure = MEASURE_SATISFIED},
    [KEY_EVENTS] = {MSG_TREND_EVENTS, MEASURE_EVENTS, .takes_entries = true},
    [KEY_ATTENDANCE] = {MSG_TREND_ATTENDANCE, MEASURE_ATTENDANCE, .takes_entries = true},
    [KEY_CHECK_INS] = {MSG_TREND_CHECK_INS, MEASURE_CHECK_INS, .takes_entries = true},
    [KEY_LOANS] = {MSG_TREND_LOANS, MEASURE_LOANS, .takes_entries = true},
    [KEY_HAND_OUTS] = {MSG_TREND_HAND_OUTS, MEASURE_HAND_OUTS, .takes_entries = true},
    [KEY_COLLECTIONS] = {MSG_TREND_COLLECTIONS, .measure = MEASURE_HAND_OUTS},
    [KEY_SERVICES] = {MSG_TREND_SERVICES, .measure = MEASURE_COUNT},
    [KEY_ON_TIME_RATE] = {MSG_TREND_ON_TIME_RATE, MEASURE_SETTLED_IN_TIME, false, KEY_IN_TIME,
                          KEY_DUE},
    [KEY_SATISFACTION] = {MSG_TREND_SATISFACTION, MEASURE_SATISFIED, false, KEY_SATISFIED,
                          KEY_RATED},
};

const enum key_figure key_service_parts[KEY_SERVICE_PARTS] = {
    KEY_CHECK_INS, KEY_ATTENDANCE, KEY_FILED, KEY_LOANS, KEY_COLLECTIONS};

enum msg key_name(enum key_figure key)
{
    return keys[key].name;
}

bool key_figures_may(const struct member *member)
{
    return member->role == MEMBER_VIEWER ||
           member_may(member->role, RIGHT_EDIT, &(struct right_matter){.is_of_station = true});
}

static struct figure build_in(enum measure measure, bool is_rate)
{
    return (struct figure){
        .id = BUILT_IN, .measure = measure, .sex = "", .share_of = is_rate ? BUILT_IN : ""};
}

static bool counts_the_same(const struct catalogue *catalogue, const char *station,
                            const struct figure *figure, enum key_figure key)
{
    if (!catalogue_is_for(figure->station, station) || figure->measure != keys[key].measure ||
        figure->of.len > 0) {
        return false;
    }
    if (key < KEY_SUMS) {
        return figure->share_of[0] == '\0';
    }
    const struct figure *whole = catalogue_find_figure(catalogue, station, figure->share_of);
    return whole != nullptr && whole->of.len == 0 &&
           (on_time_divides(figure, whole) || whole->measure == keys[keys[key].whole].measure);
}

static void find_figures(struct key_station *station, const struct catalogue *catalogue)
{
    for (enum key_figure key = 0; key < KEY_FIGURES; key++) {
        bool is_wanted = key >= KEY_SUMS || keys[key].takes_entries;
        for (size_t i = 0; is_wanted && i < catalogue_len(catalogue, CONTENT_FIGURE); i++) {
            const struct figure *figure = &catalogue_figures(catalogue)[i];
            if (counts_the_same(catalogue, station->id, figure, key)) {
                station->figures[key] = figure;
                break;
            }
        }
    }
    const struct figure *rate = station->figures[KEY_ON_TIME_RATE];
    if (rate != nullptr) {
        station->figures[KEY_DUE] = count_on_time_part(station->count, rate, ON_TIME_DUE);
        station->figures[KEY_LATE] = count_on_time_part(station->count, rate, ON_TIME_LATE);
        station->figures[KEY_DELAYED] = count_on_time_part(station->count, rate, ON_TIME_DELAYED);
    }
}

/* Hashes the settings on which the station's sums depend. They include the station's kiosks,
 * because a moved kiosk takes its requests along, and the grids of activities and rooms, because an
 * event counts in that grid. */
static uint64_t hash_terms(const struct key_station *station, const struct catalogue *catalogue)
{
    uint64_t hash = hash_word(HASH_BEGIN, (uint64_t)count_first_day(station->count));
    struct query *kiosks =
        db_query(station->store->db, "SELECT id FROM kiosk WHERE station = ?1 ORDER BY id", "s",
                 station->id);
    while (query_next(kiosks)) {
        hash = hash_part(hash, query_text(kiosks, 0));
    }
    for (enum key_figure key = 0; key < KEY_SUMS; key++) {
        hash = hash_part(hash, station->figures[key] != nullptr ? station->figures[key]->id : "");
    }
    for (size_t i = 0; i < station->grids.n; i++) {
        hash = hash_part(hash, station->grids.all[i]->id);
    }
    for (size_t i = 0; i < catalogue->series_len + catalogue->rooms_len; i++) {
        const struct series *series = i < catalogue->series_len
                                          ? &catalogue->series[i]
                                          : &catalogue->rooms[i - catalogue->series_len];
        if (series->grid[0] != '\0' && catalogue_is_for(series->station, station->id)) {
            hash = hash_part(hash_part(hash, series->id), series->grid);
        }
    }
    return hash;
}

struct key_station key_station_begin(struct store *store, const char *id, instant now,
                                     struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue(store);
    struct key_station station = {.store = store, .id = id, .now = now};
    station.count = count_begin(store, nullptr, id, now, arena);
    station.grids = count_grids(station.count);
    find_figures(&station, catalogue);
    station.terms = hash_terms(&station, catalogue);
    return station;
}

size_t key_station_count_regions(const struct key_station *station)
{
    return station->grids.n + 2;
}

struct region key_station_region(const struct key_station *station, size_t index)
{
    if (index == 0) {
        return WHOLE_STATION;
    }
    return IN_GRID(index <= station->grids.n ? station->grids.all[index - 1]->id : "");
}

void key_amount_add(struct amount *sum, struct amount more)
{
    sum->n += more.n;
    sum->noted += more.noted;
    sum->is_known = sum->is_known || more.is_known;
    sum->is_supplemented = sum->is_supplemented || more.is_supplemented;
}

/* Counts the station's sums for the period from the database. It uses its own arena to free the
 * counted rows after each period, because a subdistrict's year has several hundred thousand
 * rows. */
void key_station_count(const struct key_station *station, struct months months,
                       struct key_sums *out, struct buf *totals)
{
    SCOPED_SECRET_ARENA arena = {};
    struct count *count = count_begin(station->store, nullptr, station->id, station->now, &arena);
    for (enum key_figure key = 0; key < KEY_SERVICES; key++) {
        struct figure figure = keys[key].takes_entries && station->figures[key] != nullptr
                                   ? *station->figures[key]
                                   : build_in(keys[key].measure, false);
        for (size_t i = 0; i < key_station_count_regions(station); i++) {
            out[i].of[key] = count_amount(count, &figure, months, key_station_region(station, i));
            out[i].of[key].attention = ATTENTION_NONE;
        }
    }
    for (size_t i = 0; i < key_station_count_regions(station); i++) {
        out[i].of[KEY_SERVICES] = (struct amount){};
        for (size_t part = 0; part < KEY_SERVICE_PARTS; part++) {
            key_amount_add(&out[i].of[KEY_SERVICES], out[i].of[key_service_parts[part]]);
        }
    }
    if (totals != nullptr) {
        row_totals_append(count, months, totals);
    }
}

void key_sums_add(struct key_sums *total, const struct key_sums *more)
{
    for (enum key_figure key = 0; key < KEY_SUMS; key++) {
        key_amount_add(&total->of[key], more->of[key]);
    }
}

struct amount key_amount(const struct key_station *station, const struct key_sums *sums,
                         enum key_figure key)
{
    if (key < KEY_SUMS) {
        return sums->of[key];
    }
    struct figure plain = build_in(keys[key].measure, true);
    const struct figure *figure = station != nullptr ? station->figures[key] : nullptr;
    return amount_divide(figure != nullptr ? figure : &plain, sums->of[keys[key].part],
                         sums->of[keys[key].whole]);
}

const char *key_number(enum key_figure key, struct amount amount, struct arena *arena)
{
    struct figure figure = build_in(keys[key].measure, key >= KEY_SUMS);
    return amount_number(&figure, amount, arena);
}
