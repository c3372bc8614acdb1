#include "kiosk/screens/site_map/plan.h"

#include "base/str.h"
#include "core/i18n/msg/forms.h"
#include "kiosk/screens/site_map/labels.h"

/* Of a panel 1080 wide. */
/* What is drawn on the picture itself is for its light ground, whatever the theme. */
static const colour way_ink = 0xFF99101A, line_ink = 0xFF22303C, white = 0xFFFFFFFF;

enum {
    FRAME = 4,
    WAY = 14,
    WAY_EDGE = 24,
    NUMBER_PAD = 10,
    SIGN_PAD = 12,
    SIGN_ICON = 36,
    LINE = 5,
    SPOTS_MAX = 42 /* the 40 that content may have, and both ends */
};
/* How far a button and a sign may be from their places, in halves of their height. */
enum { BUTTON_AWAY = 1, SIGN_AWAY = 4 };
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

/* ---- how a point is shown ---- */

enum shape {
    SHAPE_NONE,
    SHAPE_BUTTON,
    SHAPE_PIN, /* a square button with an icon, where one with the name has no room */
    SHAPE_TAG, /* a building's number, or the name beside a pin */
    SHAPE_SIGN /* "you are here", or the gate to use */
};

struct mark {
    enum shape shape;
    struct box box;
    struct box name; /* of a pin; empty if the name has no room */
};

struct layout {
    const struct canvas *canvas;
    const struct plan_look *look;
    struct map_labels labels;
    struct mark *marks; /* one for each point of the plan */
};

static struct button button_of(const struct layout *layout, const struct plan_point *point)
{
    return (struct button){
        .tap = {.id = arena_printf(layout->canvas->arena, "point.%s", point->id),
                .action = {ACT_CHOOSE, 0, point->id}},
        .label = plan_tag(layout->canvas, point),
        .icon = point->kind == POINT_BUILDING ? NULL : plan_kind_icon(point->kind),
        .size = BUTTON_INLINE,
        .kind = layout->look->point == point ? BUTTON_FILLED : BUTTON_OUTLINE,
    };
}

static struct text_block tag_text(const struct layout *layout, const struct plan_point *point)
{
    const struct style *style = &layout->canvas->app->style;
    return (struct text_block){.utf8 = plan_tag(layout->canvas, point),
                               .type = TYPE_TAG,
                               .face = FACE_BOLD,
                               .line_height = LINES_TITLE,
                               .align = ALIGN_CENTRE,
                               .is_part = true,
                               .ink = point->kind == POINT_BUILDING ? 0 : style->accent.deep,
                               .back = style->surface};
}

static struct text_block sign_text(const struct canvas *canvas, const struct plan_point *point)
{
    struct accent staff = style_accent(&canvas->app->style, AUDIENCE_STAFF);
    return (struct text_block){.utf8 = point->kind == POINT_HERE ? T(canvas, MSG_PLAN_HERE)
                                                                 : plan_name(canvas, point),
                               .type = TYPE_SMALL,
                               .face = FACE_BOLD,
                               .line_height = LINES_TITLE,
                               .role = ROLE_TEXT,
                               .ink = staff.on_fill,
                               .back = staff.fill};
}

/* The point's label in this shape, on the point's own place. */
static struct map_label label_for(const struct layout *layout, const struct plan_point *point,
                                  enum shape shape)
{
    const struct ui *ui = &layout->canvas->ui;
    const struct style *style = ui->style;
    int w, h;
    if (shape == SHAPE_BUTTON) {
        struct button button = button_of(layout, point);
        w = widget_button_width(ui, &button);
        w = w > style->touch_px ? w : style->touch_px;
        h = style->inline_button_px;
    } else if (shape == SHAPE_PIN) {
        w = h = style->touch_px;
    } else if (shape == SHAPE_TAG) {
        struct text_block text = tag_text(layout, point);
        w = widget_text_width(ui, &text) + 1 + 2 * style_px(style, NUMBER_PAD);
        h = style->type[TYPE_TAG].title_line_px;
    } else {
        struct text_block text = sign_text(layout->canvas, point);
        int pad = style_px(style, SIGN_PAD);
        w = style_px(style, SIGN_ICON) + widget_text_width(ui, &text) + 1 + 3 * pad;
        h = style->type[TYPE_SMALL].title_line_px + pad;
    }
    struct ink_point place = place_of(layout->labels.map, point->at);
    return (struct map_label){labels_centre_box(layout->labels.map, place, w, h), place,
                              shape == SHAPE_BUTTON || shape == SHAPE_PIN};
}

/* ---- where everything goes ---- */

