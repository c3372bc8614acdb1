/* The rows of a table of figures: each number becomes an amount, and each sum is checked. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/register.h"
#include "features/stats/manual_entry/layout.h"
#include "features/stats/manual_entry/own_report.h"

enum { HOUR_MINUTES = 60, TOLD_MOST = 30, HEADERS_MAX = 200, ROLES = LAYOUT_SHARES + 1 };

/* A cell that is the sum of others, of which it may say no more than the figure. */
struct sum {
    struct spot spot;
    struct about about;
    bool is_of_row, is_of_column; /* it stands in a row of sums; in a column of them */
};

/* Words that are told once, in one remark. */
struct told {
    const char *words[TOLD_MOST];
    size_t n;
    bool has_more; /* there was no room for some */
};

struct table {
    struct import *import;
    struct gathered *gathered;
    struct arena lasting, scratch; /* of a layout; of a row */
    struct layout layout;
    struct own_report report;
    size_t first, mistakes; /* how many amounts and mistakes there were before it */
    struct buf sums;        /* struct sum */
    struct told passed[ROLES], unknown_rows, units;
    bool has_told_title, has_told_when, has_told_grid;
};

static bool tell_once(struct told *told, const char *word)
{
    for (size_t i = 0; i < told->n; i++) {
        if (str_equal(told->words[i], word)) {
            return false;
        }
    }
    if (told->n < TOLD_MOST) {
        told->words[told->n++] = word;
    } else {
        told->has_more = true;
    }
    return true;
}

static void remark(struct table *t, const struct told *told, enum msg msg)
{
    struct import *import = t->import;
    if (told->n > 0) {
        const char *list = text_join(import->arena, import->lang, told->words, told->n);
        if (told->has_more) {
            list = IF(import, MSG_IMPORT_AND_OTHERS, list, text_number(import->arena, TOLD_MOST));
        }
        import_tell(import, IMPORT_REMARK, t->layout.sheet->name, IF(import, msg, list));
    }
}

static struct cell cell_at(struct spot spot)
{
    return sheet_cell(spot.sheet, spot.row, spot.column);
}

static bool says_nothing(struct table *t, struct cell cell)
{
    const char *word = cell_word(&t->scratch, cell);
    return word[strspn(word, "-")] == '\0' || sheet_is_among(word, MSG_CELL_NOTHING);
}

/* ---- numbers ---- */

static void tell_unit(struct table *t, struct spot spot, const struct figure *figure,
                      const char *unit)
{
    struct import *import = t->import;
    const char *own = text_in(figure->unit, LANG_ZH);
    (void)unit_take_power(&own);
    if (own[0] != '\0' && !str_equal(own, unit) &&
        !str_equal(text_in(figure->unit, LANG_EN), unit) && tell_once(&t->units, figure->id)) {
        import_tell(import, IMPORT_REMARK, spot_name(import, spot),
                    IF(import, MSG_IMPORT_OTHER_UNIT, unit, text_in(figure->name, import->lang),
                       text_in(figure->unit, import->lang)));
    }
}

/* Returns what one of the table's unit is in the figure's own, which may have a multiplier too. */
static double factor_of(struct quantity unit, const struct figure *figure)
{
    struct quantity own = {0};
    double factor = 1;
    if (unit.unit != QUANTITY_BARE || unit.power > 0) {
        (void)unit_read(text_in(figure->unit, LANG_ZH), &own);
    }
    for (int power = unit.power; power > own.power; power--) {
        factor *= 10;
    }
    for (int power = unit.power; power < own.power; power++) {
        factor /= 10;
    }
    return factor;
}

