#include "kiosk/screens/home/attract_ways.h"

#include "core/i18n/msg/common.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/screens/emergency/sos.h"
#include "kiosk/screens/riders/riders.h"

constexpr int START_PX = 160;
constexpr int WIDE_START_PX = 132;
constexpr int NARROW_PX = 700;
/* The width of the Emergency button on the home screen, and the gap that its corner needs in the
 * red and gold theme. */
constexpr int SOS_PX = 350;
constexpr int WIDE_SOS_PX = 405;
constexpr int SOS_GAP_PX = 36;

static void put_start(const struct canvas *canvas, struct box box)
{
    const struct ui *ui = &canvas->ui;
    bool is_narrow = box.w < style_px(ui->style, NARROW_PX);
    struct button check_in, start = {.tap = {.id = "attract.start", .action = {.kind = ACT_HOME}},
                                     .label = T(canvas, MSG_ATTRACT_START),
                                     .icon = is_narrow ? nullptr : "touch",
                                     .kind = BUTTON_FILLED,
                                     .size = BUTTON_HUGE};
    if (rider_present_button(canvas, &check_in)) {
        check_in.line = nullptr;
        check_in.icon = is_narrow || ui->style->type_scale == SCALE_LARGE ? nullptr : check_in.icon;
        check_in.size = is_narrow || box.h <= ui->style->button_px ? BUTTON_BIG : BUTTON_HUGE;
        start = (struct button){.tap = start.tap, .label = T(canvas, MSG_ATTRACT_OTHER)};
        int rest = box.w - widget_button_width(ui, &start) - ui->style->gap_px;
        int least = box.w * 35 / 100, most = box.w * 60 / 100;
        rest = rest < most ? rest : most;
        widget_button(ui, box_cut_left(&box, rest > least ? rest : least), &check_in);
        box_cut_left(&box, ui->style->gap_px);
    }
    widget_button(ui, box, &start);
}

void attract_put_start(const struct canvas *canvas, struct box *box)
{
    const struct style *style = canvas->ui.style;
    int height = style_px(style, style->orientation == PORTRAIT ? START_PX : WIDE_START_PX);
    put_start(canvas, box_cut_bottom(box, height > style->button_px ? height : style->button_px));
    box_cut_bottom(box, style->gap_px);
}

/* Draws the buttons for large type and the other language, and returns the rest of the row. */
static struct box put_views(const struct canvas *canvas, struct box row, bool fills_row)
{
    const struct ui *ui = &canvas->ui;
    struct button buttons[] = {{.tap = {.id = "attract.large", .action = {.kind = ACT_LARGE}},
                                .label = T(canvas, MSG_ATTRACT_LARGE),
                                .icon = "size"},
                               {.tap = {.id = "attract.lang", .action = {.kind = ACT_LANG}},
                                .label = T(canvas, MSG_LANG_SWITCH),
                                .icon = "globe"}};
    int half = box_column(row, 0, 2, ui->style->gap_px).w;
    if (widget_button_width(ui, &buttons[0]) > half + ui->style->gap_px) {
        buttons[0].icon = buttons[1].icon = nullptr;
    }
    for (size_t i = 0; i < sizeof buttons / sizeof buttons[0]; i++) {
        int width = fills_row ? half : widget_button_width(ui, &buttons[i]);
        widget_button(ui, box_cut_left(&row, width), &buttons[i]);
        box_cut_left(&row, ui->style->gap_px);
    }
    return row;
}

void attract_put_bar(const struct canvas *canvas, struct box *box, enum attract_bar kind)
{
    const struct ui *ui = &canvas->ui;
    const struct style *style = ui->style;
    const struct button sos = sos_button(canvas);
    struct box bar = box_cut_bottom(box, style->bottom_px);
    struct box row = box_inset(bar, style->margin_px, (bar.h - style->button_px) / 2);
    draw_rect(ui->list, bar, 0, style->surface);
    draw_rect(ui->list, (struct box){bar.x, bar.y, bar.w, style->hair_px}, 0, style->hair);
    int width = style_px(style, style->orientation == PORTRAIT ? SOS_PX : WIDE_SOS_PX);
    struct box sos_box = box_cut_right(&row, kind == ATTRACT_BAR_NARROW ? row.w : width);
    box_cut_right(&row, style->is_red_gold ? style_px(style, SOS_GAP_PX) : style->gap_px);
    if (kind == ATTRACT_BAR_NARROW) {
        box_cut_bottom(box, style->gap_px);
        row = box_inset(box_cut_bottom(box, style->button_px), style->margin_px, 0);
    }
    row = put_views(canvas, row, row.w < style_px(style, NARROW_PX));
    if (kind == ATTRACT_BAR_WITH_START) {
        put_start(canvas, row);
    }
    page_alarm_corner(ui, bar, sos_box);
    widget_button(ui, sos_box, &sos);
}
