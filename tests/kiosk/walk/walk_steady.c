/* Checks that a screen's layout is predictable: what a visitor needs next is on the first page, no
 * heading stands alone, no control that undoes lies where she has just tapped, and no control moves
 * when the network returns. */
#include "kiosk/walk/walk.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"

static const struct draw_list *show_page(struct app *app, int page)
{
    app_location_mutable(app)->page = page;
    app->is_stale = true;
    return app_frame(app);
}

static bool is_followed(const struct draw_list *list, const struct draw_cmd *heading,
                        struct box turned)
{
    for (const struct draw_cmd *cmd = heading + 1; cmd < list->cmds + list->n; cmd++) {
        if (cmd->kind == DRAW_NODE && str_starts(cmd->node.id, "nav.")) {
            return false;
        }
        if (cmd->kind == DRAW_NODE && box_contains(turned, cmd->seen.x, cmd->seen.y) &&
            (cmd->node.role != ROLE_TEXT || cmd->seen.y != heading->seen.y)) {
            return true;
        }
    }
    return false;
}

static void look_at_headings(struct walk *walk, const struct draw_list *list)
{
    struct box turned = {};
    for (const struct draw_cmd *cmd = nullptr; (cmd = draw_next_node(list, cmd)) != nullptr;) {
        turned = cmd->node.has_scroll ? cmd->box : turned;
        if (cmd->node.trait == TRAIT_HEADING && box_contains(turned, cmd->seen.x, cmd->seen.y) &&
            !is_followed(list, cmd, turned)) {
            walk_tell(walk, "a heading has nothing under it", cmd->node.name, cmd->seen);
        }
    }
}

/* Returns whether the visitor needs this node first: a rating, a field to fill in, or a reply from
 * staff. */
static bool is_needed_first(const struct app *app, const struct draw_node *node)
{
    enum screen_id screen = app_location(app)->screen;
    return node->action.kind == ACT_RATE || strstr(node->name, WALK_REPLY) != nullptr ||
           strstr(node->value, WALK_REPLY) != nullptr ||
           (node->role == ROLE_INPUT && app_is_step_of_form(screen));
}

static int count_needed(const struct app *app, const struct draw_list *list)
{
    int n = 0;
    for (const struct draw_cmd *cmd = nullptr; (cmd = draw_next_node(list, cmd)) != nullptr;) {
        n += is_needed_first(app, &cmd->node);
    }
    return n;
}

void walk_first_page(struct walk *walk)
{
    struct app *app = &walk->world->app;
    const struct draw_list *list = app_frame(app);
    int page = app_location(app)->page;
    look_at_headings(walk, list);
    if (page == 0 || count_needed(app, list) == 0) {
        return;
    }
    bool has_rating = draw_find_id(list, "rating.5") != nullptr;
    list = show_page(app, 0);
    if (count_needed(app, list) == 0 || (has_rating && draw_find_id(list, "rating.5") == nullptr)) {
        walk_tell(walk, "the next step is not on the first page", "", list->window);
    }
    (void)show_page(app, page);
}

static bool undoes(const struct draw_node *node)
{
    int kind = node->action.kind;
    return kind == ACT_ASK_CANCEL || kind == ACT_ASK_WITHDRAW || kind == ACT_ASK_REOPEN ||
           kind == ACT_CALL_OFF || str_equal(node->id, "say.mended") ||
           str_equal(node->id, "say.free");
}

void walk_undoing(struct walk *walk, struct box tapped)
{
    const struct draw_list *list = app_frame(&walk->world->app);
    for (int i = 1; i < 4; i++) {
        const struct draw_cmd *hit =
            draw_hit(list, tapped.x + i * tapped.w / 4, tapped.y + tapped.h / 2);
        if (hit != nullptr && undoes(&hit->node)) {
            walk_tell(walk, "it undoes, where the last step was", hit->node.name, hit->seen);
            return;
        }
    }
}

static const struct draw_list *show_link(struct app *app, enum link_state state)
{
    app->link.state = state;
    glance_follow(app, &(struct event){.at_ms = app->setup.at_ms});
    glance_tell(app);
    app->is_stale = true;
    return app_frame(app);
}

static bool has_offline_banner(const struct app *app, const struct draw_list *list)
{
    for (const struct draw_cmd *cmd = list->cmds; cmd < list->cmds + list->n; cmd++) {
        if (cmd->kind == DRAW_ICON && str_equal(cmd->icon.name, "wifioff") &&
            cmd->box.y > app->style.header_px) {
            return true;
        }
    }
    return false;
}

void walk_offline(struct walk *walk)
{
    struct app *app = &walk->world->app;
    enum link_state state = app->link.state;
    char key[CONTENT_ID_SIZE + 32];
    (void)snprintf(key, sizeof key, "offline %d %d %d", (int)app_location(app)->screen,
                   app_location(app)->arg, (int)app->visit.visitor);
    if (app_location(app)->page != 0 || app->link.is_refused || !walk_is_new(walk, key)) {
        return;
    }
    const struct draw_list *offline = show_link(app, LINK_OFFLINE);
    const struct draw_list *online = show_link(app, LINK_ONLINE);
    for (const struct draw_cmd *cmd = nullptr; (cmd = draw_next_node(offline, cmd)) != nullptr;) {
        const struct draw_cmd *same =
            cmd->node.action.kind != 0 ? draw_find_id(online, cmd->node.id) : nullptr;
        struct box box = cmd->seen;
        if (same != nullptr && has_offline_banner(app, offline) &&
            !box_contains(same->seen, box.x + box.w / 2, box.y + box.h / 2)) {
            walk_tell(walk, "it moves when the network returns", same->node.id, same->seen);
            break;
        }
    }
    app->glance.was_offline = false;
    (void)show_link(app, state);
}
