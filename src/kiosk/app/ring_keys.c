/* What keys and switches do to the ring, and with what it is on. */
#include "kiosk/app/ring.h"

#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/app/speak.h"
#include "lib/ui/focus.h"

/* ---- acting ---- */

static bool act(struct app *app, const struct draw_cmd *cmd, struct effects *effects)
{
    if (!cmd || cmd->node.enabled == NODE_DISABLED || cmd->node.action.kind == 0) {
        return false;
    }
    /* The frame it stands in may be drawn again while it is carried out. */
    struct action action = cmd->node.action;
    char ref[CONTENT_ID_SIZE];
    if (action.ref && !str_copy(ref, sizeof ref, action.ref)) {
        return false;
    }
    action.ref = action.ref ? ref : NULL;
    app_act(app, &action, effects);
    return true;
}

/* To what led away from this page. */
static void come_back(struct app *app)
{
    struct stops stops;
    ring_stops(app, app_frame(app), &stops);
    for (int i = 0; app->visit.ring.is_shown && i < stops.n; i++) {
        if (hash_text(HASH_BEGIN, stops.at[i]->node.id) == app_location(app)->ring) {
            ring_come_to(app, stops.at[i]);
            speak_back(app);
        }
    }
}

/* What something that was pressed does to the ring while the page stays. */
enum then { THEN_STAYS, THEN_ANEW, THEN_NEXT, THEN_KEYS, THEN_BACK };

static enum then then_of(const struct app *app, const struct draw_node *node)
{
    int kind = node->action.kind;
    if (str_equal(node->id, "nav.back")) {
        return THEN_BACK;
    }
    if (stops_is_key(node)) {
        return app->visit.ring.by == STOPS_BY_SWITCH ? THEN_KEYS : THEN_STAYS;
    }
    if (kind == ACT_PLACE || kind == ACT_DAY || kind == ACT_FILTER) {
        return THEN_ANEW;
    }
    return stops_is_option(node) ? THEN_NEXT : THEN_STAYS;
}

static void go_on(struct app *app, enum then then)
{
    struct stops stops;
    const struct draw_list *list = app_frame(app);
    const struct draw_cmd *pressed = draw_find_id(list, app->visit.ring.id);
    ring_stops(app, list, &stops);
    if (then == THEN_ANEW) {
        ring_come_to(app, stops_first(&stops));
    } else if (then == THEN_KEYS) {
        ring_come_to(app, stops_first_key(&stops));
    } else if (then == THEN_NEXT && pressed) {
        ring_come_to(app, stops_after(&stops, pressed));
    }
}

/* A key that bounces, or a hand that trembles, presses twice: not what nobody has heard of yet. */
static bool is_too_soon(const struct app *app)
{
    const struct ring *ring = &app->visit.ring;
    return ring->has_come_itself && !app->glance.is_known &&
           app->setup.at_ms - ring->came_ms < GLANCE_SEEN_MS;
}

void ring_press(struct app *app, struct effects *effects)
{
    if (ring_show(app, app->visit.ring.is_shown ? app->visit.ring.by : STOPS_BY_KEYPAD, effects)) {
        return;
    }
    ring_follow(app);
    const struct draw_cmd *cmd = ring_find(app, app_frame(app));
    if (!cmd || is_too_soon(app)) {
        return;
    }
    uint64_t where = ring_where(app);
    enum then then = then_of(app, &cmd->node);
    bool is_tool = stops_is_frame(&cmd->node) && cmd->node.action.kind != ACT_HOME;
    struct location *location = app_location_mutable(app);
    int depth = app->visit.trail.n;
    location->ring = is_tool ? location->ring : hash_text(HASH_BEGIN, cmd->node.id);
    if (!act(app, cmd, effects)) {
        speak_ring(app);
        speak_prompt(app);
    } else if (then == THEN_BACK && app->visit.trail.n < depth) {
        come_back(app);
    } else if (app->visit.ring.is_shown && ring_where(app) == where) {
        go_on(app, then);
    }
}

