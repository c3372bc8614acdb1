#include "kiosk/screens/site_map/plan.h"

#include "base/str.h"

/* Of a panel 1080 wide. */
/* What is drawn on the picture itself is for its light ground, whatever the theme. */
static const colour way_ink = 0xFF99101A, white = 0xFFFFFFFF;

enum {
    FRAME = 4,
    WAY = 14,
    WAY_EDGE = 24,
    NUMBER_PAD = 10,
    SPOTS_MAX = 42 /* the 40 that content may have, and both ends */
};
/* How far signs may be from their places, as in find_room. */
enum { SIGN_AWAY = 4, NUMBER_AWAY = 2 };
/* Tenths of a millimetre between two targets. */
enum { GAP_MM10 = 20 };

int plan_map_height(const struct ground_plan *plan, int width_px)
{
    return (int)((int64_t)width_px * plan->height / plan->width);
}

static struct ink_point place_of(struct box map, struct plan_spot at)
{
    return (struct ink_point){map.x + map.w * at.x / 1000, map.y + map.h * at.y / 1000};
}

/* A box of that size around the spot, moved so that it is inside the map. */
static struct box around(struct box map, struct plan_spot at, int w, int h)
{
    struct ink_point middle = place_of(map, at);
    struct box box = {middle.x - w / 2, middle.y - h / 2, w, h};
    int right = map.x + map.w - w, foot = map.y + map.h - h;
    box.x = box.x < map.x ? map.x : box.x > right ? right : box.x;
    box.y = box.y < map.y ? map.y : box.y > foot ? foot : box.y;
    return box;
}

/* What stands on the picture already, and how far apart two things must be for a finger. */
struct taken {
    struct box *boxes;
    size_t n;
    int gap_px;
};

static bool is_free(const struct taken *taken, struct box box)
{
    for (size_t i = 0; i < taken->n; i++) {
        if (!box_is_empty(
                box_intersect(taken->boxes[i], box_inset(box, -taken->gap_px, -taken->gap_px)))) {
            return false;
        }
    }
    return true;
}

static void take(struct taken *taken, struct box box)
{
    taken->boxes[taken->n++] = box;
}

/* From the gate around the corners to the building; white beside it, so that it shows on any
 * ground. */
static void view_way(const struct canvas *canvas, struct box map, const struct plan_look *look)
{
    const struct style *style = &canvas->app->style;
    const struct plan_point *point = look->point;
    struct plan_route route = plan_route(canvas, look);
    const struct plan_point *gate = route.gate;
    if (!gate || !route.is_usual || point->way_len == 0) {
        return;
    }
    struct ink_point spots[SPOTS_MAX];
    size_t n = 0;
    spots[n++] = place_of(map, gate->at);
    for (size_t i = 0; i < point->way_len && n < SPOTS_MAX - 1; i++) {
        spots[n++] = place_of(map, point->way[i]);
    }
    spots[n++] = place_of(map, point->at);
    draw_ink(canvas->ui.list, spots, n, style_px(style, WAY_EDGE), white);
    draw_ink(canvas->ui.list, spots, n, style_px(style, WAY), way_ink);
}

/* ---- large ones, to be touched ---- */

static struct button marker_of(const struct canvas *canvas, const struct plan_look *look,
                               const struct plan_point *point)
{
    bool is_building = point->kind == POINT_BUILDING;
    return (struct button){
        .tap = {.id = arena_printf(canvas->arena, "point.%s", point->id),
                .action = {ACT_CHOOSE, 0, point->id}},
        .label =
            is_building && point->number > 0 ? TN(canvas, point->number) : plan_name(canvas, point),
        .icon = is_building ? NULL : plan_kind_icon(point->kind),
        .size = BUTTON_INLINE,
        .kind = look->point == point ? BUTTON_FILLED : BUTTON_OUTLINE,
    };
}

static struct box marker_box(const struct canvas *canvas, struct box map,
                             const struct button *button, const struct plan_point *point)
{
    const struct style *style = &canvas->app->style;
    int w = widget_button_width(&canvas->ui, button);
    return around(map, point->at, w > style->touch_px ? w : style->touch_px,
                  style->inline_button_px);
}

/* Those of the kind that is looked at, where a finger can tell them apart; else the list beside the
 * plan is there to be touched, and only the chosen one is shown. Once a building is chosen the
 * others are small again. */
