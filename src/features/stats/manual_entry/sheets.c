#include "features/stats/manual_entry/sheets.h"

#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "features/teams/content.h"

static struct sheet_row row_of(struct import *import, struct spot spot, int *column)
{
    *column = (int)spot.column;
    return (struct sheet_row){.import = import, .sheet = spot.sheet, .at = column, .row = spot.row};
}

const char *spot_name(struct import *import, struct spot spot)
{
    int column = 0;
    struct sheet_row row = row_of(import, spot, &column);
    return row_place(&row, 0);
}

void spot_mistake(struct import *import, struct spot spot, const char *expected)
{
    int column = 0;
    struct sheet_row row = row_of(import, spot, &column);
    row_mistake(&row, 0, expected);
}

bool spot_is_stamp(struct spot spot, struct arena *arena)
{
    const char *word = cell_word(arena, sheet_cell(spot.sheet, spot.row, spot.column));
    const char *before = cell_word(arena, sheet_cell(spot.sheet, spot.row, spot.column - 1));
    return word_take(&word, MSG_SHEET_MADE_ON) >= 0 ||
           (word_take(&before, MSG_SHEET_MADE_ON) >= 0 && strchr(word, ':') == NULL &&
            strcspn(before, ":") + 1 >= strlen(before));
}

/* The same file is the same import. */
struct gathered *gathered_of(struct import *import)
{
    if (import->left == NULL) {
        struct gathered *all = arena_alloc(import->arena, sizeof *all);
        all->batch =
            arena_printf(import->arena, "%016" PRIx64,
                         hash_words(HASH_BEGIN, import->request->bytes, import->request->len));
        all->amounts = arena_array(import->arena, IMPORT_ROWS_MAX, sizeof *all->amounts);
        import->left = all;
    }
    return import->left;
}

int64_t change_adds(const struct catalogue *catalogue, const struct event_change *change,
                    const struct figure *figure, const char *grid)
{
    const struct series *series = catalogue_find_series(catalogue, change->programme);
    const struct occasion *occasion = catalogue_occasion_of(catalogue, change->programme);
    const char *lies_in = change->grid[0] == '\0' && series != NULL ? series->grid : change->grid;
    bool is_of = figure->of.len == 0 || id_list_has(figure->of, change->programme) ||
                 (series != NULL && id_list_has(figure->of, series->category)) ||
                 (occasion != NULL && id_list_has(figure->of, occasion->id));
    if (!is_of || (grid[0] != '\0' && !str_equal(grid, lies_in))) {
        return 0;
    }
    return figure->measure == MEASURE_EVENTS       ? change->events
           : figure->measure == MEASURE_ATTENDANCE ? change->came
                                                   : 0;
}

bool amounts_agree(const struct figure *figure, int64_t a, int64_t b, size_t rounded)
{
    int64_t leeway =
        figure_unit(figure) == UNIT_MINUTES ? (int64_t)rounded * (HOUR_S / MINUTE_S) / 10 / 2 : 0;
    return a <= b + leeway && b <= a + leeway;
}
