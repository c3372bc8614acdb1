#include "features/stats/manual_entry/label.h"

#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/register.h"
#include "features/stats/indicators/content.h"

/* ---- what figures go by ---- */

struct name {
    const char *word;
    const struct figure *figure;
    bool is_own; /* its name or id, which counts before what it is also called */
};

struct names {
    struct name *all;
    size_t n;
};

static void add_name(struct import *import, struct buf *all, const char *text,
                     const struct figure *figure, bool is_own)
{
    struct name name = {sheet_word(import->arena, text), figure, is_own};
    if (name.word[ascii_count_digits(name.word)] != '\0' && figure != NULL &&
        figure->measure != MEASURE_COUNT) {
        buf_append(all, &name, sizeof name);
    }
}

static void add_figure(struct import *import, struct buf *all, const struct figure *figure)
{
    add_name(import, all, figure->id, figure, true);
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        add_name(import, all, text_in(figure->name, (enum lang)lang), figure, true);
    }
    add_name(import, all, text_in(figure->found_by, LANG_EN), figure, false);
    for (const char *at = text_in(figure->found_by, LANG_ZH); *at != '\0'; at += strspn(at, " ")) {
        size_t len = strcspn(at, " ");
        add_name(import, all, arena_strndup(import->arena, at, len), figure, false);
        at += len;
    }
}

static const struct names *names_of(struct import *import)
{
    const struct catalogue *catalogue = import->catalogue;
    const char *station = import->request->station;
    struct gathered *gathered = gathered_of(import);
    struct buf all = {0};
    if (gathered->names != NULL) {
        return gathered->names;
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_FIGURE); i++) {
        const struct figure *figure = &catalogue_figures(catalogue)[i];
        if (catalogue_find_figure(catalogue, station, figure->id) == figure) {
            add_figure(import, &all, figure);
        }
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_REPORT); i++) {
        const struct report *report = &catalogue_reports(catalogue)[i];
        for (size_t k = 0; k < report->rows_len * LANG_COUNT; k++) {
            const struct report_row *row = &report->rows[k / LANG_COUNT];
            if (catalogue_is_for(report->station, station)) {
                add_name(import, &all, text_in(row->name, (enum lang)(k % LANG_COUNT)),
                         catalogue_find_figure(catalogue, station, row->figure), false);
            }
        }
    }
    gathered->names = arena_alloc(import->arena, sizeof *gathered->names);
    *gathered->names =
        (struct names){arena_alloc(import->arena, all.len), all.len / sizeof(struct name)};
    if (all.len > 0) {
        memcpy(gathered->names->all, all.data, all.len);
    }
    buf_fini(&all);
    return gathered->names;
}

/* 3: by its own name; 2: by another; 1: by either and 数, 人数 …; 0: it is not called so. */
static int fit(const struct name *name, const char *word)
{
    if (!str_starts(word, name->word)) {
        return 0;
    }
    const char *rest = word + strlen(name->word), *unit = text_in(name->figure->unit, LANG_ZH);
    if (*rest == '\0') {
        return name->is_own ? 3 : 2;
    }
    rest += str_starts(rest, unit) ? strlen(unit) : 0;
    return *rest == '\0' || sheet_is_among(rest, MSG_SHEET_COUNT_OF);
}

static bool read_figure_name(struct import *import, const char *word, struct label *out)
{
    const struct names *names = names_of(import);
    const struct figure *found = NULL;
    bool is_ambiguous = false;
    int best = 0;
    for (const struct name *name = names->all; name < names->all + names->n; name++) {
        int how = fit(name, word);
        if (how > 0 && how >= best) {
            is_ambiguous = how == best && (is_ambiguous || found != name->figure);
            found = name->figure;
            best = how;
        }
    }
    if (found != NULL) {
        out->kind = is_ambiguous                 ? LABEL_AMBIGUOUS
                    : found->share_of[0] != '\0' ? LABEL_SHARE
                                                 : LABEL_OF_AXIS;
        out->axis = AXIS_FIGURE;
        out->about.figure = found;
    }
    return found != NULL;
}

/* Behind 1. or 一、 or (2), and 其中. */
static const char *without_number(const char *word)
{
    const char *at = word + (*word == '(');
    const char *first = at;
    at += ascii_count_digits(at);
    while (word_take(&at, MSG_SHEET_NUMERALS) >= 0) {
    }
    if (at > first && *at != '\0' && strchr(".,)", *at) != NULL) {
        word = at + 1;
    }
    (void)word_take(&word, MSG_SHEET_OF_WHICH);
    return word;
}

