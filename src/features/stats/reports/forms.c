/* Papers whose cells are figures: the street's forms, and overviews. */
#include <string.h>

#include "core/i18n/msg/figures.h"
#include "features/stats/reports/making.h"

/* ---- what both have ---- */

/* A column of amounts. */
struct scope {
    const char *name;
    struct months months;
    const struct grid *grid; /* NULL: the whole station */
    int rank;                /* in a ranked contest; else 0 */
};

struct scopes {
    struct scope *all;
    size_t n;
};

static void add_grids(struct making *making, struct scopes *scopes, struct months months,
                      const char *after)
{
    struct count_grids grids = count_grids(making->count);
    for (size_t i = 0; i < grids.n; i++) {
        const char *name =
            arena_printf(making->arena, "%s%s%s", text_in(grids.all[i]->name, making->lang),
                         after[0] != '\0' ? " " : "", after);
        scopes->all[scopes->n++] = (struct scope){name, months, grids.all[i], 0};
    }
}

static const struct figure *find_figure(const struct making *making, const char *id)
{
    return catalogue_find_figure(making->catalogue, making->order->station, id);
}

static const char *unit_of(struct making *making, const struct figure *figure)
{
    return arena_strdup(making->arena, figure_unit_words(figure, making->lang));
}

static struct amount amount_in(struct making *making, const struct figure *figure,
                               const struct scope *scope)
{
    return count_amount(making->count, figure, scope->months,
                        scope->grid != NULL ? IN_GRID(scope->grid->id) : WHOLE_STATION);
}

enum {
    LIST_TABLE,
    LIST_CODE,
    LIST_FIGURE_ID,
    LIST_FIGURE,
    LIST_COLUMN,
    LIST_FIRST,
    LIST_LAST,
    LIST_GRID_ID,
    LIST_GRID,
    LIST_VALUE,
    LIST_UNIT,
    LIST_SUPPLEMENT,
    LIST_ATTENTION,
    LIST_RANK,
    LIST_LEN
};

static void begin_list(struct making *making, bool has_rank)
{
    static const struct paper_head heads[LIST_LEN] = {
        {.name = MSG_PAPER_TABLE},     {.name = MSG_PAPER_CODE},    {.name = MSG_PAPER_FIGURE_ID},
        {.name = MSG_PAPER_FIGURE},    {.name = MSG_PAPER_COLUMN},  {.name = MSG_PAPER_FIRST_DAY},
        {.name = MSG_PAPER_LAST_DAY},  {.name = MSG_PAPER_GRID_ID}, {.name = MSG_PAPER_GRID},
        {.name = MSG_PAPER_VALUE},     {.name = MSG_PAPER_UNIT},    {.name = MSG_PAPER_SUPPLEMENT},
        {.name = MSG_PAPER_ATTENTION}, {.name = MSG_FIGURES_RANK}};
    making_heads(making, &making->document->list, heads, has_rank ? LIST_LEN : LIST_RANK);
}

/* A row of amounts. */
struct line {
    const char *table, *code, *name;
    const struct figure *figure;
};

/* The amount's cell; it goes into the document's list, too. */
static struct paper_cell put_amount(struct making *making, const struct line *line,
                                    const struct scope *scope, struct amount amount)
{
    struct paper_cell cell = making_amount(making, line->figure, amount);
    struct paper_cell *cells = making_row(making, &making->document->list);
    cells[LIST_TABLE].text = line->table;
    cells[LIST_CODE].text = line->code;
    cells[LIST_FIGURE_ID].text = arena_strdup(making->arena, line->figure->id);
    cells[LIST_FIGURE].text = line->name;
    cells[LIST_COLUMN].text = scope->name;
    cells[LIST_FIRST].text = making_date(making, scope->months.first);
    cells[LIST_LAST].text = making_date(making, scope->months.last);
    if (scope->grid != NULL) {
        cells[LIST_GRID_ID].text = arena_strdup(making->arena, scope->grid->id);
        cells[LIST_GRID].text = making_copy(making, scope->grid->name);
    }
    if (amount.is_known) {
        cells[LIST_VALUE] = (struct paper_cell){
            .text = arena_strndup(making->arena, cell.text, strcspn(cell.text, "%")),
            .kind = PAPER_NUMBER};
    }
    cells[LIST_UNIT].text = unit_of(making, line->figure);
    cells[LIST_SUPPLEMENT].text = amount.is_supplemented ? MT(making, MSG_PAPER_YES) : NULL;
    cells[LIST_ATTENTION].text = cell.attention_word;
    if (scope->rank > 0) {
        cells[LIST_RANK] = making_number(making, scope->rank);
    }
    return cell;
}

