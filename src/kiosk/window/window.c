#include "kiosk/window/window.h"

#include <stdlib.h>
#include <string.h>

#include "base/utf8.h"

/* Whoever sets these variables for the terminal keeps them. */
void window_prepare(void)
{
    /* Without a session bus SDL would start one. */
    setenv("DBUS_SESSION_BUS_ADDRESS", "disabled:", 0);
    /* Xlib would read 350 kB of dead-key sequences, and ask for an input method that is not there:
     * text is entered on the screen, and a scanner types plain characters. */
    setenv("XCOMPOSEFILE", "/dev/null", 0);
    setenv("XMODIFIERS", "@im=none", 0);
}

void window_use_no_display(void)
{
    SDL_SetHintWithPriority(SDL_HINT_VIDEODRIVER, "dummy", SDL_HINT_OVERRIDE);
}

static void set_hints(void)
{
    /* A finger is not also a mouse, nor the reverse. */
    SDL_SetHint(SDL_HINT_TOUCH_MOUSE_EVENTS, "0");
    SDL_SetHint(SDL_HINT_MOUSE_TOUCH_EVENTS, "0");
    SDL_SetHint(SDL_HINT_VIDEO_ALLOW_SCREENSAVER, "0");
    SDL_SetHint(SDL_HINT_MOUSE_FOCUS_CLICKTHROUGH, "1");
    /* Capturing the mouse makes each release wait for the X server three times. The server reports
     * a release outside the window without it, too. */
    SDL_SetHint(SDL_HINT_MOUSE_AUTO_CAPTURE, "0");
}

/* Shared memory instead of a texture on X11; Wayland has nothing but textures. Which of them it is
 * only SDL knows, once it has begun: DISPLAY may be left over from a server that is gone. The hint
 * is read when the window gets its surface. */
static void choose_surface(void)
{
    if (SDL_strcmp(SDL_GetCurrentVideoDriver(), "wayland") != 0) {
        SDL_SetHint(SDL_HINT_FRAMEBUFFER_ACCELERATION, "0");
    }
}

/* Over the whole display at width_px 0. SDL waits a tenth of a second for a window manager's answer
 * to each wish, so that only a manager is asked. */
static SDL_Window *open_over(int width_px, int height_px)
{
    SDL_Rect all = {0, 0, width_px, height_px};
    bool is_full = width_px == 0;
    if (is_full) {
        SDL_GetDisplayBounds(0, &all);
    }
    SDL_Window *window =
        SDL_CreateWindow("Yizhan", all.x, all.y, all.w, all.h, SDL_WINDOW_BORDERLESS);
    if (!window) {
        return NULL;
    }
    if (x11_is_unmanaged(window)) {
        return window;
    }
    if (is_full) {
        SDL_SetWindowFullscreen(window, SDL_WINDOW_FULLSCREEN_DESKTOP);
    } else {
        SDL_SetWindowPosition(window, 0, 0);
    }
    return window;
}

enum status window_open(int width_px, int height_px, const struct env *env, struct window *out,
                        char *why, size_t why_size)
{
    *out = (struct window){.env = env};
    set_hints();
    if (SDL_Init(SDL_INIT_VIDEO) != 0) {
        SDL_snprintf(why, why_size, "cannot open the display: %s", SDL_GetError());
        return ERR_IO;
    }
    choose_surface();
    const char *driver = SDL_GetCurrentVideoDriver(), *wanted = SDL_GetHint(SDL_HINT_VIDEODRIVER);
    out->is_in_memory = SDL_strcmp(driver, "dummy") == 0 || SDL_strcmp(driver, "offscreen") == 0;
    out->lacks_display = out->is_in_memory && (wanted == NULL || wanted[0] == '\0');
    /* Setting a filter throws away what is queued: so before there is a window. */
    SDL_SetEventFilter(x11_hear, &out->ear);
    out->sdl = open_over(width_px, height_px);
    if (!out->sdl) {
        SDL_snprintf(why, why_size, "cannot open a window: %s", SDL_GetError());
        SDL_Quit();
        return ERR_IO;
    }
    x11_listen(out->sdl, &out->ear,
               width_px == 0 && x11_is_unmanaged(out->sdl) ? X11_KEYS_AND_MONITORS : X11_KEYS);
    /* Without a window manager nobody else would give it the keyboard, that is the scanner. */
    SDL_RaiseWindow(out->sdl);
    SDL_SetWindowInputFocus(out->sdl);
    SDL_GetWindowSize(out->sdl, &out->width_px, &out->height_px);
    SDL_StartTextInput();
    return OK;
}

