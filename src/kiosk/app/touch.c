#include "kiosk/app/touch.h"

#include <string.h>

#include "base/str.h"
#include "base/wipe.h"
#include "kiosk/app/glance.h"
#include "kiosk/app/missing.h"
#include "kiosk/app/ring.h"
#include "kiosk/app/screen.h"
#include "kiosk/app/speak.h"
#include "kiosk/app/visit.h"

/* ---- the rule ---- */

void touch_judge_down(struct touch_point *points, size_t n, size_t new_one, int64_t at_ms)
{
    struct touch_point *made = &points[new_one];
    if (made->pointer == POINTER_MOUSE) {
        return;
    }
    for (size_t i = 0; i < n; i++) {
        struct touch_point *other = &points[i];
        if (i == new_one || other->state == POINT_UP || other->pointer == POINTER_MOUSE) {
            continue;
        }
        int64_t age_ms = at_ms - other->down_ms;
        bool is_together = age_ms <= TOUCH_TOGETHER_MS;
        bool joins = other->state == POINT_PALM && age_ms < TOUCH_REST_MS;
        if (is_together) {
            other->state = POINT_PALM;
        } else if (other->state == POINT_TAP && age_ms >= TOUCH_LEANS_MS) {
            other->state = POINT_RESTS;
        }
        if (is_together || joins) {
            made->state = POINT_PALM;
        }
    }
}

bool touch_judge_up(const struct touch_point *point, int64_t at_ms)
{
    if (point->state != POINT_TAP) {
        return false;
    }
    int64_t held_ms = at_ms - point->down_ms;
    return point->pointer == POINTER_MOUSE ||
           (held_ms + point->late_ms >= TOUCH_DROP_MS && held_ms < TOUCH_REST_MS);
}

/* ---- points ---- */

static struct touch_point *point_of(struct app *app, const struct event *event)
{
    for (size_t i = 0; i < TOUCH_POINTS_MAX; i++) {
        struct touch_point *point = &app->visit.touch.points[i];
        if (point->state != POINT_UP && point->pointer == event->pointer &&
            point->finger == event->finger) {
            return point;
        }
    }
    return NULL;
}

static size_t index_of(const struct app *app, const struct touch_point *point)
{
    return (size_t)(point - app->visit.touch.points);
}

/* The one whose target looks pressed. */
static bool is_shown(const struct app *app, const struct touch_point *point)
{
    return app->visit.touch.shown == (int)index_of(app, point);
}

static void show_press(struct app *app, bool is_down)
{
    if (app->visit.touch.is_down == is_down) {
        return;
    }
    app->visit.touch.is_down = is_down;
    app->is_stale = true;
}

static void set_target(struct touch_point *point, const struct draw_cmd *hit)
{
    point->has_target = true;
    point->action = hit->node.action;
    point->action.ref = NULL;
    point->has_ref = hit->node.action.ref != NULL;
    str_copy(point->id, sizeof point->id, hit->node.id);
    if (point->has_ref) {
        str_copy(point->ref, sizeof point->ref, hit->node.action.ref);
    }
}

static struct action action_of(const struct touch_point *point)
{
    struct action action = point->action;
    action.ref = point->has_ref ? point->ref : NULL;
    return action;
}

static bool is_target(const struct touch_point *point, const struct draw_cmd *hit)
{
    if (!hit || !point->has_target) {
        return false;
    }
    struct action down = action_of(point);
    return action_equal(&hit->node.action, &down) && str_equal(hit->node.id, point->id);
}

/* On its target still, just beside it, or hardly moved: then it stands where it came down. */
static bool is_on_target(struct app *app, const struct touch_point *point, int x, int y)
{
    int slop = style_px(&app->style, TOUCH_SLOP_PX);
    int64_t dx = x - point->from_x, dy = y - point->from_y;
    /* The frame may be older than what an earlier touch of this burst changed. */
    const struct draw_list *list = app_frame(app);
    const struct draw_cmd *hit = draw_hit(list, x, y);
    const struct draw_cmd *first = draw_hit(list, point->from_x, point->from_y);
    if (is_target(point, hit) || !is_target(point, first)) {
        return is_target(point, hit);
    }
    return dx * dx + dy * dy <= slop * slop ||
           (!hit && box_contains(box_inset(first->seen, -slop, -slop), x, y));
}