/* Figures below each other: their codes, names and units, then the scopes. */
static struct paper_table *begin_table(struct making *making, struct scopes scopes, bool has_codes)
{
    size_t at = has_codes;
    struct paper_table *table = making_table(making, at + 2 + scopes.n);
    struct paper_cell *cells = making_row(making, table);
    table->head_rows = 1;
    table->head_columns = at + 2;
    table->columns[0].em = EM_CODE;
    table->columns[at] = (struct paper_column){EM_NAME, true};
    table->columns[at + 1].em = EM_UNIT;
    cells[0] = making_label(MT(making, MSG_PAPER_CODE));
    cells[at] = making_label(MT(making, MSG_PAPER_FIGURE));
    cells[at + 1] = making_label(MT(making, MSG_PAPER_UNIT));
    for (size_t i = 0; i < scopes.n; i++) {
        cells[at + 2 + i] = making_label(scopes.all[i].name);
    }
    return table;
}

/* ---- forms ---- */

struct months form_find_months(const struct paper_order *order, enum report_span span)
{
    switch (span) {
    case SPAN_BEFORE:
        return months_before(order->months);
    case SPAN_YEAR_SO_FAR:
        return months_of_year_so_far(order->months, day_of_instant(order->now));
    case SPAN_YEAR_BEFORE:
        return months_move(order->months, -A_YEAR);
    default:
        return order->months;
    }
}

static struct scopes scopes_of(struct making *making, const struct report *report)
{
    struct scopes scopes = {
        .all = arena_array(making->arena, report->columns_len * (making->catalogue->grids_len + 1),
                           sizeof *scopes.all)};
    for (size_t i = 0; i < report->columns_len; i++) {
        const struct report_column *column = &report->columns[i];
        struct scope scope = {making_copy(making, column->name),
                              form_find_months(making->order, column->span),
                              making_grid(making, column->grid), 0};
        if (months_is_week(making->order->months) && column->span == SPAN_YEAR_BEFORE) {
            continue; /* No week of last year is the same week. */
        }
        if (column->is_each_grid) {
            add_grids(making, &scopes, scope.months, scope.name);
            continue;
        }
        if (scope.name[0] == '\0') {
            scope.name = scope.grid != NULL
                             ? making_copy(making, scope.grid->name)
                             : months_words(scope.months, making->lang, making->arena);
        }
        scopes.all[scopes.n++] = scope;
    }
    return scopes;
}

static struct line line_of(struct making *making, const struct report_row *row)
{
    struct line line = {making->document->last->title, arena_strdup(making->arena, row->code),
                        making_copy(making, row->name), find_figure(making, row->figure)};
    if (line.name[0] == '\0' && line.figure != NULL) {
        line.name = making_copy(making, line.figure->name);
    }
    return line;
}

/* NULL: no page is of these months. */
static const char *page_of(struct making *making, const struct figure *figure,
                           const struct scope *scope)
{
    const char *word = months_word(scope->months, making->arena);
    struct months named;
    return months_parse(word, &named) && months_equal(named, scope->months)
               ? arena_printf(making->arena, "figures/%s/one/%s/%s/0", word, figure->id,
                              scope->grid != NULL ? scope->grid->id : "_")
               : NULL;
}

/* 红黄蓝 are the station's own business: the street's form has no place for them. */
static struct paper_cell form_cell(struct making *making, const struct line *line,
                                   const struct scope *scope)
{
    if (line->figure == NULL) {
        return (struct paper_cell){0};
    }
    struct amount amount = amount_in(making, line->figure, scope);
    amount.attention = ATTENTION_NONE;
    struct paper_cell cell = put_amount(making, line, scope, amount);
    /* The dash of a figure that nobody has entered leads to the page on which staff enter it. */
    bool has_page = amount.is_known || line->figure->measure == MEASURE_ENTERED;
    cell.opens = has_page ? page_of(making, line->figure, scope) : NULL;
    return cell;
}

