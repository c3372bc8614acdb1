/* Checks the design rules for pictures, dashes and the colour of the Emergency button. */
#include "base/str.h"
#include "kiosk/walk/walk.h"

constexpr int SLACK_PX = 2;

static bool is_control(const struct draw_cmd *cmd)
{
    return cmd->kind == DRAW_NODE &&
           (cmd->node.action.kind != 0 || cmd->node.enabled == NODE_DISABLED);
}

static bool is_same(struct box a, struct box b)
{
    return a.x == b.x && a.y == b.y && a.w == b.w && a.h == b.h;
}

/* Returns the rectangle that has the control's own box, or NULL. */
static const struct draw_cmd *find_surface(const struct draw_list *list,
                                           const struct draw_cmd *control)
{
    for (const struct draw_cmd *cmd = control; cmd-- > list->cmds;) {
        if (cmd->kind == DRAW_RECT && is_same(cmd->box, control->box)) {
            return cmd;
        }
    }
    return nullptr;
}

/* Checks what is drawn beneath a text. A filled rectangle between a picture and the text counts as
 * the text's background. */
static void look_below_text(struct walk *walk, const struct draw_list *list,
                            const struct draw_cmd *text)
{
    struct box line = box_inset(text->box, SLACK_PX, SLACK_PX);
    for (const struct draw_cmd *cmd = text; cmd-- > list->cmds;) {
        struct box both = box_intersect(cmd->seen, line);
        if (cmd->kind == DRAW_RECT && cmd->rect.fill != 0 && is_same(both, line)) {
            return;
        }
        if (cmd->kind == DRAW_PICTURE && cmd->picture.is_cropped && !box_is_empty(both)) {
            walk_tell(walk, "text lies on a picture", text->text.utf8, text->box);
            return;
        }
    }
}

static void look_at_picture(struct walk *walk, const struct draw_cmd *cmd)
{
    const char *drawing = cmd->picture.drawing;
    if (drawing[0] != '\0' && walk->world->app.style.theme == THEME_CONTRAST) {
        walk_tell(walk, "a drawing in high contrast", drawing, cmd->box);
    }
    /* A cover may be as flat as 2:1, or 5:2 if it spans the screen. */
    int halves = cmd->box.w == walk->world->app.style.width_px ? 5 : 4;
    if (str_starts(drawing, "covers/") &&
        (cmd->box.h > cmd->box.w + SLACK_PX || 2 * cmd->box.w > halves * (cmd->box.h + SLACK_PX))) {
        walk_tell(walk, "a cover is too high or too flat", drawing, cmd->box);
    }
}

static bool lies_on(const struct draw_list *list, const struct draw_cmd *surface, colour ground)
{
    for (const struct draw_cmd *cmd = surface; cmd-- > list->cmds;) {
        if (cmd->kind == DRAW_RECT && cmd->rect.fill != 0 &&
            box_contains(cmd->seen, surface->box.x - 1, surface->box.y + surface->box.h / 2)) {
            return cmd->rect.fill == ground;
        }
    }
    return false;
}

/* Checks that Emergency is the only red button, the last of its bar, and the only filled one
 * there. */
static void look_at_emergency(struct walk *walk, const struct draw_list *list, size_t first)
{
    const struct style *style = &walk->world->app.style;
    const struct draw_cmd *sos = draw_find_id(list, "nav.sos");
    const struct draw_cmd *red = sos != nullptr ? find_surface(list, sos) : nullptr;
    if (red == nullptr) {
        return;
    }
    if (style->is_red_gold &&
        (red->rect.border != style->on_alarm || !lies_on(list, red, style->ink))) {
        walk_tell(walk, "Emergency lacks its white edge or its dark corner", sos->node.name,
                  sos->box);
    }
    for (const struct draw_cmd *cmd = list->cmds + first; cmd < list->cmds + list->n; cmd++) {
        const struct draw_cmd *own =
            cmd != sos && is_control(cmd) ? find_surface(list, cmd) : nullptr;
        bool is_in_bar = cmd->box.y == sos->box.y;
        if (own != nullptr &&
            (own->rect.fill == style->alarm ||
             (is_in_bar && (cmd->node.trait == TRAIT_FILLED || cmd->box.x > sos->box.x)))) {
            walk_tell(walk, "a button competes with Emergency", cmd->node.name, cmd->box);
        }
    }
}

void walk_surfaces(struct walk *walk, const struct draw_list *list, size_t first)
{
    for (const struct draw_cmd *cmd = list->cmds + first; cmd < list->cmds + list->n; cmd++) {
        if (box_is_empty(cmd->seen)) {
            continue;
        }
        const struct draw_cmd *surface = is_control(cmd) ? find_surface(list, cmd) : nullptr;
        if (surface != nullptr && surface->rect.edge == EDGE_DASHED) {
            walk_tell(walk, "a control is dashed", cmd->node.name, cmd->box);
        } else if (cmd->kind == DRAW_TEXT) {
            look_below_text(walk, list, cmd);
        } else if (cmd->kind == DRAW_PICTURE) {
            look_at_picture(walk, cmd);
        }
    }
    if (app_location(&walk->world->app)->screen == SCREEN_HOME) {
        look_at_emergency(walk, list, first);
    }
}
