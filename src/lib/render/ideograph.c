#include "lib/render/ideograph.h"

#include <stdlib.h>

#include <ft2build.h>
#include FT_FREETYPE_H

#include "base/arena.h"

struct ideograph_font {
    /* Each font has its own library, because two threads draw in different fonts. */
    FT_Library library;
    FT_Face face;
    int px;
};

struct ideograph_font *ideograph_open(const void *bytes, size_t len, long index)
{
    struct ideograph_font *font = xalloc(sizeof *font);
    if (FT_Init_FreeType(&font->library) != 0) {
        free(font);
        return nullptr;
    }
    if (FT_New_Memory_Face(font->library, bytes, (FT_Long)len, index, &font->face) != 0) {
        ideograph_close(font);
        return nullptr;
    }
    return font;
}

void ideograph_close(struct ideograph_font *font)
{
    if (font != nullptr) {
        (void)FT_Done_FreeType(font->library);
        free(font);
    }
}

bool ideograph_draw(struct ideograph_font *font, uint32_t point, int px, struct drawn_text *out)
{
    constexpr int FIRST = 0x4E00;
    constexpr int LAST = 0x9FFF;
    FT_UInt glyph = point >= FIRST && point <= LAST ? FT_Get_Char_Index(font->face, point) : 0;
    if (glyph == 0 || (font->px != px && FT_Set_Pixel_Sizes(font->face, 0, (FT_UInt)px) != 0)) {
        return false;
    }
    font->px = px;
    FT_GlyphSlot slot = font->face->glyph;
    if (FT_Load_Glyph(font->face, glyph, FT_LOAD_TARGET_LIGHT | FT_LOAD_NO_BITMAP) != 0 ||
        FT_Render_Glyph(slot, FT_RENDER_MODE_NORMAL) != 0) {
        return false;
    }
    *out = (struct drawn_text){.rows = slot->bitmap.buffer,
                               .w = (int)slot->bitmap.width,
                               .h = (int)slot->bitmap.rows,
                               .pitch = slot->bitmap.pitch,
                               .left = -slot->bitmap_left,
                               .base = slot->bitmap_top};
    return true;
}
