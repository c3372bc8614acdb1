#include "hub/html/palette.h"

const char *palette_write(uint32_t colour, struct arena *arena)
{
    constexpr unsigned RGB = 0xFFFFFF;
    return arena_printf(arena, "#%06x", colour & RGB);
}

struct palette palette_find(enum look_colour which, struct arena *arena)
{
    const struct look_shades shades = look_get_shades(which);
    const char *deep = palette_write(shades.deep, arena);
    struct palette palette = {.page = "#fbf6ea",
                              .head = deep,
                              .dark = palette_write(shades.dark, arena),
                              .deep = deep,
                              .tint = palette_write(shades.tint, arena),
                              .mid = palette_write(shades.mid, arena),
                              .fill = deep,
                              .on_fill = "#ffffff",
                              .fill_edge = deep};
    /* In the red and gold theme only the header is red, so that the Emergency button stays the only
     * red button. */
    if (which == LOOK_RED_GOLD) {
        palette.page = "#fff6e3";
        palette.deep = "#63300f";
        palette.fill = palette.mid;
        palette.on_fill = "#2b1608";
        palette.fill_edge = "#a06c10";
    }
    return palette;
}
