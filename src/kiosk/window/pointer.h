/* The mouse pointer. It appears when a mouse moves, and disappears on a touch or after a rest.
 * Main thread only. */
#ifndef KIOSK_WINDOW_POINTER_H
#define KIOSK_WINDOW_POINTER_H

#include <stdint.h>

#include <SDL.h>

enum { MOUSE_POINTER_REST_MS = 5000 };

struct mouse_pointer {
    bool is_allowed;
    /* when the pointer will be hidden, by the monotonic clock; INT64_MAX while it is hidden */
    int64_t hides_ms;
};

/* Hides the pointer of the open window. If is_allowed is false, the pointer never appears. */
void mouse_pointer_init(struct mouse_pointer *pointer, bool is_allowed);
void mouse_pointer_take_event(struct mouse_pointer *pointer, const SDL_Event *sdl, int64_t now_ms);
/* Hides the pointer when its time is up. The main loop must call this at hides_ms at the latest. */
void mouse_pointer_take_time(struct mouse_pointer *pointer, int64_t now_ms);

#endif
