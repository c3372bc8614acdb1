#include "kiosk/app/missing.h"

#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "kiosk/app/ring.h"
#include "kiosk/app/screen.h"

constexpr int PAGES_MAX = 40;
constexpr int MARK_PX = 6;
constexpr int MARK_GAP_PX = 4;

struct tap missing_lead(struct tap tap, const char *id)
{
    if (tap.state == TAP_DISABLED && id != nullptr) {
        tap.action = (struct action){ACT_MISSING, 0, id};
    }
    return tap;
}

/* Returns the id of the control whose input this disabled button lacks, or NULL. The buttons for
 * reopening and looking up have fixed controls. If a complete phone number cannot be looked up, the
 * network is missing, which no control can supply. */
static const char *find_lack(const struct app *app, const struct draw_list *list,
                             const struct draw_node *node)
{
    if (node->enabled != NODE_DISABLED) {
        return nullptr;
    }
    switch (node->action.kind) {
    case ACT_MISSING:
        return node->action.ref;
    case ACT_REOPEN:
        return app->visit.lookup.reason == 0 ? "why" : nullptr;
    case ACT_LOOK_UP:
        if (draw_find_id(list, "field.number") != nullptr) {
            return "field.number";
        }
        return draft_phone_is_whole(app->visit.lookup.phone) ? nullptr : "field.phone";
    default:
        return nullptr;
    }
}

/* Returns the next disabled button in the display list that names a missing input, or NULL. Pass
 * NULL as `after` to get the first. */
static const struct draw_cmd *find_button(const struct app *app, const struct draw_list *list,
                                          const struct draw_cmd *after)
{
    while ((after = draw_next_node(list, after)) != nullptr &&
           find_lack(app, list, &after->node) == nullptr) {
    }
    return after;
}

/* Returns the next control in the display list whose id is `id` or begins with `id` and a dot, or
 * NULL. Pass NULL as `after` to get the first. */
static const struct draw_cmd *find_control(const struct draw_list *list, const char *id,
                                           const struct draw_cmd *after)
{
    size_t len = strlen(id);
    while ((after = draw_next_node(list, after)) != nullptr) {
        const char *own = after->node.id;
        if (strncmp(own, id, len) == 0 && (own[len] == '\0' || own[len] == '.')) {
            break;
        }
    }
    return after;
}

/* Turns to the page that has this control, and returns the control. Returns NULL, with the page
 * unchanged, if no page has it. */
static const struct draw_cmd *turn_to(struct app *app, const char *id)
{
    int was = app_location(app)->page;
    const struct draw_cmd *found = find_control(app_frame(app), id, nullptr);
    for (int page = 0; found == nullptr && page < PAGES_MAX; page++) {
        app_location_mutable(app)->page = page;
        app->is_stale = true;
        found = find_control(app_frame(app), id, nullptr);
        const struct draw_cmd *next = draw_find_id(app_frame(app), "nav.next");
        if (next == nullptr || next->node.enabled == NODE_DISABLED) {
            break;
        }
    }
    if (found == nullptr) {
        app_location_mutable(app)->page = was;
    }
    return found;
}

void missing_tap(struct app *app, int from_x, int from_y, int x, int y, struct effects *effects)
{
    char id[2 * CONTENT_ID_SIZE];
    const struct draw_list *list = app_frame(app);
    const struct draw_cmd *button = find_button(app, list, nullptr);
    while (button != nullptr && !box_contains(button->seen, x, y)) {
        button = find_button(app, list, button);
    }
    if (button == nullptr || !box_contains(button->seen, from_x, from_y) ||
        !str_copy(id, sizeof id, find_lack(app, list, &button->node))) {
        return;
    }
    const struct draw_cmd *control = turn_to(app, id);
    app->is_stale = true;
    if (control != nullptr && control->node.role == ROLE_INPUT &&
        control->node.action.kind == ACT_GO) {
        app_act(app, &(struct action){ACT_GO, control->node.action.arg, ""}, effects);
    } else {
        app->visit.missing = hash_text(ring_page(app), id);
    }
}

static struct box enclose(struct box a, struct box b)
{
    int x = a.x < b.x ? a.x : b.x, y = a.y < b.y ? a.y : b.y;
    int right = a.x + a.w > b.x + b.w ? a.x + a.w : b.x + b.w;
    int bottom = a.y + a.h > b.y + b.h ? a.y + a.h : b.y + b.h;
    return (struct box){x, y, right - x, bottom - y};
}

void missing_mark(const struct app *app, struct draw_list *list)
{
    const struct draw_cmd *button =
        app->visit.missing != 0 ? find_button(app, list, nullptr) : nullptr;
    const char *id = button != nullptr ? find_lack(app, list, &button->node) : nullptr;
    if (id == nullptr || app->visit.missing != hash_text(ring_page(app), id)) {
        return;
    }
    const struct draw_cmd *control = find_control(list, id, nullptr);
    if (control == nullptr) {
        return;
    }
    struct box box = control->seen;
    while ((control = find_control(list, id, control)) != nullptr) {
        box = enclose(box, control->seen);
    }
    const struct style *style = &app->style;
    int width = style_px(style, MARK_PX), out = width + style_px(style, MARK_GAP_PX);
    draw_frame(list, box_inset(box, -out, -out), style->radius_tag_px + 2 * out, 0, style->red.ink,
               width, EDGE_SOLID);
}
