/* An ideograph from FreeType has the pixels that SDL2_ttf would give it, at the same place. */
#include <SDL2/SDL_ttf.h>

#include "lib/fonts/faces.h"
#include "lib/render/ideograph.h"
#include "support/check.h"

static int cover_at(const struct drawn_text *drawn, int x, int y)
{
    x += drawn->left;
    y += drawn->base;
    return x >= 0 && x < drawn->w && y >= 0 && y < drawn->h ? drawn->rows[y * drawn->pitch + x] : 0;
}

static void compare(TTF_Font *ttf, struct ideograph_font *font, uint32_t point, int px)
{
    struct drawn_text ours = {};
    int left = 0, top = 0, ink = 0, differences = 0;
    CHECK(ideograph_draw(font, point, px, &ours));
    CHECK_INT(TTF_SetFontSize(ttf, px), 0);
    CHECK_INT(TTF_GlyphMetrics32(ttf, point, &left, nullptr, nullptr, &top, nullptr), 0);
    SDL_Surface *surface = TTF_RenderGlyph32_Shaded(ttf, point, (SDL_Color){255, 255, 255, 255},
                                                    (SDL_Color){0, 0, 0, 255});
    struct drawn_text theirs = {surface->pixels, surface->w,           surface->h,
                                surface->pitch,  left < 0 ? -left : 0, TTF_FontAscent(ttf)};
    for (int y = -2 * px; y < px; y++) {
        for (int x = -px; x < 2 * px; x++) {
            ink += cover_at(&ours, x, y) > 0;
            differences += cover_at(&ours, x, y) != cover_at(&theirs, x, y);
        }
    }
    CHECK(ink > 0);
    CHECK_INT(differences, 0);
    SDL_FreeSurface(surface);
}

static void try_face(void *ctx, const char *file, long index)
{
    int *tried = ctx;
    if (++*tried > 2) { /* The first two fonts tried are the main faces. */
        return;
    }
    size_t len = 0;
    void *bytes = SDL_LoadFile(file, &len);
    struct ideograph_font *font = ideograph_open(bytes, len, index);
    TTF_Font *ttf = TTF_OpenFontIndex(file, 1, index);
    TTF_SetFontHinting(ttf, TTF_HINTING_LIGHT_SUBPIXEL);
    for (uint32_t point = 0x4E00; point < 0x9FA0; point += 211) {
        compare(ttf, font, point, 16 + (int)(point % 70));
    }
    struct drawn_text drawn;
    CHECK(!ideograph_draw(font, 'A', 32, &drawn));
    TTF_CloseFont(ttf);
    ideograph_close(font);
    SDL_free(bytes);
}

int main(void)
{
    int tried = 0;
    CHECK_INT(TTF_Init(), 0);
    CHECK_INT(faces_list("fonts/faces", try_face, &tried), OK);
    CHECK(tried >= 2);
    CHECK(ideograph_open("no font", 7, 0) == nullptr);
    TTF_Quit();
    return check_done();
}