/* In the figure's unit. False: it is none, which is told. */
static bool read_number(struct table *t, struct spot spot, const struct about *about, int64_t *out)
{
    bool is_time = figure_unit(about->figure) == UNIT_MINUTES;
    struct quantity one;
    bool is_good = quantity_read(&t->scratch, cell_at(spot), &one);
    struct quantity unit = one.unit != QUANTITY_BARE ? one : about->unit;
    unit.power = one.power > 0 ? one.power : unit.power;
    if (unit.is_unclear &&
        (unit.word == NULL || !str_equal(unit.word, text_in(about->figure->unit, LANG_ZH)))) {
        spot_mistake(t->import, spot, IT(t->import, MSG_CELL_UNIT_UNCLEAR));
        return false;
    }
    double n = one.n * factor_of(unit, about->figure) *
               (is_time && unit.unit != QUANTITY_MINUTES ? HOUR_MINUTES : 1);
    is_good = is_good && n <= SUPPLEMENT_N_MAX &&
              (unit.unit == QUANTITY_BARE || (unit.unit == QUANTITY_PIECES) != is_time);
    *out = is_good ? (int64_t)(n + 0.5) : 0;
    if (!is_good || (!is_time && (n - (double)*out > 1e-6 || (double)*out - n > 1e-6))) {
        spot_mistake(t->import, spot, IT(t->import, is_time ? MSG_CELL_HOURS : MSG_CELL_AMOUNT));
        return false;
    }
    if (unit.unit == QUANTITY_PIECES) {
        tell_unit(t, spot, about->figure, unit.word);
    }
    return true;
}

/* False: it is not said, which is told of the first such cell. */
static bool read_months(struct table *t, struct spot spot, struct about about, struct months *out)
{
    struct when when = about.when, title = t->layout.title.when;
    if (when.year == 0 && when.first == 0) {
        when = title;
        if (t->layout.title.is_until && when.first == when.last && when.first > 1 &&
            !measure_is_stock(about.figure->measure)) {
            spot_mistake(t->import, spot, IT(t->import, MSG_CELL_SINCE_WHEN));
            return false;
        }
    } else if (when.year == 0) {
        when.year = title.year;
    }
    bool lacks_month = when.first < 0 || (when.first == 0 && about.is_of_now);
    if (when.year <= 0 || lacks_month) {
        if (!t->has_told_when) {
            spot_mistake(t->import, spot,
                         IT(t->import, when.year <= 0 ? MSG_CELL_NO_YEAR : MSG_CELL_NO_MONTH));
        }
        t->has_told_when = true;
        return false;
    }
    out->first = day_of_date((struct date){when.year, when.first != 0 ? when.first : 1, 1});
    out->last =
        months_around(day_of_date((struct date){when.year, when.last != 0 ? when.last : A_YEAR, 1}),
                      A_MONTH)
            .last;
    return true;
}

static void read_amount(struct table *t, struct spot spot, struct about about)
{
    struct table_amount amount = {spot, about.figure, about.grid != NULL ? about.grid : "", {0}, 0};
    if (about.grid == NULL && t->layout.title.names_no_grid && !t->has_told_grid) {
        import_tell(t->import, IMPORT_MISTAKE, spot_name(t->import, spot),
                    IF(t->import, MSG_IMPORT_TITLE_GRID, grids_expected(t->import)));
        t->has_told_grid = true;
    }
    if (!read_number(t, spot, &about, &amount.n) || !read_months(t, spot, about, &amount.months)) {
    } else if (t->gathered->amounts_len < IMPORT_ROWS_MAX) {
        t->gathered->amounts[t->gathered->amounts_len++] = amount;
    } else {
        t->gathered->is_too_large = true;
    }
}

/* ---- sums ---- */

static bool is_within(const struct table_amount *amount, const struct sum *sum)
{
    struct date first = date_of_day(amount->months.first), last = date_of_day(amount->months.last);
    const struct about *about = &sum->about;
    return amount->figure == about->figure &&
           (sum->is_of_row || amount->spot.row == sum->spot.row) &&
           (sum->is_of_column || amount->spot.column == sum->spot.column) &&
           (about->grid == NULL || about->grid[0] == '\0' ||
            str_equal(about->grid, amount->grid)) &&
           (about->when.year == 0 || about->when.year == first.year) &&
           (about->when.first == 0 ||
            (about->when.first <= first.month && last.month <= about->when.last));
}

/* Where it stands on the way along which a sum adds. */
static size_t place_of(struct spot spot, const struct sum *sum)
{
    return sum->is_of_row ? spot.row : spot.column;
}

/* It may be of all, or of those since the sum before it, or until the next. Stocks of several days
 * have none. */