/* Without a display SDL has nothing to sleep on, and would look for events every millisecond. */
bool window_wait(const struct window *window, int timeout_ms, SDL_Event *out)
{
    enum { NAP_MS = 200 };
    if (!window->is_in_memory) {
        return SDL_WaitEventTimeout(out, timeout_ms) != 0;
    }
    for (int left_ms = timeout_ms; !window_take(out);) {
        if (left_ms == 0) {
            return false;
        }
        int nap_ms = left_ms < 0 || left_ms > NAP_MS ? NAP_MS : left_ms;
        SDL_Delay((Uint32)nap_ms);
        left_ms -= left_ms > 0 ? nap_ms : 0;
    }
    return true;
}

bool window_take(SDL_Event *out)
{
    return SDL_PeepEvents(out, 1, SDL_GETEVENT, SDL_FIRSTEVENT, SDL_LASTEVENT) > 0;
}

void window_close(struct window *window)
{
    if (!window->sdl) {
        return;
    }
    SDL_DestroyWindow(window->sdl);
    SDL_Quit();
    window->sdl = NULL;
}

static int touch(struct event *out, enum event_kind kind, int x, int y)
{
    out->kind = kind;
    out->x = x;
    out->y = y;
    return 1;
}

/* Whoever touches this window means it, so its scanner should reach it, too. */
static void take_focus(struct window *window)
{
    if (!(SDL_GetWindowFlags(window->sdl) & SDL_WINDOW_INPUT_FOCUS)) {
        SDL_SetWindowInputFocus(window->sdl);
    }
}

static int mouse(struct window *window, const SDL_Event *sdl, struct event *out)
{
    if (sdl->button.button != SDL_BUTTON_LEFT || sdl->button.which == SDL_TOUCH_MOUSEID) {
        return 0;
    }
    bool is_down = sdl->type == SDL_MOUSEBUTTONDOWN;
    if (is_down) {
        take_focus(window);
    }
    /* SDL places a release outside the window on its edge, where a button may be. */
    if (!is_down && sdl->button.windowID != SDL_GetWindowID(window->sdl)) {
        return touch(out, EVENT_TOUCH_LOST, 0, 0);
    }
    return touch(out, is_down ? EVENT_TOUCH_DOWN : EVENT_TOUCH_UP, sdl->button.x, sdl->button.y);
}

/* Only while the button is down: a mouse that hovers means nothing. */
static int mouse_moves(const SDL_Event *sdl, struct event *out)
{
    if (!(sdl->motion.state & SDL_BUTTON_LMASK) || sdl->motion.which == SDL_TOUCH_MOUSEID) {
        return 0;
    }
    return touch(out, EVENT_TOUCH_MOVE, sdl->motion.x, sdl->motion.y);
}

