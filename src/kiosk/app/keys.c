#include "kiosk/app/keys.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "base/wipe.h"
#include "kiosk/app/ring.h"
#include "kiosk/app/scan.h"
#include "kiosk/app/screen.h"
#include "kiosk/app/speak.h"
#include "kiosk/app/visit.h"

static bool is_character(uint32_t key)
{
    return key >= ' ' && key != 0x7f && key < EVENT_KEY_FIRST;
}

/* ---- what a key means when it is no part of a scan ---- */

static void type(struct app *app, uint32_t key, struct effects *effects)
{
    const struct screen *screen = app_screen(app);
    speak_prompt(app);
    if (is_character(key) && app->visit.ring.by != STOPS_BY_SWITCH) {
        ring_to_input(app);
    }
    if (app->visit.idle.state == IDLE_NO && app->visit.scan.news == SCAN_NOTHING &&
        !typing_key(app, key, effects) && screen->key) {
        screen->key(app, key, effects);
    }
    app->is_stale = true;
}

/* Whoever presses a key on the screen that waits wants home, and to know where they are. */
static void wake(struct app *app)
{
    if (app_screen(app)->phase == SCREEN_BEFORE_VISIT) {
        app_home(app);
    }
}

static void press(struct app *app, uint32_t key, struct effects *effects)
{
    bool is_warned = app->visit.idle.state == IDLE_WARNING;
    wake(app);
    if (is_warned && !app->visit.ring.is_shown) {
        app->visit.idle = (struct idle){.state = IDLE_NO, .since_ms = app->setup.at_ms};
    } else if (app->visit.scan.news != SCAN_NOTHING && !app->visit.ring.is_shown) {
        (void)ring_move(app, EVENT_KEY_ESCAPE, effects);
    } else if (ring_is_on_input(app) || (!app->visit.ring.is_shown && ring_has_input(app))) {
        type(app, key, effects);
    } else {
        ring_press(app, effects);
    }
    app->is_stale = true;
}

static uint32_t pad_way(uint32_t key)
{
    static const uint32_t ways[10] = {
        [2] = EVENT_KEY_DOWN,  [3] = EVENT_KEY_PAGE_DOWN, [4] = EVENT_KEY_LEFT,
        [5] = EVENT_KEY_ENTER, [6] = EVENT_KEY_RIGHT,     [7] = EVENT_KEY_HOME,
        [8] = EVENT_KEY_UP,    [9] = EVENT_KEY_PAGE_UP,   [0] = EVENT_KEY_ESCAPE,
        [1] = EVENT_KEY_SOS};
    return ways[key - EVENT_KEY_PAD_0];
}

static bool is_pad_digit(uint32_t key)
{
    return key >= EVENT_KEY_PAD_0 && key <= EVENT_KEY_PAD_9;
}

static bool has_typed(struct app *app)
{
    const struct draw_list *list = app_frame(app);
    const struct draw_cmd *cmd = NULL;
    while ((cmd = draw_next_node(list, cmd)) != NULL &&
           !(stops_is_input(&cmd->node) && cmd->node.value[0] != '\0'))
        ;
    return cmd != NULL;
}

/* What a keypad's key stands for; 0: it was the first, which only shows the ring. */
static uint32_t from_keypad(struct app *app, uint32_t key, struct effects *effects)
{
    bool is_first = app->visit.trail.n == 1 && !app->visit.ring.is_shown &&
                    app->visit.idle.state == IDLE_NO && app->visit.scan.news == SCAN_NOTHING;
    if (key == EVENT_KEY_PAD_POINT) {
        key = has_typed(app) ? EVENT_KEY_DELETE : EVENT_KEY_ESCAPE;
    } else {
        app->visit.ring.moves_by_digits = true;
        key = pad_way(key);
    }
    return is_first && ring_show(app, STOPS_BY_KEYPAD, effects) ? 0 : key;
}

/* It only opens the page. Raising the alarm takes another press. */
static void open_emergency(struct app *app, struct effects *effects)
{
    if (!app_offers_help(app)) {
        return;
    }
    app->visit.scan.news = SCAN_NOTHING;
    if (app->visit.idle.state != IDLE_NO || app_location(app)->screen != SCREEN_SOS) {
        app_act(app, &(struct action){ACT_GO, SCREEN_SOS, ""}, effects);
    }
    if (!ring_show(app, app->visit.ring.is_shown ? app->visit.ring.by : STOPS_BY_KEYPAD, effects)) {
        speak_ring(app);
        speak_prompt(app);
    }
}