static void check_sum(struct table *t, const struct sum *sum, const struct sum *all, size_t n)
{
    size_t own = place_of(sum->spot, sum), from = 0, until = SIZE_MAX, parts = 0;
    int64_t whole = 0, before = 0, behind = 0, said = 0;
    const struct table_amount *last = NULL;
    const struct figure *figure = sum->about.figure;
    for (const struct sum *other = all; other < all + n; other++) {
        size_t at = place_of(other->spot, sum);
        if (sum->is_of_row ? other->is_of_row : other->is_of_column) {
            from = at < own && at > from ? at : from;
            until = at > own && at < until ? at : until;
        }
    }
    for (size_t i = t->first; i < t->gathered->amounts_len; i++) {
        const struct table_amount *amount = &t->gathered->amounts[i];
        size_t at = place_of(amount->spot, sum);
        if (!is_within(amount, sum)) {
            continue;
        }
        if (last != NULL && measure_is_stock(figure->measure) &&
            last->months.last != amount->months.last) {
            return;
        }
        last = amount;
        parts++;
        whole += amount->n;
        before += at >= from && at < own ? amount->n : 0;
        behind += at > own && at < until ? amount->n : 0;
    }
    if (read_number(t, sum->spot, &sum->about, &said) &&
        !amounts_agree(figure, said, whole, parts) &&
        (from + (until != SIZE_MAX) == 0 || (!amounts_agree(figure, said, before, parts) &&
                                             !amounts_agree(figure, said, behind, parts)))) {
        int64_t meant = before > 0 && until != SIZE_MAX ? before : whole;
        spot_mistake(t->import, sum->spot,
                     IF(t->import, MSG_CELL_TOTAL,
                        supplement_amount_words(figure, meant, t->import->lang, t->import->arena)));
    }
}

/* At the end of a table, unless some of it could not be read. */
static void check_sums(struct table *t)
{
    const struct import_lines *mistakes = &t->import->plan.lines[IMPORT_MISTAKE];
    bool is_whole = mistakes->n == t->mistakes && !t->has_told_when && !t->gathered->is_too_large;
    size_t n = is_whole ? t->sums.len / sizeof(struct sum) : 0;
    struct sum *all = arena_array(&t->lasting, n, sizeof *all);
    if (n > 0) {
        memcpy(all, t->sums.data, t->sums.len);
    }
    for (size_t i = 0; i < n && !import_gives_up(t->import); i++) {
        check_sum(t, &all[i], all, n);
        arena_reset(&t->scratch);
    }
    buf_clear(&t->sums);
    t->first = t->gathered->amounts_len;
    t->mistakes = mistakes->n;
}

/* ---- the labels of a row ---- */

struct row {
    size_t at;
    struct label labels[SPREADSHEET_COLUMNS_MAX]; /* of the columns that have such */
    bool is_told[SPREADSHEET_COLUMNS_MAX];
    bool is_sum, is_header;
    size_t own, numbers; /* cells; those under amounts and sums that say something */
};

static bool has_numbers(const struct layout_column *column)
{
    return column->role == LAYOUT_AMOUNTS || column->role == LAYOUT_SUMS;
}

/* A CSV has a label that was merged over several rows in the first of them only. */
static struct spot label_spot(const struct table *t, size_t row, size_t column)
{
    const struct layout *layout = &t->layout;
    struct spot spot = {layout->sheet, row, column};
    bool has_next = false;
    for (size_t i = column + 1; i < layout->sheet->columns && !has_numbers(&layout->columns[i]);
         i++) {
        has_next = has_next || (layout->columns[i].role == LAYOUT_LABELS &&
                                layout->columns[i].axis != AXIS_UNIT &&
                                sheet_cell(layout->sheet, row, i).text[0] != '\0');
    }
    while (has_next && spot.row > layout->body && cell_at(spot).text[0] == '\0') {
        spot.row--;
    }
    return spot;
}

