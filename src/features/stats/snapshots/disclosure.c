#include "features/stats/snapshots/disclosure.h"

#include <assert.h>
#include <stdlib.h>

#include "base/str.h"
#include "core/content/catalogue/places.h"
#include "features/residents/content.h"
#include "features/teams/content.h"

enum { FEW_MOST = PUBLIC_LEAST - 1, LIFE_YEARS = 100 };

/* Measures that count the same things, so that one may be a part of another. */
enum family {
    FAMILY_NEVER,
    FAMILY_REGISTER,
    FAMILY_BUILDINGS,
    FAMILY_REQUESTS,
    FAMILY_EVENTS,
    FAMILY_OFFERS,
    FAMILY_SERVICES,
    FAMILY_HELPERS,
    FAMILY_REST_STOP,
    FAMILY_ENTERED,
};

/* A measure that is not named here is never public. */
static const enum family families[MEASURE_COUNT + 1] = {
    [MEASURE_RESIDENTS] = FAMILY_REGISTER,
    [MEASURE_IN_NEED] = FAMILY_REGISTER,
    [MEASURE_HOUSEHOLDS] = FAMILY_REGISTER,
    [MEASURE_LIVING_ALONE] = FAMILY_REGISTER,
    [MEASURE_BUILDINGS] = FAMILY_BUILDINGS,
    [MEASURE_WITHOUT_LIFT] = FAMILY_BUILDINGS,
    [MEASURE_FILED] = FAMILY_REQUESTS,
    [MEASURE_SETTLED] = FAMILY_REQUESTS,
    [MEASURE_SETTLED_IN_TIME] = FAMILY_REQUESTS,
    [MEASURE_RATED] = FAMILY_REQUESTS,
    [MEASURE_SATISFIED] = FAMILY_REQUESTS,
    [MEASURE_ORDERED] = FAMILY_REQUESTS,
    [MEASURE_POSTED] = FAMILY_REQUESTS,
    [MEASURE_FULFILLED] = FAMILY_REQUESTS,
    [MEASURE_BOOKED] = FAMILY_EVENTS,
    [MEASURE_ARRIVED] = FAMILY_EVENTS,
    [MEASURE_EVENTS] = FAMILY_EVENTS,
    [MEASURE_ATTENDANCE] = FAMILY_EVENTS,
    [MEASURE_OFFERS] = FAMILY_OFFERS,
    [MEASURE_JOBS] = FAMILY_OFFERS,
    [MEASURE_PARTNERS] = FAMILY_OFFERS,
    [MEASURE_SERVICES] = FAMILY_SERVICES,
    [MEASURE_SPECIAL_SERVICES] = FAMILY_SERVICES,
    [MEASURE_POSTS] = FAMILY_HELPERS,
    [MEASURE_VOLUNTEERS] = FAMILY_HELPERS,
    [MEASURE_CHECK_INS] = FAMILY_REST_STOP,
    [MEASURE_LOANS] = FAMILY_REST_STOP,
    [MEASURE_HAND_OUTS] = FAMILY_REST_STOP,
    [MEASURE_ENTERED] = FAMILY_ENTERED,
};

/* ---- which figures ---- */

static bool is_public_class(const struct catalogue *catalogue, const char *id)
{
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_HARDSHIP); i++) {
        if (str_equal(catalogue_hardships(catalogue)[i].id, id)) {
            return catalogue_hardships(catalogue)[i].is_in_public;
        }
    }
    return false;
}

static bool is_of_one_split(const struct catalogue *catalogue, const struct figure *figure)
{
    int filters = figure->has_age + (figure->sex[0] != '\0') + (figure->of.len > 0);
    if (figure->measure == MEASURE_IN_NEED) {
        return filters == 1 && figure->of.len == 1 && is_public_class(catalogue, figure->of.ids[0]);
    }
    return figure->of.len == 0 && filters <= (figure->measure == MEASURE_RESIDENTS);
}

static bool counts(const struct figure *figure, const char *id, const char *category)
{
    return figure->of.len == 0 || id_list_has(figure->of, id) || id_list_has(figure->of, category);
}

static bool counts_confidential_request(const struct catalogue *catalogue, const char *station,
                                        const struct figure *figure)
{
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if (kind->is_confidential && catalogue_is_for(kind->station, station) &&
            counts(figure, kind->id, kind->category)) {
            return true;
        }
    }
    return false;
}

