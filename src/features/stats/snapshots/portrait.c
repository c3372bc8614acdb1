#include "features/stats/snapshots/portrait.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"
#include "features/riders/board.h"
#include "features/stats/indicators/content.h"
#include "features/stats/indicators/count.h"
#include "features/stats/snapshots/disclosure.h"

static json_t *read_kept(struct store *store, const char *station)
{
    struct query *query =
        db_query(store->db, "SELECT board FROM portrait WHERE station = ?1", "s", station);
    json_t *board = query_next(query) ? json_loads(query_text(query, 0), 0, NULL) : NULL;
    query_end(query);
    return board != NULL ? board : json_object();
}

static const struct board portrait_board = {"portrait", read_kept};

/* A cell goes by what is counted rather than by the figure's id, so that a number is never shown
 * under a definition that has changed since, and two names for one thing have one number. */
static const char *key_of(const struct figure *figure, struct arena *arena)
{
    const char *key = measure_word(figure->measure);
    if (figure->measure == MEASURE_ENTERED) {
        key = arena_printf(arena, "%s %s", key, figure->id);
    }
    if (figure->has_age) {
        key = figure->age_to == INT32_MAX
                  ? arena_printf(arena, "%s %d-", key, figure->age_from)
                  : arena_printf(arena, "%s %d-%d", key, figure->age_from, figure->age_to);
    }
    if (figure->sex[0] != '\0') {
        key = arena_printf(arena, "%s %s", key, figure->sex);
    }
    for (size_t i = 0; i < figure->of.len; i++) {
        key = arena_printf(arena, "%s %s", key, figure->of.ids[i]);
    }
    return key;
}

static struct months months_of_flows(day_number day)
{
    return months_move(months_around(day, A_MONTH), -1);
}

static int64_t cell_in(const json_t *cells, const char *key)
{
    const json_t *cell = json_object_get(cells, key);
    return json_is_integer(cell) ? json_integer_value(cell) : CELL_NONE;
}

/* ---- content ---- */

struct table_list {
    const struct figure_table **all;
    size_t n;
};

static struct table_list public_tables(const struct catalogue *catalogue, const char *station,
                                       struct arena *arena)
{
    size_t most = 0;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_OVERVIEW); i++) {
        most += catalogue_overviews(catalogue)[i].tables_len;
    }
    struct table_list tables = {arena_array(arena, most, sizeof(void *)), 0};
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_OVERVIEW); i++) {
        const struct overview *overview = &catalogue_overviews(catalogue)[i];
        bool is_shown = overview->is_public && catalogue_is_for(overview->station, station);
        for (size_t k = 0; is_shown && k < overview->tables_len; k++) {
            tables.all[tables.n++] = &overview->tables[k];
        }
    }
    return tables;
}

static bool is_listed(struct figure_list list, const struct figure *figure)
{
    for (size_t i = 0; i < list.n; i++) {
        if (list.all[i] == figure) {
            return true;
        }
    }
    return false;
}

struct figure_list portrait_figures(const struct catalogue *catalogue, const char *station,
                                    bool may_be_public, struct arena *arena)
{
    struct table_list tables = public_tables(catalogue, station, arena);
    struct figure_list list = {
        arena_array(arena, catalogue_len(catalogue, CONTENT_FIGURE), sizeof(void *)), 0};
    for (size_t i = 0; i < tables.n; i++) {
        struct id_list ids = tables.all[i]->figures;
        for (size_t k = 0; k < ids.len; k++) {
            const struct figure *figure = catalogue_find_figure(catalogue, station, ids.ids[k]);
            if (figure != NULL && !is_listed(list, figure) &&
                figure_may_be_public(catalogue, station, figure) == may_be_public) {
                list.all[list.n++] = figure;
            }
        }
    }
    return list;
}

