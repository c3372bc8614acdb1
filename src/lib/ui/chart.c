#include "lib/ui/chart.h"

#include <string.h>

#include "lib/ui/part.h"

/* Of a panel 1080 wide. */
enum { PAD_PX = 12, MARK_PX = 30, WIDEN_PX = 16, PIN_PAD_PX = 10, AIR_PX = 3, DOT_PX = 22 };
enum { HEAD_LINES = 2 };

static const struct tabular_cell *cell_at(const struct tabular *table, int row, int column)
{
    return &table->cells[row * table->columns + column];
}

/* ---- one cell ---- */

struct cell_words {
    struct text_block first, second;
    int mark_px; /* taken by the mark at their left */
};

static struct cell_words texts_of(const struct ui *ui, const struct tabular *table, int row,
                                  int column)
{
    const struct tabular_cell *cell = cell_at(table, row, column);
    bool is_number = row > 0 && column > 0;
    struct cell_words words = {part_line(cell->label, is_number ? TYPE_BODY : TYPE_SMALL, 0,
                                         row > 0 && column == 0 ? FACE_REGULAR : FACE_BOLD,
                                         ui->style->ink, 0),
                               part_line(part_join(ui, cell->mark.label, cell->line, NULL),
                                         TYPE_TAG, 0, FACE_REGULAR, ui->style->ink2, 0),
                               cell->mark.icon != NULL ? part_px(ui, MARK_PX + PAD_PX / 2) : 0};
    words.first.align = words.second.align = column > 0 ? ALIGN_RIGHT : ALIGN_LEFT;
    words.first.line_height = words.second.line_height = LINES_TITLE;
    return words;
}

/* On one line if that is within wish_px; else the least from there that tears no word. */
static int text_px(const struct ui *ui, const struct text_block *text, int wish_px)
{
    int whole = part_has(text->utf8) ? widget_text_width(ui, text) + 1 : 0;
    for (int width = wish_px; width < whole; width += part_px(ui, WIDEN_PX)) {
        struct text_lines lines = widget_text_lines(ui, width, text);
        if (!lines.is_torn && lines.n <= HEAD_LINES) {
            return width;
        }
    }
    return whole;
}

int tabular_column_px(const struct ui *ui, const struct tabular *table, int column, int wish_px)
{
    int pad = 2 * part_px(ui, PAD_PX), width = ui->style->touch_px;
    for (int row = table->rows - 1; row >= 0; row--) {
        struct cell_words words = texts_of(ui, table, row, column);
        int wish = part_max(wish_px, width) - pad;
        int first = text_px(ui, &words.first, row > 0 && column > 0 ? ui->style->width_px : wish);
        width = part_max(width,
                         part_max(first, text_px(ui, &words.second, wish)) + words.mark_px + pad);
    }
    return width;
}

static int texts_px(const struct ui *ui, const struct cell_words *words, int width_px)
{
    struct ui dry = widget_dry(ui);
    struct box box = {0, 0, width_px - 2 * part_px(ui, PAD_PX) - words->mark_px, 0};
    return widget_text(&dry, box, &words->first) + widget_text(&dry, box, &words->second);
}

/* It is named by its row and column, which the eye takes from the heads. */
static void put_node(const struct ui *ui, struct box box, const struct tabular *table, int row,
                     int column)
{
    const struct tabular_cell *cell = cell_at(table, row, column);
    struct tap tap = cell->tap;
    const char *said = part_join(ui, cell->label, cell->mark.label, cell->line);
    if (row > 0 && column > 0) {
        part_tap_node(
            ui, box, ROLE_ITEM, &tap,
            part_join(ui, cell_at(table, row, 0)->label, cell_at(table, 0, column)->label, NULL),
            said);
    } else if (part_has(said)) {
        part_tap_node(ui, box, tap.action.kind != 0 ? ROLE_ITEM : ROLE_TEXT, &tap, said, NULL);
    }
}

