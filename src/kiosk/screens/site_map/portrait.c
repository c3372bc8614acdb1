#include "kiosk/screens/site_map/portrait.h"

#include "core/i18n/msg/figures.h"

/* Of a panel 1080 wide. */
enum { PAD_PX = 24, LINE_GAP_PX = 18, BAR_GAP_PX = 6, BAR_PX = 18 };

struct bar {
    const char *label, *value;
    bool is_number;
    int32_t permille; /* -1: words alone */
};

/* The words with the number at their right and the bar below both; they are said as one. */
static int put_bar(const struct ui *ui, struct box box, const struct bar *bar)
{
    const struct style *style = ui->style;
    const struct text_block label = {.utf8 = bar->label,
                                     .type = TYPE_BODY,
                                     .line_height = LINES_TITLE,
                                     .is_part = true,
                                     .back = style->bg};
    struct text_block value = label;
    value.utf8 = bar->value;
    value.face = bar->is_number ? FACE_BOLD : FACE_REGULAR;
    value.ink = bar->is_number ? style->ink : style->ink2;
    value.align = ALIGN_RIGHT;
    struct box left = box;
    int width = widget_text_width(ui, &value) + 1;
    struct box right = box_cut_right(&left, width < box.w / 2 ? width : box.w / 2);
    box_cut_right(&left, style->gap_px);
    int label_px = widget_text(ui, left, &label), value_px = widget_text(ui, right, &value);
    box.h = label_px > value_px ? label_px : value_px;
    if (bar->permille >= 0) {
        struct box track = {box.x, box.y + box.h + style_px(style, BAR_GAP_PX), box.w,
                            style_px(style, BAR_PX)};
        struct box filled = track;
        filled.w = track.w * bar->permille / 1000;
        filled.w = filled.w > track.h ? filled.w : track.h;
        draw_rect(ui->list, track, track.h / 2, style->sunk);
        draw_rect(ui->list, filled, track.h / 2, style->accent.deep);
        box.h = track.y + track.h - box.y;
    }
    draw_node(ui->list, box, &(struct draw_node){.name = bar->label, .value = bar->value});
    return box.h;
}

static int put_card(const struct ui *ui, struct box box, const char *title, const struct bar *bars,
                    size_t n)
{
    const struct style *style = ui->style;
    int pad = style_px(style, PAD_PX);
    box.h = 0;
    size_t card = widget_card_begin(ui, box, CARD_FLAT);
    struct box in = {box.x + pad, box.y + pad, box.w - 2 * pad, 0};
    in.y += widget_text(ui, in,
                        &(struct text_block){.utf8 = title,
                                             .type = TYPE_LEAD,
                                             .face = FACE_BOLD,
                                             .line_height = LINES_TITLE,
                                             .ink = style->accent.deep,
                                             .back = style->bg});
    for (size_t i = 0; i < n; i++) {
        in.y += style_px(style, LINE_GAP_PX);
        in.y += put_bar(ui, in, &bars[i]);
    }
    widget_card_end(ui, card, in.y + pad);
    return in.y + pad - box.y;
}

/* On one card, or as many lines as a page holds on each. Returns whether one of them is hidden. */
static bool put_table(const struct canvas *canvas, struct column *column,
                      const struct portrait *portrait, const struct portrait_table *table)
{
    const char *title = canvas_text(canvas, table->table->name);
    struct bar *bars = arena_array(canvas->arena, table->n, sizeof *bars);
    bool has_hidden = false;
    for (size_t i = 0; i < table->n; i++) {
        const struct portrait_line *line = &table->lines[i];
        bars[i] = (struct bar){portrait_label(portrait, line, canvas->lang, canvas->arena),
                               portrait_value(line, canvas->lang, canvas->arena), line->cell >= 0,
                               line->permille};
        has_hidden = has_hidden || line->cell < 0;
    }
    for (size_t done = 0; done < table->n;) {
        size_t n = table->n - done;
        while (n > 1 && column_height(column, put_card, title, bars + done, n) > column->box.h) {
            n--;
        }
        column_space(column);
        column_put(column, put_card, title, bars + done, n);
        done += n;
    }
    return has_hidden;
}

static void put_note(const struct canvas *canvas, struct column *column, const char *text)
{
    column_space(column);
    column_text(column, &(struct text_block){
                            .utf8 = text, .type = TYPE_BODY, .ink = canvas->app->style.ink2});
}

/* Whether the date and the first table would stand together from here on. */
static bool is_together(const struct canvas *canvas, struct column trial,
                        const struct portrait *portrait)
{
    int chunk = trial.chunk;
    put_note(canvas, &trial, portrait_as_of(portrait, canvas->lang, canvas->arena));
    (void)put_table(canvas, &trial, portrait, &portrait->tables[0]);
    return trial.chunk == chunk;
}

void portrait_put(const struct canvas *canvas, struct column *column,
                  const struct portrait *portrait)
{
    if (portrait->n == 0) {
        return;
    }
    struct column next = column_trial(column);
    column_break(&next);
    if (!is_together(canvas, column_trial(column), portrait) &&
        is_together(canvas, next, portrait)) {
        column_break(column);
    }
    put_note(canvas, column, portrait_as_of(portrait, canvas->lang, canvas->arena));
    bool is_explained = false;
    for (size_t i = 0; i < portrait->n; i++) {
        if (put_table(canvas, column, portrait, &portrait->tables[i]) && !is_explained) {
            put_note(canvas, column, T(canvas, MSG_PORTRAIT_WHY));
            is_explained = true;
        }
    }
}
