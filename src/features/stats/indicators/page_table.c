/* An overview's page, which lists its tables, and the page of each: a row for each figure, a column
 * for each grid. */
#include <stdlib.h>

#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "features/stats/indicators/total_name.h"
#include "features/stats/indicators/view.h"

enum { ARG_OVERVIEW = 2, ARG_TABLE, ARG_GRIDS, GRIDS_A_PAGE = 10 };

static const struct figure *figure_at(const struct figures_view *view,
                                      const struct figure_table *table, size_t i)
{
    return catalogue_find_figure(view->call->catalogue, view->call->station, table->figures.ids[i]);
}

/* The gravest colour among the table's cells, and how many have it, as the row's tag. */
static void mark_row(struct figures_view *view, const struct figure_table *table,
                     struct outline_part *row)
{
    struct ledger_call *call = view->call;
    struct count_grids grids = count_grids(view->count);
    int64_t marked[ATTENTION_COUNT] = {0};
    for (size_t i = 0; i < table->figures.len; i++) {
        const struct figure *figure = figure_at(view, table, i);
        if (figure == NULL || figure_rules_words(figure, call->lang, call->arena) == NULL) {
            continue;
        }
        for (size_t k = 0; k <= grids.n; k++) {
            marked[count_amount(view->count, figure, view->months,
                                IN_GRID(k < grids.n ? grids.all[k]->id : ""))
                       .attention]++;
        }
        marked[count_amount(view->count, figure, view->months, WHOLE_STATION).attention]++;
    }
    for (int attention = ATTENTION_BLUE; attention < ATTENTION_COUNT; attention++) {
        if (marked[attention] > 0) {
            row->mark = (enum outline_mark)attention;
            row->tag =
                LF(call, MSG_FIGURES_MARKED, attention_words((enum attention)attention, call->lang),
                   LN(call, marked[attention]));
        }
    }
}

/* ---- a table ---- */

struct sheet_of_table {
    struct figures_view *view;
    const char *path; /* below the view's base */
    struct table_column {
        const char *name, *step;
        struct region region;
    } columns[GRIDS_A_PAGE + 2];
    size_t n, first; /* the first grid among the station's */
    bool has_dash;
};

/* A contest is of grids alone; what lies in none has its column only where there is some. */
static void choose_columns(struct sheet_of_table *sheet, const struct overview *overview,
                           const struct figure_table *table)
{
    struct figures_view *view = sheet->view;
    struct ledger_call *call = view->call;
    struct count_grids grids = count_grids(view->count);
    bool has_grids = overview->is_contest, has_rest = false;
    for (size_t i = 0; i < table->figures.len; i++) {
        const struct figure *figure = figure_at(view, table, i);
        if (figure != NULL && figure_knows_grids(figure)) {
            has_grids = true;
            has_rest =
                has_rest || count_amount(view->count, figure, view->months, IN_GRID("")).n != 0;
        }
    }
    if (!overview->is_contest) {
        sheet->columns[sheet->n++] =
            (struct table_column){LT(call, total_name_choose(grids)), STEP_ALL, WHOLE_STATION};
    }
    for (size_t i = sheet->first; has_grids && i < grids.n && i < sheet->first + GRIDS_A_PAGE;
         i++) {
        const struct grid *grid = grids.all[i];
        sheet->columns[sheet->n++] =
            (struct table_column){text_in(grid->name, call->lang), grid->id, IN_GRID(grid->id)};
    }
    if (has_rest && !overview->is_contest && grids.n > 0) {
        sheet->columns[sheet->n++] =
            (struct table_column){LT(call, MSG_FIGURES_NO_GRID), STEP_NO_GRID, IN_GRID("")};
    }
}