static void view_markers(const struct canvas *canvas, struct box map, const struct plan_look *look,
                         struct taken *taken)
{
    const struct ground_plan *plan = look->plan;
    bool is_alone = look->point && look->kind == POINT_BUILDING;
    for (int turn = 0; turn < 2; turn++) {
        for (size_t i = 0; i < plan->points_len; i++) {
            const struct plan_point *point = &plan->points[i];
            if (point->kind != look->kind || (is_alone && point != look->point)) {
                continue;
            }
            struct button button = marker_of(canvas, look, point);
            struct box box = marker_box(canvas, map, &button, point);
            if (turn == 0 && !is_free(taken, box)) {
                is_alone = true;
                break;
            }
            if (turn == 1) {
                widget_button(&canvas->ui, box, &button);
            }
            take(taken, box);
        }
        taken->n = turn == 0 ? 0 : taken->n;
    }
}

/* ---- signs, which are no targets ---- */

/* On its place, or beside it where something else stands there, at most so many halves of its
 * height away; false: there is no room. */
static bool find_room(const struct taken *taken, struct box map, struct plan_spot at, int w, int h,
                      int most, struct box *out)
{
    struct box first = around(map, at, w, h);
    int right = map.x + map.w - w, foot = map.y + map.h - h;
    static const struct {
        int x, y;
    } steps[] = {{0, 0}, {0, -1}, {0, 1}, {-1, 0}, {1, 0}, {-1, -1}, {1, -1}, {-1, 1}, {1, 1}};
    for (int far = 1; far <= most; far++) {
        for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
            *out = first;
            out->x += steps[i].x * w * far / 4;
            out->y += steps[i].y * h * far / 2;
            if (out->x >= map.x && out->x <= right && out->y >= map.y && out->y <= foot &&
                is_free(taken, *out)) {
                return true;
            }
        }
    }
    return false;
}

static void view_sign(const struct canvas *canvas, struct box map, const struct plan_point *point,
                      const char *icon, const char *label, struct taken *taken)
{
    struct accent staff = style_accent(&canvas->app->style, AUDIENCE_STAFF);
    const struct style *style = &canvas->app->style;
    struct text_block word = {.utf8 = label,
                              .type = TYPE_SMALL,
                              .face = FACE_BOLD,
                              .line_height = LINES_TITLE,
                              .role = ROLE_TEXT,
                              .ink = staff.on_fill,
                              .back = staff.fill};
    int pad = style_px(style, 12), px = style_px(style, 36);
    int text_w = widget_text_width(&canvas->ui, &word) + 1;
    struct box box;
    if (!find_room(taken, map, point->at, px + text_w + 3 * pad,
                   style->type[TYPE_SMALL].title_line_px + pad, SIGN_AWAY, &box)) {
        return;
    }
    draw_rect(canvas->ui.list, box, style->radius_tag_px, staff.fill);
    draw_icon(canvas->ui.list, (struct box){box.x + pad, box.y + (box.h - px) / 2, px, px}, icon,
              staff.on_fill, 0);
    widget_text(&canvas->ui, (struct box){box.x + px + 2 * pad, box.y, text_w, box.h}, &word);
    take(taken, box);
}

static void view_signs(const struct canvas *canvas, struct box map, const struct plan_look *look,
                       struct taken *taken)
{
    const struct plan_point *gate = plan_route(canvas, look).gate;
    for (size_t i = 0; i < look->plan->points_len; i++) {
        const struct plan_point *point = &look->plan->points[i];
        if (point->kind == POINT_HERE) {
            view_sign(canvas, map, point, "pin", T(canvas, MSG_PLAN_HERE), taken);
        } else if (point == gate) {
            view_sign(canvas, map, point, "gate", plan_name(canvas, point), taken);
        }
    }
}

/* ---- the other buildings ---- */

static struct text_block number_text(const struct canvas *canvas, const struct plan_point *point)
{
    return (struct text_block){.utf8 = point->number > 0 ? TN(canvas, point->number)
                                                         : canvas_text(canvas, point->name),
                               .type = TYPE_TAG,
                               .face = FACE_BOLD,
                               .line_height = LINES_TITLE,
                               .align = ALIGN_CENTRE,
                               .is_part = true,
                               .back = canvas->app->style.surface};
}