static void put_down(struct making *making, const struct report *report, struct scopes scopes)
{
    bool has_codes = false;
    for (size_t i = 0; i < report->rows_len; i++) {
        has_codes = has_codes || report->rows[i].code[0] != '\0';
    }
    struct paper_table *table = begin_table(making, scopes, has_codes);
    for (size_t i = 0, at = has_codes; i < report->rows_len; i++) {
        struct line line = line_of(making, &report->rows[i]);
        struct paper_cell *cells = making_row(making, table);
        if (report->rows[i].is_heading) {
            cells[0] = making_label(
                line.code[0] == '\0' ? line.name
                                     : arena_printf(making->arena, "%s %s", line.code, line.name));
            making_join(cells, table->columns_len);
            continue;
        }
        cells[0].text = line.code;
        cells[at].text = line.name;
        cells[at + 1].text = line.figure != NULL ? unit_of(making, line.figure) : NULL;
        table->last->lines = line.figure == NULL ? 2 : 0;
        for (size_t k = 0; k < scopes.n; k++) {
            cells[at + 2 + k] = form_cell(making, &line, &scopes.all[k]);
        }
    }
}

static const char *head_across(struct making *making, const struct line *line)
{
    const char *unit = line->figure != NULL ? unit_of(making, line->figure) : "";
    return arena_printf(making->arena, "%s%s%s%s%s%s", line->code, line->code[0] != '\0' ? " " : "",
                        line->name, unit[0] != '\0' ? "\n(" : "", unit, unit[0] != '\0' ? ")" : "");
}

/* Headings stand in a row of their own, each above the figures that follow it. */
static void put_across(struct making *making, const struct report *report, struct scopes scopes)
{
    size_t headings = 0, n = 0;
    for (size_t i = 0; i < report->rows_len; i++) {
        headings += report->rows[i].is_heading;
    }
    struct line *lines = arena_array(making->arena, report->rows_len, sizeof *lines);
    struct paper_table *table = making_table(making, 1 + report->rows_len - headings);
    struct paper_cell *groups = headings > 0 ? making_row(making, table) : NULL;
    struct paper_cell *heads = making_row(making, table), group = making_label(NULL);
    table->head_rows = table->rows_len;
    table->head_columns = 1;
    table->columns[0] = (struct paper_column){EM_NAME - EM_CODE, true};
    heads[0] = making_label(MT(making, MSG_PAPER_ITEM));
    for (size_t i = 0; i < report->rows_len; i++) {
        struct line line = line_of(making, &report->rows[i]);
        if (report->rows[i].is_heading) {
            group = making_label(line.name);
            continue;
        }
        lines[n++] = line;
        table->columns[n].em = EM_NUMBER + 1; /* for its name */
        heads[n] = making_label(head_across(making, &line));
        if (groups != NULL) {
            groups[n] = group;
            group.is_joined = true;
        }
    }
    for (size_t k = 0; k < scopes.n; k++) {
        struct paper_cell *cells = making_row(making, table);
        cells[0].text = scopes.all[k].name;
        for (size_t i = 0; i < n; i++) {
            cells[1 + i] = form_cell(making, &lines[i], &scopes.all[k]);
        }
    }
}

/* Whoever adds up the grids then misses what lies in none. */
static bool has_total(struct scopes scopes)
{
    for (size_t i = 0; i < scopes.n; i++) {
        for (size_t k = 0; scopes.all[i].grid == NULL && k < scopes.n; k++) {
            if (scopes.all[k].grid != NULL &&
                months_equal(scopes.all[k].months, scopes.all[i].months)) {
                return true;
            }
        }
    }
    return false;
}

/* Adds a note with the whole station's numbers if the figure is the on-time rate. */
static void note_late(struct making *making, const char *id, struct text name)
{
    const struct figure *rate = find_figure(making, id);
    const char *numbers[ON_TIME_PARTS];
    struct months months = making->order->months;
    if (rate == NULL || !count_is_on_time_rate(making->count, rate) ||
        !count_amount(making->count, rate, months, WHOLE_STATION).is_known) {
        return;
    }
    for (int i = 0; i < ON_TIME_PARTS; i++) {
        numbers[i] =
            on_time_number(making->count, rate, (enum on_time_part)i, months, WHOLE_STATION);
    }
    making_note(making, MF(making, MSG_PAPER_NOTE_LATE,
                           text_in(text_is_empty(name) ? rate->name : name, making->lang),
                           numbers[ON_TIME_DUE], numbers[ON_TIME_LATE], numbers[ON_TIME_DELAYED]));
}

