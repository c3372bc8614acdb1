/* Draws single ideographs with FreeType, pixel for pixel as SDL2_ttf would. SDL2_ttf shapes a text
 * and loads each outline twice, which makes an ideograph cost two thirds more. One thread at a time
 * may use a font. */
#ifndef LIB_RENDER_IDEOGRAPH_H
#define LIB_RENDER_IDEOGRAPH_H

#include <stddef.h>
#include <stdint.h>

struct ideograph_font;

/* A rendered glyph's bitmap. The glyph's origin is `left` pixels from the left edge, and `base`
 * rows below the top. */
struct drawn_text {
    const uint8_t *rows; /* valid until the font draws again */
    int w, h, pitch, left, base;
};

/* Opens the font face `index` in `bytes`, which must outlive the font. Returns NULL if they hold no
 * font. */
struct ideograph_font *ideograph_open(const void *bytes, size_t len, long index);
void ideograph_close(struct ideograph_font *font);
/* Renders the character `point` at a size of `px` into *out. Returns false if it is not an
 * ideograph that the font has. */
bool ideograph_draw(struct ideograph_font *font, uint32_t point, int px, struct drawn_text *out);

#endif
