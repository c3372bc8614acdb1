/* The window system's own events, through SDL's queue, to the application: fingers, keys, and what
 * SDL makes of both. */
#include "support/check.h"

#include <stdlib.h>

#include <SDL_syswm.h>

#include "base/str.h"
#include "kiosk/screens/world.h"
#include "kiosk/window/bar.h"
#include "kiosk/window/pointer.h"
#include "kiosk/window/window.h"

static const char content_dir[] = "tests/kiosk/screens/content";

static struct world *world;
static struct window window;

/* All that is queued, as the shell does it. */
static void handle_all(void)
{
    SDL_Event sdl;
    while (SDL_PollEvent(&sdl)) {
        struct event events[WINDOW_EVENTS_MAX];
        int n = window_events(&window, &sdl, events);
        for (int i = 0; i < n; i++) {
            world_event(world, events[i]);
        }
    }
}

static void push(SDL_Event event)
{
    CHECK_INT(SDL_PushEvent(&event), 1);
}

static void finger(Uint32 type, SDL_FingerID id, const char *node)
{
    const struct draw_cmd *cmd = draw_find_id(app_frame(&world->app), node);
    CHECK(cmd != NULL);
    if (!cmd) {
        return;
    }
    SDL_Event event = {.tfinger = {.type = type,
                                   .touchId = 1,
                                   .fingerId = id,
                                   .x = ((float)cmd->seen.x + 9.5f) / 1080,
                                   .y = ((float)cmd->seen.y + 9.5f) / 1920,
                                   .pressure = 1}};
    push(event);
}

static void key(SDL_Keycode sym, Uint16 mod, Uint8 repeat)
{
    SDL_Event event = {.key = {.type = SDL_KEYDOWN,
                               .state = SDL_PRESSED,
                               .repeat = repeat,
                               .keysym = {.sym = sym, .mod = mod}}};
    push(event);
    handle_all();
    world_wait(world, 100);
}

static void typed(const char *utf8)
{
    SDL_Event event = {.text = {.type = SDL_TEXTINPUT}};
    (void)SDL_strlcpy(event.text.text, utf8, sizeof event.text.text);
    push(event);
    handle_all();
    world_wait(world, 100);
}

static const char *screen(void)
{
    return app_screen_name(&world->app);
}

static void test_fingers(void)
{
    /* Both were there when the terminal looked again after half a second: it cannot know how long
     * the tap was, so it counts. */
    window.empty_ms = world->mono_ms - 500;
    finger(SDL_FINGERDOWN, 5, "menu.book");
    finger(SDL_FINGERUP, 5, "menu.book");
    handle_all();
    CHECK_STR(screen(), "activities");
    /* It waited for this one, and it was gone at once: water. */
    finger(SDL_FINGERDOWN, 6, "nav.home");
    window.empty_ms = INT64_MAX;
    finger(SDL_FINGERUP, 6, "nav.home");
    handle_all();
    CHECK_STR(screen(), "activities");
    /* Two fingers, one after the other. */
    finger(SDL_FINGERDOWN, 7, "day.1");
    handle_all();
    world_wait(world, 200);
    finger(SDL_FINGERDOWN, 8, "nav.home");
    handle_all();
    world_wait(world, 60);
    finger(SDL_FINGERUP, 7, "day.1");
    handle_all();
    CHECK(draw_find_id(app_frame(&world->app), "session.photo-class.2026-11-25") != NULL);
    finger(SDL_FINGERUP, 8, "nav.home");
    handle_all();
    CHECK_STR(screen(), "home");
}

