/* Tables of earlier figures: their amounts are held against each other, against what was imported
 * before and against the log, so that nothing counts twice. An empty cell leaves what is there. */
#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/register.h"
#include "core/store/internal.h"
#include "features/stats/manual_entry/pages.h"
#include "features/stats/manual_entry/sheets.h"

static bool is_stock(const struct table_amount *amount)
{
    return measure_is_stock(amount->figure->measure);
}

/* Of one figure. A stock is of its last day alone, and the station's does not add to a grid's. */
static bool holds(const struct table_amount *a, const struct table_amount *b)
{
    if (is_stock(a)) {
        return a->months.last == b->months.last && str_equal(a->grid, b->grid);
    }
    return a->months.first <= b->months.first && b->months.last <= a->months.last &&
           (a->grid[0] == '\0' || str_equal(a->grid, b->grid));
}

static bool overlap(const struct table_amount *a, const struct table_amount *b)
{
    if (is_stock(a)) {
        return holds(a, b);
    }
    return a->months.first <= b->months.last && b->months.first <= a->months.last &&
           (a->grid[0] == '\0' || b->grid[0] == '\0' || str_equal(a->grid, b->grid));
}

static const char *number_words(struct import *import, const struct figure *figure, int64_t n)
{
    return supplement_amount_words(figure, n, import->lang, import->arena);
}

/* 受理事项 · 2024 年 3 月 · 银发网格 */
static const char *name_of(struct import *import, const struct table_amount *amount)
{
    const struct grid *grid =
        supplement_grid(import->catalogue, import->request->station, amount->grid);
    return arena_printf(import->arena, "%s · %s%s%s", text_in(amount->figure->name, import->lang),
                        supplement_days_words(amount->months.first, amount->months.last,
                                              import->lang, import->arena),
                        grid != NULL ? " · " : "",
                        grid != NULL ? text_in(grid->name, import->lang) : "");
}

/* ---- against each other ---- */

enum standing { STANDING_OWN, STANDING_SUM, STANDING_AGAIN };

/* A year beside its months, or the station beside its grids, is their sum. Another sheet may say
 * the same again. */
static enum standing standing_of(const struct gathered *all, const struct table_amount *one)
{
    enum standing standing = STANDING_OWN;
    for (const struct table_amount *other = all->amounts; other < all->amounts + all->amounts_len;
         other++) {
        if (other->figure != one->figure || other == one || !holds(one, other)) {
            continue;
        }
        if (!holds(other, one)) {
            standing = STANDING_SUM;
        } else if (other < one && other->n == one->n &&
                   (other->spot.sheet != one->spot.sheet ||
                    other->months.first != one->months.first)) {
            return STANDING_AGAIN;
        }
    }
    return standing;
}

/* Whether it is one to be planned; false also where a mistake was told. */
static bool stands_alone(struct import *import, const enum standing *standings, size_t at)
{
    const struct gathered *all = gathered_of(import);
    const struct table_amount *one = &all->amounts[at];
    int64_t sum = 0;
    size_t parts = 0;
    for (size_t i = 0; i < all->amounts_len && standings[at] != STANDING_AGAIN; i++) {
        const struct table_amount *other = &all->amounts[i];
        if (other->figure != one->figure || standings[i] != STANDING_OWN || i == at) {
            continue;
        }
        bool is_of_its_grids = is_stock(one) && one->grid[0] == '\0' && other->grid[0] != '\0' &&
                               one->months.last == other->months.last;
        if (is_of_its_grids || (standings[at] == STANDING_SUM && holds(one, other))) {
            sum += other->n;
            parts++;
        } else if ((standings[at] == STANDING_SUM || i < at) && overlap(one, other)) {
            spot_mistake(import, one->spot,
                         IF(import, MSG_CELL_AMOUNT_TWICE, spot_name(import, other->spot)));
            return false;
        }
    }
    /* Of a stock some may lie in no grid. */
    if (standings[at] == STANDING_SUM ? !amounts_agree(one->figure, one->n, sum, parts)
                                      : one->n < sum) {
        spot_mistake(import, one->spot,
                     IF(import, MSG_CELL_TOTAL, number_words(import, one->figure, sum)));
    }
    return standings[at] == STANDING_OWN;
}

/* ---- against what is here ---- */

