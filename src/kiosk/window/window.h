/* The window, and what the window system says, as events.  */
#ifndef KIOSK_WINDOW_WINDOW_H
#define KIOSK_WINDOW_WINDOW_H

#include <stdbool.h>

#include <SDL.h>

#include "base/env.h"
#include "base/status.h"
#include "kiosk/app/event.h"
#include "kiosk/window/x11.h"

struct window {
    SDL_Window *sdl;
    const struct env *env; /* outlives the window */
    bool drops_text;       /* of the last key: it is held, or a keypad's, which comes as a key */
    bool is_amid_scan;     /* the last key came right behind others that were not all spaces */
    int64_t down_ms;       /* when that was pressed */
    SDL_Keycode down_sym, up_sym; /* let go last, at up_ms */
    int64_t up_ms;
    int64_t empty_ms; /* when the window system's queue was last known to be empty */
    int width_px, height_px;
    bool is_in_memory;
    bool lacks_display; /* It is in memory because SDL found no display, and not by request. */
    struct x11_ear ear;
};

/* Tells SDL and Xlib to leave out at start what a terminal has no use for. Through the environment,
 * so once, before there are threads. */
void window_prepare(void);
/* Before window_open: the window exists only in memory, and needs no display. */
void window_use_no_display(void);
/* width_px 0: full screen. *out stays where it is. ERR_IO with a sentence in why. */
enum status window_open(int width_px, int height_px, const struct env *env, struct window *out,
                        char *why, size_t why_size) MUST_CHECK;
void window_close(struct window *window);

/* Waits for an event, without a limit if timeout_ms is negative. False: none came in time. */
bool window_wait(const struct window *window, int timeout_ms, SDL_Event *out);
/* The next event that is there; false: none is. Fetches nothing new, so it comes to an end also
 * where a device never stops. SDL_PollEvent would end where an earlier wait had ended, before what
 * has come since. */
bool window_take(SDL_Event *out);

/* What an SDL event means to the application; false: nothing. One event becomes at most
 * WINDOW_EVENTS_MAX of ours (a text input of several characters). */
enum { WINDOW_EVENTS_MAX = 32 };
int window_events(struct window *window, const SDL_Event *sdl, struct event *out);

#endif