/* ---- labels ---- */

/* Without (人), /小时 or (%), which go into `unit`. */
static const char *without_unit(const char *word, struct quantity *unit, struct arena *arena)
{
    const char *open = strrchr(word, '(') != NULL ? strrchr(word, '(') : strrchr(word, '/');
    if (open == NULL) {
        return word;
    }
    const char *within = arena_strndup(arena, open + 1, strcspn(open + 1, ")"));
    if (word_take(&within, MSG_COLUMN_MEASURE) >= 0) {
        within += *within == ':';
    }
    return unit_read(within, unit) || str_equal(within, "%")
               ? arena_strndup(arena, word, (size_t)(open - word))
               : word;
}

static bool read_fixed(const char *word, struct label *out)
{
    static const struct {
        enum msg words;
        enum label_kind kind;
        enum axis axis;
    } all[] = {
        {MSG_COLUMN_ASIDE, LABEL_ASIDE, AXIS_NONE},
        {MSG_COLUMN_SUM, LABEL_SUM, AXIS_NONE},
        {MSG_COLUMN_AMOUNT, LABEL_AMOUNT, AXIS_NONE},
        {MSG_COLUMN_AMOUNT_NOW, LABEL_AMOUNT, AXIS_NONE},
        {MSG_COLUMN_AMOUNT_YEAR, LABEL_AMOUNT, AXIS_NONE},
        {MSG_COLUMN_FIGURE, LABEL_NAMES, AXIS_FIGURE},
        {MSG_COLUMN_GRID, LABEL_NAMES, AXIS_GRID},
        {MSG_COLUMN_YEAR, LABEL_NAMES, AXIS_YEAR},
        {MSG_COLUMN_MONTH, LABEL_NAMES, AXIS_MONTH},
        {MSG_COLUMN_MONTHS, LABEL_NAMES, AXIS_MONTH},
        {MSG_COLUMN_QUARTER, LABEL_NAMES, AXIS_QUARTER},
        {MSG_COLUMN_MEASURE, LABEL_NAMES, AXIS_UNIT},
    };
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if (sheet_is_among(word, all[i].words)) {
            out->kind = all[i].kind;
            out->axis = all[i].axis;
            out->about.is_of_now = all[i].words == MSG_COLUMN_AMOUNT_NOW;
            out->about.is_of_year = all[i].words == MSG_COLUMN_AMOUNT_YEAR;
            return true;
        }
    }
    return false;
}

static bool read_months(struct import *import, const char *word, enum axis along, struct label *out)
{
    struct when when = {0};
    int64_t n = 0;
    if ((along == AXIS_MONTH && str_to_int(word + (*word == '0'), 1, A_YEAR, &n))) {
        when.first = when.last = (int)n;
    } else if (along == AXIS_QUARTER && str_to_int(word, 1, A_YEAR / A_QUARTER, &n)) {
        when.last = (int)n * A_QUARTER;
        when.first = when.last - A_QUARTER + 1;
    } else if (!when_read(&import->book, word, &when)) {
        return false;
    }
    out->kind = LABEL_OF_AXIS;
    out->axis = when.first == 0 ? AXIS_YEAR : AXIS_MONTH;
    out->about.when = when;
    return true;
}

/* 全年合计, 一季度小计, 银发网格小计: a sum, of which it may be said what it is of. */
static bool read_sum(struct import *import, const char *word, struct arena *scratch,
                     struct label *out)
{
    for (const char *at = word; *at != '\0'; at++) {
        if (sheet_is_among(at, MSG_COLUMN_SUM)) {
            const char *of = arena_strndup(scratch, word, (size_t)(at - word));
            out->about.grid = grid_read(import, of, scratch);
            if (out->about.grid != NULL || read_months(import, of, AXIS_NONE, out) ||
                read_fixed(of, out)) {
                out->kind = LABEL_SUM;
                out->axis = AXIS_NONE;
                return true;
            }
        }
    }
    return false;
}