struct planning {
    struct import *import;
    struct count *count;
    const struct table_amount *one;
    struct supplement *near; /* of its figure and months */
    size_t near_len;
};

static struct region region_of(const struct table_amount *amount)
{
    return amount->grid[0] != '\0' ? IN_GRID(amount->grid) : WHOLE_STATION;
}

/* Whether the log has rows of the figure in those months, or will with this file's events, or staff
 * have added some by hand; and what they come to in its grid. */
static bool is_flow_known(const struct planning *p, int64_t *out)
{
    const struct table_amount *one = p->one;
    const struct gathered *all = gathered_of(p->import);
    struct counted_rows rows = count_rows(p->count, one->figure, one->months, WHOLE_STATION);
    bool is_known = false, is_whole = one->grid[0] == '\0';
    *out = 0;
    for (size_t i = 0; i < rows.n; i++) {
        const struct counted *row = rows.all[i];
        /* The imported sum will replace the events that are counted by check-ins. */
        bool counts = !row->is_supplement && (row->traits & COUNTED_BY_CHECK_INS) == 0;
        is_known = is_known || (counts && row->n != 0);
        *out += counts && (is_whole || str_equal(row->grid, one->grid)) ? row->n : 0;
    }
    for (const struct supplement *was = p->near; was < p->near + p->near_len; was++) {
        bool counts = was->batch[0] == '\0' && (is_whole || str_equal(was->grid, one->grid));
        is_known = is_known || counts;
        *out += counts ? was->n : 0;
    }
    for (const struct event_change *change = all->changes; change < all->changes + all->changes_len;
         change++) {
        if (change->day >= one->months.first && change->day <= one->months.last) {
            is_known = is_known || change_adds(p->import->catalogue, change, one->figure, "") > 0;
            *out += change_adds(p->import->catalogue, change, one->figure, one->grid);
        }
    }
    return is_known;
}

/* Whether a census has it, or its month is this one. */
static bool is_stock_known(const struct planning *p, int64_t *out)
{
    struct months month = months_around(p->one->months.last, A_MONTH);
    struct amount whole = count_amount(p->count, p->one->figure, month, WHOLE_STATION);
    *out = count_amount(p->count, p->one->figure, month, region_of(p->one)).n;
    return whole.is_known && !whole.is_supplemented;
}

static struct table_amount amount_of(const struct planning *p, const struct supplement *was)
{
    return (struct table_amount){.figure = p->one->figure,
                                 .grid = was->grid,
                                 .months = {was->first, was->last},
                                 .n = was->n};
}

/* False: what was imported before settles it, as the same or as a mistake. *same: the one that it
 * corrects, or NULL. */
static bool is_news(const struct planning *p, const struct supplement **same)
{
    struct import *import = p->import;
    const struct supplement *first = NULL;
    bool holds_all = true;
    int64_t sum = 0;
    size_t parts = 0;
    *same = NULL;
    for (const struct supplement *was = p->near; was < p->near + p->near_len; was++) {
        struct table_amount other = amount_of(p, was);
        if (was->batch[0] != '\0' && overlap(p->one, &other)) {
            first = first != NULL ? first : was;
            holds_all = holds_all && holds(p->one, &other);
            *same = holds(p->one, &other) && holds(&other, p->one) ? was : *same;
            sum += was->n;
            parts++;
        }
    }
    if (first != NULL && holds_all &&
        amounts_agree(p->one->figure, p->one->n, sum, *same != NULL ? 0 : parts)) {
        import->plan.same++;
        return false;
    }
    if (first != NULL && *same == NULL) {
        struct table_amount other = amount_of(p, first);
        spot_mistake(import, p->one->spot,
                     IF(import, MSG_CELL_AMOUNT_IMPORTED, name_of(import, &other)));
        return false;
    }
    return true;
}

/* 表格 2024年 C5 */
static const char *source_of(struct import *import, struct spot spot)
{
    char *words = arena_printf(import->arena, "%s %s", text_get(LANG_ZH, MSG_SUPPLEMENT_TABLE),
                               spot_name(import, spot));
    while (utf8_count(words) > SUPPLEMENT_WORDS_MOST) {
        utf8_drop_last(words);
    }
    return words;
}

