/* The header's colour behind a page's title and first card. */
#include "lib/ui/page_field.h"

#include "lib/ui/words.h"

/* Sizes in pixels of a display that is 1080 wide. */
constexpr int TRIM_WIDTH_PX = 300;
constexpr int TRIM_WIDE_PX = 405;
constexpr int TRIM_LEAST_PX = 180;
constexpr int SEAL_PX = 124;
constexpr int GREETING_PX = 66;
constexpr int GREETING_LEAST_PX = 46;
constexpr int ARROW_PX = 30;

static struct pair make_texts(const struct ui *ui, const struct page_field *field)
{
    const struct accent *accent = &ui->style->accent;
    return (struct pair){
        .first = {.utf8 = field->title,
                  .type = field->kind == PAGE_FIELD_LIST ? TYPE_TITLE : TYPE_DISPLAY,
                  .face = FACE_BOLD,
                  .line_height = LINES_TITLE,
                  .role = ROLE_TITLE,
                  .ink = accent->on_head,
                  .back = accent->head},
        .second = {.utf8 = field->line,
                   .type = TYPE_BODY,
                   .ink = accent->head_soft,
                   .back = accent->head}};
}

static void put_ground(const struct ui *ui, struct box box, int height_px)
{
    draw_rect(ui->list, (struct box){box.x, box.y, box.w, height_px}, 0, ui->style->accent.head);
}

static int put_list_title(const struct ui *ui, struct box box, struct box inner,
                          const struct page_field *field)
{
    const struct style *style = ui->style;
    struct pair texts = make_texts(ui, field);
    int title_w = widget_text_width(ui, &texts.first) + style->gap_px;
    bool is_one_line = title_w + widget_text_width(ui, &texts.second) < inner.w;
    int words_h = is_one_line ? style->type[TYPE_TITLE].title_line_px
                              : words_pair_height(ui, inner.w, &texts);
    int air = part_px(ui, style->orientation == LANDSCAPE || part_is_large(ui) ? 10 : 16);
    inner.h = part_max(words_h + 2 * air, field->least_px);
    put_ground(ui, box, inner.h + field->overlap_px);
    if (!is_one_line) {
        words_pair(ui, inner, &texts);
        return inner.h;
    }
    widget_text(ui, box_cut_left(&inner, title_w), &texts.first);
    texts.second.align = style->orientation == PORTRAIT ? ALIGN_RIGHT : ALIGN_LEFT;
    widget_text(ui, inner, &texts.second);
    return inner.h;
}

void page_field_put_trim(const struct ui *ui, struct box field, int words_end_x)
{
    const struct style *style = ui->style;
    int width = part_px(ui, style->orientation == LANDSCAPE ? TRIM_WIDE_PX : TRIM_WIDTH_PX);
    int free_px = field.x + field.w - words_end_x;
    width = width < free_px ? width : free_px;
    width = width < field.h * 5 / 3 ? width : field.h * 5 / 3;
    if (style->theme == THEME_CONTRAST || style->audience == AUDIENCE_ALARM ||
        style->audience == AUDIENCE_STAFF || width < part_px(ui, TRIM_LEAST_PX)) {
        return;
    }
    struct box column = box_cut_right(&field, width);
    /* The lanterns are drawn at the top because they hang, and the leaves at the bottom. */
    if (style->is_red_gold) {
        draw_art(ui->list, box_cut_top(&column, width * 3 / 5),
                 &(struct draw_art){.drawing = "scenes/trim-lanterns"});
    } else {
        /* The riders' screens get the scooter drawing, because the sun in the drawing of leaves
         * would vanish on their amber background. */
        bool is_rider = style->audience == AUDIENCE_RIDER;
        draw_art(
            ui->list, box_cut_bottom(&column, width * 3 / 5),
            &(struct draw_art){.drawing = is_rider ? "scenes/trim-scooter" : "scenes/trim-leaves"});
    }
}

/* Returns the width that the link takes, and its words in *text. */
static int measure_link(const struct ui *ui, int width_px, const struct button *link,
                        struct text_block *text)
{
    int arrow = link->tap.action.kind != 0 ? part_px(ui, ARROW_PX + 10) : 0;
    text->is_part = true;
    text->line_height = LINES_TITLE;
    text->utf8 = part_has(link->line) ? arena_printf(ui->arena, "%s · %s", link->line, link->label)
                                      : link->label;
    if (widget_text_width(ui, text) + arrow > width_px) {
        text->utf8 = link->label;
    }
    return widget_text_lines(ui, width_px - arrow, text).width_px + 1 + arrow;
}

