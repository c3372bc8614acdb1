#include "features/stats/manual_entry/supplement.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/member.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"

/* ---- reading ---- */

struct supplement supplement_read(struct query *query, struct arena *arena)
{
    return (struct supplement){.id = arena_strdup(arena, query_text(query, 0)),
                               .figure = arena_strdup(arena, query_text(query, 1)),
                               .grid = arena_strdup(arena, query_text(query, 2)),
                               .first = (day_number)query_int(query, 3),
                               .last = (day_number)query_int(query, 4),
                               .n = query_int(query, 5),
                               .words = arena_strdup(arena, query_text(query, 6)),
                               .batch = arena_strdup(arena, query_text(query, 7)),
                               .by = arena_strdup(arena, query_text(query, 8)),
                               .at = query_int(query, 9)};
}

bool supplement_find(struct store *store, const char *station, const char *id, struct arena *arena,
                     struct supplement *out)
{
    struct query *query = db_query(store->db, SUPPLEMENT_COLUMNS " WHERE id = ?1 AND station = ?2",
                                   "ss", id, station);
    bool is_there = query_next(query);
    if (is_there) {
        *out = supplement_read(query, arena);
        query_end(query);
    }
    return is_there;
}

/* None reaches from one year into the next. */
size_t supplement_list(struct store *store, const char *station, const char *figure,
                       struct months months, struct arena *arena, struct supplement **out)
{
    struct buf all = {0};
    struct query *query =
        db_query(store->db,
                 SUPPLEMENT_COLUMNS " WHERE station = ?1 AND figure = ?2 AND last_day >= ?3"
                                    " AND last_day <= ?4 AND first_day <= ?5"
                                    " ORDER BY last_day, grid, id",
                 "ssiii", station, figure, (int64_t)months.first,
                 (int64_t)months_around(months.last, A_YEAR).last, (int64_t)months.last);
    while (query_next(query)) {
        struct supplement one = supplement_read(query, arena);
        buf_append(&all, &one, sizeof one);
    }
    size_t n = all.len / sizeof **out;
    *out = arena_array(arena, n, sizeof **out);
    if (n > 0) {
        memcpy(*out, all.data, all.len);
    }
    buf_fini(&all);
    return n;
}

/* ---- rules ---- */

json_t *supplement_body(const char *station, const struct supplement *one)
{
    char first[DATE_TEXT_SIZE], last[DATE_TEXT_SIZE];
    date_write(one->first, first);
    date_write(one->last, last);
    return json_pack("{ss ss ss ss ss sI ss ss}", "station", station, "figure", one->figure, "grid",
                     one->grid, "first", first, "last", last, "n", (json_int_t)one->n, "words",
                     one->words, "batch", one->batch);
}

bool supplement_is_by_hand(const struct figure *figure)
{
    return figure->measure != MEASURE_COUNT && !measure_is_stock(figure->measure) &&
           figure->share_of[0] == '\0';
}

bool supplement_may_batch(struct store *store, const struct member *member, const char *station,
                          const char *batch)
{
    struct right_matter matter = {.is_of_station = member->station[0] == '\0' ||
                                                   str_equal(member->station, station)};
    bool may = member_may(member->role, RIGHT_EDIT, &matter);
    struct query *query = db_query(
        store->db, "SELECT DISTINCT grid FROM supplement WHERE station = ?1 AND batch = ?2", "ss",
        station, batch);
    while (query_next(query)) {
        matter.is_of_own_grid = member_has_grid(member, query_text(query, 0));
        may = may && member_may(member->role, RIGHT_CARE, &matter);
    }
    return may;
}

const struct grid *supplement_grid(const struct catalogue *catalogue, const char *station,
                                   const char *id)
{
    for (const struct grid *grid = catalogue->grids; grid < catalogue->grids + catalogue->grids_len;
         grid++) {
        if (str_equal(grid->id, id) && str_equal(grid->station, station)) {
            return grid;
        }
    }
    return NULL;
}

/* ---- words ---- */

const char *supplement_amount_words(const struct figure *figure, int64_t n, enum lang lang,
                                    struct arena *arena)
{
    if (figure == NULL) {
        return text_number(arena, n);
    }
    const char *number = amount_number(figure, (struct amount){.is_known = true, .n = n}, arena);
    const char *unit = figure_unit_words(figure, lang);
    return unit[0] != '\0' ? text_fmt(arena, lang, MSG_SUPPLEMENT_AMOUNT, number, unit) : number;
}

const char *supplement_days_words(day_number first, day_number last, enum lang lang,
                                  struct arena *arena)
{
    static const enum months_length lengths[] = {A_MONTH, A_QUARTER, A_YEAR};
    if (first == last) {
        return text_date_year(arena, lang, instant_of_day(first, 0));
    }
    for (size_t i = 0; i < sizeof lengths / sizeof lengths[0]; i++) {
        struct months months = months_around(first, lengths[i]);
        if (months.first == first && months.last == last) {
            return months_words(months, lang, arena);
        }
    }
    return text_fmt(arena, lang, MSG_SUPPLEMENT_MONTHS,
                    months_words(months_around(first, A_MONTH), lang, arena),
                    months_words(months_around(last, A_MONTH), lang, arena));
}
