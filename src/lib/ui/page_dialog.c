/* The dialog that is drawn over a page. */
#include "lib/ui/page.h"

#include "lib/ui/words.h"

static struct text_block dialog_text(const struct ui *ui, const char *utf8, enum type type, int px,
                                     enum face face)
{
    return (struct text_block){.utf8 = utf8,
                               .type = type,
                               .px = px,
                               .face = face,
                               .line_height = face == FACE_BOLD ? LINES_TITLE : LINES_TEXT,
                               .align = ALIGN_CENTRE,
                               .role = face == FACE_BOLD ? ROLE_ALERT : ROLE_TEXT,
                               .back = ui->style->surface};
}

/* Returns the type size at which the label of each big button fits on one line. */
static int answer_px(const struct ui *ui, int width_px, const struct page_dialog *dialog)
{
    int px = 76;
    struct text_block go_on = dialog_text(ui, dialog->go_on.label, TYPE_DISPLAY, px, FACE_BOLD);
    struct text_block end = dialog_text(ui, dialog->end.label, TYPE_DISPLAY, px, FACE_BOLD);
    while (px > 44 && (widget_text_width(ui, &go_on) > width_px ||
                       (dialog->is_who && widget_text_width(ui, &end) > width_px))) {
        go_on.px = end.px = px -= 4;
    }
    return px;
}

/* Draws one of the dialog's big buttons, with its label in the size `px`. */
static void dialog_answer(const struct ui *ui, struct box box, const struct button *button, int px)
{
    const struct style *st = ui->style;
    struct look look = button->kind == BUTTON_FILLED
                           ? part_look_filled(ui, &button->tap, &st->accent)
                           : part_look(ui, &button->tap, st->accent.deep, st->edge_px);
    if (button->kind != BUTTON_FILLED) {
        look.ink = st->accent.deep;
    }
    part_surface(ui, box, part_px(ui, 28), &button->tap, &look);
    struct group group = {
        .label = button->label, .label_px = px, .face = FACE_BOLD, .type = TYPE_DISPLAY};
    words_group(ui, box, &group, &look);
    part_tap_node(ui, box, ROLE_BUTTON, &button->tap, button->label, nullptr);
}

/* Draws the dialog's content and returns its height. It only measures if ui->list is NULL. */
static int dialog_content(const struct ui *ui, struct box inner, const struct page_dialog *dialog)
{
    const struct style *st = ui->style;
    int y = inner.y;
    bool is_low = st->orientation == LANDSCAPE ||
                  (part_has(dialog->help.label) && st->height_px < part_px(ui, 1700));
    if (dialog->ring_permille >= 0) {
        int ring = part_px(ui, is_low ? 160 : 280);
        draw_ring(ui->list, (struct box){inner.x + (inner.w - ring) / 2, y, ring, ring}, ring / 11,
                  dialog->ring_permille, st->accent.deep, st->sunk);
        part_icon(ui, (struct box){inner.x, y, inner.w, ring}, ring * 45 / 100, dialog->ring_icon,
                  st->accent.deep, st->accent.mid);
        y += ring + part_px(ui, is_low ? 16 : 32);
    }
    struct text_block title =
        dialog_text(ui, dialog->title, TYPE_DISPLAY, is_low ? 60 : 72, FACE_BOLD);
    struct text_block line = dialog_text(ui, dialog->line, TYPE_BUTTON, 40, FACE_REGULAR);
    line.about = dialog->line_spoken;
    line.trait = dialog->line_spoken != nullptr ? TRAIT_TERSE : TRAIT_NONE;
    y += widget_text(ui, (struct box){inner.x, y, inner.w, 0}, &title) + part_px(ui, 12);
    y += widget_text(ui, (struct box){inner.x, y, inner.w, 0}, &line) + part_px(ui, 40);
    int go_on = part_px(ui, is_low ? 180 : 220);
    int label = answer_px(ui, inner.w - 2 * part_px(ui, 16), dialog);
    dialog_answer(ui, (struct box){inner.x, y, inner.w, go_on}, &dialog->go_on, label);
    y += go_on;
    if (dialog->is_who) {
        y += part_px(ui, 28);
        dialog_answer(ui, (struct box){inner.x, y, inner.w, go_on}, &dialog->end, label);
        y += go_on;
    } else if (part_has(dialog->end.label)) {
        int end = part_px(ui, is_low ? 110 : 136);
        end = end < st->touch_px ? st->touch_px : end;
        y += part_px(ui, 28);
        widget_button(ui, (struct box){inner.x, y, inner.w, end}, &dialog->end);
        y += end;
    }
    return y - inner.y;
}

/* Draws the help button on a light background of its own, below the dialog's panel or beside it. */
static void dialog_help(const struct ui *ui, struct box panel, const struct button *help)
{
    const struct style *st = ui->style;
    int pad = part_px(ui, 16), gap = part_px(ui, 24);
    int height = st->touch_px > part_px(ui, 136) ? st->touch_px : part_px(ui, 136);
    struct box ground = {panel.x, panel.y + panel.h + gap, panel.w, height + 2 * pad};
    if (st->orientation == LANDSCAPE) {
        ground.x = panel.x + panel.w + gap;
        ground.y = panel.y + panel.h - ground.h;
        ground.w = st->width_px - ground.x - gap;
    }
    draw_frame(ui->list, ground, st->radius_panel_px, st->surface, 0, 0, EDGE_SOLID);
    widget_button(ui, box_inset(ground, pad, pad), help);
}

void page_dialog(const struct ui *ui, const struct page_dialog *dialog)
{
    const struct style *st = ui->style;
    struct box window = {0, 0, st->width_px, st->height_px};
    draw_dim(ui->list, window, dialog->is_who ? 0xFF17211D : 0xB817211D);
    int pad = part_px(ui, 56), width = part_px(ui, 936);
    if (width > window.w - 2 * part_px(ui, 40)) {
        width = window.w - 2 * part_px(ui, 40);
    }
    int x = (window.w - width) / 2;
    bool has_help = part_has(dialog->help.label);
    if (has_help && st->orientation == LANDSCAPE && x < part_px(ui, 440)) {
        x = part_px(ui, 40); /* A narrow window has room for the help on one side only. */
    }
    struct box inner = {x + pad, 0, width - 2 * pad, 0};
    struct ui dry = widget_dry(ui);
    struct page_dialog shown = *dialog;
    int height = dialog_content(&dry, inner, &shown) + 2 * pad;
    if (height > window.h) {
        /* Drop the countdown ring, because the text and the buttons need its room. */
        shown.ring_permille = -1;
        height = dialog_content(&dry, inner, &shown) + 2 * pad;
    }
    /* In portrait the dialog is placed low, so that its buttons are within reach. */
    int y = window.h - height - part_px(ui, st->orientation == LANDSCAPE ? 60 : 236);
    if (y < (window.h - height) / 2 && !(has_help && st->orientation != LANDSCAPE)) {
        y = (window.h - height) / 2;
    }
    struct box panel = {x, y, width, height};
    draw_shadow(ui->list, panel, st->radius_panel_px, part_px(ui, 6), part_px(ui, 20), st->shadow);
    draw_frame(ui->list, panel, st->radius_panel_px, st->surface,
               st->theme == THEME_CONTRAST ? st->line : 0,
               st->theme == THEME_CONTRAST ? st->line_px : 0, EDGE_SOLID);
    inner.y = y + pad;
    dialog_content(ui, inner, &shown);
    if (has_help) {
        dialog_help(ui, panel, &dialog->help);
    }
}
