/* Checks that the last page of a list in a wide window does not hold a lone item where that can be
 * avoided. It can be avoided if the page before has three items or more and ends with a list row
 * that would also fit on the last page. The only row below a list's filters must stay, and so must
 * a search's first result. The check reads only the display lists. */
#include "kiosk/walk/walk.h"

/* A summary of the paged list's items on one page. An item is a node of the list that is not inside
 * another of its nodes. */
struct items {
    int n;
    struct box turned;
    const struct draw_cmd *last;
    bool is_last_below_tab, is_last_below_row;
};

static struct items count_items(const struct draw_list *list)
{
    struct items items = {};
    const struct draw_cmd *pager = draw_find_id(list, "nav.next");
    for (const struct draw_cmd *cmd = nullptr; (cmd = draw_next_node(list, cmd)) != pager;) {
        if (cmd->node.has_scroll) {
            items.turned = cmd->box;
        } else if (box_contains(items.turned, cmd->seen.x, cmd->seen.y) &&
                   (items.n == 0 || !box_contains(items.last->seen, cmd->seen.x, cmd->seen.y))) {
            items.is_last_below_tab = items.n > 0 && items.last->node.role == ROLE_TAB;
            items.is_last_below_row = items.n > 0 && items.last->node.role == ROLE_ITEM;
            items.n++;
            items.last = cmd;
        }
    }
    return items;
}

static void turn_page(struct app *app, int page)
{
    app_location_mutable(app)->page = page;
    app->is_stale = true;
}

void walk_lone(struct walk *walk)
{
    struct app *app = &walk->world->app;
    int page = app_location(app)->page;
    const struct draw_cmd *next = draw_find_id(app_frame(app), "nav.next");
    if (app->style.orientation != LANDSCAPE || next == nullptr ||
        next->node.enabled == NODE_ENABLED) {
        return;
    }
    int previous = (int)draw_find_id(app_frame(app), "nav.previous")->node.action.arg;
    struct items own = count_items(app_frame(app));
    if (own.n != 1) {
        return;
    }
    struct box box = own.last->seen;
    turn_page(app, previous);
    struct items before = count_items(app_frame(app));
    bool is_first_result = app_location(app)->screen == SCREEN_SEARCH && !before.is_last_below_row;
    bool could_spare = before.n >= 3 && !before.is_last_below_tab && !is_first_result &&
                       before.last->node.role == ROLE_ITEM &&
                       before.last->seen.h + app->style.gap_px + box.h <= own.turned.h;
    turn_page(app, page);
    if (could_spare) {
        walk_tell(walk, "a page holds a single item", count_items(app_frame(app)).last->node.name,
                  box);
    }
}