/* Where a new point is kept. There are more places than fingers: with all of them taken some
 * ended without a word, most likely the oldest. */
static struct touch_point *place_for(struct app *app, const struct event *event)
{
    struct touch_point *points = app->visit.touch.points, *oldest = &points[0];
    struct touch_point *known = point_of(app, event);
    if (known) {
        return known;
    }
    for (size_t i = 0; i < TOUCH_POINTS_MAX; i++) {
        if (points[i].state == POINT_UP) {
            return &points[i];
        }
        if (points[i].down_ms < oldest->down_ms) {
            oldest = &points[i];
        }
    }
    if (is_shown(app, oldest)) {
        show_press(app, false);
    }
    return oldest;
}

/* Keys are held to delete, and a slow press on 停 means it. */
static bool can_tell(const struct app *app, const struct draw_node *node)
{
    bool is_button =
        !stops_is_key(node) && node->action.kind != ACT_INK && node->action.kind != ACT_SPEAK;
    return app->setup.can_speak && !clerk_is_in(&app->visit.staff.clerk) &&
           (node->trait == TRAIT_TILE || (is_button && speak_is_on(app)));
}

static void down(struct app *app, const struct event *event)
{
    struct touch *touch = &app->visit.touch;
    struct touch_point *made = place_for(app, event);
    if (made->drags) {
        touch->drag = (struct drag){0}; /* it ended without a word */
    }
    *made = (struct touch_point){.state = POINT_TAP,
                                 .pointer = event->pointer,
                                 .finger = event->finger,
                                 .down_ms = event->at_ms,
                                 .late_ms = event->late_ms,
                                 .from_x = event->x,
                                 .from_y = event->y};
    touch_judge_down(touch->points, TOUCH_POINTS_MAX, index_of(app, made), event->at_ms);
    const struct draw_cmd *hit = draw_hit(app_frame(app), event->x, event->y);
    if (made->state == POINT_TAP && glance_refuses(app, hit, event)) {
        made->state = POINT_BLIND;
    }
    glance_down(app, event);
    if (hit && made->state == POINT_TAP) {
        set_target(made, hit);
        made->target = glance_target(hit);
        made->can_tell = can_tell(app, &hit->node);
        touch->shown = (int)index_of(app, made);
        touch->is_down = false;
        touch->action = made->action;
        memcpy(touch->id, made->id, sizeof touch->id);
        memcpy(touch->ref, made->ref, sizeof touch->ref);
        touch->action.ref = made->has_ref ? touch->ref : NULL;
        show_press(app, true);
        typing_pressed(app, hit, event);
    } else if (touch->points[touch->shown].state != POINT_TAP) {
        show_press(app, false);
    }
}

/* A stroke on the pad is no tap and no swipe, and may take its time. */
static bool draws(const struct touch_point *point)
{
    return point->has_target && point->action.kind == ACT_INK;
}

static bool is_drop(const struct touch_point *point, int64_t at_ms)
{
    return point->pointer == POINTER_FINGER &&
           at_ms - point->down_ms + point->late_ms < TOUCH_DROP_MS;
}

/* A tile of the studio goes along with the finger, once that is further away than it trembles. */
static void drag(struct app *app, struct touch_point *point, const struct event *event)
{
    struct drag *drag = &app->visit.touch.drag;
    int64_t far = style_px(&app->style, TOUCH_DRAG_PX);
    int64_t dx = event->x - point->from_x, dy = event->y - point->from_y;
    point->drags = point->drags || (drag->tile[0] == '\0' && dx * dx + dy * dy > far * far);
    if (!point->drags) {
        return;
    }
    const struct draw_cmd *hit = draw_hit(app_frame(app), event->x, event->y);
    (void)str_copy(drag->onto, sizeof drag->onto,
                   hit && hit->node.action.kind == ACT_TILE ? hit->node.id : "");
    (void)str_copy(drag->tile, sizeof drag->tile, point->id);
    drag->x = event->x;
    drag->y = event->y;
    show_press(app, false);
    visit_touched(app, event->at_ms);
    app->is_stale = true;
}