struct label label_read(struct import *import, struct cell cell, enum axis along,
                        struct arena *scratch)
{
    struct label label = {.kind = LABEL_OF_AXIS, .axis = AXIS_NONE};
    size_t zeros = 0;
    const char *whole = cell_word(scratch, cell);
    const char *word = without_unit(whole, &label.about.unit, scratch);
    if (whole[0] == '\0') {
        label.kind = LABEL_BLANK;
    } else if (read_figure_name(import, whole, &label) || read_fixed(word, &label) ||
               read_months(import, spreadsheet_digits(word, scratch, &zeros), along, &label) ||
               read_figure_name(import, without_number(word), &label) ||
               read_sum(import, word, scratch, &label)) {
        return label;
    } else if (word_has(word, MSG_COLUMN_RUNNING)) {
        label.kind = LABEL_RUNNING;
    } else if ((label.about.grid = grid_find(import, word, scratch)) != NULL) {
        label.axis = AXIS_GRID;
    } else if (word[0] == '\0' || str_equal(word, "%") || unit_read(word, &label.about.unit)) {
        label.axis = AXIS_UNIT;
    } else {
        label.kind = LABEL_UNKNOWN;
    }
    return label;
}

/* ---- titles ---- */

/* The longest name that it ends with, or that 统计表 or the like follows; NULL: none, or two. */
static const struct figure *figure_in(struct import *import, const char *word)
{
    const struct names *names = names_of(import);
    const struct name *best = NULL;
    bool is_ambiguous = false;
    for (const struct name *name = names->all; name < names->all + names->n; name++) {
        const char *at = strstr(word, name->word);
        const char *rest = at != NULL ? at + strlen(name->word) : NULL;
        if (at == NULL ||
            (*rest != '\0' && *rest != '(' && word_take(&rest, MSG_SHEET_TABLE_OF) < 0)) {
            continue;
        }
        if (best == NULL || strlen(name->word) > strlen(best->word)) {
            is_ambiguous = false;
            best = name;
        } else if (strlen(name->word) == strlen(best->word) && name->figure != best->figure) {
            is_ambiguous = true;
        }
    }
    return best != NULL && !is_ambiguous && best->figure->share_of[0] == '\0' ? best->figure : NULL;
}

static bool has_numbered_grid(const char *word)
{
    for (; *word != '\0'; word++) {
        const char *at = word + ascii_count_digits(word);
        if ((at > word || word_take(&at, MSG_SHEET_NUMERALS) >= 0) &&
            word_take(&at, MSG_COLUMN_GRID) >= 0) {
            return true;
        }
    }
    return false;
}

void label_read_title(struct import *import, struct cell cell, struct arena *scratch,
                      struct about *out)
{
    const char *word = cell_word(scratch, cell), *rest = word;
    struct quantity unit = {0};
    if (word_take(&rest, MSG_COLUMN_MEASURE) < 0 || !unit_read(rest + (*rest == ':'), &unit)) {
        (void)without_unit(word, &unit, scratch);
    }
    /* 单位 may also name an office, such as 万科社区, so only a list of units is doubted. */
    bool is_list = rest != word && strchr(rest, ',') != NULL;
    for (rest += *rest == ':'; is_list && *rest != '\0'; rest += *rest == ',') {
        struct quantity one = {0};
        size_t len = strcspn(rest, ",");
        if (unit_read(arena_strndup(scratch, rest, len), &one) && one.power > 0) {
            out->unit = (struct quantity){.is_unclear = true};
        }
        rest += len;
    }
    /* That things are counted is no news. */
    if (unit.power > 0 || unit.unit == QUANTITY_MINUTES) {
        out->unit = (struct quantity){
            .power = unit.power, .unit = unit.unit == QUANTITY_MINUTES ? unit.unit : QUANTITY_BARE};
    }
    when_find(&import->book, word, &out->when);
    about_add(out, &(struct about){.figure = figure_in(import, word),
                                   .grid = grid_find(import, word, scratch),
                                   .is_until = word_has(word, MSG_SHEET_AS_OF),
                                   .names_no_grid = has_numbered_grid(word)});
}

void about_add(struct about *about, const struct about *more)
{
    about->figure = more->figure != NULL ? more->figure : about->figure;
    about->grid = more->grid != NULL ? more->grid : about->grid;
    about->when.year = more->when.year != 0 ? more->when.year : about->when.year;
    if (more->when.first != 0) {
        about->when.first = more->when.first;
        about->when.last = more->when.last;
    }
    if (more->unit.unit != QUANTITY_BARE || more->unit.power > 0 || more->unit.is_unclear) {
        about->unit = more->unit;
    }
    about->is_of_now = about->is_of_now || more->is_of_now;
    about->is_of_year = about->is_of_year || more->is_of_year;
    about->is_until = about->is_until || more->is_until;
    about->names_no_grid = about->names_no_grid || more->names_no_grid;
}
