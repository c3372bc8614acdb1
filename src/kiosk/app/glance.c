#include "kiosk/app/glance.h"

#include "base/hash.h"
#include "kiosk/app/screen.h"

/* What makes it another page to somebody who looks at it. Turning the pages of a list does not: its
 * buttons stay, and whoever taps them quickly wants to get further. */
static uint64_t page_of(const struct app *app)
{
    const struct visit *visit = &app->visit;
    const struct location *location = app_location(app);
    bool is_call = location->screen == SCREEN_CALL, is_ticket = location->screen == SCREEN_TICKET;
    const int numbers[] = {
        visit->trail.n,
        (int)location->screen,
        location->arg,
        (int)visit->idle.state,
        (int)visit->scan.news,
        (int)visit->badge,
        visit->helper[0] != '\0',
        visit->shows_more,
        (int)visit->lang,
        (int)visit->type_scale,
        (int)visit->theme,
        (int)visit->reach,
        is_call ? (int)call_state_of(app) : 0,
        is_ticket ? (int)visit->lookup.state : 0,
        is_ticket ? (int)visit->lookup.sure : 0,
    };
    uint64_t hash = HASH_BEGIN;
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        hash = hash_word(hash, (uint64_t)(uint32_t)numbers[i]);
    }
    return hash_text(hash, location->ref);
}

uint64_t glance_target(const struct draw_cmd *cmd)
{
    const struct action *action = &cmd->node.action;
    uint64_t hash = hash_part(HASH_BEGIN, cmd->node.id);
    hash = hash_word(hash_word(hash, (uint64_t)action->kind), (uint64_t)action->arg);
    return hash_part(hash, action->ref ? action->ref : "");
}

void glance_begin(struct app *app)
{
    int64_t long_ago = app->setup.at_ms - GLANCE_BEFORE_MS;
    app->glance = (struct glance){.page = page_of(app),
                                  .since_ms = long_ago,
                                  .last.at_ms = long_ago,
                                  .touched_for.at_ms = long_ago};
}

/* While the terminal was busy it read nothing, and showed nothing either. */
static int64_t came_ms(const struct event *event)
{
    return event->at_ms - event->late_ms;
}

static bool is_near(const struct app *app, const struct glance_spot *spot, int x, int y)
{
    int64_t most = style_px(&app->style, GLANCE_SPOT_PX), dx = x - spot->x, dy = y - spot->y;
    return dx * dx + dy * dy <= most * most;
}

/* In handwriting, digits replace the candidates, so a double tap on a candidate would type one. */
static bool is_on_keyboard(const struct app *app, const struct draw_cmd *hit)
{
    int kind = hit->node.action.kind;
    return (kind == ACT_KEY && (!typing_is_on(app) || typing_mode(app) != PAD_INK)) ||
           kind == ACT_PAD || kind == ACT_CANDIDATE || kind == ACT_INK;
}

/* What was tapped has made room for something else, without another page. */
static bool is_replaced(struct app *app, const struct draw_cmd *hit, const struct event *event)
{
    const struct glance_spot *last = &app->glance.last;
    if (app->visit.touch.tapped == 0 || came_ms(event) - last->at_ms >= GLANCE_SEEN_MS ||
        is_on_keyboard(app, hit) || !is_near(app, last, event->x, event->y)) {
        return false;
    }
    const struct draw_cmd *there = draw_hit(app_frame(app), last->x, last->y);
    return there && glance_target(there) != app->visit.touch.tapped;
}

/* It cannot be taken back by going back. */
static bool is_final(const struct app *app, const struct draw_cmd *hit)
{
    switch ((enum action_kind)hit->node.action.kind) {
    case ACT_END:
    case ACT_CALL_OFF:
    case ACT_SCAN_LEAVE:
        return true;
    case ACT_HOME:
        return app_location(app)->screen == SCREEN_RESULT || app->visit.draft.kind != DRAFT_NONE;
    default:
        return hit->node.is_submit;
    }
}