const char *portrait_terms(const struct catalogue *catalogue, const char *station,
                           struct arena *arena)
{
    struct figure_list figures = portrait_figures(catalogue, station, true, arena);
    const char *terms = "";
    for (size_t i = 0; i < figures.n; i++) {
        terms = arena_printf(arena, "%s%s,", terms, key_of(figures.all[i], arena));
    }
    for (size_t i = 0; figures.n > 0 && i < catalogue->grids_len; i++) {
        if (catalogue_is_for(catalogue->grids[i].station, station)) {
            terms = arena_printf(arena, "%s %s", terms, catalogue->grids[i].id);
        }
    }
    return terms;
}

/* ---- making ---- */

struct counted_grid {
    struct count *count;
    const char *grid;
    day_number today;
    struct arena *arena;
};

static int64_t count_in_grid(void *ctx, const struct figure *figure)
{
    const struct counted_grid *in = ctx;
    struct months months = measure_is_stock(figure->measure) ? months_around(in->today, A_MONTH)
                                                             : months_of_flows(in->today);
    /* A count remembers figures by their ids; none of content's begins with a space. */
    struct figure named = *figure;
    if (named.id[0] == '\0') {
        named.id = arena_printf(in->arena, " %s", key_of(figure, in->arena));
    }
    struct amount amount = count_amount(in->count, &named, months, IN_GRID(in->grid));
    return amount.is_known ? amount.n : -1;
}

static json_t *make_grid(struct counted_grid *in, struct figure_list figures, const json_t *before,
                         struct arena *arena)
{
    const int64_t *cells =
        disclosure_decide(figures.all, figures.n, (struct truth){count_in_grid, in}, arena);
    const json_t *told = json_object_get(json_object_get(before, "grids"), in->grid);
    bool is_same_month = months_of_flows((day_number)row_int(before, "day")).first ==
                         months_of_flows(in->today).first;
    json_t *grid = json_object();
    for (size_t i = 0; i < figures.n; i++) {
        const char *key = key_of(figures.all[i], arena);
        bool goes_on = is_same_month || measure_is_stock(figures.all[i]->measure);
        if (cells[i] != CELL_NONE) {
            int64_t cell = disclosure_steady(goes_on ? cell_in(told, key) : CELL_NONE, cells[i]);
            json_object_set_new(grid, key, json_integer(cell));
        }
    }
    return grid;
}

json_t *portrait_make(struct store *store, struct count *count, const char *station,
                      day_number today, struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue(store);
    struct figure_list figures = portrait_figures(catalogue, station, true, arena);
    json_t *before = read_kept(store, station), *grids = json_object();
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        struct counted_grid in = {count, catalogue->grids[i].id, today, arena};
        if (catalogue_is_for(catalogue->grids[i].station, station)) {
            json_t *grid = make_grid(&in, figures, before, arena);
            if (json_object_size(grid) > 0) {
                json_object_set(grids, in.grid, grid);
            }
            json_decref(grid);
        }
    }
    bool stays_empty =
        json_object_size(grids) == 0 && json_object_size(json_object_get(before, "grids")) == 0;
    json_t *board = json_pack("{s:i,s:o}", "day", today, "grids", grids);
    if (stays_empty || json_equal(board, before)) {
        json_decref(board);
        board = NULL;
    }
    json_decref(before);
    return board;
}

bool portrait_is_whole(const json_t *board)
{
    json_t *grids = json_object_get(board, "grids"), *cells, *cell;
    const char *grid, *key;
    bool is_whole = json_object_size(board) == 2 && json_is_object(grids) &&
                    row_int(board, "day") > 0 && row_int(board, "day") <= INT32_MAX;
    json_object_foreach(grids, grid, cells)
    {
        is_whole = is_whole && json_is_object(cells);
        json_object_foreach(cells, key, cell)
        {
            int64_t n = json_integer_value(cell);
            is_whole = is_whole && (n >= PUBLIC_LEAST || n == CELL_FEW || n == CELL_WITHHELD);
        }
    }
    return is_whole;
}

void portrait_keep(struct store *store, const char *station, const json_t *board)
{
    char *text = json_dumps(board, JSON_COMPACT | JSON_SORT_KEYS);
    db_run(store->db,
           "INSERT INTO portrait(station, board) VALUES(?1, ?2)"
           " ON CONFLICT(station) DO UPDATE SET board = excluded.board",
           "ss", station, text);
    free(text);
    board_put(store, &portrait_board, station);
}