static void read_labels(struct table *t, struct row *row)
{
    const struct layout *layout = &t->layout;
    bool is_left = true;
    for (size_t i = 0; i < layout->sheet->columns; i++) {
        const struct layout_column *column = &layout->columns[i];
        struct cell cell = sheet_cell(layout->sheet, row->at, i);
        is_left = is_left && !has_numbers(column);
        row->own += cell.text[0] != '\0' && !cell.is_merged;
        row->numbers +=
            has_numbers(column) && !says_nothing(t, cell) &&
            !(cell.is_merged && cell.text == sheet_cell(layout->sheet, row->at, 0).text);
        if (column->role == LAYOUT_LABELS && !row->is_sum) {
            cell = cell_at(label_spot(t, row->at, i));
        }
        if (column->role == LAYOUT_LABELS || is_left) {
            row->labels[i] = label_read(t->import, cell, column->axis, &t->scratch);
            row->is_sum = row->is_sum || row->labels[i].kind == LABEL_SUM;
            row->is_header = row->is_header || (row->labels[i].kind == LABEL_NAMES &&
                                                column->role == LAYOUT_LABELS && !cell.is_merged);
        }
    }
}

/* The column that has that axis for this one: the nearest to its left, else the first to its right.
 * -1: none. */
static int labels_for(const struct layout *layout, size_t column, enum axis axis)
{
    int found = -1;
    for (size_t i = 0; i < layout->sheet->columns && (i < column || found < 0); i++) {
        if (layout->columns[i].role == LAYOUT_LABELS && layout->columns[i].axis == axis) {
            found = (int)i;
        }
    }
    return found;
}

static const char *expected_of(struct import *import, enum axis axis, enum label_kind kind)
{
    return kind == LABEL_AMBIGUOUS ? IT(import, MSG_CELL_FIGURE_ONE)
           : axis == AXIS_FIGURE   ? IT(import, MSG_CELL_FIGURE)
           : axis == AXIS_GRID     ? grids_expected(import)
                                   : IT(import, MSG_CELL_MONTHS);
}

/* False: the numbers that it stands for are not read; why is told once. */
static bool add_label(struct table *t, struct row *row, size_t column, struct about *about)
{
    struct label *label = &row->labels[column];
    enum axis axis = t->layout.columns[column].axis;
    struct spot spot = label_spot(t, row->at, column);
    bool is_months = axis != AXIS_FIGURE && axis != AXIS_GRID && axis != AXIS_UNIT;
    bool fits = label->kind == LABEL_OF_AXIS &&
                (label->axis == axis ||
                 (is_months && (label->axis == AXIS_YEAR || label->axis == AXIS_MONTH)));
    if (row->is_told[column]) {
        return false;
    }
    if (fits && !layout_settle_tenth(t->import, spot, true, &label->about.when)) {
        row->is_told[column] = true;
        return false;
    }
    label->about.when.is_tenth = false;
    if (fits || label->kind == LABEL_SUM) {
        about_add(about, &label->about);
        return true;
    }
    if (axis == AXIS_UNIT) {
        struct about declared = {0};
        unit_read_declared(cell_word(&t->scratch, cell_at(spot)), &declared.unit);
        about_add(about, &declared);
    }
    if (axis == AXIS_UNIT ||
        ((row->is_sum || (t->report.is_own && axis == AXIS_GRID)) && label->kind == LABEL_BLANK)) {
        return true;
    }
    row->is_told[column] = true;
    if (label->kind == LABEL_RUNNING || label->kind == LABEL_SHARE) {
        (void)tell_once(&t->passed[label->kind == LABEL_SHARE ? LAYOUT_SHARES : LAYOUT_RUNNING],
                        cell_at(spot).text);
    } else if (axis == AXIS_FIGURE && label->kind != LABEL_AMBIGUOUS &&
               label->kind != LABEL_BLANK) {
        (void)tell_once(&t->unknown_rows, cell_at(spot).text);
    } else {
        spot_mistake(t->import, spot, expected_of(t->import, axis, label->kind));
    }
    return false;
}

/* ---- rows ---- */

/* 起始日 beside 截止日 gives all months between them. False means that a mistake was told. */
static bool add_first_month(struct table *t, struct row *row, size_t column, struct about *about)
{
    int at = labels_for(&t->layout, column, AXIS_MONTH) - 1;
    struct about first = {0};
    if (at < 0 || t->layout.columns[at].axis != AXIS_MONTH ||
        sheet_begins(sheet_word(&t->scratch, t->layout.columns[at].heading),
                     MSG_COLUMN_FIRST_MONTH) == 0) {
        return true;
    }
    if (!add_label(t, row, (size_t)at, &first)) {
        return false;
    }
    if (first.when.first > about->when.last ||
        (first.when.year != 0 && about->when.year != 0 && first.when.year != about->when.year)) {
        spot_mistake(t->import, (struct spot){t->layout.sheet, row->at, (size_t)at},
                     IT(t->import, MSG_CELL_FIRST_MONTH));
        row->is_told[at] = true;
        return false;
    }
    about->when.year = first.when.year != 0 ? first.when.year : about->when.year;
    about->when.first = first.when.first;
    return true;
}

