#include "kiosk/screens/home/things_card.h"

#include "core/i18n/msg/kiosk.h"
#include "kiosk/app/scan.h"
#include "kiosk/layout/described.h"
#include "kiosk/screens/riders/riders.h"

/* Sizes in pixels of a display that is 1080 wide. */
constexpr int PAD_PX = 18;
constexpr int SIDE_PX = 8; /* the margin around the facilities' buttons */
/* A card of this width fits all the essential facilities in one row. */
constexpr int BROAD_PX = 800;
constexpr int SCENE_LEAST_PX = 130;

constexpr size_t KEYS_MOST = 6;

struct things {
    struct amenity_keys keys;
    bool has_head;
};

static bool is_empty(const struct things *things)
{
    return things->keys.n + things->keys.lacking_n == 0;
}

/* Lists the facilities to show in this many rows. With one row, the facilities that the station
 * lacks are left out, unless it has none at all. */
static struct things list_things(const struct canvas *canvas, int width_px, int rows)
{
    const struct style *style = &canvas->app->style;
    bool is_large = style->type_scale == SCALE_LARGE;
    int most = is_large ? 3 : 4, inner_px = width_px - 2 * style_px(style, SIDE_PX);
    if (width_px >= style_px(style, BROAD_PX)) {
        most = is_large ? 5 : 6;
    }
    struct things things = {.keys = amenities_make_keys(canvas, KEYS_MOST), .has_head = !is_large};
    amenity_keys_arrange(&canvas->ui, inner_px, most, &things.keys);
    int columns = things.keys.columns;
    if (things.keys.n > (size_t)rows * (size_t)columns) {
        things.keys = amenities_make_keys(canvas, (size_t)rows * (size_t)columns);
        amenity_keys_arrange(&canvas->ui, inner_px, columns, &things.keys);
    }
    things.keys.lacking_n = rows == 1 && things.keys.n > 0 ? 0 : things.keys.lacking_n;
    return things;
}

static int put_head(const struct canvas *canvas, const struct ui *ui, struct box box)
{
    const struct style *style = ui->style;
    const struct page *page = page_of_amenities(canvas->app);
    struct text_block title = {.utf8 = T(canvas, MSG_HOME_THINGS),
                               .type = TYPE_LEAD,
                               .face = FACE_BOLD,
                               .line_height = LINES_TITLE,
                               .role = ROLE_TITLE,
                               .back = style->surface};
    struct text_block hint = {
        .utf8 =
            page != nullptr ? described_find_entry(canvas, CONTENT_PAGE, page->id).value : nullptr,
        .type = TYPE_SMALL,
        .align = ALIGN_RIGHT,
        .ink = style->ink2,
        .back = style->surface};
    box = box_inset(box, style_px(style, 8), 0);
    box.h = widget_text(ui, box, &title);
    if (hint.utf8 != nullptr &&
        widget_text_width(ui, &title) + style->gap_px + widget_text_width(ui, &hint) < box.w) {
        widget_text(ui, box, &hint);
    }
    return box.h + style_px(style, 4);
}

/* Draws the facilities card's heading and buttons from box.y down, and returns their height. */
static int put_things(const struct canvas *canvas, const struct ui *ui, struct box box,
                      const struct things *things)
{
    int pad = style_px(ui->style, PAD_PX), side = style_px(ui->style, SIDE_PX);
    struct box at = {box.x + side, box.y + side, box.w - 2 * side, 0};
    if (things->has_head) {
        at.y = box.y + pad;
        at.y += put_head(canvas, ui, box_inset(at, pad - side, 0));
    }
    return at.y + amenity_keys_put(ui, at, &things->keys) + side + ui->style->lip_px - box.y;
}

static int measure(const struct canvas *canvas, int width_px, const struct things *things)
{
    struct ui dry = widget_dry(&canvas->ui);
    return is_empty(things) ? 0 : put_things(canvas, &dry, (struct box){.w = width_px}, things);
}

static int find_scene_most(const struct canvas *canvas, int width_px)
{
    const struct style *style = &canvas->app->style;
    if (style->theme == THEME_CONTRAST) {
        return 0;
    }
    return width_px >= style_px(style, BROAD_PX) ? width_px * 2 / 5 : width_px;
}

int things_card_least_px(const struct canvas *canvas, int width_px)
{
    struct things things = list_things(canvas, width_px, 1);
    things.has_head = false;
    return measure(canvas, width_px, &things);
}

int things_card_most_px(const struct canvas *canvas, int width_px)
{
    struct things things = list_things(canvas, width_px, 2);
    return !is_empty(&things)
               ? measure(canvas, width_px, &things) + find_scene_most(canvas, width_px)
               : 0;
}

int things_card_bare_px(const struct canvas *canvas, int width_px)
{
    struct things things = list_things(canvas, width_px, 2);
    things.has_head = false;
    return measure(canvas, width_px, &things);
}

/* Chooses what the facilities card shows in this box. If room is short, the picture is dropped
 * first, then the heading, then the second row of facilities. */
static struct things choose_things(const struct canvas *canvas, struct box box)
{
    struct things things = {};
    for (int rows = 2; rows > 0; rows--) {
        things = list_things(canvas, box.w, rows);
        things.has_head = things.has_head && measure(canvas, box.w, &things) <= box.h;
        if (measure(canvas, box.w, &things) <= box.h) {
            break;
        }
    }
    return things;
}

int things_card_put(const struct canvas *canvas, struct box box, bool is_read)
{
    const struct ui *ui = &canvas->ui;
    struct things things = choose_things(canvas, box);
    for (size_t i = 0; is_read && i < things.keys.n; i++) {
        things.keys.keys[i].tap = (struct tap){};
    }
    for (size_t i = 0; is_read && i < things.keys.lacking_n; i++) {
        things.keys.lacking[i].tap = (struct tap){};
    }
    int scene_px = box.h - measure(canvas, box.w, &things), most = find_scene_most(canvas, box.w);
    scene_px = scene_px < most ? scene_px : most;
    scene_px =
        scene_px >= style_px(ui->style, SCENE_LEAST_PX) && scene_px >= box.w / 5 ? scene_px : 0;
    size_t mark = widget_card_begin(ui, box, is_read ? CARD_RAISED : CARD_TOUCHABLE);
    struct box rest = box;
    if (scene_px > 0) {
        draw_art(ui->list, box_cut_top(&rest, scene_px),
                 &(struct draw_art){"scenes/riders", nullptr, ui->style->radius_card_px,
                                    CORNERS_TOP, ui->style->hair});
    }
    int height = scene_px + put_things(canvas, ui, rest, &things);
    widget_card_end(ui, mark, box.y + height);
    return height;
}
