/* A finger that draws on the pad: strokes as they are written, without palms and sleeves. */
#include "kiosk/app/screen.h"
#include "kiosk/app/touch.h"
#include "kiosk/app/typing.h"

/* Ink nearer than this to the last point says nothing new. */
enum { INK_STEP = 4 };

static int16_t across(int at, int from, int span)
{
    int part = (at - from) * PAD_INK_SPAN / (span > 0 ? span : 1);
    return (int16_t)(part < 0 ? 0 : part > PAD_INK_SPAN ? PAD_INK_SPAN : part);
}

static void draw_to(struct app *app, int x, int y)
{
    struct typing *typing = &app->visit.typing;
    struct ink *ink = &typing->now.ink;
    const struct box *pad = &typing->pad;
    int first = ink->n_strokes > 1 ? ink->ends[ink->n_strokes - 2] : 0;
    int16_t at_x = across(x, pad->x, pad->w), at_y = across(y, pad->y, pad->h);
    if (ink->n_points == INK_POINTS_MAX) {
        return;
    }
    if (ink->n_points > first) {
        int dx = at_x - ink->x[ink->n_points - 1], dy = at_y - ink->y[ink->n_points - 1];
        if (dx * dx + dy * dy < INK_STEP * INK_STEP) {
            return;
        }
    }
    ink->x[ink->n_points] = at_x;
    ink->y[ink->n_points++] = at_y;
    ink->ends[ink->n_strokes - 1] = (int16_t)ink->n_points;
    app->is_stale = true;
}

void pen_drop(struct typing *typing)
{
    struct ink *ink = &typing->now.ink;
    ink->n_strokes--;
    ink->n_points = ink->n_strokes > 0 ? ink->ends[ink->n_strokes - 1] : 0;
}

/* What came down on the pad and stays where it came down is a palm or a sleeve; who writes with
 * the other hand's finger has begun to move by then. */
static bool lies_still(const struct app *app)
{
    const struct typing *typing = &app->visit.typing;
    const struct ink *ink = &typing->now.ink;
    int64_t slop = style_px(&app->style, TOUCH_SLOP_PX);
    int first = ink->n_strokes > 1 ? ink->ends[ink->n_strokes - 2] : 0;
    for (int i = first + 1; i < ink->n_points; i++) {
        int64_t dx = (int64_t)(ink->x[i] - ink->x[first]) * typing->pad.w / PAD_INK_SPAN;
        int64_t dy = (int64_t)(ink->y[i] - ink->y[first]) * typing->pad.h / PAD_INK_SPAN;
        if (dx * dx + dy * dy > slop * slop) {
            return false;
        }
    }
    return true;
}

void pen_lift(struct app *app)
{
    struct typing *typing = &app->visit.typing;
    if (!typing->is_drawing) {
        return;
    }
    if (lies_still(app)) {
        pen_drop(typing);
    }
    typing->is_drawing = false;
    if (typing->now.ink.n_strokes > 0) {
        typing->recognise_at_ms = app->setup.at_ms + INK_WAIT_MS;
    }
}

void pen_down(struct app *app, const struct box *pad, const struct event *event)
{
    struct typing *typing = &app->visit.typing;
    struct ink *ink = &typing->now.ink;
    if (typing->is_drawing && lies_still(app)) {
        pen_drop(typing);
        typing->is_drawing = false;
    }
    if (typing->is_drawing || ink->n_strokes == INK_STROKES_MAX ||
        ink->n_points == INK_POINTS_MAX) {
        return;
    }
    ink->ends[ink->n_strokes++] = (int16_t)ink->n_points;
    typing->is_drawing = true;
    typing->pen_pointer = (int)event->pointer;
    typing->pen_finger = event->finger;
    typing->waiting.is_set = false;
    typing->pad = *pad;
    typing->recognise_at_ms = 0;
    draw_to(app, event->x, event->y);
}

static bool is_pen(const struct typing *typing, const struct event *event)
{
    return typing->is_drawing &&
           (event->kind == EVENT_TOUCH_LOST ||
            (typing->pen_pointer == (int)event->pointer && typing->pen_finger == event->finger));
}

void pen_move(struct app *app, const struct event *event)
{
    if (is_pen(&app->visit.typing, event)) {
        draw_to(app, event->x, event->y);
    }
}

void pen_up(struct app *app, const struct event *event, enum pen_end end)
{
    struct typing *typing = &app->visit.typing;
    if (!is_pen(typing, event)) {
        return;
    }
    if (event->kind == EVENT_TOUCH_UP && end == PEN_KEPT) {
        draw_to(app, event->x, event->y);
    }
    if (end == PEN_MISTAKEN) {
        pen_drop(typing);
    }
    typing->is_drawing = false;
    app->is_stale = true;
    if (typing->now.ink.n_strokes > 0) {
        typing->recognise_at_ms = event->at_ms + INK_WAIT_MS;
    }
}
