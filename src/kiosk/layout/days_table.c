#include "kiosk/layout/days_table.h"

struct days_table {
    const struct description_line *head;
    size_t n;
};

/* Draws the cells of one row of the opening hours table, and returns the row's height. The column
 * of the hours when the door is open is left out for a station without weekly hours. */
static int put_cells(const struct ui *ui, struct box box, const struct description_line *line,
                     colour back)
{
    const char *cells[] = {line->label, line->value != nullptr ? line->value : line->note,
                           line->note};
    bool is_bold = line->role == SAYS_DAYS_HEAD || line->mood == MOOD_GOOD;
    int n = line->value != nullptr ? 3 : 2, pad = style_px(ui->style, 16), highest = 0;
    struct box inner = {box.x + pad, box.y + pad, box.w - 2 * pad, 0};
    for (int i = 0; i < n; i++) {
        struct text_block text = {.utf8 = cells[i],
                                  .type =
                                      ui->style->type_scale == SCALE_LARGE ? TYPE_SMALL : TYPE_BODY,
                                  .face = is_bold ? FACE_BOLD : FACE_REGULAR,
                                  .line_height = LINES_TITLE,
                                  .is_part = true,
                                  .back = back};
        int height = widget_text(ui, box_column(inner, i, n, pad), &text);
        highest = height > highest ? height : highest;
    }
    return highest + 2 * pad;
}

static int put_row(const struct ui *ui, struct box box, const struct description_line *line)
{
    const struct style *style = ui->style;
    struct ui dry = widget_dry(ui);
    colour back = line->mood == MOOD_GOOD ? style->accent.tint : style->surface;
    if (line->role == SAYS_DAYS_HEAD) {
        back = style->bg;
    }
    box.h = put_cells(&dry, box, line, back);
    if (ui->list != nullptr) {
        draw_rect(ui->list, box, 0, back);
        put_cells(ui, box, line, back);
        draw_node(
            ui->list, box,
            &(struct draw_node){.role = ROLE_TEXT, .name = line->label, .value = line->sentence});
    }
    return box.h + style_px(style, 4);
}

/* Draws the rows, repeating the heading wherever the table continues in another column or on
 * another page. */
static void put_table(struct column *column, const void *what)
{
    const struct days_table *table = what;
    column_space(column);
    for (size_t i = 1; i < table->n; i++) {
        int row_px = column_height(column, put_row, &table->head[i]);
        int head_px = i == 1 || row_px > column_room(column)
                          ? column_height(column, put_row, table->head)
                          : 0;
        struct box box = column_take(column, head_px + row_px);
        if (head_px > 0) {
            put_row(&column->ui, box_cut_top(&box, head_px), table->head);
        }
        put_row(&column->ui, box, &table->head[i]);
    }
}

void days_table_put(struct column *column, const struct description_line *lines, size_t n)
{
    column_group(column, put_table, &(struct days_table){lines, n});
}