static void read_cell(struct table *t, struct row *row, struct spot spot)
{
    struct import *import = t->import;
    const struct layout_column *column = &t->layout.columns[spot.column];
    const struct about *title = &t->layout.title;
    struct about about = {.grid = title->grid, .unit = title->unit};
    about_add(&about, &column->about);
    for (int axis = 0; axis < AXIS_NONE; axis++) {
        int labels = labels_for(&t->layout, spot.column, (enum axis)axis);
        if (labels >= 0 && !add_label(t, row, (size_t)labels, &about)) {
            return;
        }
    }
    if (!add_first_month(t, row, spot.column, &about)) {
        return;
    }
    bool is_sum = row->is_sum || column->role == LAYOUT_SUMS;
    if (about.figure == NULL && !t->layout.names_figures) {
        about.figure = title->figure;
        if (!t->has_told_title) {
            import_tell(
                import, IMPORT_REMARK, spot.sheet->name,
                IF(import, MSG_IMPORT_FIGURE_OF_TITLE, text_in(about.figure->name, import->lang)));
        }
        t->has_told_title = true;
    }
    if (about.figure == NULL) { /* a sum of several figures, or a column of none */
        if (!is_sum) {
            (void)tell_once(&t->passed[LAYOUT_UNKNOWN], column->heading);
        }
    } else if (about.is_of_year && about.when.first == 0 && title->when.first != 0 && !is_sum) {
        (void)tell_once(&t->passed[LAYOUT_RUNNING], column->heading);
    } else if (cell_at(spot).is_merged) { /* one number for two months is of neither */
        spot_mistake(import, spot, IT(import, MSG_CELL_AMOUNT_MERGED));
    } else if (!is_sum || t->report.is_own) {
        read_amount(t, spot, about);
    } else if (t->sums.len < IMPORT_ROWS_MAX * sizeof(struct sum)) {
        struct sum sum = {spot, about, row->is_sum, column->role == LAYOUT_SUMS};
        sum.about.unit.word = about.unit.word ? arena_strdup(&t->lasting, about.unit.word) : NULL;
        buf_append(&t->sums, &sum, sizeof sum);
    } else {
        t->gathered->is_too_large = true;
    }
}

/* 填表人：… and notes below the table. */
static bool is_foot(struct table *t, size_t row)
{
    size_t first = 0;
    while (sheet_cell(t->layout.sheet, row, first).text[0] == '\0') {
        first++;
    }
    const char *word = cell_word(&t->scratch, sheet_cell(t->layout.sheet, row, first));
    const char *head = arena_strndup(&t->scratch, word, strcspn(word, ":("));
    return spot_is_stamp((struct spot){t->layout.sheet, row, first}, &t->scratch) ||
           (sheet_is_among(head, MSG_COLUMN_TOTAL) && !sheet_is_among(head, MSG_COLUMN_SUM));
}

/* A line across the table that is no label of its own rows heads those that follow. */
static void read_section(struct table *t, const struct row *row)
{
    struct about about = {0};
    for (size_t i = 0; i < t->layout.sheet->columns; i++) {
        if (t->layout.columns[i].role == LAYOUT_LABELS && row->labels[i].kind > LABEL_UNKNOWN &&
            (row->labels[i].axis == t->layout.columns[i].axis || row->is_sum)) {
            return;
        }
    }
    layout_read_title(t->import, t->layout.sheet, row->at, &t->scratch, &about);
    if (about.when.year != 0) {
        t->layout.title.when = about.when;
    }
    about_add(&t->layout.title, &about);
}

static void note_passed(struct table *t)
{
    for (size_t i = 0; i < t->layout.sheet->columns; i++) {
        const struct layout_column *column = &t->layout.columns[i];
        if (column->role >= LAYOUT_UNKNOWN) {
            (void)tell_once(&t->passed[column->role], column->heading);
        }
    }
}