/* Let go over no tile it stays where it was; over itself it was tapped. */
static void drop(struct app *app, struct touch_point *point, const struct event *event,
                 struct effects *effects)
{
    struct touch *touch = &app->visit.touch;
    bool counts = point->state == POINT_TAP;
    drag(app, point, event);
    wipe_memory(point, sizeof *point);
    if (counts && touch->drag.onto[0] != '\0') {
        bool has_moved = !str_equal(touch->drag.onto, touch->drag.tile);
        app_act(app, &(struct action){has_moved ? ACT_DROP : ACT_TILE, 0, touch->drag.tile},
                effects);
    }
    touch->drag = (struct drag){0};
}

static void move(struct app *app, const struct event *event)
{
    struct touch_point *point = point_of(app, event);
    if (point && point->state == POINT_TAP && point->has_target && point->action.kind == ACT_TILE) {
        drag(app, point, event);
        return;
    }
    if (point && draws(point)) {
        visit_touched(app, event->at_ms);
        pen_move(app, event);
        return;
    }
    if (point && point->state == POINT_TAP && point->has_target && is_shown(app, point)) {
        show_press(app, is_on_target(app, point, event->x, event->y));
    }
}

/* A long stroke up or down that leaves what it began on turns the page, where there are pages. */
static bool swipes(struct app *app, const struct touch_point *point, int y, struct effects *effects)
{
    int far = style_px(&app->style, SWIPE_PX), moved = y - point->from_y;
    if (point->state == POINT_PALM || (moved < far && moved > -far)) {
        return false;
    }
    const struct draw_cmd *turn =
        draw_find_id(app_frame(app), moved < 0 ? "nav.next" : "nav.previous");
    if (!turn) {
        return false;
    }
    struct action action = turn->node.action;
    app->is_stale = true;
    if (turn->node.enabled == NODE_ENABLED) {
        app_act(app, &action, effects);
    }
    return true;
}

/* Where on its target the finger came down. */
static int64_t spot_of(struct app *app, const struct touch_point *point)
{
    const struct draw_cmd *hit = draw_hit(app_frame(app), point->from_x, point->from_y);
    if (!is_target(point, hit)) {
        return point->action.arg;
    }
    return ACTION_SPOT((point->from_x - hit->box.x) * 1000 / hit->box.w,
                       (point->from_y - hit->box.y) * 1000 / hit->box.h);
}

static void up(struct app *app, const struct event *event, struct effects *effects)
{
    struct touch *touch = &app->visit.touch;
    struct touch_point *point = point_of(app, event);
    if (!point) {
        return;
    }
    if (point->drags) {
        drop(app, point, event, effects);
        return;
    }
    struct touch_point was = *point;
    /* Asked while the frame still shows the press: without it there would be another to draw. */
    bool counts = touch_judge_up(&was, event->at_ms);
    bool is_tap = counts && is_on_target(app, &was, event->x, event->y);
    if (is_shown(app, point)) {
        show_press(app, false);
    }
    wipe_memory(point, sizeof *point);
    if (draws(&was)) {
        bool is_mistaken = was.state == POINT_PALM || is_drop(&was, event->at_ms);
        pen_up(app, event, is_mistaken ? PEN_MISTAKEN : PEN_KEPT);
        return;
    }
    if (!is_tap && swipes(app, &was, event->y, effects)) {
        return;
    }
    struct action action = action_of(&was);
    if (!counts) {
        return;
    }
    if (is_tap && action.kind == ACT_SPOT) {
        action.arg = spot_of(app, &was);
    }
    touch->tapped = is_tap ? was.target : 0;
    if (is_tap) {
        if (action.kind != ACT_SPEAK && action.kind != ACT_VOLUME) {
            speak_touched(app);
        }
        app_act(app, &action, effects);
    } else if (!was.has_target) {
        speak_disabled(app, event->x, event->y, effects);
        missing_tap(app, was.from_x, was.from_y, event->x, event->y, effects);
    }
    typing_released(app);
}