/* What SDL makes of a mouse, when somebody tells it to, is not a second tap. */
static void test_a_mouse_is_not_a_finger_too(void)
{
    const struct draw_cmd *cmd = draw_find_id(app_frame(&world->app), "menu.book");
    SDL_Event touch = {.tfinger = {.type = SDL_FINGERDOWN,
                                   .touchId = SDL_MOUSE_TOUCHID,
                                   .x = ((float)cmd->seen.x + 9) / 1080,
                                   .y = ((float)cmd->seen.y + 9) / 1920}};
    push(touch);
    touch.type = SDL_FINGERUP;
    push(touch);
    handle_all();
    CHECK_STR(screen(), "home");
    SDL_Event mouse = {.button = {.type = SDL_MOUSEBUTTONDOWN,
                                  .button = SDL_BUTTON_LEFT,
                                  .x = cmd->seen.x + 9,
                                  .y = cmd->seen.y + 9}};
    /* A release outside the window names no window, and is no tap. */
    SDL_Event outside = mouse;
    outside.type = SDL_MOUSEBUTTONUP;
    mouse.button.windowID = SDL_GetWindowID(window.sdl);
    push(mouse);
    push(outside);
    handle_all();
    CHECK_STR(screen(), "home");
    CHECK(!world->app.visit.touch.is_down);
    push(mouse);
    mouse.type = SDL_MOUSEBUTTONUP;
    push(mouse);
    handle_all();
    CHECK_STR(screen(), "activities");
    (void)world_end(world);
}

static void test_keys(void)
{
    key(SDLK_TAB, 0, 0);
    CHECK(!str_equal(world_focus(world), ""));
    char first[CONTENT_ID_SIZE];
    CHECK(str_copy(first, sizeof first, world_focus(world)));
    key(SDLK_TAB, 0, 0);
    CHECK(strcmp(first, world_focus(world)) != 0);
    key(SDLK_TAB, KMOD_LSHIFT, 0);
    CHECK_STR(world_focus(world), first);
    /* A key that is held acts once; a space that is held, too. */
    (void)world_end(world);
    key(SDLK_RETURN, 0, 0);
    key(SDLK_RETURN, 0, 1);
    CHECK_STR(screen(), "home");
    world_wait(world, GLANCE_SEEN_MS);
    key(SDLK_SPACE, 0, 0);
    typed(" ");
    CHECK_STR(screen(), "activities");
    char shown[CONTENT_ID_SIZE];
    CHECK(str_copy(shown, sizeof shown, world_focus(world)));
    key(SDLK_SPACE, 0, 1);
    typed(" ");
    CHECK_STR(screen(), "activities");
    key(SDLK_ESCAPE, 0, 0);
    CHECK_STR(screen(), "home");
    (void)world_end(world);
}

static void let_go(SDL_Keycode sym)
{
    push((SDL_Event){.key = {.type = SDL_KEYUP, .keysym = {.sym = sym}}});
    handle_all();
}

static void test_a_keypad(void)
{
    /* It is the same with its number lock, when it sends text as well, and without. */
    key(SDLK_KP_6, 0, 0);
    CHECK_STR(world_focus(world), "menu.book");
    key(SDLK_KP_6, KMOD_NUM, 0);
    typed("6");
    CHECK_STR(world_focus(world), "menu.services");
    /* A key that bounces steps once. */
    let_go(SDLK_KP_PLUS);
    key(SDLK_KP_PLUS, 0, 0);
    CHECK_STR(world_focus(world), "menu.services");
    /* A digit that is held is typed once, on either row. */
    CHECK(world_tap(world, "#menu.tickets") && world_tap(world, "#tickets.number"));
    for (int i = 0; i < 2; i++) {
        key(i == 0 ? SDLK_KP_1 : SDLK_1, KMOD_NUM, 0);
        typed("1");
        world_wait(world, 400);
        key(i == 0 ? SDLK_KP_1 : SDLK_1, KMOD_NUM, 1);
        typed("1");
    }
    CHECK_STR(world_written(world, "field.number"), "11");
    (void)world_end(world);
}

/* What SDL and the terminal count runs apart in weeks, and SDL's stamps begin at 0 again after 49
 * days: this one is of a minute ago, when SDL has counted less than that. */
static void test_stamps_tell_an_age(void)
{
    struct event events[WINDOW_EVENTS_MAX];
    const int64_t minute = 60 * 1000, second = 1000;
    SDL_Event event = {.button = {.type = SDL_MOUSEBUTTONDOWN,
                                  .timestamp = SDL_GetTicks() - (Uint32)minute,
                                  .button = SDL_BUTTON_LEFT}};
    world->mono_ms += 5 * minute;
    CHECK_INT(window_events(&window, &event, events), 1);
    CHECK(events[0].at_ms <= world->mono_ms - minute);
    CHECK(events[0].at_ms > world->mono_ms - minute - second);
}

