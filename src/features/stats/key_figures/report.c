#include "features/stats/key_figures/report.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/say.h"

constexpr int EM_STATION = 8;

/* The stations that share one sheet of the statistics report. The sheet's table has a column for
 * their total, and then one for each station. */
struct group {
    const struct key_row **rows;
    size_t n;
    struct paper_table *table;
};

const struct report *key_report_find(const struct catalogue *catalogue, const char *station)
{
    const struct report *first = nullptr;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_REPORT); i++) {
        const struct report *report = &catalogue_reports(catalogue)[i];
        bool has_grids = false;
        for (size_t k = 0; k < report->columns_len; k++) {
            has_grids |= report->columns[k].is_each_grid || report->columns[k].grid[0] != '\0';
        }
        if (catalogue_is_for(report->station, station) && !has_grids) {
            return report;
        }
        first = first == nullptr && catalogue_is_for(report->station, station) ? report : first;
    }
    return first;
}

/* ---- a table with a column for each station ---- */

static void begin_sheet(struct making *making, struct group *group, const char *title,
                        bool has_codes)
{
    size_t at = has_codes + 2U, totals = group->n > 1;
    making->has_supplement = making->has_unknown = false;
    (void)making_sheet_of_months(making, title);
    struct paper_table *table = group->table = making_table(making, at + totals + group->n);
    struct paper_cell *cells = making_row(making, table);
    table->head_rows = 1;
    table->head_columns = at;
    table->columns[0].em = EM_CODE;
    table->columns[at - 2] = (struct paper_column){EM_NAME, true};
    cells[0] = making_label(say(making, MSG_PAPER_CODE));
    cells[at - 2] = making_label(say(making, MSG_PAPER_FIGURE));
    cells[at - 1] = making_label(say(making, MSG_PAPER_UNIT));
    cells[at] = making_label(say(making, MSG_PAPER_TOTAL));
    for (size_t i = 0; i < group->n; i++) {
        table->columns[at + totals + i].em = group->n > 1 ? EM_STATION : 2 * EM_STATION;
        cells[at + totals + i] = making_label(making_copy(making, group->rows[i]->station->name));
    }
}

/* Adds a table row with a figure's name and unit, and returns the row's cells for numbers: first
 * the total, then one for each station. If the group has only one station, there is only one such
 * cell. */
static struct paper_cell *add_line(struct making *making, const struct group *group,
                                   const char *name, const char *unit)
{
    struct paper_cell *cells = making_row(making, group->table) + group->table->head_columns;
    cells[-2].text = name;
    cells[-1].text = unit;
    return cells;
}

static void end_sheet(struct making *making, const struct group *group)
{
    for (size_t i = 0; making->order->station[0] == '\0' && i < group->n; i++) {
        making_note_silence(making, group->rows[i]->station->id);
    }
    if (months_is_week(making->order->months)) {
        making_note(making, say(making, MSG_TREND_WEEK_NOTE));
    }
    making_legend(making);
}

static struct key_sums add_up(const struct group *group)
{
    struct key_sums total = {};
    for (size_t i = 0; i < group->n; i++) {
        key_sums_add(&total, &group->rows[i]->sums);
    }
    return total;
}

static void put_key(struct making *making, const struct group *group, enum key_figure key)
{
    enum msg unit = MSG_TREND_UNIT_TIMES;
    if (key == KEY_EVENTS) {
        unit = MSG_TREND_UNIT_EVENTS;
    } else if (key == KEY_HAND_OUTS) {
        unit = MSG_TREND_UNIT_PORTIONS;
    } else if (key <= KEY_SATISFIED || key == KEY_LOANS) {
        unit = MSG_TREND_UNIT_ITEMS;
    }
    struct figure figure = {.share_of = key >= KEY_SUMS ? "sum" : ""};
    struct key_sums total = add_up(group);
    struct paper_cell *cells = add_line(making, group, say(making, key_name(key)),
                                        key >= KEY_SUMS ? "%" : say(making, unit));
    cells[0] = making_amount(making, &figure, key_amount(nullptr, &total, key));
    for (size_t i = 0; group->n > 1 && i < group->n; i++) {
        cells[1 + i] =
            making_amount(making, &figure, key_amount(nullptr, &group->rows[i]->sums, key));
    }
}

/* ---- the stations' forms ---- */

static const struct figure *find_figure(const struct making *making, const struct key_row *row,
                                        size_t line)
{
    const struct report *report = key_report_find(making->catalogue, row->station->id);
    return catalogue_find_figure(making->catalogue, row->station->id, report->rows[line].figure);
}

