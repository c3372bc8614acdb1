#include "features/stats/manual_entry/own_report.h"

#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/phrase.h"
#include "core/i18n/say.h"
#include "features/stats/indicators/content.h"

static bool says(struct cell cell, enum msg msg)
{
    return phrase_is(cell.text, msg) || phrase_find(LANG_EN, cell.text) == msg;
}

struct own_report own_report_find(const struct sheet *sheet)
{
    for (size_t i = 0; i < sheet->columns; i++) {
        if (says(sheet_cell(sheet, 0, i), MSG_PAPER_COLUMN) &&
            says(sheet_cell(sheet, 0, i + 1), MSG_PAPER_FIRST_DAY)) {
            return (struct own_report){true, (int)i};
        }
    }
    size_t row = 0;
    while (row < sheet->rows && !says(sheet_cell(sheet, row, 0), MSG_PAPER_NOTE_TOTAL)) {
        row++;
    }
    return (struct own_report){row < sheet->rows, -1};
}

bool own_report_is_subtitle(const struct catalogue *catalogue, const char *text)
{
    bool is_found = false;
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_OVERVIEW); i++) {
            is_found |= str_equal(text, text_in(catalogue_overviews(catalogue)[i].line, lang));
        }
        for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_REPORT); i++) {
            is_found |= str_equal(text, text_in(catalogue_reports(catalogue)[i].line, lang));
        }
    }
    return is_found;
}

static bool is_alike(const struct table_amount *a, const struct table_amount *b)
{
    return a->figure == b->figure && a->months.first == b->months.first &&
           a->months.last == b->months.last;
}

/* Keeps an imported total for a station and its amounts by area (grid) from counting twice. The
 * total is dropped if the areas add up to it. If it is larger, and counts what happened in a period
 * rather than a state on one day, the areas' amounts are dropped instead. An amount is dropped by
 * setting its figure to NULL. */
static void settle_total(struct import *import, struct table_amount *total,
                         struct table_amount *all, size_t n)
{
    int64_t sum = 0;
    size_t parts = 0;
    for (size_t i = 0; i < n; i++) {
        if (is_alike(total, &all[i]) && all[i].grid[0] != '\0') {
            sum += all[i].n;
            parts++;
        }
    }
    if (parts > 0 && amounts_agree(total->figure, total->n, sum, parts)) {
        total->figure = nullptr;
    } else if (total->n > sum && !measure_is_stock(total->figure->measure)) {
        for (size_t i = 0; i < n; i++) {
            if (is_alike(total, &all[i]) && all[i].grid[0] != '\0') {
                all[i].figure = nullptr;
            }
        }
        if (sum > 0) {
            import_tell(
                import, IMPORT_REMARK, spot_name(import, total->spot),
                say(import, MSG_IMPORT_ONLY_TOTAL, text_in(total->figure->name, import->lang)));
        }
    }
}

void own_report_settle(struct import *import, size_t first)
{
    struct gathered *gathered = gathered_of(import);
    struct table_amount *all = gathered->amounts + first;
    size_t n = gathered->amounts_len - first;
    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < i; k++) {
            if (is_alike(&all[k], &all[i]) && all[k].n == all[i].n &&
                str_equal(all[k].grid, all[i].grid)) {
                all[i].figure = nullptr;
            }
        }
    }
    for (size_t i = 0; i < n; i++) {
        if (all[i].figure != nullptr && all[i].grid[0] == '\0') {
            settle_total(import, &all[i], all, n);
        }
    }
    gathered->amounts_len = first;
    for (size_t i = 0; i < n; i++) {
        if (all[i].figure != nullptr) {
            gathered->amounts[gathered->amounts_len++] = all[i];
        }
    }
}
