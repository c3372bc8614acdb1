#include "features/stats/indicators/count.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "features/stats/indicators/measure.h"
#include "features/stats/indicators/subjects.h"

/* What one figure has in some months, before it is divided by another. */
struct sum {
    struct figure figure;
    struct months months;
    const struct counted **rows;
    size_t n;
    /* Of each grid, then of none, then of all. */
    struct part {
        int64_t n;
        bool is_known, is_supplemented;
        int64_t noted;
    } * parts;
    bool has_rows; /* false: only sums were kept */
    struct sum *next;
};

struct count *count_begin(struct store *store, const struct hub_keys *keys, const char *station,
                          instant now, struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    struct count *count = arena_alloc(arena, sizeof *count);
    instant since =
        db_int(store->db, now,
               "SELECT enrolled_at FROM kiosk WHERE station = ?1 ORDER BY enrolled_at LIMIT 1", "s",
               station);
    *count = (struct count){.store = store,
                            .keys = keys,
                            .catalogue = catalogue,
                            .station = station,
                            .now = now,
                            .today = day_of_instant(now),
                            .since = day_of_instant(since < now ? since : now),
                            .arena = arena};
    count->subjects = subjects_begin(store, catalogue, station, count->today, arena);
    count->grids.all = arena_array(arena, catalogue->grids_len + 1, sizeof(const struct grid *));
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        if (str_equal(catalogue->grids[i].station, station)) {
            count->grids.all[count->grids.n++] = &catalogue->grids[i];
        }
    }
    return count;
}

void count_set_public(struct count *count)
{
    count->is_public = true;
}

day_number count_first_day(const struct count *count)
{
    return count->since;
}

bool count_has_register(struct store *store, const char *station)
{
    return db_int(store->db, 0, "SELECT 1 FROM resident WHERE station = ?1 LIMIT 1", "s",
                  station) != 0;
}

struct subjects *count_subjects(const struct count *count)
{
    return count->subjects;
}

static const struct figure *whole_of(const struct count *count, const struct figure *figure)
{
    return catalogue_find_figure(count->catalogue, count->station, figure->share_of);
}

bool count_is_on_time_rate(const struct count *count, const struct figure *figure)
{
    return figure->share_of[0] != '\0' && on_time_divides(figure, whole_of(count, figure));
}

const struct figure *count_on_time_part(const struct count *count, const struct figure *rate,
                                        enum on_time_part part)
{
    return on_time_part(rate, whole_of(count, rate), part, count->arena);
}

const struct figure *count_find_on_time_part(const struct count *count, const char *id)
{
    const struct figure *rate = catalogue_find_figure(
        count->catalogue, count->station, arena_strndup(count->arena, id, strcspn(id, "_")));
    for (int i = 0; rate != NULL && count_is_on_time_rate(count, rate) && i < ON_TIME_PARTS; i++) {
        const struct figure *part = count_on_time_part(count, rate, (enum on_time_part)i);
        if (str_equal(part->id, id)) {
            return part;
        }
    }
    return NULL;
}

struct count_grids count_grids(const struct count *count)
{
    return count->grids;
}

size_t count_grid_index(const struct count *count, const char *id)
{
    size_t i = 0;
    /* Rows have the catalogue's own texts, and there are many of them. */
    while (i < count->grids.n && count->grids.all[i]->id != id) {
        i++;
    }
    for (size_t k = 0; i == count->grids.n && id[0] != '\0' && k < count->grids.n; k++) {
        i = str_equal(count->grids.all[k]->id, id) ? k : i;
    }
    return i;
}

enum figure_unit figure_unit(const struct figure *figure)
{
    if (figure->share_of[0] != '\0') {
        return UNIT_PERMILLE;
    }
    return figure->measure == MEASURE_VOLUNTEER_HOURS ? UNIT_MINUTES : UNIT_PIECES;
}