static void note_ratings(struct making *making, const char *id, struct text name)
{
    const struct figure *figure = find_figure(making, id);
    const char *apart = figure != NULL
                            ? figure_say_ratings(making->count, figure, making->order->months,
                                                 WHOLE_STATION, making->lang)
                            : NULL;
    if (apart != NULL) {
        making_note(making,
                    MF(making, MSG_CALLER_NOTE,
                       text_in(text_is_empty(name) ? figure->name : name, making->lang), apart));
    }
}

static bool counts_requests(const struct making *making, const struct report *report)
{
    for (size_t i = 0; i < report->rows_len; i++) {
        const struct figure *figure = find_figure(making, report->rows[i].figure);
        if (figure != NULL && (measure_kinds(figure->measure) & KIND(REQUEST)) != 0) {
            return true;
        }
    }
    return false;
}

/* A session without a record and without check-ins is not counted, and the reader has to know. */
static void note_events(struct making *making, const struct report *report)
{
    for (size_t i = 0; i < report->rows_len; i++) {
        const struct figure *figure = find_figure(making, report->rows[i].figure);
        if (figure != nullptr && figure->measure == MEASURE_EVENTS) {
            making_note(making, MT(making, MSG_MEASURE_EVENTS));
            return;
        }
    }
}

/* The year's column may be smaller than the week's, if the week lies in two years. */
static void note_new_year(struct making *making, const struct report *report)
{
    struct months week = making->order->months;
    struct months year = form_find_months(making->order, SPAN_YEAR_SO_FAR);
    bool has_column = false;
    for (size_t i = 0; i < report->columns_len; i++) {
        has_column = has_column || report->columns[i].span == SPAN_YEAR_SO_FAR;
    }
    if (has_column && !months_equal(months_overlap(week, year), week)) {
        making_note(making, MF(making, MSG_TREND_NEW_YEAR_NOTE,
                               text_number(making->arena, date_of_day(year.first).year)));
    }
}

void form_add_signs(struct making *making, const struct report *report)
{
    const char **signs = arena_array(making->arena, report->signs_len, sizeof *signs);
    for (size_t i = 0; i < report->signs_len; i++) {
        signs[i] = MF(making, MSG_PAPER_SIGN, text_in(report->signs[i], making->lang));
    }
    if (report->signs_len > 0) {
        making_words(making, BLOCK_SIGNS, signs, report->signs_len);
    }
}

void form_add(struct making *making, const struct report *report)
{
    making_sheet_of_months(making, making_copy(making, report->name))->line =
        making_copy(making, report->line);
    begin_list(making, false);
    struct scopes scopes = scopes_of(making, report);
    (report->is_across ? put_across : put_down)(making, report, scopes);
    for (size_t i = 0; i < report->rows_len; i++) {
        note_late(making, report->rows[i].figure, report->rows[i].name);
        note_ratings(making, report->rows[i].figure, report->rows[i].name);
    }
    note_events(making, report);
    if (has_total(scopes)) {
        making_note(making, MT(making, MSG_PAPER_NOTE_TOTAL));
    }
    if (months_is_week(making->order->months)) {
        making_note(making, MT(making, MSG_TREND_WEEK_NOTE));
        note_new_year(making, report);
    }
    making_legend(making);
    form_add_signs(making, report);
    if (counts_requests(making, report)) {
        outcomes_append(making);
    }
}

enum status form_make(struct making *making)
{
    const struct report *report =
        catalogue_find_report(making->catalogue, making->order->station, making->order->id);
    if (report == NULL) {
        return ERR_NOT_FOUND;
    }
    form_add(making, report);
    return OK;
}

/* ---- overviews ---- */

static void put_table(struct making *making, const struct figure_table *of, struct scopes scopes)
{
    struct line line = {.table = making_copy(making, of->name)};
    making_heading(making, line.table, making_copy(making, of->line));
    struct paper_table *table = begin_table(making, scopes, false);
    for (size_t i = 0; i < of->figures.len; i++) {
        line.figure = find_figure(making, of->figures.ids[i]);
        if (line.figure == NULL) {
            continue;
        }
        struct paper_cell *cells = making_row(making, table);
        cells[0].text = line.name = making_copy(making, line.figure->name);
        cells[1].text = unit_of(making, line.figure);
        for (size_t k = 0; k < scopes.n; k++) {
            cells[2 + k] = put_amount(making, &line, &scopes.all[k],
                                      amount_in(making, line.figure, &scopes.all[k]));
        }
    }
}

