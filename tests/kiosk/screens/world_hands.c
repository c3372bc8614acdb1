/* Fingers and keys. */
#include "kiosk/screens/world.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "kiosk/app/ring.h"

static bool is_meant(const struct draw_cmd *cmd, const char *what)
{
    return what[0] == '#' ? str_equal(cmd->node.id, what + 1) : str_equal(cmd->node.name, what);
}

bool world_tap(struct world *world, const char *what)
{
    const struct draw_list *list = app_frame(&world->app);
    const struct draw_cmd *cmd = NULL, *found = NULL;
    while ((cmd = draw_next_node(list, cmd)) != NULL) {
        if (is_meant(cmd, what) && (!found || cmd->node.action.kind != 0)) {
            found = cmd;
        }
    }
    if (!found) {
        return false;
    }
    /* Who looks for a thing by its name has read the page. */
    glance_tell(&world->app);
    int x = found->seen.x + found->seen.w / 2, y = found->seen.y + found->seen.h / 2;
    world_event(world, (struct event){.kind = EVENT_TOUCH_DOWN, .x = x, .y = y});
    world->mono_ms += 80;
    world_event(world, (struct event){.kind = EVENT_TOUCH_UP, .x = x, .y = y});
    return true;
}

bool world_end(struct world *world)
{
    return world_tap(world, "#nav.end") &&
           (world->app.visit.idle.leaves == LEAVES_NOT || world_tap(world, "#idle.end"));
}

static void draw_at(struct world *world, enum event_kind kind, const struct box *pad, long x,
                    long y)
{
    world->mono_ms += 8;
    world_event(world, (struct event){.kind = kind,
                                      .x = pad->x + (int)(x * (pad->w - 1) / 1000),
                                      .y = pad->y + (int)(y * (pad->h - 1) / 1000)});
}

bool world_draw(struct world *world, const char *strokes)
{
    enum { STEPS = 6 };
    long x = 0, y = 0;
    bool is_down = false;
    const struct draw_cmd *found = draw_find_id(app_frame(&world->app), "ink.pad");
    if (!found) {
        found = draw_find_id(app_frame(&world->app), "touch.field");
    }
    if (!found) {
        return false;
    }
    struct box pad = found->box;
    for (const char *at = strokes; *at;) {
        char *end = NULL;
        if (*at == ' ' || *at == '/') {
            if (*at++ == '/') {
                draw_at(world, EVENT_TOUCH_UP, &pad, x, y);
                is_down = false;
            }
            continue;
        }
        long to_x = strtol(at, &end, 10);
        if (end == at || *end != ',') {
            return false;
        }
        at = end + 1;
        long to_y = strtol(at, &end, 10);
        if (end == at) {
            return false;
        }
        at = end;
        if (!is_down) {
            draw_at(world, EVENT_TOUCH_DOWN, &pad, to_x, to_y);
        }
        for (int i = 1; is_down && i <= STEPS; i++) {
            draw_at(world, EVENT_TOUCH_MOVE, &pad, x + (to_x - x) * i / STEPS,
                    y + (to_y - y) * i / STEPS);
        }
        is_down = true;
        x = to_x;
        y = to_y;
    }
    if (is_down) {
        draw_at(world, EVENT_TOUCH_UP, &pad, x, y);
    }
    return true;
}

void world_type(struct world *world, const char *text, int64_t gap_ms)
{
    size_t len = strlen(text);
    for (size_t at = 0; at < len;) {
        size_t bytes = 0;
        uint32_t key = utf8_next(text + at, len - at, &bytes);
        at += bytes;
        world->mono_ms += gap_ms;
        world_event(world, (struct event){.kind = EVENT_KEY, .key = key});
    }
}

const char *world_written(struct world *world, const char *id)
{
    const struct draw_cmd *field = draw_find_id(app_frame(&world->app), id);
    const char *value = field && field->node.value ? field->node.value : "";
    size_t n = 0;
    for (; *value != '\0' && n + 1 < sizeof world->written; value++) {
        if (*value != ' ') {
            world->written[n++] = *value;
        }
    }
    world->written[n] = '\0';
    return world->written;
}

const char *world_focus(struct world *world)
{
    const struct draw_cmd *focused = ring_find(&world->app, app_frame(&world->app));
    return focused ? focused->node.id : "";
}