bool figure_knows_grids(const struct figure *figure)
{
    return measure_row(figure->measure)->lies >= IN_GRIDS;
}

bool figure_knows_buildings(const struct figure *figure)
{
    return measure_row(figure->measure)->lies == IN_BUILDINGS;
}

bool figure_counts_people(const struct figure *figure)
{
    return measure_row(figure->measure)->is_of_people;
}

/* ---- which rows are a figure's ---- */

/* People may be of several classes. */
static bool is_among(const char *words, struct id_list ids)
{
    for (size_t len = 0; *words != '\0'; words += len + (words[len] == ' ')) {
        len = strcspn(words, " ");
        for (size_t i = 0; i < ids.len; i++) {
            if (strncmp(ids.ids[i], words, len) == 0 && ids.ids[i][len] == '\0') {
                return true;
            }
        }
    }
    return false;
}

static void add_part(const struct count *count, struct sum *sum, const struct counted *row)
{
    struct part *parts[] = {&sum->parts[count_grid_index(count, row->grid)],
                            &sum->parts[count->grids.n + 1]};
    for (size_t i = 0; i < 2; i++) {
        parts[i]->n += row->n;
        parts[i]->noted += (row->traits & COUNTED_NOTED) != 0 ? row->n : 0;
        parts[i]->is_supplemented = parts[i]->is_supplemented || counted_is_by_hand(row);
    }
}

/* The subjects that a figure selects in each month of a reading. */
struct selection {
    struct months month;
    struct id_list subjects;
    struct selection *next;
};

static bool is_selected(struct count *count, const struct figure *figure, const struct counted *row,
                        struct selection **known)
{
    day_number day = measure_is_stock(figure->measure) ? count->today : row->day;
    struct selection *one = *known;
    while (one != NULL && (day < one->month.first || day > one->month.last)) {
        one = one->next;
    }
    if (one == NULL) {
        one = arena_alloc(count->arena, sizeof *one);
        *one = (struct selection){
            months_around(day, A_MONTH),
            subjects_of_figure(count->subjects, figure, day, count->is_public), *known};
        *known = one;
    }
    return is_among(row->subject, one->subjects);
}

/* An office's sum is imported only for months without recorded events. It includes the events at
 * which people only checked in. A period that has only some of the sum's days has no part of the
 * sum, and so keeps those events. */
struct imported_sum {
    struct months days;
    const char *grid; /* "": the whole station */
    const struct imported_sum *next;
};

static const struct imported_sum *
read_imported_sums(const struct count *count, const struct figure *figure, struct months months)
{
    const struct imported_sum *all = NULL;
    if (figure->measure != MEASURE_EVENTS && figure->measure != MEASURE_ATTENDANCE) {
        return NULL;
    }
    struct query *query =
        db_query(count->store->db,
                 "SELECT first_day, last_day, grid FROM supplement WHERE station = ?1"
                 " AND last_day >= ?2 AND last_day <= ?3 AND first_day >= ?2 AND figure = ?4"
                 " AND batch <> ''",
                 "siis", count->station, (int64_t)months.first, (int64_t)months.last, figure->id);
    while (query_next(query)) {
        struct imported_sum *one = arena_alloc(count->arena, sizeof *one);
        *one = (struct imported_sum){
            {(day_number)query_int(query, 0), (day_number)query_int(query, 1)},
            arena_strdup(count->arena, query_text(query, 2)),
            all};
        all = one;
    }
    return all;
}

static bool is_in_imported_sum(const struct imported_sum *sum, const struct counted *row)
{
    for (; sum != NULL && (row->traits & COUNTED_BY_CHECK_INS) != 0; sum = sum->next) {
        if (row->day >= sum->days.first && row->day <= sum->days.last &&
            (sum->grid[0] == '\0' || str_equal(sum->grid, row->grid))) {
            return true;
        }
    }
    return false;
}

