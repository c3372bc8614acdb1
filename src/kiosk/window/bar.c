#include "kiosk/window/bar.h"

#include <string.h>

#include "base/utf8.h"

constexpr int HEIGHT_MIN_PX = 40;
constexpr int BARS_IN_SHORTER_SIDE = 22;

static const colour dark = 0xFF233039, white = 0xFFFFFFFF, amber = 0xFFFFC800, grey = 0xFFB8C2C9;

bool bar_parse_texts(const char *text, struct bar_texts *out)
{
    for (int part = 0; part < BAR_PARTS; part++) {
        size_t len = strcspn(text, "|");
        if (len == 0 || len >= BAR_TEXT_SIZE || !utf8_is_valid(text, len) ||
            text[len] != (part == BAR_QUIT ? '\0' : '|')) {
            return false;
        }
        memcpy(out->of[part], text, len);
        out->of[part][len] = '\0';
        text += len + 1;
    }
    return true;
}

void bar_init(struct bar *bar, const struct bar_texts *texts, const struct text_measure *measure)
{
    *bar = (struct bar){.texts = texts, .measure = measure};
}

void bar_fini(struct bar *bar)
{
    arena_fini(&bar->arena);
}

static struct font choose_font(const struct bar *bar, enum bar_part part)
{
    return (struct font){part == BAR_NOTE ? FACE_REGULAR : FACE_BOLD, bar->box.h * 2 / 5};
}

static int measure_text(const struct bar *bar, enum bar_part part)
{
    const char *text = bar->texts->of[part];
    return bar->measure->width_px(bar->measure->ctx, choose_font(bar, part), text, strlen(text));
}

int bar_place(struct bar *bar, int width_px, int height_px)
{
    if (bar->texts == nullptr) {
        return height_px;
    }
    int height = (width_px < height_px ? width_px : height_px) / BARS_IN_SHORTER_SIDE;
    height = height > HEIGHT_MIN_PX ? height : HEIGHT_MIN_PX;
    height = height < height_px / 2 ? height : height_px / 2;
    bar->box = (struct box){0, height_px - height, width_px, height};
    struct box rest = box_inset(bar->box, height / 3, height / 8);
    for (enum bar_part part = BAR_QUIT; part > BAR_NOTE; part--) {
        bar->boxes[part] = box_cut_right(&rest, measure_text(bar, part) + height);
        (void)box_cut_right(&rest, height / 3);
    }
    bar->boxes[BAR_NOTE] = rest;
    return bar->box.y;
}

static enum bar_part find_button(const struct bar *bar, int x, int y)
{
    if (box_contains(bar->boxes[BAR_MINIMISE], x, y)) {
        return BAR_MINIMISE;
    }
    if (box_contains(bar->boxes[BAR_QUIT], x, y)) {
        return BAR_QUIT;
    }
    return BAR_NOTE;
}

bool bar_take_event(struct bar *bar, const struct event *event, enum bar_part *chosen)
{
    enum bar_part pressed = bar->pressed;
    *chosen = BAR_NOTE;
    if (event->kind == EVENT_TOUCH_DOWN) {
        bar->pressed = find_button(bar, event->x, event->y);
        return box_contains(bar->box, event->x, event->y);
    }
    if (event->kind == EVENT_TOUCH_UP || event->kind == EVENT_TOUCH_LOST) {
        bar->pressed = BAR_NOTE;
    }
    if (event->kind == EVENT_TOUCH_UP && find_button(bar, event->x, event->y) == pressed) {
        *chosen = pressed;
    }
    /* A release is always passed on to the screens, because another finger may be down on them. */
    return false;
}

static void draw_part(struct bar *bar, enum bar_part part)
{
    struct box box = bar->boxes[part];
    const char *text = bar->texts->of[part];
    int spare = box.w - measure_text(bar, part);
    colour back = dark;
    if (part != BAR_NOTE) {
        if (part == bar->pressed) {
            back = grey;
        } else if (part == BAR_MINIMISE) {
            back = amber;
        } else {
            back = white;
        }
        draw_rect(&bar->list, box, box.h / 4, back);
        box = box_inset(box, spare / 2, 0);
    }
    if (spare >= 0) { /* The note is left out if a narrow window has room only for the buttons. */
        draw_text(&bar->list, box, choose_font(bar, part), part == BAR_NOTE ? white : dark, back,
                  text, strlen(text));
    }
}

const struct draw_list *bar_add_to(struct bar *bar, const struct draw_list *screen)
{
    if (bar->texts == nullptr) {
        return screen;
    }
    struct draw_list *list = &bar->list;
    arena_reset(&bar->arena);
    draw_list_begin(list, &bar->arena, bar->box.w, bar->box.y + bar->box.h);
    list->cap = screen->n + 2 * (size_t)BAR_PARTS;
    list->cmds = arena_array(&bar->arena, list->cap, sizeof *list->cmds);
    for (list->n = 0; list->n < screen->n; list->n++) {
        list->cmds[list->n] = screen->cmds[list->n];
    }
    draw_rect(list, bar->box, 0, dark);
    for (enum bar_part part = 0; part < BAR_PARTS; part++) {
        draw_part(bar, part);
    }
    return list;
}
