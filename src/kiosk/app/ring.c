#include "kiosk/app/ring.h"

#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "base/wipe.h"
#include "kiosk/app/screen.h"
#include "kiosk/app/speak.h"
#include "lib/ui/focus.h"

uint64_t ring_page(const struct app *app)
{
    const struct visit *visit = &app->visit;
    const struct location *location = app_location(app);
    uint64_t hash = HASH_BEGIN;
    const int numbers[] = {visit->trail.n,      (int)location->screen,  location->arg,
                           location->page,      (int)visit->idle.state, (int)visit->scan.news,
                           (int)visit->visitor, visit->shows_more};
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        hash = hash_word(hash, (uint64_t)(uint32_t)numbers[i]);
    }
    return hash_text(hash, location->ref);
}

uint64_t ring_where(const struct app *app)
{
    const struct lookup *lookup = &app->visit.lookup;
    return app_location(app)->screen == SCREEN_TICKET
               ? hash_word(hash_word(ring_page(app), lookup->state), lookup->sure)
               : ring_page(app);
}

void ring_stops(const struct app *app, const struct draw_list *list, struct stops *out)
{
    stops_make(list, &app->style, app->visit.ring.by, out);
}

static const struct draw_cmd *first_of(const struct app *app, const struct draw_list *list)
{
    struct stops stops;
    ring_stops(app, list, &stops);
    return stops_first(&stops);
}

const struct draw_cmd *ring_find(const struct app *app, const struct draw_list *list)
{
    const struct ring *ring = &app->visit.ring;
    if (!ring->is_shown) {
        return NULL;
    }
    if (ring->where != ring_where(app) || ring->id[0] == '\0') {
        return first_of(app, list);
    }
    const struct draw_cmd *same = draw_find_id(list, ring->id);
    if (same && same->node.action.kind != 0) {
        return same;
    }
    /* While a page is read other tools stand in the place of some. */
    struct box box = ring->box;
    same = ring->is_on_frame ? draw_hit(list, box.x + box.w / 2, box.y + box.h / 2) : NULL;
    return same && stops_is_frame(&same->node) ? same : first_of(app, list);
}

bool ring_row(const struct app *app, const struct draw_list *list, struct stops *stops,
              struct stops_row *row)
{
    const struct ring *ring = &app->visit.ring;
    if (!ring->is_shown || ring->by != STOPS_BY_SWITCH || ring->is_in_row) {
        return false;
    }
    ring_stops(app, list, stops);
    int at = stops_index(stops, ring_find(app, list));
    if (at < 0) {
        return false;
    }
    *row = stops_row_of(stops, at);
    return row->end - row->first > 1;
}

static const struct draw_cmd *input_of(const struct draw_list *list)
{
    const struct draw_cmd *cmd = NULL;
    while ((cmd = draw_next_node(list, cmd)) != NULL && !stops_is_input(&cmd->node))
        ;
    return cmd;
}

bool ring_has_input(struct app *app)
{
    return input_of(app_frame(app)) != NULL;
}

bool ring_is_on_input(struct app *app)
{
    const struct draw_cmd *cmd = ring_find(app, app_frame(app));
    return cmd && stops_is_input(&cmd->node);
}

/* ---- where it stands ---- */

void ring_set(struct app *app, const struct draw_cmd *cmd)
{
    struct ring *ring = &app->visit.ring;
    ring->where = ring_where(app);
    ring->box = cmd->seen;
    ring->is_on_frame = stops_is_frame(&cmd->node);
    ring->has_come_itself = false;
    (void)str_copy(ring->id, sizeof ring->id, cmd->node.id);
}

void ring_come_to(struct app *app, const struct draw_cmd *cmd)
{
    struct ring *ring = &app->visit.ring;
    if (!cmd) {
        return;
    }
    ring_set(app, cmd);
    ring->is_in_row = false;
    ring->has_come_itself = true;
    ring->came_ms = app->setup.at_ms;
    app->is_stale = true;
    speak_ring(app);
}

uint64_t ring_lead_of(const struct stops *stops)
{
    return stops->lead && focus_can(stops->lead) ? hash_text(HASH_BEGIN, stops->lead->node.id) : 0;
}

/* Where it stood under a dialog that has just gone; else NULL. */
static const struct draw_cmd *follow_dialog(struct app *app, const struct draw_list *list)
{
    struct ring *ring = &app->visit.ring;
    bool is_dialog = app->visit.idle.state != IDLE_NO || app->visit.scan.news != SCAN_NOTHING;
    uint64_t left_where = ring->left_where;
    if (is_dialog && left_where == 0) {
        ring->left_where = ring->where;
        memcpy(ring->left_id, ring->id, sizeof ring->left_id);
    } else if (!is_dialog) {
        ring->left_where = 0;
    }
    bool is_back = !is_dialog && left_where == ring_where(app) && ring->left_id[0] != '\0';
    return is_back ? draw_find_id(list, ring->left_id) : NULL;
}

void ring_follow(struct app *app)
{
    struct ring *ring = &app->visit.ring;
    struct stops stops;
    if (!ring->is_shown) {
        return;
    }
    const struct draw_list *list = app_frame(app);
    const struct draw_cmd *cmd = ring_find(app, list);
    ring_stops(app, list, &stops);
    uint64_t lead = ring_lead_of(&stops);
    const struct draw_cmd *left = follow_dialog(app, list);
    if (left) {
        ring_come_to(app, left);
        speak_back(app);
    } else if (cmd && ring->where == ring_where(app) && ring->is_on_frame &&
               stops_is_frame(&cmd->node)) {
        ring_set(app, cmd);
    } else if (cmd && (ring->where != ring_where(app) || !str_equal(ring->id, cmd->node.id))) {
        ring_come_to(app, cmd);
    } else if (lead != 0 && lead != ring->lead && app_screen(app)->digits_max > 0) {
        ring_come_to(app, stops.lead);
    }
    ring->lead = lead;
}

void ring_to_input(struct app *app)
{
    const struct draw_cmd *input = app->visit.ring.is_shown ? input_of(app_frame(app)) : NULL;
    if (input && !ring_is_on_input(app)) {
        ring_set(app, input);
        app->is_stale = true;
    }
}

void ring_hide(struct app *app)
{
    if (!app->visit.ring.is_shown) {
        return;
    }
    wipe_memory(&app->visit.ring, sizeof app->visit.ring);
    app->is_stale = true;
}