static void choose_rows(struct count *count, const struct figure *figure,
                        const struct reading *reading, struct sum *sum)
{
    struct selection *selections = NULL;
    const struct imported_sum *imported = read_imported_sums(count, figure, sum->months);
    const char *household = "";
    for (size_t i = 0; i < reading->n; i++) {
        const struct counted *row = &reading->rows[i];
        if ((row->traits & reading->needs) != reading->needs ||
            ((row->traits & COUNTED_CLAIM) != 0 && !is_among(row->subject, figure->of)) ||
            (figure->has_age && (row->age < figure->age_from || row->age > figure->age_to)) ||
            (figure->sex[0] != '\0' && row->sex != figure->sex[0]) ||
            (figure->of.len > 0 && !is_selected(count, figure, row, &selections)) ||
            (figure->measure == MEASURE_HOUSEHOLDS && str_equal(row->household, household)) ||
            is_in_imported_sum(imported, row)) {
            continue;
        }
        household = row->household;
        sum->rows[sum->n++] = row;
        add_part(count, sum, row);
    }
}

/* ---- what the log does not know ---- */

/* The latest first. An encrypted source is left out. */
static struct reading read_supplements(struct count *count, const struct figure *figure,
                                       struct months months)
{
    struct reading reading = {.count = count};
    struct query *query = db_query(
        count->store->db,
        "SELECT last_day, n, grid, id, words FROM supplement WHERE station = ?1 AND last_day >= ?2"
        " AND last_day <= ?3 AND first_day >= ?4 AND figure = ?5 ORDER BY last_day DESC, at DESC",
        "siiis", count->station, (int64_t)months.first, (int64_t)months.last,
        (int64_t)(measure_is_stock(figure->measure) ? 0 : months.first), figure->id);
    while (query_next(query)) {
        reading_add(
            &reading,
            (struct counted){
                .day = (day_number)query_int(query, 0),
                .n = query_int(query, 1),
                .grid = query_text(query, 2),
                .ref = arena_strdup(count->arena, query_text(query, 3)),
                .words = typed_read(count->store, NULL, query_text(query, 4), count->arena).text,
                .is_supplement = true});
        struct counted *row = &reading.rows[reading.n - 1];
        row->is_of_former_grid = row->grid[0] == '\0' && query_text(query, 2)[0] != '\0';
    }
    return reading;
}

static void know_all(const struct count *count, struct sum *sum)
{
    for (size_t i = 0; i < count->grids.n + 2; i++) {
        sum->parts[i].is_known = true;
    }
}

/* Releases up to 0.8 kept a 0 for each figure of people at a station without a register. */
static bool census_has_people(const struct count *count, day_number day)
{
    bool has = false;
    struct query *query = db_query(
        count->store->db,
        "SELECT figure FROM census WHERE station = ?1 AND day = ?2 AND grid = '' AND n > 0", "si",
        count->station, (int64_t)day);
    while (query_next(query)) {
        const struct figure *kept =
            catalogue_find_figure(count->catalogue, count->station, query_text(query, 0));
        has = has || (kept != NULL && figure_counts_people(kept));
    }
    return has;
}

static bool take_census(const struct count *count, struct sum *sum)
{
    struct part *none = &sum->parts[count->grids.n], *all = none + 1;
    struct query *query =
        db_query(count->store->db,
                 "SELECT grid, n FROM census WHERE station = ?1 AND day = ?2 AND figure = ?3",
                 "sis", count->station, (int64_t)sum->months.last, sum->figure.id);
    while (query_next(query)) {
        size_t grid = count_grid_index(count, query_text(query, 0));
        int64_t n = query_int(query, 1);
        if (query_text(query, 0)[0] == '\0') {
            know_all(count, sum);
            all->n = n;
            none->n += n;
        } else if (grid < count->grids.n) {
            sum->parts[grid].n = n;
            none->n -= n;
        }
    }
    if (all->is_known && all->n == 0 && figure_counts_people(&sum->figure) &&
        !census_has_people(count, sum->months.last)) {
        memset(sum->parts, 0, (count->grids.n + 2) * sizeof *sum->parts);
    }
    /* A grid that was made later had no 0. */
    for (size_t i = 0; all->is_known && i < count->grids.n; i++) {
        sum->parts[i].is_known =
            sum->parts[i].n != 0 ||
            db_int(count->store->db, 0,
                   "SELECT 1 FROM census WHERE station = ?1 AND day = ?2 AND grid = ?3 LIMIT 1",
                   "sis", count->station, (int64_t)sum->months.last, count->grids.all[i]->id) != 0;
    }
    return all->is_known;
}

