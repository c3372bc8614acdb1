#include "kiosk/window/pointer.h"

static void hide(struct mouse_pointer *pointer)
{
    pointer->hides_ms = INT64_MAX;
    SDL_ShowCursor(SDL_DISABLE);
}

void mouse_pointer_init(struct mouse_pointer *pointer, bool is_allowed)
{
    pointer->is_allowed = is_allowed;
    hide(pointer);
}

void mouse_pointer_take_event(struct mouse_pointer *pointer, const SDL_Event *sdl, int64_t now_ms)
{
    bool is_mouse = (sdl->type == SDL_MOUSEMOTION && sdl->motion.which != SDL_TOUCH_MOUSEID) ||
                    (sdl->type == SDL_MOUSEBUTTONDOWN && sdl->button.which != SDL_TOUCH_MOUSEID);
    if (is_mouse && pointer->is_allowed) {
        pointer->hides_ms = now_ms + MOUSE_POINTER_REST_MS;
        SDL_ShowCursor(SDL_ENABLE);
    } else if (sdl->type == SDL_FINGERDOWN && sdl->tfinger.touchId != SDL_MOUSE_TOUCHID) {
        hide(pointer);
    }
}

void mouse_pointer_take_time(struct mouse_pointer *pointer, int64_t now_ms)
{
    if (now_ms >= pointer->hides_ms) {
        hide(pointer);
    }
}
