#include "features/stats/manual_entry/layout.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/register.h"
#include "features/stats/manual_entry/own_report.h"

enum { HEADER_WITHIN = 20, HEADER_ROWS_MAX = 4, ROWS_ASKED = 60, OCTOBER = 10 };

/* One layout being found. */
struct finding {
    struct import *import;
    struct arena *arena;
    struct layout *layout;
    const struct sheet *sheet;
    size_t rows[HEADER_ROWS_MAX], n; /* of the header */
    bool has_places[HEADER_ROWS_MAX];
    enum axis across; /* what bare numbers in it are */
};

static struct label label_at(const struct finding *f, size_t row, size_t column, enum axis along)
{
    return label_read(f->import, sheet_cell(f->sheet, row, column), along, f->arena);
}

static bool has_text(const struct sheet *sheet, size_t row, size_t column)
{
    return sheet_cell(sheet, row, column).text[0] != '\0';
}

/* ---- 2024.1 ---- */

/* The month of the nearest label to that side that reads otherwise, from January of `year`. */
static int neighbour(struct import *import, struct spot spot, bool is_down, int step, int year)
{
    enum { REACH = 400 };
    const char *own = sheet_cell(spot.sheet, spot.row, spot.column).text;
    struct when when = {0};
    struct arena scratch = {0};
    for (int i = 0; i < REACH && when.first == 0; i++) {
        *(is_down ? &spot.row : &spot.column) += (size_t)step;
        struct cell cell = sheet_cell(spot.sheet, spot.row, spot.column);
        if (cell.text[0] == '\0' || str_equal(cell.text, own) ||
            !when_read(&import->book, cell_word(&scratch, cell), &when)) {
            when.first = 0;
        }
    }
    arena_fini(&scratch);
    return when.first != 0 && when.first == when.last ? (when.year - year) * A_YEAR + when.first
                                                      : -1;
}

bool layout_settle_tenth(struct import *import, struct spot spot, bool is_down, struct when *when)
{
    bool is_text =
        !sheet_cell(spot.sheet, spot.row, spot.column).is_number && spot.sheet->name[0] != '\0';
    if (!when->is_tenth || is_text) {
        return true;
    }
    int before = neighbour(import, spot, is_down, -1, when->year);
    int behind = neighbour(import, spot, is_down, 1, when->year);
    bool is_january = before == 0 || before == 2 || behind == 0 || behind == 2;
    bool is_october = before == OCTOBER - 1 || before == OCTOBER + 1 || behind == OCTOBER - 1 ||
                      behind == OCTOBER + 1;
    if (is_january == is_october) {
        spot_mistake(import, spot, IT(import, MSG_CELL_MONTHS_TENTH));
        return false;
    }
    when->first = when->last = is_october ? OCTOBER : 1;
    return true;
}

/* ---- rows ---- */

void layout_read_title(struct import *import, const struct sheet *sheet, size_t row,
                       struct arena *arena, struct about *out)
{
    for (size_t i = 0; i < sheet->columns; i++) {
        struct cell cell = sheet_cell(sheet, row, i);
        if (cell.text[0] != '\0' && !cell.is_merged &&
            !own_report_is_subtitle(import->catalogue, cell.text) &&
            !spot_is_stamp((struct spot){sheet, row, i}, arena)) {
            label_read_title(import, cell, arena, out);
        }
    }
}

struct glance {
    size_t own, known; /* cells; those of them that are labels */
    bool has_colon;    /* 填报单位：… */
    bool has_amounts;  /* a number follows what it could be of */
};

static struct glance glance_at(const struct finding *f, size_t row)
{
    struct glance glance = {0};
    struct quantity quantity;
    bool has_label = false, has_year = false;
    for (size_t i = 0; i < f->sheet->columns; i++) {
        struct cell cell = sheet_cell(f->sheet, row, i);
        if (cell.text[0] == '\0' || cell.is_merged) {
            continue;
        }
        struct label label = label_at(f, row, i, f->across);
        const char *word = cell_word(f->arena, cell);
        bool is_number = quantity_read(f->arena, cell, &quantity);
        bool is_label = label.kind > LABEL_UNKNOWN;
        glance.own++;
        glance.known += is_label;
        glance.has_colon = glance.has_colon || (strchr(word, ':') != NULL && !is_label);
        glance.has_amounts =
            glance.has_amounts || (is_number && (has_label || (has_year && !is_label)));
        if (label.kind >= LABEL_SUM && label.axis != AXIS_UNIT) {
            *(is_number || label.axis == AXIS_MONTH || label.axis == AXIS_YEAR ? &has_year
                                                                               : &has_label) = true;
        }
    }
    return glance;
}

/* 月份 in a row of the header tells what bare numbers are, there and below. */
static void note_across(struct finding *f, size_t row)
{
    for (size_t i = 0; i < f->sheet->columns; i++) {
        const char *word = cell_word(f->arena, sheet_cell(f->sheet, row, i));
        if (word_has(word, MSG_COLUMN_QUARTER)) {
            f->across = AXIS_QUARTER;
        } else if (word_has(word, MSG_COLUMN_MONTH) && strpbrk(word, "0123456789") == NULL) {
            f->across = AXIS_MONTH;
        }
    }
}