/* What was told of the latest day; without a word of the whole station that is the sum of its
 * grids, if it has all of them. Grids that content has no more count as none, and stand for those
 * that have come in their place. An earlier month's number says nothing of a week's end. */
static void take_told_stock(struct count *count, const struct figure *figure, struct sum *sum)
{
    struct months days = sum->months;
    days.first = months_are_whole(days) ? days.first : days.last;
    struct reading told = read_supplements(count, figure, days);
    struct part *none = &sum->parts[count->grids.n], *all = none + 1;
    int64_t of_grids = 0;
    sum->rows = arena_array(count->arena, told.n + 1, sizeof(const struct counted *));
    for (size_t i = 0; i < told.n && told.rows[i].day == told.rows[0].day; i++) {
        size_t grid = count_grid_index(count, told.rows[i].grid);
        struct part *part = grid < count->grids.n ? &sum->parts[grid] : all;
        part = told.rows[i].is_of_former_grid ? none : part;
        if (!part->is_known || part == none) {
            *part = (struct part){part->n + told.rows[i].n, true, true, 0};
            of_grids += part != all ? told.rows[i].n : 0;
            sum->rows[sum->n++] = &told.rows[i];
        }
    }
    if (told.n > 0 && !all->is_known && sum->n >= count->grids.n) {
        *all = (struct part){of_grids, true, true, 0};
    }
}

/* ---- sums ---- */

static void take_rows(struct count *count, const struct figure *figure, struct sum *sum)
{
    bool is_stock = measure_is_stock(figure->measure);
    const struct reading *reading = measure_read(count, figure->measure, sum->months);
    struct reading added =
        is_stock ? (struct reading){0} : read_supplements(count, figure, sum->months);
    sum->rows = arena_array(count->arena, reading->n + added.n + 1, sizeof(const struct counted *));
    sum->has_rows = !reading->is_unknown;
    choose_rows(count, figure, reading, sum);
    for (size_t i = 0; i < added.n; i++) {
        sum->rows[sum->n++] = &added.rows[i];
        add_part(count, sum, &added.rows[i]);
    }
    /* Before the station began, nothing is no 0. */
    if (sum->months.last >= count->since && (!reading->is_unknown || added.n > 0)) {
        know_all(count, sum);
    } else if (is_stock && reading->is_unknown) {
        take_told_stock(count, figure, sum);
        return;
    }
    for (size_t i = 0; i < sum->n && sum->months.last < count->since; i++) {
        sum->parts[count_grid_index(count, sum->rows[i]->grid)].is_known = true;
        sum->parts[count->grids.n + 1].is_known = true;
    }
}

/* Not every figure is content's, with an id of its own. */
static bool count_alike(const struct figure *a, const struct figure *b)
{
    return a->measure == b->measure && str_equal(a->id, b->id) && str_equal(a->sex, b->sex) &&
           a->has_age == b->has_age && a->age_from == b->age_from && a->age_to == b->age_to &&
           a->of.ids == b->of.ids && a->of.len == b->of.len;
}