/* Draws the link in a box high enough for a finger, and returns that height. Below another line,
 * its text is aligned to the top. */
static int put_link(const struct ui *ui, struct box box, const struct button *link,
                    struct text_block text)
{
    const struct style *style = ui->style;
    struct ui dry = widget_dry(ui);
    bool follows_line = part_has(text.utf8);
    bool is_touchable = link->tap.action.kind != 0;
    box.w = measure_link(ui, box.w, link, &text);
    struct box words = box;
    struct box arrow = box_cut_right(&words, is_touchable ? part_px(ui, ARROW_PX + 10) : 0);
    words.h = 0;
    int words_h = widget_text(&dry, words, &text);
    box.h = part_max(words_h, style->touch_px);
    words.h = arrow.h =
        follows_line && words_h + part_px(ui, 12) < box.h ? words_h + part_px(ui, 12) : box.h;
    if (part_is_pressed(ui, &link->tap)) {
        text.back = style->accent.dark;
        draw_rect(ui->list, box_inset(box, -part_px(ui, 12), 0), style->radius_tag_px, text.back);
    }
    widget_text(ui, words, &text);
    if (is_touchable) {
        part_icon(ui, arrow, part_px(ui, ARROW_PX), "next", text.ink, 0);
    }
    part_tap_node(ui, box, is_touchable ? ROLE_BUTTON : ROLE_TEXT, &link->tap, link->label,
                  text.utf8 != link->label ? link->line : nullptr);
    return box.h;
}

/* Shrinks the greeting's title so that it stays on one line and, if possible, leaves room for the
 * ornament in the corner. */
static void fit_greeting(const struct ui *ui, int width_px, struct text_block *title)
{
    int beside_trim = width_px + ui->style->margin_px - part_px(ui, TRIM_LEAST_PX + 24);
    title->px = GREETING_PX;
    while (title->px > GREETING_LEAST_PX && widget_text_width(ui, title) > beside_trim) {
        title->px -= 4;
    }
}

int page_field_with_link(const struct ui *ui, struct box box, const struct page_field *field,
                         const struct button *link)
{
    const struct style *style = ui->style;
    struct ui dry = widget_dry(ui);
    struct pair texts = make_texts(ui, field);
    if (link != nullptr) {
        texts.second.type = part_is_low(ui) ? TYPE_SMALL : TYPE_BODY;
        texts.second.line_height = LINES_TITLE;
    }
    struct text_block link_text = texts.second;
    struct box inner = box_inset(box, style->margin_px, 0);
    box_cut_left(&inner, field->indent_px);
    int seal_px = part_has(field->seal) ? part_px(ui, SEAL_PX) : 0;
    struct box seal = box_cut_left(&inner, seal_px > 0 ? seal_px + part_px(ui, 28) : 0);
    fit_greeting(ui, inner.w, &texts.first);
    int pair_h = words_pair_height(ui, inner.w, &texts);
    int link_h = link != nullptr ? put_link(&dry, inner, link, link_text) : 0;
    int air = part_px(ui, link != nullptr || style->orientation == LANDSCAPE ? 16 : 24);
    int height = part_max(part_max(pair_h + link_h, seal_px) + 2 * air, field->least_px);
    put_ground(ui, box, height + field->overlap_px);
    int words_w =
        part_max(widget_text_width(ui, &texts.first), widget_text_width(ui, &texts.second));
    words_w = part_max(words_w, link != nullptr ? measure_link(ui, inner.w, link, &link_text) : 0);
    page_field_put_trim(ui, (struct box){box.x, box.y, box.w, height},
                        inner.x + words_w + style->gap_px);
    if (seal_px > 0) {
        seal = (struct box){seal.x, box.y + (height - seal_px) / 2, seal_px, seal_px};
        part_badge(ui, seal, field->seal, style->disc.fill, style->disc.deep, style->disc.mid);
    }
    inner.y += (height - pair_h - link_h) / 2;
    inner.y +=
        link != nullptr && field->indent_px > 0 && part_has(texts.second.utf8) ? air * 3 / 4 : 0;
    inner.h = pair_h;
    words_pair(ui, inner, &texts);
    inner.y += pair_h;
    if (link != nullptr) {
        put_link(ui, inner, link, link_text);
    }
    return height;
}

int page_field(const struct ui *ui, struct box box, const struct page_field *field)
{
    if (field->kind == PAGE_FIELD_GREETING) {
        return page_field_with_link(ui, box, field, nullptr);
    }
    struct box inner = box_inset(box, ui->style->margin_px, 0);
    box_cut_left(&inner, field->indent_px);
    return put_list_title(ui, box, inner, field);
}
