#include "lib/ui/glance_facts.h"

#include <string.h>

#include "lib/ui/words.h"

static void add_node(const struct ui *ui, struct box box, const struct fact *fact)
{
    draw_node(ui->list, box,
              &(struct draw_node){.role = ROLE_TEXT,
                                  .name = fact->label,
                                  .value = fact->value,
                                  .secrecy = fact->secrecy});
}

static int measure_labels(const struct ui *ui, const struct fact *facts, size_t n)
{
    int widest = 0;
    for (size_t i = 0; i < n; i++) {
        const struct text_block label = {.utf8 = facts[i].label, .type = TYPE_BODY};
        widest = part_max(widest, widget_text_width(ui, &label));
    }
    return widest + part_px(ui, 24);
}

int glance_facts_put_lines(const struct ui *ui, struct box box, enum glance_labels labels,
                           colour back, const struct fact *facts, size_t n)
{
    const struct style *style = ui->style;
    int line_px = style->type[TYPE_BODY].line_px, icon_px = line_px * 9 / 10, y = box.y;
    int label_px = labels == GLANCE_LABELLED ? measure_labels(ui, facts, n) : 0;
    label_px = label_px < box.w * 2 / 5 ? label_px : box.w * 2 / 5;
    for (size_t i = 0; i < n; i++) {
        y += i > 0 ? part_px(ui, 8) : 0;
        struct box at = {box.x, y, box.w, 0};
        part_icon(ui, (struct box){at.x, y, icon_px, line_px}, icon_px, facts[i].icon,
                  style->accent.deep, style->accent.mid);
        box_cut_left(&at, icon_px + part_px(ui, 14));
        struct text_block text = part_line(label_px > 0 ? facts[i].label : nullptr, TYPE_BODY, 0,
                                           FACE_REGULAR, style->ink2, back);
        int height = widget_text(ui, box_cut_left(&at, label_px), &text);
        text.utf8 = facts[i].value;
        text.ink = style->ink;
        height = part_max(height, widget_text(ui, at, &text));
        if (labels != GLANCE_IN_CONTROL) {
            add_node(ui, (struct box){box.x, y, box.w, height}, &facts[i]);
        }
        y += height;
    }
    return y - box.y;
}

/* Splits a fact's value into two texts: its first clause in bold, and the rest in small type. */
static struct pair split_value(const struct ui *ui, int width_px, const char *value)
{
    static const char *const pauses[] = {"\n", "\xEF\xBC\x8C", ", ", "; "};
    size_t len = strlen(value), skipped = 0;
    for (size_t i = 0; i < sizeof pauses / sizeof pauses[0]; i++) {
        const char *pause = strstr(value, pauses[i]);
        if (pause != nullptr && pause > value && (size_t)(pause - value) < len) {
            len = (size_t)(pause - value);
            skipped = strlen(pauses[i]);
        }
    }
    const struct style *style = ui->style;
    struct pair pair = {part_line(arena_strndup(ui->arena, value, len), TYPE_LEAD, 40, FACE_BOLD,
                                  style->ink, style->surface),
                        part_line(value + len + skipped, TYPE_SMALL, 30, FACE_REGULAR, style->ink2,
                                  style->surface)};
    if (widget_text_width(ui, &pair.first) > width_px) {
        pair.first.px = 34;
    }
    pair.first.align = pair.second.align = ALIGN_CENTRE;
    return pair;
}

static void put_column(const struct ui *ui, struct box box, int disc_px, enum tint tint,
                       const struct fact *fact)
{
    const struct tint_colours colours = ui->style->tints[tint];
    struct box disc = {box.x + (box.w - disc_px) / 2, box.y, disc_px, disc_px};
    draw_rect(ui->list, disc, disc_px / 2, colours.fill);
    part_icon(ui, disc, disc_px * 2 / 3, fact->icon, colours.deep, colours.mid);
    struct pair pair = split_value(ui, box.w, fact->value);
    struct box words = {box.x, box.y + disc_px + part_px(ui, 8), box.w, 0};
    words.h = words_pair_height(ui, box.w, &pair);
    words_pair(ui, words, &pair);
    add_node(ui, box, fact);
}

int glance_facts_put_columns(const struct ui *ui, struct box box, const struct fact *facts,
                             size_t n)
{
    constexpr size_t LINES_MOST = 3;
    static const enum tint tints[] = {TINT_STRAW, TINT_MINT, TINT_SKY};
    const struct style *style = ui->style;
    int pad = part_px(ui, 20), disc_px = part_px(ui, 76), words_px = 0;
    struct box inner = box_inset(box, pad / 2, pad);
    int width_px = box_column(inner, 0, (int)n, pad).w - 1;
    for (size_t i = 0; i < n; i++) {
        struct pair pair = split_value(ui, width_px, facts[i].value);
        struct text_lines first = widget_text_lines(ui, width_px, &pair.first);
        if (first.is_torn ||
            first.n + widget_text_lines(ui, width_px, &pair.second).n > LINES_MOST) {
            return 0;
        }
        words_px = part_max(words_px, words_pair_height(ui, width_px, &pair));
    }
    inner.h = disc_px + part_px(ui, 8) + words_px;
    box.h = inner.h + 2 * pad;
    draw_rect(ui->list, box, style->radius_card_px, style->surface);
    for (size_t i = 0; i < n && ui->list != nullptr; i++) {
        struct box at = box_column(inner, (int)i, (int)n, pad);
        at.w = width_px;
        if (i > 0) {
            draw_rect(ui->list,
                      (struct box){at.x - pad / 2, at.y + pad, style->hair_px, at.h - 2 * pad}, 0,
                      style->hair);
        }
        put_column(ui, at, disc_px, tints[i % (sizeof tints / sizeof tints[0])], &facts[i]);
    }
    return box.h;
}
