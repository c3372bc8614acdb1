/* A station's colour in a browser: on the phone's pages and on an event's picture. */
#ifndef HUB_HTML_PALETTE_H
#define HUB_HTML_PALETTE_H

#include "base/arena.h"
#include "core/content/catalogue/look.h"

/* Each colour is "#rrggbb". */
struct palette {
    const char *page;
    /* the backgrounds of the header and of its buttons; both take white text */
    const char *head, *dark;
    /* deep is for text and lines, tint for their background, and mid for the fill of icons */
    const char *deep, *tint, *mid;
    const char *fill, *on_fill, *fill_edge; /* the background, text and border of a filled button */
};
struct palette palette_find(enum look_colour which, struct arena *arena);
/* Returns "#rrggbb" for 0xFFRRGGBB. */
const char *palette_write(uint32_t colour, struct arena *arena);

#endif