/* ---- moving ---- */

static void ring_put(struct app *app, const struct draw_cmd *cmd, struct effects *effects)
{
    app->is_stale = true;
    if (!cmd) {
        return;
    }
    ring_set(app, cmd);
    /* What is typed next belongs here; but passing by takes back no “no phone”. */
    if (stops_is_input(&cmd->node) && app_screen(app)->digits_max == 0) {
        (void)act(app, cmd, effects);
    }
    speak_ring(app);
    speak_prompt(app);
}

bool ring_show(struct app *app, enum stops_by by, struct effects *effects)
{
    struct ring *ring = &app->visit.ring;
    bool is_new = !ring->is_shown;
    app->is_stale = app->is_stale || ring->by != by || !app->visit.has_keys;
    app->visit.has_keys = true;
    ring->by = by;
    speak_guide(app);
    if (is_new) {
        struct stops stops;
        ring->is_shown = true;
        ring_stops(app, app_frame(app), &stops);
        ring->lead = ring_lead_of(&stops);
        ring_put(app, stops_first(&stops), effects);
    }
    return is_new;
}

static enum stops_by by_of(const struct app *app, uint32_t key)
{
    if (key == EVENT_KEY_TAB || key == EVENT_KEY_BACKTAB) {
        return STOPS_BY_KEYBOARD;
    }
    bool is_keypad = key == EVENT_KEY_PAD_PLUS || key == EVENT_KEY_PAD_MINUS;
    return is_keypad || app->visit.ring.moves_by_digits ? STOPS_BY_KEYPAD : STOPS_BY_ARROWS;
}

/* Left and right go by everything in its order: who sees nothing misses nothing. */
static void step(struct app *app, uint32_t key, struct effects *effects)
{
    struct stops stops;
    /* Who has digits and takes the signs where they need not has no use for the digits' ways. */
    if ((key == EVENT_KEY_PAD_PLUS || key == EVENT_KEY_PAD_MINUS) && !ring_has_input(app)) {
        app->visit.ring.moves_by_digits = false;
    }
    if (ring_show(app, by_of(app, key), effects)) {
        return;
    }
    const struct draw_list *list = app_frame(app);
    const struct draw_cmd *from = ring_find(app, list);
    bool is_back = key == EVENT_KEY_BACKTAB || key == EVENT_KEY_LEFT || key == EVENT_KEY_PAD_MINUS;
    if (from && (key == EVENT_KEY_UP || key == EVENT_KEY_DOWN)) {
        ring_put(app, focus_go(list, from, key == EVENT_KEY_UP ? FOCUS_UP : FOCUS_DOWN), effects);
    } else if (from) {
        ring_stops(app, list, &stops);
        ring_put(app, stops_step(&stops, from, is_back ? -1 : 1), effects);
    }
}

static const struct draw_cmd *option_of(const struct stops *stops, const char *digits)
{
    for (int i = 0; i < stops->n; i++) {
        const struct draw_node *node = &stops->at[i]->node;
        if (stops_is_option(node) &&
            str_starts(node->name + strcspn(node->name, "0123456789"), digits)) {
            return stops->at[i];
        }
    }
    return NULL;
}

void ring_seek(struct app *app, char digit, struct effects *effects)
{
    enum { ONE_NUMBER_MS = 4000 };
    struct ring *ring = &app->visit.ring;
    struct stops stops;
    size_t n = strlen(ring->sought);
    n = app->setup.at_ms - ring->sought_ms < ONE_NUMBER_MS && !ring->has_come_itself &&
                n + 1 < sizeof ring->sought
            ? n
            : 0;
    ring->sought[n] = digit;
    ring->sought[n + 1] = '\0';
    ring->sought_ms = app->setup.at_ms;
    ring_stops(app, app_frame(app), &stops);
    const struct draw_cmd *found = option_of(&stops, ring->sought);
    if (found) {
        ring_put(app, found, effects);
        return;
    }
    ring->sought[0] = '\0';
    if (speak_is_on(app)) {
        speak_aside(app, (enum msg[]){MSG_SPEAK_NO_DIGITS}, 1, 0, effects);
    }
}