/* The program loses the processor once, just before it reads this clock. */
static int64_t read_clock_after_stall(void *stall_ms)
{
    SDL_Delay(*(Uint32 *)stall_ms);
    *(Uint32 *)stall_ms = 0;
    return (int64_t)SDL_GetTicks();
}

static void test_a_stall_does_not_date_a_key_later(void)
{
    Uint32 stall_ms = 150;
    struct env env = {.ctx = &stall_ms, .mono_ms = read_clock_after_stall};
    struct window stalled = window;
    struct event events[WINDOW_EVENTS_MAX];
    SDL_Event key = {.text = {.type = SDL_TEXTINPUT, .timestamp = SDL_GetTicks(), .text = "a"}};
    stalled.env = &env;
    stalled.drops_text = false;
    CHECK_INT(window_events(&stalled, &key, events), 1);
    CHECK(llabs(events[0].at_ms - (int64_t)key.text.timestamp) < BURST_GAP_MS);
}

static void press_at(SDL_Keycode sym, Time server_ms)
{
    SDL_SysWMmsg raw = {.subsystem = SDL_SYSWM_X11};
    raw.msg.x11.event.xkey = (XKeyEvent){.type = KeyPress, .time = server_ms};
    SDL_Event told = {.syswm = {.type = SDL_SYSWMEVENT, .msg = &raw}};
    CHECK_INT(SDL_PushEvent(&told), 0); /* heard, and no business of the queue */
    push((SDL_Event){.key = {.type = SDL_KEYDOWN, .keysym = {.sym = sym}}});
}

/* A busy machine fetches keys late, and some later than others; they stay as far apart as they were
 * pressed, and none comes from the future. */
static void test_keys_are_stamped_when_pressed(void)
{
    enum { KEYS = 4 };
    Uint32 at[KEYS];
    SDL_Event sdl;
    handle_all();
    press_at(SDLK_a, 0xfffffff0u);
    SDL_Delay(150);
    press_at(SDLK_b, 0xfffffff0u + 30);
    press_at(SDLK_c, 0xfffffff0u + 60);
    press_at(SDLK_d, 0xfffffff0u + 1900);
    for (int i = 0; i < KEYS; i++) {
        CHECK(SDL_PollEvent(&sdl));
        at[i] = sdl.common.timestamp;
    }
    CHECK_INT(at[1] - at[0], 30);
    CHECK_INT(at[2] - at[0], 60);
    CHECK(at[3] - at[0] >= 150 && SDL_GetTicks() - at[3] < 1000);
}

/* A wait whose time is up has fetched what there was and marks the end of it; keys that come after
 * that belong to the same turn, or a scan is torn apart. */
static void test_nothing_stays_behind(void)
{
    SDL_Event sdl;
    handle_all();
    push((SDL_Event){.key = {.type = SDL_KEYDOWN, .keysym = {.sym = SDLK_a}}});
    CHECK_INT(SDL_WaitEventTimeout(&sdl, 0), 1);
    CHECK_INT(sdl.key.keysym.sym, SDLK_a);
    push((SDL_Event){.key = {.type = SDL_KEYDOWN, .keysym = {.sym = SDLK_b}}});
    CHECK(window_take(&sdl));
    CHECK_INT(sdl.type, SDL_KEYDOWN);
    CHECK_INT(sdl.key.keysym.sym, SDLK_b);
    CHECK(!window_take(&sdl));
}

static bool is_pointer_shown(void)
{
    return SDL_ShowCursor(SDL_QUERY) == SDL_ENABLE;
}