static bool counts_confidential_event(const struct catalogue *catalogue, const char *station,
                                      const struct figure *figure)
{
    for (size_t i = 0; i < catalogue->series_len + catalogue->rooms_len; i++) {
        const struct series *series = i < catalogue->series_len
                                          ? &catalogue->series[i]
                                          : &catalogue->rooms[i - catalogue->series_len];
        const struct occasion *occasion = catalogue_occasion_of(catalogue, series->id);
        if ((series->is_confidential || (occasion != NULL && occasion->is_confidential)) &&
            catalogue_is_for(series->station, station) &&
            (counts(figure, series->id, series->category) ||
             (occasion != NULL && counts(figure, occasion->id, "")))) {
            return true;
        }
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_OCCASION); i++) {
        const struct occasion *occasion = &catalogue_occasions(catalogue)[i];
        if (occasion->is_confidential && catalogue_is_for(occasion->station, station) &&
            counts(figure, occasion->id, "")) {
            return true;
        }
    }
    return false;
}

bool figure_may_be_public(const struct catalogue *catalogue, const char *station,
                          const struct figure *figure)
{
    enum family family = figure->share_of[0] == '\0' ? families[figure->measure] : FAMILY_NEVER;
    bool is_of_walls = figure->measure == MEASURE_POSTED || figure->measure == MEASURE_FULFILLED;
    if (family == FAMILY_REGISTER) {
        return is_of_one_split(catalogue, figure);
    }
    if (family == FAMILY_REQUESTS && !is_of_walls) {
        return !counts_confidential_request(catalogue, station, figure);
    }
    if (family == FAMILY_EVENTS) {
        return !counts_confidential_event(catalogue, station, figure);
    }
    return family != FAMILY_NEVER;
}

/* ---- splits ---- */

/* Turns the numbers of a whole's parts into their cells. */
static void cover(int64_t *parts, size_t n, size_t reserve)
{
    int64_t pooled = parts[reserve], needed = PUBLIC_LEAST;
    for (size_t i = 0; i < n; i++) {
        if (i != reserve && parts[i] < PUBLIC_LEAST) {
            pooled += parts[i];
            needed += FEW_MOST;
        }
    }
    for (size_t i = 0; i < n; i++) {
        if (pooled < needed || (i == reserve && needed > PUBLIC_LEAST)) {
            parts[i] = CELL_WITHHELD;
        } else if (parts[i] < PUBLIC_LEAST) {
            parts[i] = CELL_FEW;
        }
    }
}

struct grid_facts {
    struct truth truth;
    int64_t residents;
    /* Bands of ages: from ages[i] to below ages[i + 1]. Every public figure is some of them. */
    int64_t *ages, *bands;
    size_t bands_len;
};

static int64_t ask(struct truth truth, struct figure figure)
{
    figure.id = figure.station = figure.share_of = "";
    figure.sex = figure.sex != NULL ? figure.sex : "";
    return truth.count(truth.ctx, &figure);
}

static int compare_ages(const void *a, const void *b)
{
    int64_t x = *(const int64_t *)a, y = *(const int64_t *)b;
    return (x > y) - (x < y);
}

static void split_by_age(struct grid_facts *grid, const struct figure *const *figures, size_t n,
                         struct arena *arena)
{
    int64_t *ages = arena_array(arena, 2 * n + 2, sizeof *ages), widest = 0;
    size_t len = 0, reserve = 0;
    ages[len++] = 0;
    ages[len++] = (int64_t)INT32_MAX + 1;
    for (size_t i = 0; i < n; i++) {
        if (figures[i]->measure == MEASURE_RESIDENTS && figures[i]->has_age) {
            ages[len++] = figures[i]->age_from;
            ages[len++] = (int64_t)figures[i]->age_to + 1;
        }
    }
    qsort(ages, len, sizeof *ages, compare_ages);
    grid->ages = ages;
    grid->bands = arena_array(arena, len, sizeof *grid->bands);
    for (size_t i = 1; i < len; i++) {
        size_t band = grid->bands_len;
        if (ages[i] == ages[band]) {
            continue;
        }
        ages[++grid->bands_len] = ages[i];
        grid->bands[band] = ask(grid->truth, (struct figure){.measure = MEASURE_RESIDENTS,
                                                             .has_age = true,
                                                             .age_from = (int32_t)ages[band],
                                                             .age_to = (int32_t)(ages[i] - 1)});
        int64_t years = (ages[i] < LIFE_YEARS ? ages[i] : LIFE_YEARS) - ages[band];
        if (years > widest) {
            widest = years;
            reserve = band;
        }
    }
    cover(grid->bands, grid->bands_len, reserve);
}

/* A sum of bands is told if it has none of the hidden ones, or all of them. */
static int64_t cell_of_ages(const struct grid_facts *grid, const struct figure *figure, int64_t n)
{
    size_t inside = 0, hidden_inside = 0, hidden_outside = 0;
    int64_t last = CELL_WITHHELD;
    for (size_t i = 0; i < grid->bands_len; i++) {
        if (grid->ages[i] >= figure->age_from && grid->ages[i] <= figure->age_to) {
            inside++;
            last = grid->bands[i];
            hidden_inside += last < 0;
        } else {
            hidden_outside += grid->bands[i] < 0;
        }
    }
    if (inside == 1) {
        return last;
    }
    return (hidden_inside == 0 || hidden_outside == 0) && n >= PUBLIC_LEAST ? n : CELL_WITHHELD;
}