/* The touchable thing with the first of these ids that is shown. */
static void act_by_id(struct app *app, const char *id, const char *other, struct effects *effects)
{
    const struct draw_list *list = app_frame(app);
    const struct draw_cmd *cmd = draw_find_id(list, id);
    int depth = app->visit.trail.n;
    if (!cmd && other) {
        cmd = draw_find_id(list, other);
    }
    speak_prompt(app);
    if (act(app, cmd, effects) && str_equal(id, "nav.back") && app->visit.trail.n < depth) {
        come_back(app);
    }
}

bool ring_move(struct app *app, uint32_t key, struct effects *effects)
{
    bool is_warning = app->visit.idle.state == IDLE_WARNING,
         is_told = app->visit.scan.news != SCAN_NOTHING;
    switch (key) {
    case EVENT_KEY_TAB:
    case EVENT_KEY_BACKTAB:
    case EVENT_KEY_UP:
    case EVENT_KEY_DOWN:
    case EVENT_KEY_LEFT:
    case EVENT_KEY_RIGHT:
    case EVENT_KEY_PAD_PLUS:
    case EVENT_KEY_PAD_MINUS:
        step(app, key, effects);
        return true;
    case EVENT_KEY_ESCAPE:
        act_by_id(app,
                  is_warning ? "idle.continue"
                  : is_told  ? "scan.close"
                             : "nav.back",
                  "nav.home", effects);
        return true;
    case EVENT_KEY_HOME:
        act_by_id(app, is_warning ? "idle.continue" : "nav.home", NULL, effects);
        return true;
    case EVENT_KEY_PAGE_UP:
        act_by_id(app, "nav.previous", NULL, effects);
        return true;
    case EVENT_KEY_PAGE_DOWN:
        act_by_id(app, "nav.next", NULL, effects);
        return true;
    default:
        return false;
    }
}

/* ---- switches ---- */

/* A contact that closes again so soon has bounced. A step shows nothing of holding; then it is
 * drawn so often. */
enum { BOUNCE_MS = 40, SHOWN_AFTER_MS = 200, DRAWN_EVERY_MS = 100 };

static bool is_one(const struct app *app)
{
    return !app->setup.has_two_switches && !app->visit.has_two_switches;
}

static enum switch_hold hold_of(const struct app *app, int64_t at_ms)
{
    int64_t held_ms = at_ms - app->visit.ring.down_ms;
    if (!is_one(app) || held_ms < SWITCH_TAKES_MS) {
        return HOLD_STEPS;
    }
    return held_ms < SWITCH_BACK_MS    ? HOLD_TAKES
           : held_ms < SWITCH_RESTS_MS ? HOLD_GOES_BACK
                                       : HOLD_RESTS;
}

/* One further or back: in a row to its next thing, and out of it at either end. */
static void step_switch(struct app *app, int way, struct effects *effects)
{
    struct ring *ring = &app->visit.ring;
    struct stops stops;
    const struct draw_list *list = app_frame(app);
    const struct draw_cmd *from = ring_find(app, list);
    stops_make(list, &app->style, STOPS_BY_SWITCH, &stops);
    int at = stops_index(&stops, from);
    if (at < 0) {
        ring->is_in_row = false;
        ring_put(app, from ? stops_step(&stops, from, way) : NULL, effects);
        return;
    }
    struct stops_row row = stops_row_of(&stops, at);
    if (ring->is_in_row && row.end - row.first > 1) {
        ring->is_in_row = at + way >= row.first && at + way < row.end;
        ring_put(app, stops.at[ring->is_in_row ? at + way : row.first], effects);
        return;
    }
    ring->is_in_row = false;
    at = (way > 0 ? row.end : row.first - 1 + stops.n) % stops.n;
    ring_put(app, stops.at[stops_row_of(&stops, at).first], effects);
}