static bool count_alike(const struct figure *a, const struct figure *b)
{
    return a == nullptr || b == nullptr
               ? a == b
               : a->measure == b->measure && a->of.len == b->of.len && a->has_age == b->has_age &&
                     a->age_from == b->age_from && a->age_to == b->age_to &&
                     str_equal(a->sex, b->sex) && figure_unit(a) == figure_unit(b) &&
                     str_equal(a->name.zh, b->name.zh) && str_equal(a->unit.zh, b->unit.zh);
}

/* Returns whether two stations' report forms print the same lines and count them in the same way.
 * Ids cannot be compared, because each station has its own copy of a form. */
static bool are_alike(const struct making *making, const struct key_row *one,
                      const struct key_row *other)
{
    const struct report *a = key_report_find(making->catalogue, one->station->id);
    const struct report *b = key_report_find(making->catalogue, other->station->id);
    if (a == nullptr || b == nullptr || a->rows_len != b->rows_len) {
        return a == b;
    }
    bool is_alike = str_equal(a->name.zh, b->name.zh);
    for (size_t i = 0; is_alike && i < a->rows_len; i++) {
        is_alike = str_equal(a->rows[i].code, b->rows[i].code) &&
                   str_equal(a->rows[i].name.zh, b->rows[i].name.zh) &&
                   count_alike(find_figure(making, one, i), find_figure(making, other, i));
    }
    return is_alike;
}

/* The running total of one line of a report form, over the stations that have been counted so
 * far. */
struct line_total {
    struct paper_cell *cells; /* the line's number cells, or NULL if it shows no number */
    struct amount part, whole;
    bool has_gap;
};

/* Writes one station's numbers into the lines of a report form, and adds them to the totals. An
 * unknown number makes the total unknown, unless it counts events in a period before the station's
 * records begin. Each station gets its own arena, because a year of all stations' records would
 * need too much memory. */
static void count_station(struct making *making, const struct group *group, size_t index,
                          struct line_total *lines, size_t n)
{
    const struct paper_order *order = making->order;
    const struct key_row *row = group->rows[index];
    SCOPED_SECRET_ARENA read = {};
    struct count *count =
        count_begin(order->store, order->keys, row->station->id, order->now, &read);
    for (size_t i = 0; i < n; i++) {
        if (lines[i].cells == nullptr) {
            continue;
        }
        const struct figure *figure = find_figure(making, row, i);
        struct amount own = count_amount(count, figure, order->months, WHOLE_STATION);
        struct amount part = own, whole = {};
        if (figure->share_of[0] != '\0') {
            count_share_parts(count, figure, order->months, WHOLE_STATION, &part, &whole);
        }
        own.attention = ATTENTION_NONE;
        lines[i].cells[group->n > 1 ? 1 + index : 0] = making_amount(making, figure, own);
        lines[i].has_gap |= !part.is_known && (measure_is_stock(figure->measure) ||
                                               order->months.last >= count_first_day(count));
        key_amount_add(&lines[i].part, part);
        key_amount_add(&lines[i].whole, whole);
    }
}

static struct paper_cell *add_form_line(struct making *making, const struct group *group,
                                        const struct report_row *row, const struct figure *figure)
{
    bool has_own_name = figure == nullptr || !text_is_empty(row->name);
    const char *name = making_copy(making, has_own_name ? row->name : figure->name);
    const char *unit = figure != nullptr ? figure_unit_words(figure, making->lang) : "";
    struct paper_cell *numbers = add_line(making, group, name, arena_strdup(making->arena, unit));
    struct paper_cell *cells = group->table->last->cells;
    if (row->is_heading) {
        cells[0] = making_label(
            arena_printf(making->arena, "%s%s%s", row->code, row->code[0] ? " " : "", name));
        making_join(cells, group->table->columns_len);
    } else if (row->code[0] != '\0') {
        cells[0].text = arena_strdup(making->arena, row->code);
    }
    return row->is_heading || figure == nullptr ? nullptr : numbers;
}

static void put_form(struct making *making, struct group *group, const struct report *report)
{
    struct line_total *lines = arena_array(making->arena, report->rows_len, sizeof *lines);
    bool has_codes = false;
    for (size_t i = 0; i < report->rows_len; i++) {
        has_codes |= report->rows[i].code[0] != '\0';
    }
    begin_sheet(making, group, making_copy(making, report->name), has_codes);
    for (size_t i = 0; i < report->rows_len; i++) {
        lines[i].cells =
            add_form_line(making, group, &report->rows[i], find_figure(making, group->rows[0], i));
    }
    for (size_t i = 0; i < group->n; i++) {
        count_station(making, group, i, lines, report->rows_len);
    }
    for (size_t i = 0; group->n > 1 && i < report->rows_len; i++) {
        if (lines[i].cells != nullptr) {
            const struct figure *figure = find_figure(making, group->rows[0], i);
            struct amount total = figure->share_of[0] != '\0'
                                      ? amount_divide(figure, lines[i].part, lines[i].whole)
                                      : lines[i].part;
            total.attention = ATTENTION_NONE;
            lines[i].cells[0] =
                making_amount(making, figure, lines[i].has_gap ? (struct amount){} : total);
        }
    }
}