/* away is in halves of the label's height; with 0 the label is on its place or is left out. */
static bool put_point(struct layout *layout, const struct plan_point *point, enum shape shape,
                      int away)
{
    struct map_label label = label_for(layout, point, shape);
    if (away == 0 ? !labels_have_room(&layout->labels, &label)
                  : !labels_find_room(&layout->labels, &label, away * label.box.h / 2)) {
        return false;
    }
    labels_add(&layout->labels, label);
    layout->marks[point - layout->look->plan->points] =
        (struct mark){.shape = shape, .box = label.box};
    return true;
}

/* Gives a button to every point of the kind that has no mark yet, or to none of them. */
static bool put_buttons(struct layout *layout, enum point_kind kind, int away)
{
    const struct ground_plan *plan = layout->look->plan;
    struct layout trial = *layout;
    trial.marks = arena_array(layout->canvas->arena, plan->points_len, sizeof *trial.marks);
    for (size_t i = 0; i < plan->points_len; i++) {
        trial.marks[i] = layout->marks[i];
        if (plan->points[i].kind == kind && trial.marks[i].shape == SHAPE_NONE &&
            !put_point(&trial, &plan->points[i], SHAPE_BUTTON, away)) {
            return false;
        }
    }
    *layout = trial;
    return true;
}

static void put_all(struct layout *layout, enum point_kind kind, enum shape shape, int away)
{
    const struct ground_plan *plan = layout->look->plan;
    for (size_t i = 0; i < plan->points_len; i++) {
        if (plan->points[i].kind == kind && layout->marks[i].shape == SHAPE_NONE) {
            (void)put_point(layout, &plan->points[i], shape, away);
        }
    }
}

static void put_pins(struct layout *layout)
{
    const struct plan_look *look = layout->look;
    if (look->point != NULL && look->point->kind != POINT_HERE) {
        (void)put_point(layout, look->point, SHAPE_PIN, SIGN_AWAY);
    }
    put_all(layout, look->kind, SHAPE_PIN, 2 * BUTTON_AWAY);
    for (size_t i = 0; i < look->plan->points_len; i++) {
        struct mark *mark = &layout->marks[i];
        if (mark->shape != SHAPE_PIN) {
            continue;
        }
        struct map_label name = label_for(layout, &look->plan->points[i], SHAPE_TAG);
        name.place =
            (struct ink_point){mark->box.x + mark->box.w / 2, mark->box.y + mark->box.h / 2};
        if (labels_find_room(&layout->labels, &name, 3 * mark->box.h / 2)) {
            labels_add(&layout->labels, name);
            mark->name = name.box;
        }
    }
}

/* Building numbers come first and never move, because a number beside its building would send the
 * visitor to another one. Everything else makes way for them. A point that finds no room is still
 * in the list beside the map. */
static void lay_out(struct layout *layout)
{
    const struct plan_look *look = layout->look;
    if (look->kind == POINT_BUILDING && look->point != NULL) {
        (void)put_point(layout, look->point, SHAPE_BUTTON, 0);
    } else if (look->kind == POINT_BUILDING) {
        (void)put_buttons(layout, POINT_BUILDING, 0);
    }
    put_all(layout, POINT_BUILDING, SHAPE_TAG, 0);
    put_all(layout, POINT_HERE, SHAPE_SIGN, SIGN_AWAY);
    const struct plan_point *gate = plan_route(layout->canvas, look).gate;
    if (gate != NULL && gate->kind != look->kind) {
        (void)put_point(layout, gate, SHAPE_SIGN, SIGN_AWAY);
    }
    if (look->kind != POINT_BUILDING && !put_buttons(layout, look->kind, BUTTON_AWAY)) {
        put_pins(layout);
    }
}

/* ---- drawing ---- */

static void view_sign(const struct canvas *canvas, const struct plan_point *point, struct box box)
{
    const struct style *style = &canvas->app->style;
    struct text_block word = sign_text(canvas, point);
    int pad = style_px(style, SIGN_PAD), px = style_px(style, SIGN_ICON);
    draw_rect(canvas->ui.list, box, 0, word.back);
    draw_icon(canvas->ui.list, (struct box){box.x + pad, box.y + (box.h - px) / 2, px, px},
              point->kind == POINT_HERE ? "pin" : "gate", word.ink, 0);
    widget_text(&canvas->ui, (struct box){box.x + px + 2 * pad, box.y, box.w - px - 3 * pad, box.h},
                &word);
}

static struct draw_node node_of(const struct canvas *canvas, const struct plan_point *point)
{
    return (struct draw_node){.role = ROLE_BUTTON,
                              .name = plan_name(canvas, point),
                              .id = arena_printf(canvas->arena, "point.%s", point->id),
                              .action = {ACT_CHOOSE, 0, point->id}};
}