static bool is_waiting(const struct app *app, const struct draw_cmd *cmd, int64_t at_ms)
{
    const struct glance *glance = &app->glance;
    int reach = style_px(&app->style, GLANCE_SPOT_PX);
    return at_ms < glance->ready_ms && cmd->kind == DRAW_NODE &&
           cmd->node.enabled == NODE_ENABLED && is_final(app, cmd) &&
           box_contains(box_inset(cmd->seen, -reach, -reach), glance->touched_for.x,
                        glance->touched_for.y);
}

bool glance_refuses(struct app *app, const struct draw_cmd *hit, const struct event *event)
{
    struct glance *glance = &app->glance;
    if (!hit) {
        return false;
    }
    if (is_waiting(app, hit, came_ms(event))) {
        /* Staff who hurry to take an alarm must get through. */
        if (app->model.alert.ringing == NULL || !clerk_is_in(&app->visit.staff.clerk)) {
            glance->ready_ms = came_ms(event) + GLANCE_READ_MS;
            app->is_stale = app->is_stale || !glance->is_faded;
        }
        return true;
    }
    bool is_new = !glance->is_known && came_ms(event) - glance->since_ms < GLANCE_SEEN_MS;
    bool is_same_spot = is_near(app, &glance->touched_for, event->x, event->y);
    return is_replaced(app, hit, event) || (is_new && (is_same_spot || !glance->is_own));
}

void glance_fade(struct app *app, struct draw_list *list)
{
    colour veil = (app->style.surface & 0xffffffU) | 0xb0000000U;
    app->glance.is_faded = false;
    for (size_t i = list->n; app->setup.at_ms < app->glance.ready_ms && i-- > 0;) {
        if (list->cmds[i].kind == DRAW_DIM) {
            return;
        }
        if (is_waiting(app, &list->cmds[i], app->setup.at_ms)) {
            draw_rect(list, list->cmds[i].seen, app->style.radius_field_px, veil);
            app->glance.is_faded = true;
        }
    }
}

int64_t glance_deadline_ms(const struct app *app)
{
    return app->glance.is_faded ? app->glance.ready_ms : INT64_MAX;
}

static void stop_fading(struct app *app)
{
    app->is_stale = app->is_stale || app->glance.is_faded;
    app->glance.is_faded = false;
}

void glance_down(struct app *app, const struct event *event)
{
    app->glance.last = (struct glance_spot){event->x, event->y, event->at_ms};
}

void glance_up(struct app *app, const struct event *event)
{
    app->glance.last.at_ms = event->at_ms;
}

void glance_follow(struct app *app, const struct event *event)
{
    struct glance *glance = &app->glance;
    uint64_t page = page_of(app);
    if (event->at_ms >= glance->ready_ms) {
        stop_fading(app);
    }
    glance->was_offline =
        app->link.state == LINK_OFFLINE || (glance->was_offline && page == glance->page);
    if (page == glance->page) {
        return;
    }
    glance->page = page;
    glance->since_ms = event->at_ms;
    glance->is_own = event->kind == EVENT_TOUCH_UP || event->kind == EVENT_KEY;
    glance->is_known = false;
    glance->touched_for = glance->last;
    bool follows_touch = event->at_ms - glance->last.at_ms < GLANCE_BEFORE_MS;
    glance->ready_ms = follows_touch ? event->at_ms + GLANCE_READ_MS : 0;
    app->is_stale = true; /* Speech may have asked for the frame already. */
}

bool glance_has_reconnected(const struct app *app)
{
    return app->glance.was_offline && app->link.state == LINK_ONLINE &&
           app->glance.page == page_of(app);
}

void glance_tell(struct app *app)
{
    app->glance.is_known = true;
    app->glance.ready_ms = 0;
    stop_fading(app);
    app->visit.touch.tapped = 0;
}
