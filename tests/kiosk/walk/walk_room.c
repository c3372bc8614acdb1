/* Checks that no visitor's screen pages while its next page would fit into its free area.
 *
 * The free area is every place of the window on which nothing but the background is painted. On a
 * lowered screen it ends at the height that a seated visitor reaches. If there are only two pages,
 * the pager's own place is free too, because one page would need no pager. The next page fits if
 * one free rectangle holds its columns, one below the other, with the usual gap to its neighbours.
 * A page that continues a group of the page before it is left alone, because it would split that
 * group. The check reads only the display lists, and knows nothing of the plans of the layout. */
#include "kiosk/walk/walk.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"

struct size {
    int w, h;
};

static struct box box_around(struct box a, struct box b)
{
    if (box_is_empty(a)) {
        return b;
    }
    int x = a.x < b.x ? a.x : b.x, y = a.y < b.y ? a.y : b.y;
    int right = a.x + a.w > b.x + b.w ? a.x + a.w : b.x + b.w;
    int bottom = a.y + a.h > b.y + b.h ? a.y + a.h : b.y + b.h;
    return (struct box){x, y, right - x, bottom - y};
}

static bool is_paint(const struct draw_list *list, const struct draw_cmd *cmd)
{
    bool is_background = cmd->kind == DRAW_RECT && cmd->box.h == list->window.h;
    return cmd->kind != DRAW_NODE && cmd->kind != DRAW_SHADOW && !is_background &&
           !box_is_empty(cmd->seen);
}

static const struct draw_cmd *find_turned(const struct draw_list *list)
{
    for (const struct draw_cmd *cmd = nullptr; (cmd = draw_next_node(list, cmd)) != nullptr;) {
        if (cmd->node.has_scroll) {
            return cmd;
        }
    }
    return nullptr;
}

/* Returns the pager's first draw command. The pager is drawn after its list, and begins with the
 * button to the next page. */
static const struct draw_cmd *find_pager(const struct draw_list *list)
{
    const struct draw_cmd *next = draw_find_id(list, "nav.next"), *cmd = find_turned(list);
    while (!is_paint(list, cmd) || box_is_empty(box_intersect(cmd->seen, next->seen))) {
        cmd++;
    }
    return cmd;
}

/* Returns the size of the part of the list that the page shows, as if its two columns were
 * stacked. */
static struct size measure_page(const struct app *app, const struct draw_list *list)
{
    const struct draw_cmd *turned = find_turned(list), *pager = find_pager(list);
    struct box halves[2] = {{0}};
    int middle = turned->box.x + turned->box.w / 2;
    for (const struct draw_cmd *cmd = turned; cmd < pager; cmd++) {
        if (is_paint(list, cmd) && !box_is_empty(box_intersect(cmd->seen, turned->box))) {
            struct box *half = &halves[cmd->seen.x >= middle];
            *half = box_around(*half, cmd->seen);
        }
    }
    if (box_is_empty(halves[0]) || box_is_empty(halves[1]) || halves[0].x + halves[0].w > middle) {
        struct box all = box_is_empty(halves[1]) ? halves[0] : box_around(halves[0], halves[1]);
        return (struct size){all.w, all.h};
    }
    return (struct size){halves[0].w > halves[1].w ? halves[0].w : halves[1].w,
                         halves[0].h + app->style.gap_px + halves[1].h};
}

/* Returns the tallest empty rectangle within the strip. Anything drawn inside `ignored` does not
 * count. */
static struct box find_free(const struct draw_list *list, struct box strip, struct box ignored)
{
    const struct draw_cmd *pager = find_pager(list);
    bool *is_taken = xalloc((size_t)list->window.h + 1);
    for (const struct draw_cmd *cmd = list->cmds; cmd < list->cmds + list->n; cmd++) {
        struct box both = box_intersect(cmd->seen, strip);
        bool is_ignored = cmd >= pager && box_contains(ignored, cmd->seen.x, cmd->seen.y);
        if (is_paint(list, cmd) && !box_is_empty(both) && !is_ignored) {
            memset(is_taken + both.y, true, (size_t)both.h);
        }
    }
    struct box best = {strip.x, 0, strip.w, 0};
    for (int y = strip.y, height = 0; y < strip.y + strip.h; y++) {
        height = is_taken[y] ? 0 : height + 1;
        if (height > best.h) {
            best.y = y + 1 - height;
            best.h = height;
        }
    }
    free(is_taken);
    return best;
}

/* Returns `strip` without the space above the list's first item in it, if the strip is in the
 * window's right half, and otherwise unchanged. A list continues in the right column at the height
 * at which it began in the left one, so the space above cannot be used. */
static struct box skip_indent(const struct draw_list *list, struct box strip)
{
    const struct draw_cmd *pager = find_pager(list);
    for (const struct draw_cmd *cmd = find_turned(list); cmd < pager; cmd++) {
        if (2 * strip.x > list->window.w && is_paint(list, cmd) &&
            !box_is_empty(box_intersect(cmd->seen, strip))) {
            box_cut_top(&strip, box_intersect(cmd->seen, strip).y - strip.y);
            break;
        }
    }
    return strip;
}

/* Returns the first or the last group of the paged list, or 0 if it has none. */
static int find_group(const struct draw_list *list, bool is_last)
{
    int group = 0;
    for (const struct draw_cmd *cmd = find_turned(list); cmd < list->cmds + list->n; cmd++) {
        group = cmd->group != 0 && (is_last || group == 0) ? cmd->group : group;
    }
    return group;
}

static void turn_page(struct app *app, int page)
{
    app_location_mutable(app)->page = page;
    app->is_stale = true;
}

void walk_room(struct walk *walk)
{
    struct app *app = &walk->world->app;
    const struct style *style = &app->style;
    const struct draw_cmd *next = draw_find_id(app_frame(app), "nav.next");
    if (next == nullptr || next->node.enabled != NODE_ENABLED ||
        clerk_is_in(&app->visit.staff.clerk)) {
        return;
    }
    int page = app_location(app)->page, following = (int)next->node.action.arg;
    turn_page(app, following);
    struct size needed = measure_page(app, app_frame(app));
    bool is_last = draw_find_id(app_frame(app), "nav.next")->node.enabled != NODE_ENABLED;
    int first_group = find_group(app_frame(app), false);
    turn_page(app, page);
    if (first_group != 0 && first_group == find_group(app_frame(app), true)) {
        return;
    }

    const struct draw_list *list = app_frame(app);
    struct box pager = draw_find_id(list, "nav.next")->seen, turned = find_turned(list)->box;
    struct box ignored = {0, pager.y, list->window.w, is_last && following == 1 ? pager.h : 0};
    int top = walk_reach_top(walk);
    /* The x positions at which a column can begin: the window's left margin, the list's left edge,
     * the middle of the list and the middle of the window. */
    const int starts[] = {style->margin_px, turned.x, turned.x + (turned.w + style->margin_px) / 2,
                          (list->window.w + style->margin_px) / 2};
    for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++) {
        struct box strip = {starts[i], top, needed.w, list->window.h - top};
        struct box room = find_free(list, skip_indent(list, strip), ignored);
        bool is_inside = strip.x + strip.w <= list->window.w - style->margin_px;
        if (is_inside && room.h >= needed.h + 2 * style->gap_px) {
            walk_tell(walk, "the next page would fit here", find_turned(list)->node.id, room);
            return;
        }
    }
}
