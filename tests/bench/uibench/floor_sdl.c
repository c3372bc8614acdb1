/* uibench-sdl: the baseline for the start time of any SDL2 program. It opens a window over the
 * whole display and shows one frame of stripes, and another one whenever a button is released. */
#include <stdio.h>
#include <stdlib.h>

#include <SDL2/SDL.h>

constexpr int STRIPE = 120;

static bool show(SDL_Window *window, bool is_second)
{
    SDL_Surface *surface = SDL_GetWindowSurface(window);
    for (int y = 0; surface != nullptr && y < surface->h; y += STRIPE) {
        SDL_FillRect(surface, &(SDL_Rect){0, y, surface->w, STRIPE},
                     (Uint32)(y / STRIPE * 0x0f0b07 + (is_second ? 0x400000 : 0x20)));
    }
    return surface != nullptr && SDL_UpdateWindowSurface(window) == 0;
}

/* Opens the window with the kiosk's own start-up shortcuts (src/kiosk/window/window.c). Without
 * them this would not be a lower bound. */
static SDL_Window *open_window(void)
{
    SDL_Rect all = {};
    setenv("DBUS_SESSION_BUS_ADDRESS", "disabled:", 0);
    setenv("XCOMPOSEFILE", "/dev/null", 0);
    setenv("XMODIFIERS", "@im=none", 0);
    SDL_SetHint(SDL_HINT_FRAMEBUFFER_ACCELERATION, "0");
    SDL_SetHint(SDL_HINT_MOUSE_FOCUS_CLICKTHROUGH, "1");
    SDL_SetHint(SDL_HINT_MOUSE_AUTO_CAPTURE, "0");
    if (SDL_Init(SDL_INIT_VIDEO) != 0 || SDL_GetDisplayBounds(0, &all) != 0) {
        return nullptr;
    }
    return SDL_CreateWindow("floor", all.x, all.y, all.w, all.h, SDL_WINDOW_BORDERLESS);
}

int main(void)
{
    SDL_Window *window = open_window();
    bool is_second = false, is_shown = window != nullptr && show(window, is_second);
    for (SDL_Event event = {}; is_shown && SDL_WaitEvent(&event) && event.type != SDL_QUIT;) {
        if (event.type == SDL_MOUSEBUTTONUP) {
            is_second = !is_second;
            is_shown = show(window, is_second);
        }
    }
    if (!is_shown) {
        fprintf(stderr, "uibench-sdl: %s\n", SDL_GetError());
    }
    SDL_Quit();
    return is_shown ? EXIT_SUCCESS : EXIT_FAILURE;
}