static int64_t cell_of_sex(const struct grid_facts *grid, const char *sex)
{
    int64_t parts[] = {ask(grid->truth, (struct figure){.measure = MEASURE_RESIDENTS, .sex = "f"}),
                       ask(grid->truth, (struct figure){.measure = MEASURE_RESIDENTS, .sex = "m"})};
    cover(parts, 2, 1);
    return parts[str_equal(sex, "m")];
}

/* The number of residents bounds both parts: a household of several has two at least. So a few who
 * live alone are told as such only where there might be none, and the whole goes with its parts. */
static int64_t cell_of_households(const struct grid_facts *grid, enum measure measure)
{
    int64_t all = ask(grid->truth, (struct figure){.measure = MEASURE_HOUSEHOLDS});
    int64_t alone = ask(grid->truth, (struct figure){.measure = MEASURE_LIVING_ALONE});
    int64_t parts[] = {alone, all - alone};
    cover(parts, 2, 1);
    if (parts[0] == CELL_WITHHELD || (parts[0] == CELL_FEW && grid->residents < 2 * all)) {
        return CELL_WITHHELD;
    }
    return measure == MEASURE_HOUSEHOLDS ? all : parts[0];
}

static int64_t cell_of_register(const struct grid_facts *grid, const struct figure *figure,
                                int64_t n)
{
    if (figure->measure == MEASURE_IN_NEED) {
        int64_t parts[] = {n, grid->residents - n};
        cover(parts, 2, 1);
        return parts[0];
    }
    if (figure->measure != MEASURE_RESIDENTS) {
        return cell_of_households(grid, figure->measure);
    }
    if (figure->has_age) {
        return cell_of_ages(grid, figure, n);
    }
    return figure->sex[0] != '\0' ? cell_of_sex(grid, figure->sex) : n;
}

static void decide_register(const struct figure *const *figures, size_t n, struct truth truth,
                            int64_t *cells, struct arena *arena)
{
    struct grid_facts grid = {
        .truth = truth, .residents = ask(truth, (struct figure){.measure = MEASURE_RESIDENTS})};
    bool hides_classes = false;
    split_by_age(&grid, figures, n, arena);
    for (size_t i = 0; i < n; i++) {
        if (families[figures[i]->measure] == FAMILY_REGISTER) {
            cells[i] =
                grid.residents < PUBLIC_LEAST
                    ? CELL_NONE
                    : cell_of_register(&grid, figures[i], truth.count(truth.ctx, figures[i]));
            hides_classes |= cells[i] < 0 && figures[i]->measure != MEASURE_IN_NEED;
        }
    }
    for (size_t i = 0; hides_classes && i < n; i++) {
        if (figures[i]->measure == MEASURE_IN_NEED && cells[i] != CELL_NONE) {
            cells[i] = CELL_WITHHELD;
        }
    }
}

/* ---- the others ---- */

static void decide_family(const struct figure *const *figures, size_t n, struct truth truth,
                          enum family family, int64_t *cells)
{
    bool has_few = false, has_many = false;
    for (size_t i = 0; i < n; i++) {
        if (families[figures[i]->measure] == family) {
            int64_t count = truth.count(truth.ctx, figures[i]);
            cells[i] = count < 0 ? CELL_NONE : count;
            has_few |= count >= 0 && count < PUBLIC_LEAST;
            has_many |= count >= PUBLIC_LEAST;
        }
    }
    for (size_t i = 0; has_few && i < n; i++) {
        if (families[figures[i]->measure] == family && cells[i] != CELL_NONE) {
            cells[i] = has_many ? CELL_WITHHELD : CELL_FEW;
        }
    }
}

int64_t *disclosure_decide(const struct figure *const *figures, size_t n, struct truth truth,
                           struct arena *arena)
{
    int64_t *cells = arena_array(arena, n, sizeof *cells);
    unsigned decided = 0;
    for (size_t i = 0; i < n; i++) {
        enum family family = families[figures[i]->measure];
        assert(family != FAMILY_NEVER);
        if ((decided & 1U << family) != 0) {
            continue;
        }
        decided |= 1U << family;
        if (family == FAMILY_REGISTER) {
            decide_register(figures, n, truth, cells, arena);
        } else {
            decide_family(figures, n, truth, family, cells);
        }
    }
    return cells;
}

int64_t disclosure_steady(int64_t before, int64_t cell)
{
    bool are_numbers = before >= PUBLIC_LEAST && cell >= PUBLIC_LEAST;
    return are_numbers && llabs(cell - before) < PUBLIC_LEAST ? before : cell;
}