/* A further row of the header has nothing of its own where the first has its first cell. */
static bool goes_on(struct finding *f, size_t row)
{
    size_t left = 0;
    while (!has_text(f->sheet, f->rows[0], left)) {
        left++;
    }
    struct cell first = sheet_cell(f->sheet, row, left);
    enum label_kind above = label_at(f, f->rows[0], left, AXIS_NONE).kind;
    enum label_kind kind = label_at(f, row, left, AXIS_NONE).kind;
    bool is_free = kind == LABEL_BLANK || first.is_merged || kind == LABEL_NAMES;
    if (!is_free && above >= LABEL_SUM) { /* … or the corner is empty */
        is_free = left > 0 && label_at(f, row, left - 1, AXIS_NONE).kind <= LABEL_NAMES;
    }
    struct glance glance = glance_at(f, row);
    return is_free && glance.known > 0 && !glance.has_amounts;
}

static bool find_header(struct finding *f, size_t from, struct about *title)
{
    size_t row = from, seen = 0, unknown = SIZE_MAX; /* the last row, if it may be a header */
    struct glance glance = {0};
    for (; row < f->sheet->rows && seen<HEADER_WITHIN; row++, seen += glance.own> 0) {
        f->across = AXIS_NONE;
        note_across(f, row);
        glance = glance_at(f, row);
        bool may_be = glance.own >= 2 && !glance.has_colon;
        if (may_be && glance.known > 0) {
            break;
        }
        unknown = may_be ? row : glance.own > 0 ? SIZE_MAX : unknown;
        layout_read_title(f->import, f->sheet, row, f->arena, title);
    }
    if (row == f->sheet->rows || seen == HEADER_WITHIN) {
        return false;
    }
    f->layout->body = row;
    /* Numbers under headings that tell nothing are not numbers without headings. */
    if (glance.has_amounts && unknown != SIZE_MAX) {
        f->rows[f->n++] = unknown;
    }
    for (; !glance.has_amounts && f->n < HEADER_ROWS_MAX && row < f->sheet->rows; row++) {
        if (glance_at(f, row).own == 0) {
            continue;
        }
        if (f->n > 0 && !goes_on(f, row)) {
            break;
        }
        note_across(f, row);
        f->rows[f->n++] = row;
        f->layout->body = row + 1;
    }
    return true;
}

/* ---- columns ---- */

/* What most of its first cells are, if they are labels. Numbers are none, unless they are asked
 * for.
 */
static enum axis vote(const struct finding *f, size_t column, bool with_numbers)
{
    size_t votes[AXIS_NONE + 1] = {0};
    enum axis best = AXIS_NONE;
    struct quantity quantity;
    for (size_t row = f->layout->body; row < f->layout->body + ROWS_ASKED; row++) {
        struct cell cell = sheet_cell(f->sheet, row, column);
        struct label label = label_at(f, row, column, AXIS_NONE);
        if (label.kind != LABEL_NAMES && label.axis != AXIS_NONE &&
            (with_numbers || !quantity_read(f->arena, cell, &quantity)) &&
            ++votes[label.axis] > votes[best]) {
            best = label.axis;
        }
    }
    return best;
}

/* A CSV has a heading that was merged over several columns in the first of them only. */
static size_t heading_column(const struct finding *f, size_t level, size_t column)
{
    size_t at = column;
    for (; level + 1 < f->n; at--) {
        bool has_below = false, begins_group = false;
        for (size_t k = 0; k < f->n; k++) {
            has_below = has_below || (k > level && has_text(f->sheet, f->rows[k], at));
            begins_group = begins_group || (k < level && has_text(f->sheet, f->rows[k], at) &&
                                            !sheet_cell(f->sheet, f->rows[k], at).is_merged);
        }
        if (has_below && has_text(f->sheet, f->rows[level], at)) {
            return at;
        }
        if (!has_below || begins_group || at == 0) {
            break;
        }
    }
    return column;
}

/* Whether that row of the header has grids or months, among which an unknown word is one too. */
static bool has_places(const struct finding *f, size_t row)
{
    for (size_t i = 0; i < f->sheet->columns; i++) {
        struct label label = label_at(f, row, i, f->across);
        if (label.kind == LABEL_OF_AXIS && label.axis != AXIS_FIGURE && label.axis != AXIS_UNIT) {
            return true;
        }
    }
    return false;
}