static void put_cell(const struct ui *ui, struct box box, const struct tabular *table, int row,
                     int column)
{
    const struct style *style = ui->style;
    const struct tabular_cell *cell = cell_at(table, row, column);
    struct cell_words words = texts_of(ui, table, row, column);
    struct tap tap = cell->tap;
    struct tag mark = cell->mark;
    struct look look = {.fill = row == 0 ? style->accent.tint : style->surface};
    if (mark.icon != NULL) {
        look.fill = part_tone(ui, mark.tone).tint;
        words.first.ink = words.second.ink = part_tone(ui, mark.tone).ink;
    }
    if (part_is_pressed(ui, &tap)) {
        look.border = style->accent.deep;
        look.border_px = style->chosen_px;
    }
    struct box inner = {box.x + style->hair_px, box.y + style->hair_px, box.w - style->hair_px,
                        box.h - style->hair_px};
    part_surface(ui, inner, 0, &(struct tap){0}, &look);
    words.first.back = words.second.back = look.fill;
    inner = box_inset(box, part_px(ui, PAD_PX), 0);
    struct box at = box_cut_left(&inner, words.mark_px);
    at.w = part_px(ui, MARK_PX);
    part_icon(ui, at, at.w, mark.icon, words.first.ink, 0);
    inner.y += (box.h - texts_px(ui, &words, box.w)) / 2;
    inner.h = 0;
    inner.y += widget_text(ui, inner, &words.first);
    widget_text(ui, inner, &words.second);
    if (ui->focused_id != NULL && tap.id != NULL && strcmp(ui->focused_id, tap.id) == 0) {
        draw_frame(ui->list, box, 0, 0, style->ring, style->chosen_px, EDGE_SOLID);
    }
    put_node(ui, box, table, row, column);
}

/* ---- rows ---- */

static int column_after(const struct tabular *table, int column)
{
    return column == 0 ? table->from : column + 1;
}

int tabular_row_px(const struct ui *ui, const struct tabular *table, int row)
{
    int height = 0;
    for (int column = 0; column < table->to; column = column_after(table, column)) {
        struct cell_words words = texts_of(ui, table, row, column);
        height = part_max(height,
                          texts_px(ui, &words, table->widths_px[column]) + 2 * part_px(ui, PAD_PX));
        if (cell_at(table, row, column)->tap.action.kind != 0) {
            height = part_max(height, ui->style->touch_px);
        }
    }
    return height;
}

void tabular_put_row(const struct ui *ui, struct box box, const struct tabular *table, int row)
{
    for (int column = 0; column < table->to; column = column_after(table, column)) {
        put_cell(ui, box_cut_left(&box, table->widths_px[column]), table, row, column);
    }
}

/* ---- pins ---- */

static struct look look_of(const struct ui *ui, const struct pin *pin)
{
    /* Between the last two, neither dark nor light words stand out enough. */
    static const int permille[PIN_SHADES + 1] = {0, 140, 290, 440, 1000};
    const struct style *style = ui->style;
    int shade = pin->tap.state == TAP_CHOSEN ? PIN_SHADES : pin->shade;
    /* Violet is none of the marks' colours, and stands out from a plan's greys and greens. */
    colour deep = pin->shade > 0 ? style_accent(style, AUDIENCE_FAMILY).deep : style->accent.deep;
    int share = style->theme == THEME_CONTRAST && shade < PIN_SHADES ? permille[shade] * 7 / 8
                                                                     : permille[shade];
    struct look look = {.fill = colour_mix(deep, style->surface, share),
                        .border = shade > 0 ? deep : style->line,
                        .ink = shade == PIN_SHADES ? style->surface : style->ink,
                        .border_px = style->line_px};
    if (pin->mark.icon != NULL) {
        struct status_colour tone = part_tone(ui, pin->mark.tone);
        look = (struct look){
            .fill = tone.tint, .border = tone.ink, .ink = tone.ink, .border_px = style->edge_px};
    }
    look.border_px = part_is_pressed(ui, &pin->tap) ? style->chosen_px : look.border_px;
    return look;
}

/* The mark stands beside the last line. */
struct pin_texts {
    struct text_block upper, lower;
    int upper_px, lower_px, mark_px; /* widths */
    int upper_h, lower_h;
};