static void put_group(struct making *making, struct group *group)
{
    static const enum key_figure usual[] = {
        KEY_CHECK_INS, KEY_LOANS,   KEY_HAND_OUTS,    KEY_EVENTS, KEY_ATTENDANCE,
        KEY_FILED,     KEY_SETTLED, KEY_ON_TIME_RATE, KEY_RATED,  KEY_SATISFACTION};
    const struct report *report = key_report_find(making->catalogue, group->rows[0]->station->id);
    if (report != nullptr) {
        put_form(making, group, report);
    } else {
        begin_sheet(making, group, say(making, MSG_TREND_REPORT), false);
        for (size_t i = 0; i < sizeof usual / sizeof usual[0]; i++) {
            put_key(making, group, usual[i]);
        }
    }
    struct key_sums total = add_up(group);
    const char *apart = ratings_say_apart(total.of[KEY_RATED], total.of[KEY_SATISFIED],
                                          making->lang, making->arena);
    if (apart != nullptr) {
        making_note(making, apart);
    }
    if (group->n > 1) {
        making_note(making, say(making, MSG_TREND_TOTAL_NOTE));
    }
    end_sheet(making, group);
    if (report != nullptr) {
        form_add_signs(making, report);
    }
}

/* ---- the report ---- */

static struct group make_room(struct making *making, const struct key_summary *summary)
{
    return (struct group){
        .rows = arena_array(making->arena, summary->rows_len + 1, sizeof(const struct key_row *))};
}

/* Adds the station's own report form. Its columns for other periods show only amounts, so they can
 * be computed from the cached totals. */
static void put_own_form(struct making *making, const struct key_summary *summary,
                         const struct report *report)
{
    const struct paper_order *order = making->order;
    SCOPED_SECRET_ARENA read = {};
    making->count = count_begin(order->store, order->keys, order->station, order->now, &read);
    for (size_t i = 0; i < report->columns_len; i++) {
        struct months months = form_find_months(order, report->columns[i].span);
        if (!months_equal(months, order->months)) {
            key_cache_prepare_count(summary->cache, &summary->rows[0].key, months, making->count,
                                    &read);
        }
    }
    form_add(making, report);
    making->count = nullptr;
}

size_t key_report_add(struct making *making, const struct key_summary *summary)
{
    const char *station = making->order->station;
    bool *is_done = arena_array(making->arena, summary->rows_len + 1, sizeof *is_done);
    size_t sheets = 0;
    making->document->author = station[0] != '\0'
                                   ? making_copy(making, summary->rows[0].station->name)
                                   : say(making, MSG_TREND_STREET);
    if (station[0] != '\0' && key_report_find(making->catalogue, station) != nullptr) {
        put_own_form(making, summary, key_report_find(making->catalogue, station));
        return 1;
    }
    for (size_t first = 0; first < summary->rows_len; first++) {
        struct group group = make_room(making, summary);
        for (size_t i = first; !(i == first && is_done[i]) && i < summary->rows_len; i++) {
            if (!is_done[i] && are_alike(making, &summary->rows[first], &summary->rows[i])) {
                group.rows[group.n++] = &summary->rows[i];
                is_done[i] = true;
            }
        }
        if (group.n > 0) {
            put_group(making, &group);
            struct paper_sheet *sheet = making->document->last;
            sheet->name = arena_printf(making->arena, "%zu. %s", ++sheets, sheet->title);
        }
    }
    making_title(making, say(making, MSG_TREND_REPORT),
                 months_words(making->order->months, making->lang, making->arena));
    return sheets;
}

void key_report_add_services(struct making *making, const struct key_summary *summary)
{
    struct group group = make_room(making, summary);
    for (; group.n < summary->rows_len; group.n++) {
        group.rows[group.n] = &summary->rows[group.n];
    }
    begin_sheet(making, &group, say(making, MSG_TREND_SERVICES), false);
    put_key(making, &group, KEY_SERVICES);
    for (size_t i = 0; i < KEY_SERVICE_PARTS; i++) {
        put_key(making, &group, key_service_parts[i]);
    }
    making_note(making, say(making, MSG_TREND_SERVICES_SUM));
    making_note(making, say(making, MSG_TREND_SERVICES_NOTE));
    end_sheet(making, &group);
}