/* Anything but a character. */
static void command(struct app *app, const struct event *event, struct effects *effects)
{
    uint32_t key = event->key;
    if (key != EVENT_KEY_SWITCH_UP) {
        wake(app);
    }
    bool was_on = speak_is_on(app) || app->is_speaking;
    if (speak_key(app, key, effects)) {
        bool is_keypad = key == EVENT_KEY_PAD_STAR || key == EVENT_KEY_PAD_SLASH;
        if (!was_on && speak_is_on(app) && !app->visit.ring.is_shown) {
            (void)ring_show(app, is_keypad ? STOPS_BY_KEYPAD : STOPS_BY_ARROWS, effects);
        }
        return;
    }
    if (is_pad_digit(key) || key == EVENT_KEY_PAD_POINT) {
        key = from_keypad(app, key, effects);
    }
    if (key == EVENT_KEY_SWITCH || key == EVENT_KEY_SWITCH_UP || key == EVENT_KEY_ACT) {
        ring_switch(app, key, event->at_ms, effects);
    } else if (key == EVENT_KEY_SOS) {
        open_emergency(app, effects);
    } else if (key == EVENT_KEY_ENTER) {
        press(app, key, effects);
    } else if (key == EVENT_KEY_DELETE) {
        type(app, key, effects);
    } else {
        (void)ring_move(app, key, effects);
    }
}

/* Digits move only for who began so. Others mean the building of that number, or have typed their
 * phone on the wrong page, where its 5 must not press anything. */
static bool digits_move(struct app *app)
{
    const struct ring *ring = &app->visit.ring;
    bool begins = !ring->is_shown && app->visit.trail.n == 1;
    return speak_takes_digit(app) || (!ring_has_input(app) && (ring->moves_by_digits || begins));
}

/* 110, 119 and 120 all begin with it. Digits do not move afterwards, so the rest of a number
 * presses nothing. */
static bool is_emergency_digit(struct app *app, uint32_t digit)
{
    return digit == '1' && !speak_takes_digit(app) && !ring_has_input(app) &&
           (app->visit.trail.n == 1 || draw_find_id(app_frame(app), "nav.sos") != NULL);
}

/* One that came by itself, so no scanner's. */
static void take_digit(struct app *app, uint32_t digit, struct effects *effects)
{
    if (is_emergency_digit(app, digit)) {
        wake(app);
        open_emergency(app, effects);
    } else if (digits_move(app)) {
        struct event event = {.kind = EVENT_KEY,
                              .at_ms = app->visit.burst.last_ms,
                              .key = EVENT_KEY_PAD_0 + (digit - '0')};
        command(app, &event, effects);
    } else if (!app->visit.ring.is_shown || ring_has_input(app)) {
        type(app, digit, effects);
    } else {
        ring_seek(app, (char)digit, effects);
    }
}

/* ---- bursts ---- */

static bool has_characters(const struct burst *burst)
{
    for (int i = 0; i < burst->len; i++) {
        if (is_character(burst->keys[i])) {
            return true;
        }
    }
    return false;
}

/* So many commands at once no hand gives. */
static bool is_scan_of_commands(const struct burst *burst)
{
    return (burst->len >= BURST_LEAST || burst->is_too_long) && !has_characters(burst);
}

enum give { GIVE_ALL, GIVE_CHARACTERS };

static void give(struct app *app, enum give what, struct effects *effects)
{
    struct burst *burst = &app->visit.burst;
    uint32_t keys[BURST_MAX];
    int n = is_scan_of_commands(burst) ? 0 : burst->len;
    memcpy(keys, burst->keys, (size_t)n * sizeof keys[0]);
    wipe_memory(burst->keys, sizeof burst->keys);
    burst->len = 0;
    burst->is_slow = false;
    burst->widest_ms = 0;
    if (n == 1 && keys[0] >= '0' && keys[0] <= '9' && !burst->is_too_long) {
        take_digit(app, keys[0], effects);
        return;
    }
    for (int i = 0; i < n; i++) {
        struct event event = {.kind = EVENT_KEY, .at_ms = burst->last_ms, .key = keys[i]};
        if (is_character(keys[i])) {
            type(app, keys[i], effects);
        } else if (what == GIVE_ALL) {
            command(app, &event, effects);
        }
    }
}

/* The burst as text, without what is no character; returns how many there are. */
static int burst_text(const struct burst *burst, char text[4 * BURST_MAX + 1])
{
    int n = 0;
    size_t len = 0;
    for (int i = 0; i < burst->len; i++) {
        if (!is_character(burst->keys[i])) {
            continue;
        }
        len += utf8_put(burst->keys[i], text + len);
        n++;
    }
    text[len] = '\0';
    utf8_strip_controls(text, false);
    return n;
}

/* Keeps the burst's text in case the rest of a code follows. Digits begin no code, because a hand
 * that moves through a screen with them must never make one. */