static struct pin_texts pin_texts_of(const struct ui *ui, const struct pin *pin,
                                     const struct look *look)
{
    bool has_number = part_has(pin->number);
    struct pin_texts texts = {
        .upper = part_line(has_number ? pin->name : NULL, TYPE_TAG, 0, FACE_REGULAR, look->ink,
                           look->fill),
        .lower = part_line(has_number ? pin->number : pin->name, has_number ? TYPE_SMALL : TYPE_TAG,
                           0, has_number ? FACE_BOLD : FACE_REGULAR, look->ink, look->fill),
        .mark_px = pin->mark.icon != NULL ? part_px(ui, MARK_PX + PIN_PAD_PX / 2) : 0};
    texts.upper.line_height = texts.lower.line_height = LINES_TITLE;
    if (part_has(texts.upper.utf8)) {
        texts.upper_px = widget_text_width(ui, &texts.upper) + 1;
        texts.upper_h = ui->style->type[TYPE_TAG].title_line_px;
    }
    texts.lower_px = part_has(texts.lower.utf8) ? widget_text_width(ui, &texts.lower) + 1 : 0;
    texts.lower_h = ui->style->type[texts.lower.type].title_line_px;
    return texts;
}

struct box pin_size(const struct ui *ui, const struct pin *pin)
{
    struct pin_texts texts = pin_texts_of(ui, pin, &(struct look){0});
    int least = pin->tap.action.kind != 0 ? ui->style->touch_px : 0;
    int width =
        part_max(texts.upper_px, texts.mark_px + texts.lower_px) + 2 * part_px(ui, PIN_PAD_PX);
    return (struct box){0, 0, part_max(least, width),
                        part_max(least, texts.upper_h + texts.lower_h + 2 * part_px(ui, AIR_PX))};
}

void pin_put(const struct ui *ui, struct box box, const struct pin *pin)
{
    struct look look = look_of(ui, pin);
    struct pin_texts texts = pin_texts_of(ui, pin, &look);
    int y = box.y + (box.h - texts.upper_h - texts.lower_h) / 2;
    int x = box.x + (box.w - texts.mark_px - texts.lower_px) / 2, mark = part_px(ui, MARK_PX);
    if (pin->tap.action.kind != 0) {
        part_surface(ui, box, ui->style->radius_tag_px, &pin->tap, &look);
    } else {
        draw_rect(ui->list, box, 0, look.fill);
    }
    widget_text(ui, (struct box){box.x + (box.w - texts.upper_px) / 2, y, texts.upper_px, 0},
                &texts.upper);
    y += texts.upper_h;
    part_icon(ui, (struct box){x, y, mark, texts.lower_h}, mark, pin->mark.icon, look.ink, 0);
    widget_text(ui, (struct box){x + texts.mark_px, y, texts.lower_px, 0}, &texts.lower);
    if (pin->said != NULL) {
        part_tap_node(ui, box, pin->tap.action.kind != 0 ? ROLE_BUTTON : ROLE_TEXT, &pin->tap,
                      pin->said, NULL);
    }
}

void pin_put_dot(const struct ui *ui, int x, int y, const struct pin *pin)
{
    struct look look = look_of(ui, pin);
    int px = part_px(ui, pin->mark.icon != NULL ? MARK_PX : DOT_PX);
    struct box box = {x - px / 2, y - px / 2, px, px};
    if (pin->mark.icon != NULL) {
        part_icon(ui, box, px, pin->mark.icon, look.ink, 0);
    } else {
        draw_frame(ui->list, box, px / 2, look.fill, look.border, look.border_px, EDGE_SOLID);
    }
}

int pin_legend(const struct ui *ui, struct box box, const struct pin *pins, size_t n)
{
    int gap = part_px(ui, PIN_PAD_PX), x = box.x, y = box.y, height = 0;
    for (size_t i = 0; i < n; i++) {
        struct box at = pin_size(ui, &pins[i]);
        if (x > box.x && x + at.w > box.x + box.w) {
            x = box.x;
            y += height + gap;
        }
        pin_put(ui, (struct box){x, y, at.w, at.h}, &pins[i]);
        x += at.w + gap;
        height = at.h;
    }
    return y + height - box.y;
}
