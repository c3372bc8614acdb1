/* Checks that only touchable things look touchable, that a screen announces a result only once, and
 * that no first page of several is more than half empty. */
#include "base/str.h"
#include "kiosk/walk/walk.h"

static bool holds_middle(struct box outer, struct box inner)
{
    return box_contains(outer, inner.x + inner.w / 2, inner.y + inner.h / 2);
}

/* Returns whether the command is a visible control. A disabled control counts, because it still
 * looks like one. */
static bool is_control(const struct draw_cmd *cmd)
{
    return cmd->kind == DRAW_NODE && !box_is_empty(cmd->seen) &&
           (cmd->node.action.kind != 0 || cmd->node.enabled == NODE_DISABLED ||
            cmd->node.trait == TRAIT_LEADS);
}

/* Returns whether the shape may look touchable: it belongs to a control or lies on one, or it is
 * the background of touchable rows, of keys, or of the controls on a home page's card. */
static bool is_touchable(const struct app *app, const struct draw_list *list, size_t first,
                         struct box shape)
{
    bool is_home = app_location(app)->screen == SCREEN_HOME;
    for (const struct draw_cmd *cmd = list->cmds + first; cmd < list->cmds + list->n; cmd++) {
        struct box on = box_intersect(cmd->box, shape);
        if (is_control(cmd) && on.w == shape.w && on.h == shape.h) {
            return true;
        }
        if (is_control(cmd) && holds_middle(shape, cmd->box) &&
            (is_home || cmd->node.role == ROLE_ITEM || cmd->node.role == ROLE_KEY ||
             2 * cmd->box.w * cmd->box.h >= shape.w * shape.h)) {
            return true;
        }
    }
    return false;
}

/* Returns the first words that are written on the shape, or NULL. */
static const char *find_words(const struct draw_list *list, const struct draw_cmd *shape)
{
    for (const struct draw_cmd *cmd = shape + 1; cmd < list->cmds + list->n; cmd++) {
        if (cmd->kind == DRAW_TEXT && !box_is_empty(cmd->seen) &&
            holds_middle(shape->box, cmd->box)) {
            return cmd->text.utf8;
        }
    }
    return nullptr;
}

bool walk_is_lip(const struct style *style, const struct draw_list *list,
                 const struct draw_cmd *cmd)
{
    const struct draw_cmd *face = cmd + 1;
    return style->lip_px > 0 && face < list->cmds + list->n && cmd->kind == DRAW_RECT &&
           face->kind == DRAW_RECT && !box_is_empty(cmd->seen) && cmd->rect.radius_px > 0 &&
           face->box.x == cmd->box.x && face->box.w == cmd->box.w &&
           face->box.y + face->box.h + style->lip_px == cmd->box.y + cmd->box.h;
}

/* Returns whether the rectangle looks like a button: it has an outline, or the filled button's
 * colour and round corners. A disc with a number does not count. */
static bool has_buttons_shape(const struct style *style, const struct draw_cmd *cmd)
{
    if (cmd->kind != DRAW_RECT || box_is_empty(cmd->seen) || cmd->box.w == cmd->box.h) {
        return false;
    }
    bool has_outline = cmd->rect.border != 0 && cmd->rect.border_px > 0;
    return cmd->rect.fill != 0 &&
           (has_outline ||
            (cmd->rect.radius_px > 0 && style->theme == THEME_LIGHT &&
             (cmd->rect.fill == style->accent.fill || cmd->rect.fill == style->alarm)));
}

static void look_at_shapes(struct walk *walk, const struct draw_list *list, size_t first)
{
    const struct style *style = &walk->world->app.style;
    /* When a dialog is open (`first` > 0), its background panel is drawn before its first text.
     * That panel may have a button's shape. */
    bool is_panel = first > 0;
    for (const struct draw_cmd *cmd = list->cmds + first; cmd < list->cmds + list->n; cmd++) {
        is_panel = is_panel && cmd->kind != DRAW_TEXT;
        const char *words = has_buttons_shape(style, cmd) ? find_words(list, cmd) : nullptr;
        if (words != nullptr && !is_panel &&
            !is_touchable(&walk->world->app, list, first, cmd->box)) {
            walk_tell(walk, "a statement looks like a button", words, cmd->box);
        }
        if (walk_is_lip(style, list, cmd) &&
            !is_touchable(&walk->world->app, list, first, cmd[1].box)) {
            words = find_words(list, cmd + 1);
            walk_tell(walk, "a statement has a lip", words != nullptr ? words : "", cmd[1].box);
        }
    }
}