static void put_head(const struct sheet_of_table *sheet)
{
    struct ledger_call *call = sheet->view->call;
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_CELL, .label = LT(call, MSG_FIGURES_COLUMN)});
    for (size_t k = 0; k < sheet->n; k++) {
        const struct table_column *column = &sheet->columns[k];
        bool is_grid = column->region.grid != NULL && column->region.grid[0] != '\0';
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_CELL,
                             .column = (int)k + 1,
                             .label = column->name,
                             .id = is_grid ? LP(call, "grid.%s", column->step) : NULL,
                             .go = is_grid ? LP(call, "%s/grid/%s", sheet->view->base, column->step)
                                           : NULL});
    }
}

/* Returns the small line under a number, or NULL. */
static const char *remark_of(const struct figures_view *view, const struct figure *figure,
                             struct region region, struct amount amount)
{
    if (!amount.is_known || !count_is_on_time_rate(view->count, figure)) {
        return amount.is_supplemented ? LT(view->call, MSG_FIGURES_SUPPLEMENTED) : NULL;
    }
    const char *late = on_time_number(view->count, figure, ON_TIME_LATE, view->months, region);
    return str_equal(late, "0")
               ? NULL
               : LF(view->call, MSG_FIGURES_LATE_CELL, late,
                    on_time_number(view->count, figure, ON_TIME_DELAYED, view->months, region));
}

static void put_figure(struct sheet_of_table *sheet, const struct figure *figure)
{
    struct figures_view *view = sheet->view;
    struct ledger_call *call = view->call;
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_CELL,
                                     .id = LP(call, "figure.%s", figure->id),
                                     .label = text_in(figure->name, call->lang),
                                     .line = figure_unit(figure) != UNIT_PERMILLE
                                                 ? figure_unit_words(figure, call->lang)
                                                 : NULL,
                                     .go = view_figure_path(view, figure, STEP_ALL, sheet->path)});
    for (size_t k = 0; k < sheet->n; k++) {
        struct amount amount =
            count_amount(view->count, figure, view->months, sheet->columns[k].region);
        sheet->has_dash = sheet->has_dash || !amount.is_known;
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_CELL,
                             .column = (int)k + 1,
                             .id = LP(call, "cell.%s.%zu", figure->id, k + 1),
                             .label = amount_number(figure, amount, call->arena),
                             .line = remark_of(view, figure, sheet->columns[k].region, amount),
                             .mark = (enum outline_mark)amount.attention,
                             .tag = amount.attention != ATTENTION_NONE
                                        ? attention_words(amount.attention, call->lang)
                                        : NULL,
                             .go = amount.is_known || figure->measure == MEASURE_ENTERED
                                       ? view_figure_path(view, figure, sheet->columns[k].step,
                                                          sheet->path)
                                       : NULL});
    }
}

static void put_ranks(const struct sheet_of_table *sheet, const struct overview *overview)
{
    struct figures_view *view = sheet->view;
    struct ledger_call *call = view->call;
    const int *ranks = count_ranks(view->count, overview, view->months);
    const char **names = arena_array(call->arena, overview->ranked_by.len, sizeof *names);
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_CELL, .label = LT(call, MSG_FIGURES_RANK)});
    for (size_t k = 0; k < sheet->n; k++) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_CELL,
                                               .column = (int)k + 1,
                                               .label = LN(call, ranks[sheet->first + k])});
    }
    for (size_t i = 0; i < overview->ranked_by.len; i++) {
        const struct figure *figure =
            catalogue_find_figure(call->catalogue, call->station, overview->ranked_by.ids[i]);
        names[i] = figure != NULL ? text_in(figure->name, call->lang) : "";
    }
    ledger_note(call, OUTLINE_INFO,
                LF(call, MSG_FIGURES_RANKED_BY,
                   text_join(call->arena, call->lang, names, overview->ranked_by.len)),
                NULL);
}

