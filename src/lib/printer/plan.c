#include "lib/printer/plan.h"

#include <string.h>

/* In dots: what is around a label, and how wide the way is, with white on both sides. */
enum { PAD_X = 8, PAD_Y = 3, FRAME = 3, WAY = 9, WAY_EDGE = 21, POINTS_MAX = 32 };

static const colour black = 0xFF000000;
static const colour white = 0xFFFFFFFF;

static void put_way(struct draw_list *list, struct box map, const struct slip_plan *plan)
{
    struct ink_point points[POINTS_MAX];
    size_t n = 0;
    for (size_t i = 0; i < plan->way_len && n < POINTS_MAX; i++) {
        points[n++] = (struct ink_point){map.x + map.w * plan->way[i].x / 1000,
                                         map.y + map.h * plan->way[i].y / 1000};
    }
    draw_ink(list, points, n, WAY_EDGE, white);
    draw_ink(list, points, n, WAY, black);
}

/* White on black where one goes, else framed; a number to find one's way by stands alone. */
static void put_label(struct draw_list *list, const struct text_measure *measure, struct box map,
                      int px, const struct slip_spot *spot)
{
    struct font font = {FACE_BOLD, spot->kind == SPOT_GOAL     ? px * 5 / 4
                                   : spot->kind == SPOT_NUMBER ? px * 4 / 5
                                                               : px};
    size_t len = strlen(spot->label);
    int text_w = measure->width_px(measure->ctx, font, spot->label, len);
    int w = text_w + 2 * PAD_X, h = font.px * 5 / 4 + 2 * PAD_Y;
    int x = map.x + map.w * spot->x / 1000 - w / 2, y = map.y + map.h * spot->y / 1000 - h / 2;
    int right = map.x + map.w - w, foot = map.y + map.h - h;
    struct box box = {x > right ? right : x, y > foot ? foot : y, w, h};
    box.x = box.x < map.x ? map.x : box.x;
    box.y = box.y < map.y ? map.y : box.y;
    bool is_goal = spot->kind == SPOT_GOAL;
    if (spot->kind != SPOT_NUMBER) {
        draw_rect(list, box_inset(box, -FRAME, -FRAME), 0, white);
        draw_rect(list, box, 0, black);
    }
    if (spot->kind == SPOT_SIGN) {
        draw_rect(list, box_inset(box, FRAME, FRAME), 0, white);
    }
    draw_text(list, (struct box){box.x + PAD_X, box.y, text_w, box.h}, font,
              is_goal ? white : black, is_goal ? black : white, spot->label, len);
}

int slip_put_plan(struct draw_list *list, const struct text_measure *measure, struct box box,
                  int label_px, const struct slip_plan *plan)
{
    struct box map = {box.x, box.y, box.w, (int)((int64_t)box.w * plan->height / plan->width)};
    struct draw_node node = {.role = ROLE_IMAGE, .id = "slip.plan"};
    const char *names = "";
    for (size_t i = 0; i < plan->spots_len; i++) {
        names = arena_printf(list->arena, "%s%s%s", names, i > 0 ? " " : "", plan->spots[i].label);
    }
    node.name = names;
    draw_rect(list, map, 0, black);
    draw_rect(list, box_inset(map, FRAME, FRAME), 0, white);
    draw_picture(list, box_inset(map, FRAME, FRAME), plan->picture, PICTURE_BLACK);
    draw_node(list, map, &node);
    if (plan->way_len > 0) {
        put_way(list, map, plan);
    }
    for (int turn = 0; turn < 2; turn++) { /* signs cover numbers */
        for (size_t i = 0; i < plan->spots_len; i++) {
            if ((plan->spots[i].kind == SPOT_NUMBER) == (turn == 0)) {
                put_label(list, measure, map, label_px, &plan->spots[i]);
            }
        }
    }
    return map.h;
}
