#include "kiosk/screens/marks.h"

#include "core/i18n/msg/kiosk.h"
#include "kiosk/app/ring.h"
#include "kiosk/app/speak.h"
#include "lib/ui/focus.h"

/* Of a panel 1080 wide. */
enum {
    MARK_PX = 8,
    MARK_THIN_PX = 3,
    MARK_EDGE_PX = 2,
    MARK_AIR_PX = 4,
    HOLD_PAD_PX = 20,
    HOLD_AWAY_PX = 24
};

/* As with a marker pen; its dark edge shows on yellow, too. Beside the focus ring it is thin,
 * because the ring is what the next press acts on. */
static void view_read(const struct canvas *canvas, struct box box)
{
    const struct style *style = canvas->ui.style;
    bool is_thin = canvas->app->visit.ring.is_shown;
    int pen = style_px(style, is_thin ? MARK_THIN_PX : MARK_PX);
    int edge = is_thin ? 1 : style_px(style, MARK_EDGE_PX);
    int out = style_px(style, MARK_AIR_PX) + pen, radius = style->radius_tag_px + out;
    /* A line of words has its air in it, and the next one close below. */
    if (!draw_hit(canvas->ui.list, box.x + box.w / 2, box.y + box.h / 2)) {
        box = box_inset(box, 0, pen);
    }
    draw_frame(canvas->ui.list, box_inset(box, -out, -out), radius, 0, style->offline, pen,
               EDGE_SOLID);
    draw_frame(canvas->ui.list, box_inset(box, -out - edge, -out - edge), radius + edge, 0,
               style->on_offline, edge, EDGE_SOLID);
}

/* A dial and what letting go would do, next to what it would be done to. */
static void view_hold(const struct canvas *canvas, struct box ring, enum switch_hold hold,
                      int permille)
{
    const struct style *style = canvas->ui.style;
    struct text_block words = {.utf8 = T(canvas, (enum msg)(MSG_SWITCH_STEPS + hold)),
                               .type = TYPE_BUTTON,
                               .face = FACE_BOLD,
                               .is_part = true,
                               .max_lines = 1,
                               .ink = style->on_offline,
                               .back = style->offline};
    int pad = style_px(style, HOLD_PAD_PX), away = style_px(style, HOLD_AWAY_PX);
    int dial = style->type[TYPE_BUTTON].line_px;
    struct box box = {0, 0, widget_text_width(&canvas->ui, &words) + dial + 4 * pad,
                      dial + 2 * pad};
    box.x = ring.x + (ring.w - box.w) / 2;
    box.x = box.x + box.w > style->width_px - pad ? style->width_px - pad - box.w : box.x;
    box.x = box.x < pad ? pad : box.x;
    box.y = ring.y - away - box.h < 0 ? ring.y + ring.h + away : ring.y - away - box.h;
    draw_frame(canvas->ui.list, box, box.h / 2, style->offline, style->on_offline, style->edge_px,
               EDGE_SOLID);
    struct box inner = box_inset(box, pad, pad);
    draw_ring(canvas->ui.list, box_cut_left(&inner, dial), dial / 4, permille, style->on_offline,
              colour_mix(style->on_offline, style->offline, 200));
    box_cut_left(&inner, pad);
    widget_text(&canvas->ui, inner, &words);
}

void marks_view(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    struct draw_list *list = canvas->ui.list;
    struct stops stops;
    struct stops_row row;
    enum switch_hold hold;
    int permille;
    if (!box_is_empty(speak_mark(app))) {
        view_read(canvas, speak_mark(app));
    }
    const struct draw_cmd *focused = ring_find(app, list);
    if (!focused) {
        return;
    }
    struct box ring = focused->seen;
    if (ring_row(app, list, &stops, &row)) {
        ring = stops_row_box(&stops, row);
        focus_draw_around(list, &app->style, ring, app->style.radius_card_px);
    } else {
        focus_draw(list, &app->style, focused);
    }
    if (app->visit.ring.by == STOPS_BY_SWITCH) {
        focus_draw_halo(list, &app->style);
    }
    if (ring_held(app, &hold, &permille)) {
        view_hold(canvas, ring, hold, permille);
    }
}