static bool is_on_control(const struct draw_list *list, size_t first, struct box box)
{
    for (const struct draw_cmd *cmd = list->cmds + first; cmd < list->cmds + list->n; cmd++) {
        if ((is_control(cmd) || (cmd->kind == DRAW_NODE && cmd->node.role == ROLE_ITEM)) &&
            holds_middle(cmd->box, box)) {
            return true;
        }
    }
    return false;
}

/* Checks that at most one check mark announces a result, on a round emblem, a banner or a tag.
 * Other check marks do not count: a timeline's are on discs of the accent colour, a list's belong
 * to its rows, and a blue one means "on time". */
static void look_at_ticks(struct walk *walk, const struct draw_list *list, size_t first)
{
    const struct style *style = &walk->world->app.style;
    int ticks = 0;
    for (const struct draw_cmd *cmd = list->cmds + first + 1; cmd < list->cmds + list->n; cmd++) {
        if (cmd->kind != DRAW_ICON || box_is_empty(cmd->seen) ||
            !str_equal(cmd->icon.name, "check") || is_on_control(list, first, cmd->box) ||
            (cmd->icon.line == style->blue.ink) ||
            (cmd[-1].kind == DRAW_RECT && cmd[-1].rect.fill == style->accent.deep &&
             cmd[-1].box.w == cmd[-1].box.h && cmd->box.w <= style_px(style, 28))) {
            continue;
        }
        if (++ticks == 2) {
            walk_tell(walk, "a result is said twice", "", cmd->box);
        }
    }
}

/* Returns how far down the page is filled, in percent of the paged area, averaged over its left and
 * right halves. */
static int measure_filling(const struct draw_list *list, const struct draw_cmd *paged)
{
    constexpr int STRIPS = 2;
    int filled = 0;
    for (int i = 0; i < STRIPS; i++) {
        struct box strip = box_column(paged->box, i, STRIPS, 0);
        int end_y = strip.y;
        for (const struct draw_cmd *cmd = paged + 1; cmd < list->cmds + list->n; cmd++) {
            struct box part = box_intersect(cmd->seen, strip);
            if (cmd->kind == DRAW_NODE && str_equal(cmd->node.id, "nav.previous")) {
                break;
            }
            if (!box_is_empty(part) && part.y + part.h > end_y) {
                end_y = part.y + part.h;
            }
        }
        filled += end_y - strip.y;
    }
    return 100 * filled / (STRIPS * paged->box.h);
}

/* Checks that a page with a next page is at least half full. A small paged area, as beside keys or
 * bars, is exempt: moving one block to the next page may empty half of it. */
static void look_at_filling(struct walk *walk, const struct draw_list *list)
{
    constexpr int FILLED_LEAST = 50;
    const struct draw_cmd *next = draw_find_id(list, "nav.next");
    for (const struct draw_cmd *cmd = list->cmds; next != nullptr && cmd < list->cmds + list->n;
         cmd++) {
        if (cmd->kind == DRAW_NODE && cmd->node.has_scroll && next->node.enabled == NODE_ENABLED &&
            2 * cmd->box.w * cmd->box.h >= list->window.w * list->window.h &&
            measure_filling(list, cmd) < FILLED_LEAST) {
            walk_tell(walk, "a half-empty page has a pager", cmd->node.name, cmd->box);
        }
    }
}

void walk_statements(struct walk *walk, const struct draw_list *list, size_t first)
{
    /* The menu editor is exempt, because it shows pictures of tiles. */
    if (app_location(&walk->world->app)->screen != SCREEN_STUDIO) {
        look_at_shapes(walk, list, first);
    }
    look_at_ticks(walk, list, first);
    /* Staff pages need not be half full, because their charts, maps and tables cannot be split
     * across pages. */
    if (!clerk_is_in(&walk->world->app.visit.staff.clerk) &&
        app_location(&walk->world->app)->page == 0) {
        look_at_filling(walk, list);
    }
}