static bool number_box(const struct canvas *canvas, struct box map, const struct plan_point *point,
                       const struct taken *taken, struct box *out)
{
    const struct style *style = &canvas->app->style;
    struct text_block number = number_text(canvas, point);
    int w = widget_text_width(&canvas->ui, &number) + 1 + 2 * style_px(style, NUMBER_PAD);
    return find_room(taken, map, point->at, w, style->type[TYPE_TAG].title_line_px, NUMBER_AWAY,
                     out);
}

/* Small, to find one's way by. A finger may come down beside it, where no other thing is near. */
static void view_number(const struct canvas *canvas, struct box map, const struct plan_point *point,
                        struct box box, const struct taken *labels, struct taken *targets)
{
    const struct style *style = &canvas->app->style;
    struct text_block number = number_text(canvas, point);
    struct box target =
        around(map, point->at, box.w > style->touch_px ? box.w : style->touch_px, style->touch_px);
    struct draw_node node = {.role = ROLE_BUTTON,
                             .name = plan_name(canvas, point),
                             .id = arena_printf(canvas->arena, "point.%s", point->id),
                             .action = {ACT_CHOOSE, 0, point->id}};
    if (canvas->press.id && str_equal(canvas->press.id, node.id)) {
        number.back = style->accent.tint;
    }
    draw_frame(canvas->ui.list, box, style->radius_tag_px, number.back, style->line,
               style_px(style, 2), EDGE_SOLID);
    widget_text(&canvas->ui, box_inset(box, style_px(style, NUMBER_PAD), 0), &number);
    size_t near = 0;
    for (size_t i = 0; i < labels->n; i++) {
        near += !box_is_empty(box_intersect(labels->boxes[i], target));
    }
    if (near == 1 && is_free(targets, target)) { /* its own */
        draw_node(canvas->ui.list, target, &node);
        take(targets, target);
    }
}

static void view_numbers(const struct canvas *canvas, struct box map, const struct plan_look *look,
                         struct taken *taken)
{
    const struct ground_plan *plan = look->plan;
    struct taken labels = {arena_array(canvas->arena, plan->points_len, sizeof(struct box)), 0, 0};
    size_t *shown = arena_array(canvas->arena, plan->points_len, sizeof *shown);
    struct taken large = {taken->boxes, taken->n, 0}; /* texts may stand close to them */
    for (size_t i = 0; i < plan->points_len; i++) {
        const struct plan_point *point = &plan->points[i];
        struct box box;
        if (point->kind == POINT_BUILDING && point != look->point &&
            number_box(canvas, map, point, &large, &box) && is_free(&labels, box)) {
            shown[labels.n] = i;
            take(&labels, box);
        }
    }
    for (size_t i = 0; i < labels.n; i++) {
        view_number(canvas, map, &plan->points[shown[i]], labels.boxes[i], &labels, taken);
    }
}

struct box plan_map(const struct canvas *canvas, struct box box, const struct plan_look *look)
{
    const struct style *style = &canvas->app->style;
    struct box map = {box.x, box.y, box.w, plan_map_height(look->plan, box.w)};
    if (map.h > box.h) {
        map.h = box.h;
        map.w = (int)((int64_t)box.h * look->plan->width / look->plan->height);
    }
    map.x += (box.w - map.w) / 2;
    int frame = style_px(style, FRAME);
    draw_rect(canvas->ui.list, box_inset(map, -frame, -frame), 0, style->line);
    draw_rect(canvas->ui.list, map, 0, white);
    draw_picture(canvas->ui.list, map, look->plan->picture, PICTURE_COLOURS);
    struct draw_node node = {
        .role = ROLE_IMAGE, .name = canvas_text(canvas, look->plan->name), .id = "plan.picture"};
    draw_node(canvas->ui.list, map, &node);
    view_way(canvas, map, look);
    struct taken taken = {
        arena_array(canvas->arena, 2 * look->plan->points_len, sizeof(struct box)), 0,
        style_mm(style, GAP_MM10)};
    view_markers(canvas, map, look, &taken);
    bool are_large = look->kind == POINT_BUILDING && !look->point && taken.n > 0;
    view_signs(canvas, map, look, &taken);
    if (!are_large) {
        view_numbers(canvas, map, look, &taken);
    }
    return map;
}