static const struct sum *sum_of(struct count *count, const struct figure *figure,
                                struct months months)
{
    struct sum *sum = count->sums;
    while (sum != NULL &&
           !(months_equal(sum->months, months) && count_alike(&sum->figure, figure))) {
        sum = sum->next;
    }
    if (sum != NULL) {
        return sum;
    }
    sum = arena_alloc(count->arena, sizeof *sum);
    *sum = (struct sum){.figure = *figure, .months = months, .next = count->sums};
    sum->parts = arena_array(count->arena, count->grids.n + 2, sizeof *sum->parts);
    count->sums = sum;
    if (figure->measure == MEASURE_COUNT || months.first > count->today) {
        return sum;
    }
    if (!measure_is_stock(figure->measure) || months.last >= count->today) {
        take_rows(count, figure, sum);
    } else if (!take_census(count, sum)) {
        take_told_stock(count, figure, sum);
    }
    return sum;
}

static bool lies_in(const struct counted *row, struct region region)
{
    return (region.building == 0 || row->building == region.building) &&
           (region.estate == NULL || str_equal(row->estate, region.estate)) &&
           (region.grid == NULL || str_equal(row->grid, region.grid));
}

static struct part part_of(struct count *count, const struct figure *figure, struct months months,
                           struct region region)
{
    const struct sum *sum = sum_of(count, figure, months);
    const struct part *all = &sum->parts[count->grids.n + 1];
    if (region.estate != NULL) {
        struct part part = {.is_known = figure_knows_buildings(figure) && sum->has_rows &&
                                        months.last >= count->since};
        for (size_t i = 0; part.is_known && i < sum->n; i++) {
            part.n += lies_in(sum->rows[i], region) ? sum->rows[i]->n : 0;
        }
        return part;
    }
    if (region.grid == NULL) {
        return *all;
    }
    return figure_knows_grids(figure) ? sum->parts[count_grid_index(count, region.grid)]
                                      : (struct part){0};
}

/* ---- amounts ---- */

/* `scale` turns a threshold into the unit of `n`. */
static enum attention apply_thresholds(const struct figure *figure, int64_t n, int64_t scale,
                                       bool is_part)
{
    for (int attention = ATTENTION_RED; attention > ATTENTION_NONE; attention--) {
        struct threshold rule = figure->thresholds[attention];
        if ((rule.kind == THRESHOLD_FROM && n >= rule.n * scale) ||
            (rule.kind == THRESHOLD_BELOW && !is_part && n < rule.n * scale)) {
            return (enum attention)attention;
        }
    }
    return ATTENTION_NONE;
}

/* Of a figure that is no share. */
static enum attention attention_of(const struct count *count, const struct figure *figure,
                                   struct months months, struct region region, int64_t n)
{
    int64_t scale = figure_unit(figure) == UNIT_MINUTES ? 60 : 1;
    bool is_whole = region.grid == NULL && region.estate == NULL;
    /* A rule for one grid says nothing of all together, and of a part of one only what is too much.
     */
    if (is_whole && figure_knows_grids(figure) && count->grids.n > 0) {
        return ATTENTION_NONE;
    }
    bool is_part = !is_whole && (region.estate != NULL || region.grid[0] == '\0');
    if (!measure_is_stock(figure->measure)) {
        scale *= months_count(
            (struct months){months.first, months.last < count->today ? months.last : count->today});
    }
    n = figure_unit(figure) == UNIT_MINUTES ? minutes_as_shown(n) : n;
    return apply_thresholds(figure, n, scale, is_part);
}

/* Rounds to the nearest, but never up to 100 %. */
static int64_t permille_of(int64_t part, int64_t whole)
{
    int64_t permille = (2000 * part + whole) / (2 * whole);
    return permille == 1000 && part < whole ? 999 : permille;
}

struct amount amount_divide(const struct figure *figure, struct amount part, struct amount whole)
{
    if (!part.is_known || !whole.is_known || whole.n <= 0) {
        return (struct amount){0};
    }
    int64_t permille = permille_of(part.n, whole.n);
    return (struct amount){true, permille, part.is_supplemented,
                           apply_thresholds(figure, permille, 10, false), 0};
}