/* With `n` 0 of a flow, `was` only goes. */
static void plan_step(const struct planning *p, const struct supplement *was, int64_t n)
{
    struct import *import = p->import;
    const struct table_amount *one = p->one;
    const char *station = import->request->station, *is = number_words(import, one->figure, n);
    bool is_kept = n > 0 || is_stock(one);
    if (was == NULL && !is_kept) {
        import->plan.same++;
        return;
    }
    if (!import_may(import, one->grid)) {
        spot_mistake(import, one->spot, IT(import, MSG_CELL_GRID_OWN));
        return;
    }
    json_t *body = json_pack("{ss}", "station", station);
    if (is_kept) {
        json_decref(body);
        body = supplement_body(station, &(struct supplement){.figure = one->figure->id,
                                                             .grid = one->grid,
                                                             .first = one->months.first,
                                                             .last = one->months.last,
                                                             .n = n,
                                                             .words = source_of(import, one->spot),
                                                             .batch = gathered_of(import)->batch});
    }
    if (was != NULL) {
        json_object_set_new(body, "op", json_string(was->id));
        is = arena_printf(import->arena, "%s → %s", number_words(import, one->figure, was->n), is);
    }
    import_tell(import, was != NULL ? IMPORT_CHANGED : IMPORT_NEW, name_of(import, one), is);
    import_step(import, is_kept ? OP_SUPPLEMENT : OP_SUPPLEMENT_DROP, body, NULL);
    import->plan.batch = gathered_of(import)->batch; /* A step that removes does not name it. */
    import->plan.then = SUPPLEMENT_IMPORTS_PATH;
}

static void plan_amount(const struct planning *p)
{
    struct import *import = p->import;
    const struct table_amount *one = p->one;
    const struct supplement *was = NULL;
    int64_t known = 0;
    /* A form has noughts for the months to come. */
    if ((one->months.first > import->today && one->n == 0) || !is_news(p, &was)) {
        return;
    }
    bool is_known = one->months.first <= import->today &&
                    (is_stock(one) ? is_stock_known(p, &known) : is_flow_known(p, &known));
    if (is_known && amounts_agree(one->figure, one->n, known, 1)) {
        if (is_stock(one)) {
            import->plan.same++;
        } else {
            plan_step(p, was, 0);
        }
    } else if (is_known) {
        spot_mistake(import, one->spot,
                     IF(import, MSG_CELL_AMOUNT_KNOWN, number_words(import, one->figure, known),
                        text_in(one->figure->name, import->lang)));
    } else if (one->months.last >= import->today && (one->n > 0 || is_stock(one))) {
        spot_mistake(import, one->spot,
                     IF(import, MSG_CELL_NOT_OVER,
                        supplement_days_words(one->months.first, one->months.last, import->lang,
                                              import->arena)));
    } else {
        plan_step(p, was, one->n);
    }
}

static void finish(struct import *import)
{
    const struct import_request *request = import->request;
    const struct gathered *all = gathered_of(import);
    enum standing *standings = arena_array(import->arena, all->amounts_len, sizeof *standings);
    bool is_whole = import->plan.lines[IMPORT_MISTAKE].n == 0; /* else sums would seem wrong */
    enum { COUNTED_AT_ONCE = 64 }; /* a count remembers all that it has read */
    size_t planned = 0;
    struct arena scratch = {0};
    struct planning p = {.import = import};
    if (all->is_too_large) {
        import_tell(import, IMPORT_MISTAKE, "", IT(import, MSG_IMPORT_TOO_MANY_AMOUNTS));
        return;
    }
    for (size_t i = 0; i < all->amounts_len; i++) {
        standings[i] = standing_of(all, &all->amounts[i]);
    }
    for (size_t i = 0; i < all->amounts_len && !import_gives_up(import); i++) {
        p.one = &all->amounts[i];
        if ((is_whole || standings[i] == STANDING_OWN) && stands_alone(import, standings, i)) {
            if (planned++ % COUNTED_AT_ONCE == 0) {
                arena_wipe(&scratch);
                p.count = count_begin(request->store, request->keys, request->station,
                                      instant_of_day(import->today, DAY_S - 1), &scratch);
            }
            p.near_len = supplement_list(request->store, request->station, p.one->figure->id,
                                         p.one->months, &scratch, &p.near);
            plan_amount(&p);
        }
    }
    arena_wipe(&scratch);
    arena_fini(&scratch);
}

const struct sheet_kind sheet_of_figures = {
    .take = table_read, .finish = finish, .help = MSG_IMPORT_FIGURES_HELP};