static int finger(struct window *window, const SDL_Event *sdl, struct event *out)
{
    const SDL_TouchFingerEvent *at = &sdl->tfinger;
    /* What SDL makes of a mouse comes as a mouse, too. */
    if (at->touchId == SDL_MOUSE_TOUCHID) {
        return 0;
    }
    int x = (int)(at->x * (float)window->width_px), y = (int)(at->y * (float)window->height_px);
    out->pointer = POINTER_FINGER;
    out->finger = (int64_t)at->fingerId;
    if (sdl->type == SDL_FINGERMOTION) {
        return touch(out, EVENT_TOUCH_MOVE, x, y);
    }
    if (sdl->type == SDL_FINGERUP) {
        return touch(out, EVENT_TOUCH_UP, x, y);
    }
    take_focus(window);
    out->late_ms = out->at_ms > window->empty_ms ? out->at_ms - window->empty_ms : 0;
    return touch(out, EVENT_TOUCH_DOWN, x, y);
}

/* Keys that are no text; 0: none of them. A key that is held down acts once, but moves on. */
struct key_meaning {
    SDL_Keycode sym;
    uint32_t key;
    enum { HELD_ONCE, HELD_REPEATS } held;
};

static uint32_t key_meaning(SDL_Keycode sym, bool is_repeat)
{
    static const struct key_meaning all[] = {{SDLK_RETURN, EVENT_KEY_ENTER, HELD_ONCE},
                                             {SDLK_KP_ENTER, EVENT_KEY_ENTER, HELD_ONCE},
                                             {SDLK_BACKSPACE, EVENT_KEY_DELETE, HELD_REPEATS},
                                             {SDLK_TAB, EVENT_KEY_TAB, HELD_REPEATS},
                                             {SDLK_ESCAPE, EVENT_KEY_ESCAPE, HELD_ONCE},
                                             {SDLK_AC_BACK, EVENT_KEY_ESCAPE, HELD_ONCE},
                                             {SDLK_UP, EVENT_KEY_UP, HELD_REPEATS},
                                             {SDLK_DOWN, EVENT_KEY_DOWN, HELD_REPEATS},
                                             {SDLK_LEFT, EVENT_KEY_LEFT, HELD_REPEATS},
                                             {SDLK_RIGHT, EVENT_KEY_RIGHT, HELD_REPEATS},
                                             {SDLK_HOME, EVENT_KEY_HOME, HELD_ONCE},
                                             {SDLK_PAGEUP, EVENT_KEY_PAGE_UP, HELD_ONCE},
                                             {SDLK_PAGEDOWN, EVENT_KEY_PAGE_DOWN, HELD_ONCE},
                                             {SDLK_F1, EVENT_KEY_SWITCH, HELD_ONCE},
                                             {SDLK_F2, EVENT_KEY_ACT, HELD_ONCE},
                                             {SDLK_F3, EVENT_KEY_SOS, HELD_ONCE},
                                             {SDLK_KP_PLUS, EVENT_KEY_PAD_PLUS, HELD_ONCE},
                                             {SDLK_KP_MINUS, EVENT_KEY_PAD_MINUS, HELD_ONCE},
                                             {SDLK_KP_PERIOD, EVENT_KEY_PAD_POINT, HELD_ONCE},
                                             {SDLK_KP_MULTIPLY, EVENT_KEY_PAD_STAR, HELD_ONCE},
                                             {SDLK_KP_DIVIDE, EVENT_KEY_PAD_SLASH, HELD_ONCE},
                                             {SDLK_F4, EVENT_KEY_HELP, HELD_ONCE},
                                             {SDLK_HELP, EVENT_KEY_HELP, HELD_ONCE},
                                             {SDLK_F5, EVENT_KEY_REPEAT, HELD_ONCE},
                                             {SDLK_F6, EVENT_KEY_PAUSE, HELD_ONCE},
                                             {SDLK_PAUSE, EVENT_KEY_PAUSE, HELD_ONCE},
                                             {SDLK_AUDIOPLAY, EVENT_KEY_PAUSE, HELD_ONCE},
                                             {SDLK_F7, EVENT_KEY_SLOWER, HELD_ONCE},
                                             {SDLK_F8, EVENT_KEY_FASTER, HELD_ONCE},
                                             {SDLK_F9, EVENT_KEY_QUIETER, HELD_ONCE},
                                             {SDLK_VOLUMEDOWN, EVENT_KEY_QUIETER, HELD_ONCE},
                                             {SDLK_F10, EVENT_KEY_LOUDER, HELD_ONCE},
                                             {SDLK_VOLUMEUP, EVENT_KEY_LOUDER, HELD_ONCE}};
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if (all[i].sym == sym) {
            return is_repeat && all[i].held == HELD_ONCE ? 0 : all[i].key;
        }
    }
    return 0;
}