/* The labels of a column's headings, from the top; the last that is not blank is returned. */
static struct label read_headings(const struct finding *f, size_t column, struct spot *wrong)
{
    struct layout_column *out = &f->layout->columns[column];
    struct label last = {.kind = LABEL_BLANK, .axis = AXIS_NONE};
    for (size_t level = 0; level < f->n && out->role < LAYOUT_UNKNOWN; level++) {
        struct spot spot = {f->sheet, f->rows[level], heading_column(f, level, column)};
        struct label label = label_at(f, spot.row, spot.column, f->across);
        if (label.kind == LABEL_BLANK) {
            continue;
        }
        about_add(&out->about, &label.about);
        if (label.kind == LABEL_OF_AXIS && label.axis == AXIS_UNIT && last.kind != LABEL_BLANK) {
            continue;
        }
        last = label;
        out->heading = sheet_cell(f->sheet, spot.row, spot.column).text;
        if (label.kind == LABEL_AMBIGUOUS || label.about.when.is_tenth) {
            *wrong = spot;
        }
        if (label.kind == LABEL_RUNNING || label.kind == LABEL_SHARE) {
            out->role = label.kind == LABEL_SHARE ? LAYOUT_SHARES : LAYOUT_RUNNING;
        } else if (label.kind == LABEL_UNKNOWN && f->has_places[level]) {
            out->role = LAYOUT_UNKNOWN;
        } else if (label.kind == LABEL_SUM) {
            out->role = LAYOUT_SUMS;
        }
    }
    return last;
}

static void read_column(const struct finding *f, size_t column, bool follows_amounts,
                        struct spot *wrong)
{
    struct layout_column *out = &f->layout->columns[column];
    *out = (struct layout_column){.heading = "", .axis = AXIS_NONE};
    struct label last = read_headings(f, column, wrong);
    bool is_plain = last.kind == LABEL_BLANK || last.kind == LABEL_UNKNOWN;
    bool is_first = column == 0 || (f->n > 0 && !follows_amounts);
    if (last.kind == LABEL_NAMES || (is_plain && (!follows_amounts || f->n == 0))) {
        enum axis voted = vote(f, column, is_first || last.kind == LABEL_NAMES);
        bool is_said = last.kind == LABEL_NAMES &&
                       (voted == AXIS_NONE || (last.axis == AXIS_QUARTER && voted == AXIS_MONTH));
        out->axis = is_said ? last.axis : voted;
        if (out->axis == AXIS_NONE && is_first && word_has(out->heading, MSG_COLUMN_MONTH)) {
            out->axis = AXIS_MONTH; /* 月份\指标 */
        }
        out->role = out->axis != AXIS_NONE       ? LAYOUT_LABELS
                    : f->n == 0 && !is_first     ? LAYOUT_AMOUNTS
                    : last.kind == LABEL_UNKNOWN ? LAYOUT_UNKNOWN
                                                 : LAYOUT_ASIDE;
    } else if (last.kind == LABEL_UNKNOWN) {
        out->role = LAYOUT_UNKNOWN;
    } else if (last.kind > LABEL_NAMES && out->role == LAYOUT_ASIDE) {
        out->role = LAYOUT_AMOUNTS;
    }
}

/* 全年 beside months, or 全社区 beside grids, is left to whoever holds amounts against each other.
 */
static bool read_columns(struct finding *f, struct spot wrong[SPREADSHEET_COLUMNS_MAX])
{
    struct layout *layout = f->layout;
    size_t amounts = 0, sums = 0;
    for (size_t level = 0; level < f->n; level++) {
        f->has_places[level] = has_places(f, f->rows[level]);
    }
    for (size_t i = 0; i < f->sheet->columns; i++) {
        const struct layout_column *column = &layout->columns[i];
        read_column(f, i, amounts + sums > 0, &wrong[i]);
        amounts += column->role == LAYOUT_AMOUNTS;
        sums += column->role == LAYOUT_SUMS;
        layout->names_figures = layout->names_figures || column->about.figure != NULL ||
                                (column->role == LAYOUT_LABELS && vote(f, i, false) == AXIS_FIGURE);
    }
    /* A sum of nothing that stands there is the amount itself. */
    for (size_t i = 0; amounts == 0 && i < f->sheet->columns; i++) {
        if (layout->columns[i].role == LAYOUT_SUMS) {
            layout->columns[i].role = LAYOUT_AMOUNTS;
        }
    }
    return (layout->names_figures || layout->title.figure != NULL) && amounts + sums > 0;
}

bool layout_find(struct import *import, const struct sheet *sheet, size_t from, struct about title,
                 struct arena *arena, struct layout *out)
{
    struct finding f = {import, arena, out, sheet, .across = AXIS_NONE};
    struct spot wrong[SPREADSHEET_COLUMNS_MAX] = {0};
    struct about own = {0};
    *out = (struct layout){.sheet = sheet, .title = title};
    if (!find_header(&f, from, from == 0 ? &out->title : &own)) {
        return false;
    }
    about_add(&out->title, &own);
    if (!read_columns(&f, wrong)) {
        return false;
    }
    for (size_t i = 0; i < sheet->columns; i++) {
        struct layout_column *column = &out->columns[i];
        if (wrong[i].sheet == NULL) {
            continue;
        }
        struct when when = label_at(&f, wrong[i].row, wrong[i].column, AXIS_NONE).about.when;
        if (!when.is_tenth) {
            spot_mistake(import, wrong[i], IT(import, MSG_CELL_FIGURE_ONE));
        }
        if (!when.is_tenth || !layout_settle_tenth(import, wrong[i], false, &when)) {
            column->role = LAYOUT_ASIDE;
        }
        column->about.when = when;
    }
    return true;
}