/* Whoever touches an attract screen wants to see home, in large type or another language where that
 * was touched; water does not. */
static void up_anywhere(struct app *app, const struct event *event, struct effects *effects)
{
    struct touch_point *point = point_of(app, event);
    if (point && is_drop(point, event->at_ms)) {
        wipe_memory(point, sizeof *point);
        return;
    }
    struct touch_point was = point ? *point : (struct touch_point){0};
    bool is_choice = was.state == POINT_TAP && is_on_target(app, &was, event->x, event->y) &&
                     (was.action.kind == ACT_LARGE || was.action.kind == ACT_LANG ||
                      was.action.kind == ACT_GO || was.action.kind == ACT_PRESENT);
    app->visit.touch = (struct touch){0};
    app_home(app);
    struct action action = action_of(&was);
    if (is_choice) {
        app_act(app, &action, effects);
    }
}

void touch_take(struct app *app, const struct event *event, struct effects *effects)
{
    if (event->kind == EVENT_TOUCH_LOST) {
        pen_up(app, event, PEN_KEPT);
        app->visit.touch = (struct touch){0};
        app->is_stale = true;
        return;
    }
    if (event->kind == EVENT_TOUCH_MOVE) {
        move(app, event);
        return;
    }
    visit_touched(app, event->at_ms);
    ring_hide(app);
    if (event->kind == EVENT_TOUCH_DOWN) {
        down(app, event);
        return;
    }
    glance_up(app, event);
    if (app_screen(app)->phase == SCREEN_BEFORE_VISIT) {
        up_anywhere(app, event, effects);
    } else {
        up(app, event, effects);
    }
}

/* ---- time ---- */

/* Nobody rests a hand up there. */
static bool holds_home(const struct app *app, const struct touch_point *point)
{
    return staff_can_hold(app, !point->has_target && point->from_y < app->style.header_px);
}

/* Who holds a tile thinks about where it is to go. */
static bool is_timed(const struct app *app, const struct touch_point *point)
{
    return point->state == POINT_TAP && point->action.kind != ACT_TILE &&
           (point->pointer == POINTER_FINGER || holds_home(app, point));
}

/* When it is said what is held, or, after that, when it is no press any more. */
static int64_t tells_ms(const struct touch_point *point)
{
    if (point->state != POINT_TAP || !point->can_tell) {
        return INT64_MAX;
    }
    return point->down_ms + (point->was_told ? TOUCH_SLOW_MS : TOUCH_TELLS_MS);
}

static void rest(struct app *app, struct touch_point *point)
{
    point->state = POINT_RESTS;
    if (is_shown(app, point)) {
        show_press(app, false);
    }
}

static void tell(struct app *app, struct touch_point *point, struct effects *effects)
{
    const struct draw_cmd *held = draw_hit(app_frame(app), point->from_x, point->from_y);
    if (!point->was_told && is_target(point, held)) {
        speak_node(app, held, effects);
    }
    if (point->was_told) {
        rest(app, point);
    }
    point->was_told = true;
}

void touch_time(struct app *app, struct effects *effects)
{
    for (size_t i = 0; i < TOUCH_POINTS_MAX; i++) {
        struct touch_point *point = &app->visit.touch.points[i];
        if (app->setup.at_ms >= tells_ms(point)) {
            tell(app, point, effects);
        }
        if (!is_timed(app, point) || app->setup.at_ms - point->down_ms < TOUCH_REST_MS) {
            continue;
        }
        rest(app, point);
        if (holds_home(app, point)) {
            staff_hold(app);
        }
    }
}

int64_t touch_deadline_ms(const struct app *app)
{
    int64_t at = INT64_MAX;
    for (size_t i = 0; i < TOUCH_POINTS_MAX; i++) {
        const struct touch_point *point = &app->visit.touch.points[i];
        int64_t rests_ms = point->down_ms + TOUCH_REST_MS;
        if (is_timed(app, point) && rests_ms < at) {
            at = rests_ms;
        }
        at = tells_ms(point) < at ? tells_ms(point) : at;
    }
    return at;
}