static void take(struct app *app, struct effects *effects)
{
    struct stops stops;
    struct stops_row row;
    if (ring_row(app, app_frame(app), &stops, &row)) {
        app->visit.ring.is_in_row = true;
        ring_put(app, stops.at[row.first], effects);
    } else {
        ring_press(app, effects);
    }
}

static void let_go(struct app *app, struct effects *effects)
{
    struct ring *ring = &app->visit.ring;
    enum switch_hold hold = hold_of(app, ring->up_ms);
    ring->is_down = false;
    ring->up_ms = 0;
    app->is_stale = true;
    if (ring->is_first) {
        return;
    }
    if (hold == HOLD_TAKES) {
        take(app, effects);
    } else if (hold == HOLD_RESTS) {
        speak_ring(app);
        speak_prompt(app);
    } else {
        step_switch(app, hold == HOLD_STEPS ? 1 : -1, effects);
    }
}

void ring_switch(struct app *app, uint32_t key, int64_t at_ms, struct effects *effects)
{
    struct ring *ring = &app->visit.ring;
    if (key == EVENT_KEY_SWITCH_UP) {
        ring->up_ms = ring->is_down && ring->up_ms == 0 ? at_ms : ring->up_ms;
        return;
    }
    if (key == EVENT_KEY_SWITCH && ring->up_ms != 0 && at_ms - ring->up_ms < BOUNCE_MS) {
        ring->up_ms = 0; /* it is the same press */
        return;
    }
    if (ring->up_ms != 0) {
        let_go(app, effects);
    }
    app->visit.has_two_switches = app->visit.has_two_switches || key == EVENT_KEY_ACT;
    /* The first press only shows where one is, however long it lasts. */
    ring->is_first = ring_show(app, STOPS_BY_SWITCH, effects);
    ring->is_down = key == EVENT_KEY_SWITCH;
    ring->down_ms = at_ms;
    ring->told = HOLD_STEPS;
    if (key == EVENT_KEY_ACT && !ring->is_first) {
        take(app, effects);
    }
}

/* How long it is held means something. */
static bool is_timed(const struct app *app)
{
    const struct ring *ring = &app->visit.ring;
    return ring->is_down && !ring->is_first && is_one(app);
}

bool ring_held(const struct app *app, enum switch_hold *hold, int *permille)
{
    static const int64_t from_ms[] = {0, SWITCH_TAKES_MS, SWITCH_BACK_MS, SWITCH_RESTS_MS};
    int64_t held_ms = app->setup.at_ms - app->visit.ring.down_ms;
    if (!is_timed(app) || held_ms < SHOWN_AFTER_MS) {
        return false;
    }
    *hold = hold_of(app, app->setup.at_ms);
    *permille =
        *hold == HOLD_RESTS
            ? 0
            : (int)((held_ms - from_ms[*hold]) * 1000 / (from_ms[*hold + 1] - from_ms[*hold]));
    return true;
}

void ring_time(struct app *app, struct effects *effects)
{
    struct ring *ring = &app->visit.ring;
    if (ring->up_ms != 0 && app->setup.at_ms - ring->up_ms >= BOUNCE_MS) {
        let_go(app, effects);
    }
    if (!is_timed(app) || ring->up_ms != 0 || ring->told == HOLD_RESTS) {
        return;
    }
    enum switch_hold hold = hold_of(app, app->setup.at_ms);
    app->is_stale = true;
    if (hold != ring->told) {
        ring->told = hold;
        speak_hold(app, hold, effects);
    }
}

int64_t ring_deadline_ms(const struct app *app)
{
    const struct ring *ring = &app->visit.ring;
    if (ring->up_ms != 0) {
        return ring->up_ms + BOUNCE_MS;
    }
    if (!is_timed(app) || ring->told == HOLD_RESTS) {
        return INT64_MAX;
    }
    int64_t held_ms = app->setup.at_ms - ring->down_ms;
    return ring->down_ms + (held_ms / DRAWN_EVERY_MS + 1) * DRAWN_EVERY_MS;
}