static uint32_t pad_key(const SDL_Keysym *keysym)
{
    if (keysym->sym == SDLK_KP_0) {
        return EVENT_KEY_PAD_0;
    }
    return keysym->sym >= SDLK_KP_1 && keysym->sym <= SDLK_KP_9
               ? EVENT_KEY_PAD_0 + 1 + (uint32_t)(keysym->sym - SDLK_KP_1)
               : 0;
}

/* No keyboard repeats a key sooner; no finger presses one again sooner after letting it go. */
enum { HELD_MS = 200, BOUNCE_MS = 40 };
/* The longest pause between two keys of a slow scanner. */
enum { SCAN_GAP_MS = 100 };

/* Of keys that act or step, and that no scanner sends twice. */
static bool has_bounced(const struct window *window, SDL_Keycode sym, int64_t at_ms)
{
    bool can =
        sym == SDLK_F2 || sym == SDLK_KP_ENTER || sym == SDLK_KP_PLUS || sym == SDLK_KP_MINUS;
    return can && sym == window->up_sym && at_ms - window->up_ms < BOUNCE_MS;
}

static int key_down(struct window *window, const SDL_Event *sdl, struct event *out)
{
    const SDL_Keysym *keysym = &sdl->key.keysym;
    /* Under X, SDL takes a key that comes again within 2 ms for held, also with others between. */
    bool is_repeat = sdl->key.repeat != 0 && keysym->sym == window->down_sym;
    bool is_pad = pad_key(keysym) != 0;
    uint32_t first = is_pad ? pad_key(keysym) : key_meaning(keysym->sym, false);
    if (!is_repeat) {
        SDL_Keycode last = window->down_sym;
        bool was_text = last == SDLK_SPACE ? window->is_amid_scan : last > ' ' && last <= '~';
        window->is_amid_scan = was_text && out->at_ms - window->down_ms <= SCAN_GAP_MS;
        window->down_ms = out->at_ms;
        window->down_sym = keysym->sym;
    }
    /* A scanner's two equal keys may look like a repeat, too, but come at once. A space by itself
     * presses a button, and must do so once; in an enrolment code every space counts. */
    bool is_lone_space = keysym->sym == SDLK_SPACE && !window->is_amid_scan;
    bool is_held = is_repeat && (out->at_ms - window->down_ms >= HELD_MS || is_lone_space);
    window->drops_text = is_held || (first >= EVENT_KEY_PAD_0 && first <= EVENT_KEY_PAD_SLASH);
    if (has_bounced(window, keysym->sym, out->at_ms)) {
        return 0;
    }
    /* Keypads with a jack of their own tell of it so. */
    if (keysym->scancode == SDL_SCANCODE_F15 || keysym->scancode == SDL_SCANCODE_F16) {
        out->kind = EVENT_HEADPHONES;
        out->is_plugged = keysym->scancode == SDL_SCANCODE_F15;
        return !is_repeat;
    }
    out->kind = EVENT_KEY;
    out->key = key_meaning(keysym->sym, is_repeat);
    if (out->key == EVENT_KEY_TAB && (keysym->mod & KMOD_SHIFT)) {
        out->key = EVENT_KEY_BACKTAB;
    }
    if (is_pad && !is_held) {
        out->key = first;
    }
    return out->key != 0; /* characters come as text */
}

