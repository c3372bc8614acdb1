/* A scale of a few steps, such as a rating, which is read from left to right. */
#include "lib/ui/input.h"

#include "lib/ui/part.h"

constexpr int MARK_PX = 64;
constexpr int PAD_PX = 14;

static struct text_block make_label(const struct choice *choice, const struct look *look)
{
    struct text_block label =
        part_line(choice->label, TYPE_SMALL, 30, FACE_BOLD, look->ink, look->fill);
    label.align = ALIGN_CENTRE;
    return label;
}

int input_scale(const struct ui *ui, struct box box, const struct choice *choices, size_t n)
{
    const struct style *st = ui->style;
    struct ui dry = widget_dry(ui);
    int gap = st->key_gap_px, mark = part_px(ui, MARK_PX), label_px = 0;
    struct box first = box_column((struct box){.w = box.w}, 0, (int)n, gap);
    bool has_labels = true;
    for (size_t i = 0; i < n; i++) {
        struct text_block label = make_label(&choices[i], &(struct look){});
        has_labels = has_labels && widget_text_width(ui, &label) + 2 * st->chosen_px < first.w;
        label_px = part_max(label_px, widget_text(&dry, first, &label));
    }
    int inner_px = mark + (has_labels ? label_px : 0);
    box.h = part_max(inner_px + 2 * part_px(ui, PAD_PX), st->touch_px);
    for (size_t i = 0; i < n; i++) {
        const struct choice *choice = &choices[i];
        bool is_chosen = choice->tap.state == TAP_CHOSEN;
        struct look look = part_look(ui, &choice->tap, st->line, st->edge_px);
        struct text_block label = make_label(choice, &look);
        struct box cell = box_column(box, (int)i, (int)n, gap);
        struct box inner = box_inset(cell, 0, (box.h - inner_px) / 2);
        part_surface(ui, cell, st->radius_field_px, &choice->tap, &look);
        part_icon(ui, box_cut_top(&inner, mark), mark, choice->mark, st->accent.deep,
                  is_chosen ? st->accent.mid : 0);
        if (has_labels) {
            widget_text(ui, inner, &label);
        }
        part_tap_node(ui, cell, ROLE_CHECK, &choice->tap, choice->label, is_chosen ? "on" : "off");
    }
    return box.h;
}
