/* Checks that no grid, timeline or other group is split over the columns of a page. A group is
 * drawn in reading order, so a split shows as a card or key that begins above the previous one, or
 * lies wholly to the left of all earlier ones. */
#include "kiosk/walk/walk.h"

/* Checks that the voice reads each group without interruption, and the groups in the order in which
 * they were laid out. */
static void check_reading(struct walk *walk, const struct draw_list *list)
{
    int before = 0, highest = 0;
    for (const struct draw_cmd *cmd = nullptr; (cmd = draw_next_node(list, cmd)) != nullptr;) {
        if (cmd->group != 0 && cmd->group != before && cmd->group <= highest) {
            walk_tell(walk, "a group is read out of order", cmd->node.name, cmd->seen);
            return;
        }
        before = cmd->group;
        highest = before > highest ? before : highest;
    }
}

void walk_groups(struct walk *walk)
{
    const struct draw_list *list = app_frame(&walk->world->app);
    check_reading(walk, list);
    const struct draw_cmd *last = nullptr;
    int left_x = 0;
    for (const struct draw_cmd *cmd = list->cmds; cmd < list->cmds + list->n; cmd++) {
        if (cmd->kind != DRAW_RECT || cmd->group == 0 || box_is_empty(cmd->seen) ||
            walk_is_lip(&walk->world->app.style, list, cmd)) {
            continue;
        }
        bool is_same = last != nullptr && last->group == cmd->group;
        struct box box = cmd->seen;
        if (is_same && box_contains(last->seen, box.x, box.y)) {
            continue; /* This node is drawn on top of the previous card or key. */
        }
        if (is_same && (box.y < last->seen.y || box.x + box.w <= left_x)) {
            walk_tell(walk, "a group is split over columns", "", box);
            return;
        }
        left_x = is_same && left_x < box.x ? left_x : box.x;
        last = cmd;
    }
}