static int key_up(struct window *window, const SDL_Event *sdl, struct event *out)
{
    window->up_sym = sdl->key.keysym.sym;
    window->up_ms = out->at_ms;
    out->kind = EVENT_KEY;
    out->key = EVENT_KEY_SWITCH_UP;
    return sdl->key.keysym.sym == SDLK_F1;
}

static int text(const struct window *window, const SDL_Event *sdl, const struct event *stamped,
                struct event *out)
{
    const char *utf8 = sdl->text.text;
    size_t len = strlen(utf8);
    int n = 0;
    if (window->drops_text && len == 1) {
        return 0;
    }
    for (size_t at = 0; at < len && n < WINDOW_EVENTS_MAX; n++) {
        size_t bytes = 0;
        out[n] = *stamped;
        out[n].kind = EVENT_KEY;
        out[n].key = utf8_next(utf8 + at, len - at, &bytes);
        at += bytes;
    }
    return n;
}

static int changed(struct window *window, const SDL_Event *sdl, struct event *out)
{
    switch (sdl->window.event) {
    case SDL_WINDOWEVENT_SIZE_CHANGED:
        window->width_px = sdl->window.data1;
        window->height_px = sdl->window.data2;
        return touch(out, EVENT_RESIZED, window->width_px, window->height_px);
    case SDL_WINDOWEVENT_FOCUS_LOST:
    case SDL_WINDOWEVENT_HIDDEN:
        return touch(out, EVENT_TOUCH_LOST, 0, 0);
    default:
        return 0;
    }
}

/* When it came, by the terminal's own clock. SDL stamps an event with the lower 32 bits of its
 * ticks: they begin at 0 again every 49 days, and time servers do not correct them, so that they
 * drift from that clock by seconds a day. Only how old the event is can be taken from them.
 * A stall between the readings of the two clocks would date one key of a scan apart from the
 * others, so they are then read again. */
static int64_t came_at_ms(const struct window *window, const SDL_Event *sdl)
{
    constexpr int READINGS_MAX = 4;
    constexpr Uint32 STALL_MS = 2;
    Uint32 ticks_ms = 0;
    int64_t now_ms = 0;
    for (int i = 0; i < READINGS_MAX; i++) {
        ticks_ms = SDL_GetTicks();
        now_ms = window->env->mono_ms(window->env->ctx);
        if (SDL_GetTicks() - ticks_ms <= STALL_MS) {
            break;
        }
    }
    Uint32 age_ms = ticks_ms - sdl->common.timestamp;
    return now_ms - (int64_t)age_ms;
}

/* SDL then tells that the window has another size. */
static void follow_monitor(const struct window *window)
{
    SDL_Rect all;
    if (x11_monitor(window->sdl, &all)) {
        SDL_SetWindowPosition(window->sdl, all.x, all.y);
        SDL_SetWindowSize(window->sdl, all.w, all.h);
    }
}

int window_events(struct window *window, const SDL_Event *sdl, struct event *out)
{
    struct event stamped = {.at_ms = came_at_ms(window, sdl)};
    out[0] = stamped;
    switch (sdl->type) {
    case SDL_MOUSEBUTTONDOWN:
    case SDL_MOUSEBUTTONUP:
        return mouse(window, sdl, out);
    case SDL_MOUSEMOTION:
        return mouse_moves(sdl, out);
    case SDL_FINGERDOWN:
    case SDL_FINGERUP:
    case SDL_FINGERMOTION:
        return finger(window, sdl, out);
    case SDL_KEYDOWN:
        return key_down(window, sdl, out);
    case SDL_KEYUP:
        return key_up(window, sdl, out);
    case SDL_TEXTINPUT:
        return text(window, sdl, &stamped, out);
    case SDL_WINDOWEVENT:
        return changed(window, sdl, out);
    case SDL_SYSWMEVENT:
        follow_monitor(window);
        return 0;
    default:
        return 0;
    }
}