static colour back_of(const struct canvas *canvas, const struct draw_node *node)
{
    bool is_pressed = canvas->press.id && str_equal(canvas->press.id, node->id);
    return is_pressed ? canvas->app->style.accent.tint : canvas->app->style.surface;
}

static void view_tag(const struct layout *layout, const struct plan_point *point, struct box box,
                     colour back, bool is_touchable)
{
    const struct ui *ui = &layout->canvas->ui;
    struct text_block text = tag_text(layout, point);
    text.back = back;
    draw_frame(ui->list, box, is_touchable ? ui->style->radius_tag_px : 0, back, ui->style->line,
               is_touchable ? style_px(ui->style, 2) : 0, EDGE_SOLID);
    widget_text(ui, box_inset(box, style_px(ui->style, NUMBER_PAD), 0), &text);
}

static void view_pin(const struct layout *layout, const struct plan_point *point,
                     const struct mark *mark)
{
    const struct canvas *canvas = layout->canvas;
    const struct style *style = &canvas->app->style;
    struct draw_node node = node_of(canvas, point);
    bool is_chosen = layout->look->point == point;
    colour edge = style->theme == THEME_CONTRAST ? line_ink : style->accent.deep;
    draw_frame(canvas->ui.list, mark->box, style->radius_tag_px,
               is_chosen ? style->accent.fill : back_of(canvas, &node), edge, style_px(style, 3),
               EDGE_SOLID);
    draw_icon(canvas->ui.list, box_inset(mark->box, mark->box.w / 5, mark->box.h / 5),
              plan_kind_icon(point->kind), is_chosen ? style->accent.on_fill : style->accent.deep,
              0);
    draw_node(canvas->ui.list, mark->box, &node);
    if (!box_is_empty(mark->name)) {
        view_tag(layout, point, mark->name, style->surface, false);
    }
}

/* A number is too small for a finger. It gets a larger target where that covers no other label and
 * keeps its distance from the other targets. */
static void view_number(const struct layout *layout, const struct plan_point *point, struct box box,
                        struct map_labels *targets)
{
    const struct canvas *canvas = layout->canvas;
    struct draw_node node = node_of(canvas, point);
    int touch_px = canvas->app->style.touch_px;
    struct ink_point place = place_of(targets->map, point->at);
    struct map_label target = {
        labels_centre_box(targets->map, place, box.w > touch_px ? box.w : touch_px, touch_px),
        place, true};
    size_t covered = 0;
    for (size_t i = 0; i < layout->labels.n; i++) {
        covered += !box_is_empty(box_intersect(layout->labels.all[i].box, target.box));
    }
    bool is_target = covered == 1 && labels_have_room(targets, &target);
    view_tag(layout, point, box, back_of(canvas, &node), is_target && node.action.kind != 0);
    if (is_target) {
        draw_node(canvas->ui.list, target.box, &node);
        labels_add(targets, target);
    }
}

static struct map_labels make_labels(const struct canvas *canvas, struct box map,
                                     const struct ground_plan *plan)
{
    return (struct map_labels){
        map, style_mm(&canvas->app->style, GAP_MM10),
        arena_array(canvas->arena, 2 * plan->points_len, sizeof(struct map_label)), 0};
}

static void view_points(const struct canvas *canvas, struct box map, const struct plan_look *look)
{
    const struct ground_plan *plan = look->plan;
    struct layout layout = {canvas, look, make_labels(canvas, map, plan),
                            arena_array(canvas->arena, plan->points_len, sizeof(struct mark))};
    struct map_labels targets = make_labels(canvas, map, plan);
    lay_out(&layout);
    labels_draw_lines(&layout.labels, canvas->ui.list, style_px(&canvas->app->style, LINE),
                      line_ink);
    for (size_t i = 0; i < plan->points_len; i++) {
        if (layout.marks[i].shape == SHAPE_BUTTON) {
            struct button button = button_of(&layout, &plan->points[i]);
            widget_button(&canvas->ui, layout.marks[i].box, &button);
        } else if (layout.marks[i].shape == SHAPE_PIN) {
            view_pin(&layout, &plan->points[i], &layout.marks[i]);
        } else {
            continue;
        }
        labels_add(&targets, (struct map_label){.box = layout.marks[i].box, .is_target = true});
    }
    for (size_t i = 0; i < plan->points_len; i++) {
        if (layout.marks[i].shape == SHAPE_SIGN) {
            view_sign(canvas, &plan->points[i], layout.marks[i].box);
        }
    }
    for (size_t i = 0; i < plan->points_len; i++) {
        if (layout.marks[i].shape == SHAPE_TAG) {
            view_number(&layout, &plan->points[i], layout.marks[i].box, &targets);
        }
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
    view_points(canvas, map, look);
    return map;
}