/* ---- reading ---- */

/* What a bar is measured against. */
enum whole { WHOLE_NONE, WHOLE_PEOPLE, WHOLE_HOUSEHOLDS, WHOLE_COUNT };

static enum whole whole_of(const struct figure *figure)
{
    enum measure measure = figure->measure;
    if (measure == MEASURE_RESIDENTS || measure == MEASURE_IN_NEED) {
        return WHOLE_PEOPLE;
    }
    return measure == MEASURE_HOUSEHOLDS || measure == MEASURE_LIVING_ALONE ? WHOLE_HOUSEHOLDS
                                                                            : WHOLE_NONE;
}

const struct portrait *portrait_read(struct store *store, const struct catalogue *catalogue,
                                     const char *station, const char *grid, struct arena *arena)
{
    json_t *board = board_read(store, &portrait_board, station);
    const json_t *cells = json_object_get(json_object_get(board, "grids"), grid);
    struct figure_list figures = portrait_figures(catalogue, station, true, arena);
    struct table_list listed = public_tables(catalogue, station, arena);
    struct portrait_table *tables = arena_array(arena, listed.n, sizeof *tables);
    struct portrait *portrait = arena_alloc(arena, sizeof *portrait);
    *portrait = (struct portrait){.day = (day_number)row_int(board, "day"), .tables = tables};
    int64_t largest[WHOLE_COUNT] = {0};
    for (size_t i = 0; i < figures.n; i++) {
        int64_t cell = cell_in(cells, key_of(figures.all[i], arena));
        enum whole whole = whole_of(figures.all[i]);
        largest[whole] = cell > largest[whole] ? cell : largest[whole];
    }
    for (size_t i = 0; i < listed.n; i++) {
        struct id_list ids = listed.all[i]->figures;
        struct portrait_line *lines = arena_array(arena, ids.len, sizeof *lines);
        size_t n = 0;
        for (size_t k = 0; k < ids.len; k++) {
            const struct figure *figure = catalogue_find_figure(catalogue, station, ids.ids[k]);
            int64_t cell =
                is_listed(figures, figure) ? cell_in(cells, key_of(figure, arena)) : CELL_NONE;
            if (cell != CELL_NONE) {
                enum whole whole = whole_of(figure);
                bool has_bar = cell > 0 && whole != WHOLE_NONE && largest[whole] > 0;
                lines[n++] = (struct portrait_line){
                    figure, cell, has_bar ? (int32_t)(1000 * cell / largest[whole]) : -1};
                portrait->has_hidden |= cell < 0;
            }
        }
        if (n > 0) {
            tables[portrait->n++] = (struct portrait_table){listed.all[i], lines, n};
        }
    }
    json_decref(board);
    return portrait;
}

const char *portrait_label(const struct portrait *portrait, const struct portrait_line *line,
                           enum lang lang, struct arena *arena)
{
    const char *name = text_in(line->figure->name, lang);
    if (measure_is_stock(line->figure->measure)) {
        return name;
    }
    return text_fmt(arena, lang, MSG_PORTRAIT_OF_MONTH, name,
                    months_words(months_of_flows(portrait->day), lang, arena));
}

const char *portrait_value(const struct portrait_line *line, enum lang lang, struct arena *arena)
{
    const char *unit = figure_unit_words(line->figure, lang);
    if (line->cell < 0) {
        return text_get(lang, line->cell == CELL_FEW ? MSG_PORTRAIT_FEW : MSG_PORTRAIT_WITHHELD);
    }
    const char *number = text_number(arena, line->cell);
    return unit[0] != '\0' ? text_fmt(arena, lang, MSG_PORTRAIT_AMOUNT, number, unit) : number;
}

const char *portrait_as_of(const struct portrait *portrait, enum lang lang, struct arena *arena)
{
    return text_fmt(arena, lang, MSG_PORTRAIT_AS_OF,
                    text_date_year(arena, lang, instant_of_day(portrait->day, 0)));
}