static void keep_beginning(struct burst *burst)
{
    char text[4 * BURST_MAX + 1];
    size_t len = strlen(burst->beginning);
    (void)burst_text(burst, text);
    bool is_digit = text[0] >= '0' && text[0] <= '9';
    if ((len > 0 || !is_digit) &&
        !str_copy(burst->beginning + len, sizeof burst->beginning - len, text)) {
        wipe_memory(burst->beginning, sizeof burst->beginning);
    }
    wipe_memory(text, sizeof text);
}

/* Puts the kept beginning before the text, if only that makes it a code. Returns whether it did. */
static bool join_beginning(const struct burst *burst, char text[4 * BURST_MAX + 1])
{
    char joined[4 * BURST_MAX + 1];
    bool is_code =
        burst->beginning[0] != '\0' && !scan_is_whole(text) &&
        snprintf(joined, sizeof joined, "%s%s", burst->beginning, text) < (int)sizeof joined &&
        scan_is_whole(joined);
    if (is_code) {
        (void)str_copy(text, sizeof joined, joined);
    }
    wipe_memory(joined, sizeof joined);
    return is_code;
}

/* Returns whether `before`, followed by the burst, may be the beginning of a code. */
static bool may_begin_code(const struct burst *burst, const char *before)
{
    char text[5 * BURST_MAX + 1];
    (void)str_copy(text, sizeof text, before);
    bool may =
        burst_text(burst, text + strlen(text)) > 0 && !burst->is_too_long && scan_may_begin(text);
    wipe_memory(text, sizeof text);
    return may;
}

/* Returns whether a scanner has begun a code where there is an input. The rest is waited for, so
 * that it is not typed. A hand may press two such keys in one burst, but not three. */
static bool awaits_rest(const struct burst *burst)
{
    return !burst->is_slow && burst->len >= 3 &&
           (may_begin_code(burst, "") || may_begin_code(burst, burst->beginning));
}

enum ending { ENDS_IN_ENTER, ENDS_IN_TAB, ENDS_SILENTLY };

/* Whether somebody can have typed so many characters here. Of a parcel's number the first eleven
 * would be a stranger's phone. */
static bool fits(struct app *app, int n)
{
    enum screen_id screen = app_location(app)->screen;
    bool is_door = (screen == SCREEN_FORM || screen == SCREEN_NOTIFY) && !typing_is_on(app);
    int max = is_door ? DRAFT_DOOR_DIGITS : app_screen(app)->digits_max;
    return ring_has_input(app) && (max == 0 || n <= max);
}

/* Takes the burst to where it belongs; false: it is no scan, and stays. */
static bool take_scan(struct app *app, enum ending ending, struct effects *effects)
{
    struct burst *burst = &app->visit.burst;
    char text[4 * BURST_MAX + 1];
    int n = burst_text(burst, text);
    bool is_joined = join_beginning(burst, text);
    bool is_scan =
        (n >= BURST_LEAST || is_joined) && !burst->is_too_long &&
        (ending != ENDS_SILENTLY || scan_is_whole(text)) &&
        (scan_take(app, text, effects) || (!fits(app, n) && scan_take_unknown(app, text)));
    wipe_memory(text, sizeof text);
    if (is_scan) {
        int64_t last_ms = burst->last_ms;
        bool is_slow = burst->widest_ms > BURST_GAP_MS;
        *burst = (struct burst){.last_ms = last_ms, .is_slow = is_slow, .was_scan = true};
    }
    return is_scan;
}

/* Enter right behind other keys. */
static void end_burst(struct app *app, struct effects *effects)
{
    struct burst *burst = &app->visit.burst;
    int n = 0;
    if (take_scan(app, ENDS_IN_ENTER, effects)) {
        return;
    }
    for (int i = 0; i < burst->len; i++) {
        n += is_character(burst->keys[i]);
    }
    bool is_long = n >= BURST_LEAST || burst->is_too_long;
    give(app, is_long ? GIVE_CHARACTERS : GIVE_ALL, effects);
    if (is_long) {
        type(app, EVENT_KEY_ENTER, effects);
    } else {
        press(app, EVENT_KEY_ENTER, effects);
    }
}

/* Nothing more comes. */
static void let_go(struct app *app, struct effects *effects)
{
    struct burst *burst = &app->visit.burst;
    if (burst->len > 0 && burst->is_slow && !ring_has_input(app)) {
        bool is_tab = burst->keys[burst->len - 1] == EVENT_KEY_TAB;
        if (take_scan(app, is_tab ? ENDS_IN_TAB : ENDS_SILENTLY, effects)) {
            return;
        }
        keep_beginning(burst);
    } else if (may_begin_code(burst, "")) {
        wipe_memory(burst->beginning, sizeof burst->beginning);
        keep_beginning(burst);
    } else if (may_begin_code(burst, burst->beginning)) {
        keep_beginning(burst);
    }
    give(app, GIVE_ALL, effects);
}

