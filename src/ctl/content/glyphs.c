#include "ctl/content/glyphs.h"

#include <limits.h>
#include <stdlib.h>

#include <ft2build.h>
#include FT_FREETYPE_H

#include "base/file.h"
#include "lib/fonts/faces.h"

struct glyphs {
    FT_Library library;
    struct faces *faces;
};

/* A command needs no screen, so FreeType alone looks into the fonts. */
static void *font_open(void *ctx, const void *bytes, size_t len, long index)
{
    FT_Face face = NULL;
    return FT_New_Memory_Face(ctx, bytes, (FT_Long)len, index, &face) == 0 ? face : NULL;
}

static bool font_has(void *font, uint32_t point)
{
    return FT_Get_Char_Index(font, point) != 0;
}

static void font_close(void *font)
{
    FT_Done_Face(font);
}

static bool has_glyph(void *ctx, uint32_t point)
{
    return faces_have(((struct glyphs *)ctx)->faces, point);
}

struct content_fonts glyphs_open(void)
{
    char path[PATH_MAX];
    struct glyphs glyphs = {0};
    if (FT_Init_FreeType(&glyphs.library) != 0) {
        return (struct content_fonts){0};
    }
    file_beside_program("faces", YIZHAN_FACES_DIR, path);
    struct face_reader reader = {glyphs.library, font_open, font_has, font_close};
    if (faces_open(path, &reader, &glyphs.faces) != OK) {
        FT_Done_FreeType(glyphs.library);
        return (struct content_fonts){0};
    }
    struct glyphs *kept = xalloc(sizeof *kept);
    *kept = glyphs;
    return (struct content_fonts){kept, has_glyph};
}

void glyphs_close(struct content_fonts *fonts)
{
    struct glyphs *glyphs = fonts->ctx;
    if (glyphs != NULL) {
        faces_close(glyphs->faces);
        FT_Done_FreeType(glyphs->library);
        free(glyphs);
    }
    *fonts = (struct content_fonts){0};
}
