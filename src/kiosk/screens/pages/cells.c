/* The cells of an outline as a table. Columns that have no room go to a further table below, rows
 * to the next page; each piece has the heads again. */
#include "kiosk/screens/pages/arrange.h"

#include "lib/ui/chart.h"

enum { HEADS_PX = 300 }; /* of a panel 1080 wide: wider heads of rows are broken */

static struct tabular table_of(struct arena *arena, const struct outline_part *parts, size_t n)
{
    struct tabular table = {0};
    for (size_t i = 0; i < n; i++) {
        table.rows += i == 0 || parts[i].column == 0;
        table.columns = parts[i].column < table.columns ? table.columns : parts[i].column + 1;
    }
    table.cells =
        arena_array(arena, (size_t)table.rows * (size_t)table.columns, sizeof *table.cells);
    table.widths_px = arena_array(arena, (size_t)table.columns, sizeof *table.widths_px);
    for (size_t i = 0, row = 0; i < n; i++) {
        const struct outline_part *part = &parts[i];
        row += i > 0 && part->column == 0;
        table.cells[row * (size_t)table.columns + (size_t)part->column] =
            (struct tabular_cell){part_tap_of(part), part->label, part->line, part_mark_of(part)};
    }
    return table;
}

/* A head that comes again on one page leads on only where it stands first. `pages`: by row, the one
 * after that on which its head stood last. */
static void put_row(struct column *column, struct box box, const struct tabular *table, int row,
                    int *pages)
{
    struct tabular_cell *head = &table->cells[row * table->columns];
    struct tap tap = head->tap;
    if (pages[row] == column_page(column) + 1) {
        head->tap = (struct tap){0};
    }
    pages[row] = column_page(column) + 1;
    if (column->ui.list != NULL) {
        tabular_put_row(&column->ui, box, table, row);
    }
    head->tap = tap;
}

/* The columns that are chosen, on as many pages as their rows take. */
static void put_piece(struct column *column, const struct tabular *table, int *pages)
{
    struct ui dry = column_measuring(column);
    int hair = dry.style->hair_px;
    int *heights = arena_array(dry.arena, (size_t)table->rows, sizeof *heights);
    for (int row = 0; row < table->rows; row++) {
        heights[row] = tabular_row_px(&dry, table, row);
    }
    column->lists++;
    for (int row = 1, end; row < table->rows; row = end) {
        int height = hair + heights[0] + heights[row];
        column_space(column);
        if (height + (row + 1 < table->rows ? heights[row + 1] : 0) > column_room(column)) {
            column_break(column);
        }
        for (end = row + 1; end < table->rows && height + heights[end] <= column_room(column);) {
            height += heights[end++];
        }
        bool yields =
            column->mends.yielding_list == column->lists && end == table->rows && end - row > 1;
        if (yields) {
            height -= heights[--end];
        }
        struct box box = column_take(column, height);
        column->long_list = end - row > 1 ? column->lists : 0;
        draw_rect(column->ui.list, box, 0, dry.style->hair);
        put_row(column, box_cut_top(&box, heights[0]), table, 0, pages);
        for (int i = row; i < end; i++) {
            put_row(column, box_cut_top(&box, heights[i]), table, i, pages);
        }
        if (yields) {
            column_break(column);
        }
    }
}

/* ---- columns ---- */

/* Behind the last column from `from` on that has room; one has, always. */
static int piece_end(const struct tabular *table, int from, int room_px)
{
    int to = from;
    while (to < table->columns && (to == from || table->widths_px[to] <= room_px)) {
        room_px -= table->widths_px[to++];
    }
    return to;
}

static int count_pieces(const struct tabular *table, int room_px)
{
    int n = 0;
    for (int from = 1; from < table->columns; from = piece_end(table, from, room_px)) {
        n++;
    }
    return n;
}

void cells_put(struct column *column, const struct outline_part *parts, size_t n)
{
    struct ui dry = column_measuring(column);
    struct tabular table = table_of(dry.arena, parts, n);
    int width = column->box.w - dry.style->hair_px, most = width / 2;
    int heads = tabular_column_px(&dry, &table, 0, style_px(dry.style, HEADS_PX));
    heads = heads < most ? heads : most;
    for (int i = 1; i < table.columns; i++) {
        int wish = (width - heads) / (table.columns - 1);
        table.widths_px[i] = tabular_column_px(&dry, &table, i, wish);
    }
    /* The pieces are about equal: the last is not left with one column. */
    int room = width - heads, pieces = count_pieces(&table, room), even = room;
    while (pieces > 1 && even > 0 && count_pieces(&table, even - dry.style->gap_px) == pieces) {
        even -= dry.style->gap_px;
    }
    int *pages = arena_array(dry.arena, (size_t)table.rows, sizeof *pages);
    table.to = 1;
    do {
        table.from = table.to;
        table.to = piece_end(&table, table.from, even);
        int spare = room;
        for (int i = table.from; i < table.to; i++) {
            spare -= table.widths_px[i];
        }
        for (int i = table.from; i < table.to; i++) {
            int share = spare / (table.to - i);
            table.widths_px[i] += share;
            spare -= share;
        }
        table.widths_px[0] = heads + spare;
        put_piece(column, &table, pages);
    } while (table.to < table.columns);
}