static void test_the_pointer_follows_only_a_mouse(void)
{
    const SDL_Event move = {.motion = {.type = SDL_MOUSEMOTION}};
    const SDL_Event touch = {.tfinger = {.type = SDL_FINGERDOWN, .touchId = 1}};
    const SDL_Event its_echo = {.motion = {.type = SDL_MOUSEMOTION, .which = SDL_TOUCH_MOUSEID}};
    struct mouse_pointer pointer;
    mouse_pointer_init(&pointer, true);
    CHECK(!is_pointer_shown());
    mouse_pointer_take_event(&pointer, &move, 0);
    mouse_pointer_take_time(&pointer, MOUSE_POINTER_REST_MS - 1);
    CHECK(is_pointer_shown());
    mouse_pointer_take_event(&pointer, &touch, 0);
    mouse_pointer_take_event(&pointer, &its_echo, 0);
    CHECK(!is_pointer_shown());
    mouse_pointer_take_event(&pointer, &move, 0);
    mouse_pointer_take_time(&pointer, MOUSE_POINTER_REST_MS);
    CHECK(!is_pointer_shown());
    CHECK(pointer.hides_ms == INT64_MAX); /* Nothing wakes an idle kiosk. */
}

static enum bar_part drag_on_bar(struct bar *bar, enum bar_part from, enum bar_part to)
{
    enum bar_part chosen;
    struct event down = {
        .kind = EVENT_TOUCH_DOWN, .x = bar->boxes[from].x, .y = bar->boxes[from].y};
    struct event up = {.kind = EVENT_TOUCH_UP, .x = bar->boxes[to].x, .y = bar->boxes[to].y};
    CHECK(bar_take_event(bar, &down, &chosen));
    (void)bar_take_event(bar, &up, &chosen);
    return chosen;
}

static void test_the_bar(void)
{
    struct bar_texts texts;
    struct bar bar;
    enum bar_part chosen;
    CHECK(!bar_parse_texts("a|b", &texts) && !bar_parse_texts("a||c", &texts));
    CHECK(!bar_parse_texts("a|b|c|d", &texts) && !bar_parse_texts("a|b|\xff", &texts));
    CHECK(bar_parse_texts("A note|Page|Quit", &texts));
    bar_init(&bar, &texts, &world_measure);
    int height = bar_place(&bar, 1366, 768);
    CHECK_INT(height + bar.box.h, 768);
    CHECK(
        !bar_take_event(&bar, &(struct event){.kind = EVENT_TOUCH_DOWN, .y = height - 1}, &chosen));
    CHECK_INT(drag_on_bar(&bar, BAR_MINIMISE, BAR_MINIMISE), BAR_MINIMISE);
    CHECK_INT(drag_on_bar(&bar, BAR_QUIT, BAR_QUIT), BAR_QUIT);
    CHECK_INT(drag_on_bar(&bar, BAR_QUIT, BAR_MINIMISE), BAR_NOTE);
    CHECK_INT(drag_on_bar(&bar, BAR_NOTE, BAR_QUIT), BAR_NOTE);
    bar_fini(&bar);
}

int main(void)
{
    world = xalloc(sizeof *world);
    text_init();
    (void)SDL_setenv("SDL_VIDEODRIVER", "dummy", 1);
    world_open(world, content_dir, &world_measure, 1080, 1920);
    char why[128] = "";
    /* What else is left over in the environment says nothing of the driver. */
    (void)unsetenv("DISPLAY");
    (void)SDL_setenv("WAYLAND_DISPLAY", "gone", 1);
    CHECK_INT(window_open(1080, 1920, &world->env, &window, why, sizeof why), OK);
    CHECK_STR(why, "");
    const char *acceleration = SDL_GetHint(SDL_HINT_FRAMEBUFFER_ACCELERATION);
    CHECK_STR(acceleration ? acceleration : "none", "0");
    handle_all();
    test_fingers();
    test_a_mouse_is_not_a_finger_too();
    test_keys();
    test_a_keypad();
    test_stamps_tell_an_age();
    test_a_stall_does_not_date_a_key_later();
    test_keys_are_stamped_when_pressed();
    test_nothing_stays_behind();
    test_the_pointer_follows_only_a_mouse();
    test_the_bar();
    window_close(&window);
    world_close(world);
    free(world);
    return check_done();
}