static void offer_grids(const struct sheet_of_table *sheet, const char *table_path)
{
    struct ledger_call *call = sheet->view->call;
    struct count_grids grids = count_grids(sheet->view->count);
    for (size_t first = 0; grids.n > GRIDS_A_PAGE && first < grids.n; first += GRIDS_A_PAGE) {
        size_t last = (first + GRIDS_A_PAGE < grids.n ? first + GRIDS_A_PAGE : grids.n) - 1;
        const char *name = text_in(grids.all[first]->name, call->lang);
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_TOOL,
                             .id = LP(call, "grids.%zu", first / GRIDS_A_PAGE + 1),
                             .label = last > first ? LF(call, MSG_FIGURES_GRID_SPAN, name,
                                                        text_in(grids.all[last]->name, call->lang))
                                                   : name,
                             .state = first == sheet->first ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                             .go = LP(call, "%s/%s/%zu", sheet->view->base, table_path,
                                      first / GRIDS_A_PAGE)});
    }
}

static void show_table(struct figures_view *view, const struct overview *overview,
                       const struct figure_table *table)
{
    struct ledger_call *call = view->call;
    const char *path = LP(call, "in/%s/%s", overview->id, table->id);
    size_t page = strtoul(call->args[ARG_GRIDS], NULL, 10);
    page = page < count_grids(view->count).n && page * GRIDS_A_PAGE < count_grids(view->count).n
               ? page
               : 0;
    struct sheet_of_table sheet = {.view = view,
                                   .path = page > 0 ? LP(call, "%s/%zu", path, page) : path,
                                   .first = page * GRIDS_A_PAGE};
    view_begin(view, text_in(overview->tables_len > 1 ? table->name : overview->name, call->lang),
               LP(call, "/%s", sheet.path));
    call->page.up =
        overview->tables_len > 1 ? LP(call, "%s/in/%s", view->base, overview->id) : view->base;
    offer_grids(&sheet, path);
    choose_columns(&sheet, overview, table);
    put_head(&sheet);
    for (size_t i = 0; i < table->figures.len; i++) {
        if (figure_at(view, table, i) != NULL) {
            put_figure(&sheet, figure_at(view, table, i));
        }
    }
    if (overview->is_ranked) {
        put_ranks(&sheet, overview);
    }
    const char *line = text_in(table->line, call->lang);
    if (line[0] != '\0' || sheet.has_dash) {
        const char *dash = sheet.has_dash ? LT(call, MSG_FIGURES_DASH) : NULL;
        ledger_note(call, OUTLINE_INFO, line[0] != '\0' ? line : dash,
                    line[0] != '\0' ? dash : NULL);
    }
}

/* ---- an overview ---- */

static const char *names_of(const struct figures_view *view, const struct figure_table *table)
{
    enum { NAMED = 3 };
    struct ledger_call *call = view->call;
    const char *names[NAMED];
    size_t n = 0;
    for (size_t i = 0; i < table->figures.len && n < NAMED; i++) {
        if (figure_at(view, table, i) != NULL) {
            names[n++] = text_in(figure_at(view, table, i)->name, call->lang);
        }
    }
    const char *all = text_join(call->arena, call->lang, names, n);
    return table->figures.len > NAMED ? LP(call, "%s\u2026", all) : all;
}

bool view_show_overview(struct figures_view *view)
{
    struct ledger_call *call = view->call;
    const struct overview *overview =
        catalogue_find_overview(call->catalogue, call->station, call->args[ARG_OVERVIEW]);
    if (overview == NULL) {
        return false;
    }
    for (size_t i = 0; i < overview->tables_len; i++) {
        if (overview->tables_len == 1 || str_equal(overview->tables[i].id, call->args[ARG_TABLE])) {
            show_table(view, overview, &overview->tables[i]);
            return true;
        }
    }
    view_begin(view, text_in(overview->name, call->lang), LP(call, "/in/%s", overview->id));
    call->page.up = view->base;
    for (size_t i = 0; i < overview->tables_len; i++) {
        const struct figure_table *table = &overview->tables[i];
        struct outline_part row = {
            .kind = OUTLINE_ROW,
            .id = LP(call, "table.%s", table->id),
            .label = text_in(table->name, call->lang),
            .line = names_of(view, table),
            .go = LP(call, "%s/in/%s/%s", view->base, overview->id, table->id)};
        mark_row(view, table, &row);
        ledger_add(call, row);
    }
    return true;
}