static void hold(struct app *app, uint32_t key, struct effects *effects)
{
    struct burst *burst = &app->visit.burst;
    if (is_character(key) && !has_characters(burst)) {
        burst->is_slow = !ring_has_input(app);
    }
    if (burst->len == BURST_MAX) {
        give(app, GIVE_CHARACTERS, effects);
        burst->is_too_long = true;
    }
    burst->keys[burst->len++] = key;
}

static void take_enter(struct app *app, struct effects *effects)
{
    struct burst *burst = &app->visit.burst;
    if (burst->was_scan) {
        return;
    }
    if (has_characters(burst) || burst->is_too_long) {
        end_burst(app, effects);
    } else {
        hold(app, EVENT_KEY_ENTER, effects);
    }
}

/* What a code can hold that is no character. */
static bool is_control(uint32_t key)
{
    return key == EVENT_KEY_TAB || key == EVENT_KEY_ESCAPE;
}

/* Space on something that can be pressed presses it; anywhere else it is a character. */
static bool presses(struct app *app, uint32_t key)
{
    return key == ' ' && app->visit.burst.len == 0 && !app->visit.burst.is_too_long &&
           app->visit.ring.is_shown && !ring_is_on_input(app);
}

/* What a keypad's key writes, if it does: some scanners type on one. */
static uint32_t as_character(struct app *app, uint32_t key)
{
    static const char signs[] = "+-.*/";
    if (key >= EVENT_KEY_PAD_PLUS && key <= EVENT_KEY_PAD_SLASH &&
        has_characters(&app->visit.burst)) {
        return (uint32_t)signs[key - EVENT_KEY_PAD_PLUS];
    }
    return is_pad_digit(key) ? '0' + (key - EVENT_KEY_PAD_0) : key;
}

void keys_take(struct app *app, const struct event *event, struct effects *effects)
{
    struct burst *burst = &app->visit.burst;
    uint32_t key = event->key;
    int64_t gap_ms = event->at_ms - burst->last_ms;
    if (gap_ms > (burst->is_slow ? BURST_SLOW_MS : BURST_GAP_MS) &&
        (gap_ms > BURST_PAUSE_MS || !awaits_rest(burst))) {
        let_go(app, effects);
        burst->is_too_long = burst->was_scan = false;
    } else if (gap_ms > burst->widest_ms) {
        burst->widest_ms = gap_ms;
    }
    visit_touched(app, event->at_ms);
    key = as_character(app, key);
    if (is_character(key) && app->visit.idle.leaves == LEAVES_NOT &&
        !app->visit.ring.moves_by_digits && !speak_takes_digit(app)) {
        app->visit.idle = (struct idle){.state = IDLE_NO, .since_ms = event->at_ms};
    }
    if (burst->was_scan && burst->len == 0 && is_control(key)) {
        burst->last_ms = event->at_ms;
        return;
    }
    if (key == EVENT_KEY_ENTER) {
        take_enter(app, effects);
    } else if (key == EVENT_KEY_DELETE) {
        give(app, GIVE_ALL, effects);
        type(app, key, effects);
    } else if (presses(app, key)) {
        press(app, key, effects);
    } else if (is_character(key) || is_control(key) || burst->len > 0) {
        hold(app, key, effects);
    } else {
        command(app, event, effects);
    }
    burst->last_ms = event->at_ms;
}

static int64_t hold_ms(const struct burst *burst)
{
    return burst->is_slow ? BURST_SLOW_MS : BURST_HOLD_MS;
}

void keys_flush(struct app *app, const struct event *event, struct effects *effects)
{
    struct burst *burst = &app->visit.burst;
    bool is_touch = event->kind == EVENT_TOUCH_DOWN || event->kind == EVENT_TOUCH_UP;
    bool tells_time = is_touch || event->kind == EVENT_TIME || event->kind == EVENT_KEY;
    if (tells_time && burst->len > 0 &&
        event->at_ms >= (is_touch ? burst->last_ms + hold_ms(burst) : keys_deadline_ms(app))) {
        let_go(app, effects);
    }
    if (tells_time && event->at_ms - burst->last_ms > BURST_PAUSE_MS) {
        wipe_memory(burst->beginning, sizeof burst->beginning);
    }
}

int64_t keys_deadline_ms(const struct app *app)
{
    const struct burst *burst = &app->visit.burst;
    if (burst->len == 0) {
        return INT64_MAX;
    }
    return burst->last_ms + (awaits_rest(burst) ? BURST_PAUSE_MS : hold_ms(burst));
}