static void put_ranks(struct making *making, const struct overview *overview, struct scopes scopes)
{
    struct paper_cell *cells = making_row(making, &making->document->last->last->table);
    cells[0] = making_label(MT(making, MSG_FIGURES_RANK));
    making_join(cells, 2);
    for (size_t i = 0; i < scopes.n; i++) {
        cells[2 + i] = making_number(making, scopes.all[i].rank);
    }
    const char **names = arena_array(making->arena, overview->ranked_by.len, sizeof *names);
    for (size_t i = 0; i < overview->ranked_by.len; i++) {
        const struct figure *figure = find_figure(making, overview->ranked_by.ids[i]);
        names[i] = figure != NULL ? text_in(figure->name, making->lang) : "";
    }
    making_note(making, MF(making, MSG_FIGURES_RANKED_BY,
                           text_join(making->arena, making->lang, names, overview->ranked_by.len)));
}

static const char *definition_of(struct making *making, const struct figure *figure)
{
    const char *rules = figure_rules_words(figure, making->lang, making->arena);
    return arena_printf(making->arena, "%s%s%s",
                        figure_definition(making->catalogue, figure, making->lang, making->arena),
                        rules != NULL ? "\n" : "", rules != NULL ? rules : "");
}

static void put_definitions(struct making *making, const struct overview *overview)
{
    static const struct paper_head heads[] = {{MSG_PAPER_FIGURE, {EM_NAME, true}},
                                              {MSG_PAPER_DEFINITION, {3 * EM_NAME, true}}};
    making_sheet(making, MT(making, MSG_PAPER_DEFINITIONS));
    struct paper_table *table = making_table(making, 0);
    making_heads(making, table, heads, sizeof heads / sizeof heads[0]);
    for (size_t t = 0; t < overview->tables_len; t++) {
        struct id_list ids = overview->tables[t].figures;
        for (size_t i = 0; i < ids.len; i++) {
            const struct figure *figure = find_figure(making, ids.ids[i]);
            for (size_t before = 0; before < t; before++) {
                figure = id_list_has(overview->tables[before].figures, ids.ids[i]) ? NULL : figure;
            }
            if (figure != NULL) {
                struct paper_cell *cells = making_row(making, table);
                cells[0].text = making_copy(making, figure->name);
                cells[1].text = definition_of(making, figure);
            }
        }
    }
}

enum status overview_make(struct making *making)
{
    const struct paper_order *order = making->order;
    const struct overview *overview =
        catalogue_find_overview(making->catalogue, order->station, order->id);
    if (overview == NULL) {
        return ERR_NOT_FOUND;
    }
    struct scopes scopes = {
        .all = arena_array(making->arena, making->catalogue->grids_len + 1, sizeof *scopes.all)};
    add_grids(making, &scopes, order->months, "");
    bool is_ranked = overview->is_contest && overview->is_ranked && overview->tables_len > 0;
    const int *ranks = is_ranked ? count_ranks(making->count, overview, order->months) : NULL;
    for (size_t i = 0; is_ranked && i < scopes.n; i++) {
        scopes.all[i].rank = ranks[i];
    }
    if (!overview->is_contest || scopes.n == 0) {
        scopes.all[scopes.n++] =
            (struct scope){MT(making, MSG_PAPER_TOTAL), order->months, NULL, 0};
    }
    making_sheet_of_months(making, making_copy(making, overview->name))->line =
        making_copy(making, overview->line);
    begin_list(making, is_ranked);
    for (size_t i = 0; i < overview->tables_len; i++) {
        put_table(making, &overview->tables[i], scopes);
    }
    if (is_ranked && scopes.all[0].grid != NULL) {
        put_ranks(making, overview, scopes);
    }
    for (size_t i = 0; i < overview->tables_len; i++) {
        for (size_t k = 0; k < overview->tables[i].figures.len; k++) {
            note_late(making, overview->tables[i].figures.ids[k], (struct text){"", ""});
        }
    }
    if (has_total(scopes)) {
        making_note(making, MT(making, MSG_PAPER_NOTE_TOTAL));
    }
    making_legend(making);
    put_definitions(making, overview);
    return OK;
}
