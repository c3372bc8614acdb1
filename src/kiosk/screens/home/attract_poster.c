#include "kiosk/screens/home/attract_poster.h"

#include "core/content/catalogue/look.h"
#include "kiosk/app/look.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/destination.h"
#include "kiosk/screens/home/attract_head.h"
#include "kiosk/screens/home/attract_news.h"
#include "kiosk/screens/home/attract_ways.h"
#include "service/describe/notice.h"

/* The widths of the column beside a poster: the least in normal and in large type, and the width
 * that also holds the next event. */
constexpr int SIDE_PX = 580;
constexpr int LARGE_SIDE_PX = 760;
constexpr int ROOMY_PX = 1060;
constexpr int EDGE_PX = 24;

/* Draws the poster without cropping it. A notice's title is shown below it, for visitors who cannot
 * make out the picture. */
static void put_poster(const struct canvas *canvas, struct box box,
                       const struct described_scene *plain)
{
    const struct ui *ui = &canvas->ui;
    const struct ui dry = widget_dry(ui);
    const struct describer by = described_by(canvas);
    const struct description poster = describe_poster(&by, canvas->app->model.poster);
    const struct description_line *shown = description_find(&poster, 1U << SAYS_PICTURE);
    const struct text_block caption = {.utf8 = poster.actions_n > 0 ? poster.actions[0].label
                                                                    : poster.title,
                                       .type = TYPE_BODY,
                                       .face = FACE_BOLD,
                                       .line_height = LINES_TITLE,
                                       .align = ALIGN_CENTRE,
                                       .ink = plain->ink,
                                       .back = plain->sky};
    struct draw_node node = {.role = ROLE_IMAGE,
                             .name = shown->label != nullptr ? shown->label : "",
                             .id = "attract.poster"};
    int gap = ui->style->key_gap_px;
    box_cut_bottom(&box, widget_text(&dry, (struct box){.w = box.w}, &caption) + gap);
    struct box picture = draw_fit_image(box, look_make_image(shown->photo));
    if (poster.actions_n > 0) {
        node.role = ROLE_BUTTON;
        node.action = destination_find_action(&poster.actions[0].to);
    }
    draw_art(ui->list, picture,
             &(struct draw_art){.hash = shown->photo->picture, .fill = ui->style->sunk});
    draw_node(ui->list, picture, &node);
    if (caption.utf8[0] != '\0') {
        widget_text(ui, (struct box){box.x, picture.y + picture.h + gap, box.w, 0}, &caption);
    }
}

/* Draws the idle screen's head and its buttons in the column beside the poster, and returns the
 * free area between them. */
static struct box put_column(const struct canvas *canvas, struct box column,
                             const struct described_scene *plain, bool is_narrow)
{
    const struct style *style = canvas->ui.style;
    box_cut_top(&column, style_px(style, EDGE_PX));
    box_cut_top(&column, attract_put_brief_head(canvas, box_inset(column, style->margin_px, 0),
                                                plain, is_narrow) +
                             style->key_gap_px);
    attract_put_bar(canvas, &column, is_narrow ? ATTRACT_BAR_NARROW : ATTRACT_BAR_VIEWS);
    box_cut_bottom(&column, style->gap_px);
    column = box_inset(column, style->margin_px, 0);
    attract_put_start(canvas, &column);
    return column;
}

static void view_wide(const struct canvas *canvas, struct box window,
                      const struct described_scene *plain)
{
    const struct style *style = canvas->ui.style;
    const struct photo *photo =
        look_find_poster(canvas->app->setup.catalogue, canvas->app->model.poster);
    struct box rest = box_inset(window, 0, style_px(style, EDGE_PX));
    box_cut_left(&rest, style->margin_px);
    bool is_roomy =
        rest.w - draw_fit_image(rest, look_make_image(photo)).w >= style_px(style, ROOMY_PX);
    int least = style->type_scale == SCALE_LARGE ? LARGE_SIDE_PX : SIDE_PX;
    int side_w = style_px(style, is_roomy ? ROOMY_PX : least);
    box_cut_right(&rest, side_w);
    struct box side = put_column(canvas, box_cut_right(&window, side_w), plain, !is_roomy);
    /* If the opening hours do not fit in the side column, draw them below the poster. */
    int side_h = side.h;
    attract_put_hours(canvas, &side);
    if (side.h == side_h) {
        attract_put_hours(canvas, &rest);
    }
    attract_put_warnings(canvas, is_roomy ? &side : &rest);
    if (is_roomy) {
        attract_put_event(canvas, &side);
    }
    put_poster(canvas, rest, plain);
}

void attract_view_poster(const struct canvas *canvas, struct box window,
                         const struct described_scene *plain)
{
    draw_rect(canvas->ui.list, window, 0, plain->sky);
    if (canvas->ui.style->orientation == LANDSCAPE) {
        view_wide(canvas, window, plain);
        return;
    }
    struct box rest = put_column(canvas, window, plain, false);
    attract_put_hours(canvas, &rest);
    attract_put_warnings(canvas, &rest);
    put_poster(canvas, rest, plain);
}