/* Returns the row to go on with. */
static size_t read_row(struct table *t, size_t at)
{
    const struct sheet *sheet = t->layout.sheet;
    struct row *row = arena_alloc(&t->scratch, sizeof *row);
    row->at = at;
    read_labels(t, row);
    if (row->own == 0 || is_foot(t, at)) {
        return at + 1;
    }
    if (t->report.headings >= 0 && row->labels[t->report.headings].kind == LABEL_RUNNING) {
        (void)tell_once(&t->passed[LAYOUT_RUNNING],
                        sheet_cell(sheet, at, (size_t)t->report.headings).text);
        return at + 1;
    }
    if (row->is_header) { /* another table begins, or another page */
        check_sums(t);
        t->gathered->is_too_large =
            t->gathered->is_too_large || ++t->gathered->headers > HEADERS_MAX;
        struct layout *next = arena_alloc(&t->scratch, sizeof *next);
        arena_reset(&t->lasting);
        if (!layout_find(t->import, sheet, at, t->layout.title, &t->lasting, next)) {
            import_tell(t->import, IMPORT_REMARK, spot_name(t->import, (struct spot){sheet, at, 0}),
                        IT(t->import, MSG_IMPORT_REST_UNREAD));
            return sheet->rows;
        }
        t->layout = *next;
        note_passed(t);
        return next->body > at ? next->body : at + 1;
    }
    if (row->numbers == 0 && row->own == 1) {
        read_section(t, row);
    }
    for (size_t i = 0; row->numbers > 0 && i < sheet->columns; i++) {
        struct spot spot = {sheet, at, i};
        if (has_numbers(&t->layout.columns[i]) && !says_nothing(t, cell_at(spot))) {
            read_cell(t, row, spot);
        }
    }
    return at + 1;
}

/* A register often begins with a summary that has a row for each building. Figures have none. */
static bool lists_buildings(const struct sheet *sheet)
{
    enum { ROWS_SEARCHED = 20 };
    struct cell_text word;
    for (size_t i = 0; i < ROWS_SEARCHED * sheet->columns; i++) {
        size_t row = i / sheet->columns, column = i % sheet->columns;
        bool is_list = sheet_is_among(sheet_word_in(&word, sheet_cell(sheet, row, column).text),
                                      MSG_COLUMN_BUILDING);
        for (size_t below = row + 1; is_list && below <= row + 2; below++) {
            const char *name = sheet_word_in(&word, sheet_cell(sheet, below, column).text);
            is_list =
                sheet_ends(name, MSG_ADDRESS_BUILDING) + sheet_ends(name, MSG_ADDRESS_YARD) > 0;
        }
        if (is_list) {
            return true;
        }
    }
    return false;
}

bool table_read(struct import *import, const struct sheet *sheet)
{
    if (lists_buildings(sheet)) {
        return false;
    }
    struct table table = {.import = import, .gathered = gathered_of(import)}, *t = &table;
    struct about title = {0};
    t->mistakes = import->plan.lines[IMPORT_MISTAKE].n;
    label_read_title(import, (struct cell){.text = sheet->name}, &t->lasting, &title);
    bool is_table = layout_find(import, sheet, 0, title, &t->lasting, &t->layout);
    if (is_table) {
        size_t first = t->first = t->gathered->amounts_len;
        t->report = own_report_find(sheet);
        note_passed(t);
        for (size_t at = t->layout.body;
             at < sheet->rows && !t->gathered->is_too_large && !import_gives_up(import);) {
            at = read_row(t, at);
            arena_reset(&t->scratch);
        }
        check_sums(t);
        if (t->report.is_own) {
            own_report_settle(import, first);
        }
        remark(t, &t->passed[LAYOUT_UNKNOWN], MSG_IMPORT_UNREAD);
        remark(t, &t->unknown_rows, MSG_IMPORT_UNKNOWN_ROWS);
        remark(t, &t->passed[LAYOUT_SHARES], MSG_IMPORT_SHARES);
        remark(t, &t->passed[LAYOUT_RUNNING], MSG_IMPORT_RUNNING);
    }
    buf_fini(&t->sums);
    arena_fini(&t->lasting);
    arena_fini(&t->scratch);
    return is_table;
}