static struct amount amount_of(struct part part)
{
    return (struct amount){part.is_known, part.n, part.is_supplemented, ATTENTION_NONE, part.noted};
}

void count_share_parts(struct count *count, const struct figure *figure, struct months months,
                       struct region region, struct amount *part, struct amount *whole)
{
    const struct figure *of = count_is_on_time_rate(count, figure)
                                  ? count_on_time_part(count, figure, ON_TIME_DUE)
                                  : whole_of(count, figure);
    *part = amount_of(part_of(count, figure, months, region));
    *whole = amount_of(of != NULL ? part_of(count, of, months, region) : (struct part){0});
    /* What was added by hand to the whole says nothing of its share. */
    const struct sum *sum = of != NULL ? sum_of(count, of, months) : NULL;
    for (size_t i = 0; whole->is_supplemented && !part->is_supplemented && i < sum->n; i++) {
        whole->n -=
            sum->rows[i]->is_supplement && lies_in(sum->rows[i], region) ? sum->rows[i]->n : 0;
    }
}

struct amount count_amount(struct count *count, const struct figure *figure, struct months months,
                           struct region region)
{
    if (figure->share_of[0] != '\0') {
        struct amount above, below;
        count_share_parts(count, figure, months, region, &above, &below);
        return amount_divide(figure, above, below);
    }
    struct part part = part_of(count, figure, months, region);
    if (!part.is_known) {
        return (struct amount){0};
    }
    return (struct amount){true, part.n, part.is_supplemented,
                           attention_of(count, figure, months, region, part.n), part.noted};
}

/* Above 0: the first of the two grids is ahead. What is not known is least. */
static int64_t lead_of(struct count *count, const struct overview *overview, struct months months,
                       size_t one, size_t other)
{
    int64_t lead = 0;
    for (size_t i = 0; lead == 0 && i < overview->ranked_by.len; i++) {
        const struct figure *figure =
            catalogue_find_figure(count->catalogue, count->station, overview->ranked_by.ids[i]);
        if (figure != NULL) {
            struct amount a =
                count_amount(count, figure, months, IN_GRID(count->grids.all[one]->id));
            struct amount b =
                count_amount(count, figure, months, IN_GRID(count->grids.all[other]->id));
            lead = (a.is_known ? a.n : -1) - (b.is_known ? b.n : -1);
        }
    }
    return lead;
}

const int *count_ranks(struct count *count, const struct overview *overview, struct months months)
{
    int *ranks = arena_array(count->arena, count->grids.n + 1, sizeof *ranks);
    for (size_t i = 0; i < count->grids.n; i++) {
        ranks[i] = 1;
        for (size_t other = 0; other < count->grids.n; other++) {
            ranks[i] += lead_of(count, overview, months, other, i) > 0;
        }
    }
    return ranks;
}

/* Those of one day stay as they were read. */
static int latest_first(const void *one, const void *other)
{
    const struct counted *a = *(const struct counted *const *)one,
                         *b = *(const struct counted *const *)other;
    if (a->day != b->day) {
        return b->day - a->day;
    }
    return a->is_supplement != b->is_supplement ? a->is_supplement - b->is_supplement
                                                : (a > b) - (a < b);
}

struct counted_rows count_rows(struct count *count, const struct figure *figure,
                               struct months months, struct region region)
{
    const struct sum *sum = sum_of(count, figure, months);
    struct counted_rows rows = {
        .all = arena_array(count->arena, sum->n + 1, sizeof(const struct counted *))};
    for (size_t i = 0; i < sum->n; i++) {
        if (lies_in(sum->rows[i], region)) {
            rows.all[rows.n++] = sum->rows[i];
        }
    }
    qsort((void *)rows.all, rows.n, sizeof(const struct counted *), latest_first);
    return rows;
}
