/* Text as coverage, set by SDL2_ttf: one font object a file, whose size is switched. An ideograph
 * is drawn once for a size and kept; everything else is set in whole runs, for its kerning. Widths
 * are measured at one size for all, in thousandths of an em, so that they need no switching either.
 */
#include <stdlib.h>
#include <string.h>

#include <SDL2/SDL_ttf.h>

#include "base/arena.h"
#include "base/log.h"
#include "base/utf8.h"
#include "base/wipe.h"
#include "lib/fonts/faces.h"
#include "lib/render/internal.h"

#define LOG_MODULE "type"

enum { EM = 1000, MAX_FACES = 12, N_PICTURES = 2048 };

/* What SDL2_ttf drew: the pen's place is left pixels from its left, base rows below its top. */
struct picture {
    uint64_t key; /* character, size and face */
    int left, base, w, h;
    uint8_t cover[];
};

struct type {
    struct faces *faces;
    int px[MAX_FACES];                    /* the size each font is at */
    struct picture *pictures[N_PICTURES]; /* a newer one takes an older one's place */
    char *text;                           /* a run with its NUL */
    size_t text_cap;
};

/* A piece of a line that is set at once. */
struct run {
    const char *utf8;
    size_t len, face;
    uint32_t first, last;
    bool is_wide; /* one ideograph or the like, an em wide in every face */
};

static void *font_open(void *ctx, const void *bytes, size_t len, long index)
{
    (void)ctx;
    /* From memory: read from the file each glyph would cost two system calls. */
    TTF_Font *font = TTF_OpenFontIndexRW(SDL_RWFromConstMem(bytes, (int)len), 1, EM, index);
    if (font != NULL) {
        /* Stems keep their places, so that glyphs stand where they were measured. */
        TTF_SetFontHinting(font, TTF_HINTING_LIGHT_SUBPIXEL);
    }
    return font;
}

static bool font_has(void *font, uint32_t point)
{
    return TTF_GlyphIsProvided32(font, point) != 0;
}

static void font_close(void *font)
{
    TTF_CloseFont(font);
}

enum status type_create(const char *faces_path, struct type **out)
{
    static const struct face_reader reader = {NULL, font_open, font_has, font_close};
    struct faces *faces = NULL;
    if (TTF_Init() != 0) {
        LOG_ERR("SDL2_ttf cannot be initialised: %s", TTF_GetError());
        return ERR_IO;
    }
    enum status status = faces_open(faces_path, &reader, &faces);
    if (status != OK) {
        TTF_Quit();
        return status;
    }
    struct type *type = xalloc(sizeof *type);
    *type = (struct type){.faces = faces};
    *out = type;
    return OK;
}

void type_destroy(struct type *type)
{
    if (type == NULL) {
        return;
    }
    for (size_t i = 0; i < N_PICTURES; i++) {
        free(type->pictures[i]);
    }
    free(type->text);
    faces_close(type->faces);
    TTF_Quit();
    free(type);
}

void type_trim(struct type *type)
{
    faces_trim(type->faces);
}

bool type_has(struct type *type, uint32_t point)
{
    return faces_have(type->faces, point);
}

static enum face_weight weight_of(struct font font)
{
    return font.face == FACE_BOLD ? FACE_WEIGHT_BOLD : FACE_WEIGHT_REGULAR;
}

/* Ideographs, kana, their punctuation and full-width forms. */
static bool is_wide(uint32_t point)
{
    return (point >= 0x2E80 && point <= 0x9FFF) || (point >= 0xF900 && point <= 0xFAFF) ||
           (point >= 0xFF01 && point <= 0xFF60) || (point >= 0x20000 && point <= 0x3FFFF);
}

/* The longest start of the text that is set at once. */
static struct run run_next(struct type *type, enum face_weight weight, const char *utf8, size_t len)
{
    size_t step;
    struct run run = {.utf8 = utf8};
    run.first = run.last = utf8_next(utf8, len, &step);
    run.face = faces_for(type->faces, weight, run.first);
    run.is_wide = is_wide(run.first);
    run.len = step;
    while (!run.is_wide && run.len < len) {
        uint32_t point = utf8_next(utf8 + run.len, len - run.len, &step);
        if (is_wide(point) || faces_for(type->faces, weight, point) != run.face) {
            break;
        }
        run.last = point;
        run.len += step;
    }
    return run;
}

static TTF_Font *font_at(struct type *type, size_t face, int px)
{
    TTF_Font *font = faces_at(type->faces, face);
    if (font != NULL && type->px[face] != px) {
        if (TTF_SetFontSize(font, px) != 0) {
            return NULL;
        }
        type->px[face] = px;
    }
    return font;
}

static const char *run_text(struct type *type, const struct run *run)
{
    if (run->len >= type->text_cap) {
        xfree_wiped(type->text, type->text_cap);
        type->text_cap = 2 * run->len + 64;
        type->text = xalloc(type->text_cap);
    }
    memcpy(type->text, run->utf8, run->len);
    type->text[run->len] = '\0';
    return type->text;
}

void type_forget(struct type *type)
{
    if (type->text != NULL) {
        wipe_memory(type->text, type->text_cap);
    }
}

/* In thousandths of an em. SDL2_ttf counts the ink that reaches over either end, too. */
static long run_width(struct type *type, const struct run *run)
{
    if (run->is_wide) {
        return EM;
    }
    int width = 0, left = 0, right = 0, advance = 0;
    TTF_Font *font = font_at(type, run->face, EM);
    if (font == NULL || TTF_SizeUTF8(font, run_text(type, run), &width, NULL) != 0 ||
        TTF_GlyphMetrics32(font, run->first, &left, NULL, NULL, NULL, NULL) != 0 ||
        TTF_GlyphMetrics32(font, run->last, NULL, &right, NULL, NULL, &advance) != 0) {
        return 0;
    }
    return width + (left < 0 ? left : 0) - (right > advance ? right - advance : 0);
}

int type_line_width(struct type *type, struct font font, const char *utf8, size_t len)
{
    long width = 0;
    for (size_t at = 0; at < len;) {
        struct run run = run_next(type, weight_of(font), utf8 + at, len - at);
        width += run_width(type, &run);
        at += run.len;
    }
    return (int)((width * font.px + EM - 1) / EM);
}

/* How far the highest glyph of a run rises over the baseline. */
static int run_rise(TTF_Font *font, const struct run *run)
{
    int most = 0;
    for (size_t at = 0, step; at < run->len; at += step) {
        int top = 0;
        uint32_t point = utf8_next(run->utf8 + at, run->len - at, &step);
        if (TTF_GlyphMetrics32(font, point, NULL, NULL, NULL, &top, NULL) == 0 && top > most) {
            most = top;
        }
    }
    return most;
}

/* NULL when there is nothing to see. The caller frees. */
static struct picture *picture_make(struct type *type, const struct run *run, int px)
{
    SDL_Color ink = {255, 255, 255, 255}, ground = {0, 0, 0, 255};
    TTF_Font *font = font_at(type, run->face, px);
    SDL_Surface *drawn =
        font != NULL ? TTF_RenderUTF8_Shaded(font, run_text(type, run), ink, ground) : NULL;
    if (drawn == NULL) {
        return NULL;
    }
    int left = 0, ascent = TTF_FontAscent(font), rise = run_rise(font, run);
    (void)TTF_GlyphMetrics32(font, run->first, &left, NULL, NULL, NULL, NULL);
    size_t w = (size_t)drawn->w, h = (size_t)drawn->h;
    struct picture *picture = xalloc(sizeof *picture + w * h);
    *picture = (struct picture){.left = left < 0 ? -left : 0,
                                .base = rise > ascent ? rise : ascent,
                                .w = drawn->w,
                                .h = drawn->h};
    for (size_t y = 0; y < h; y++) {
        memcpy(picture->cover + y * w, (uint8_t *)drawn->pixels + y * (size_t)drawn->pitch, w);
    }
    SDL_FreeSurface(drawn);
    return picture;
}

static void cover_take(struct cover *cover, const struct picture *picture, int x, int y)
{
    struct box at = box_intersect((struct box){x, y, picture->w, picture->h},
                                  (struct box){0, 0, cover->w, cover->h});
    for (int row = at.y; at.w > 0 && row < at.y + at.h; row++) {
        const uint8_t *from = picture->cover + (ptrdiff_t)(row - y) * picture->w + (at.x - x);
        uint8_t *to = cover->bytes + (ptrdiff_t)row * cover->w + at.x;
        for (int i = 0; i < at.w; i++) {
            to[i] = from[i] > to[i] ? from[i] : to[i];
        }
    }
}

/* Kept for the next line in which the character stands. */
static const struct picture *picture_of(struct type *type, const struct run *run, int px)
{
    uint64_t key = (uint64_t)run->first << 32 | (uint64_t)px << 8 | run->face;
    struct picture **slot =
        &type->pictures[(key * UINT64_C(0x9E3779B97F4A7C15) >> 32) % N_PICTURES];
    if (*slot == NULL || (*slot)->key != key) {
        free(*slot);
        *slot = picture_make(type, run, px);
        if (*slot != NULL) {
            (*slot)->key = key;
        }
    }
    return *slot;
}

/* x, y: the pen. A regular face that stands in for a bold one is drawn twice, a little apart. */
static void draw_run(struct type *type, struct cover *cover, const struct run *run,
                     struct font font, int x, int y)
{
    struct picture *made = run->is_wide ? NULL : picture_make(type, run, font.px);
    const struct picture *picture = run->is_wide ? picture_of(type, run, font.px) : made;
    if (picture != NULL) {
        cover_take(cover, picture, x - picture->left, y - picture->base);
        if (font.face == FACE_BOLD && faces_weight(type->faces, run->face) == FACE_WEIGHT_REGULAR) {
            cover_take(cover, picture, x - picture->left + 1 + font.px / 56, y - picture->base);
        }
    }
    xfree_wiped(made, made != NULL ? sizeof *made + (size_t)made->w * (size_t)made->h : 0);
}

struct cover type_cover(struct type *type, struct font font, const char *utf8, size_t len)
{
    enum face_weight weight = weight_of(font);
    int margin = font.px / 8, width = type_line_width(type, font, utf8, len);
    TTF_Font *main = font_at(type, faces_main(type->faces, weight), font.px);
    int ascent = main != NULL ? TTF_FontAscent(main) : font.px;
    int descent = main != NULL ? -TTF_FontDescent(main) : 0;
    struct cover cover = {
        .left = margin, .w = width + 2 * margin + font.px / 4, .h = ascent + descent + 2};
    cover.bytes = xalloc((size_t)cover.w * (size_t)cover.h + 1);
    long pen = 0;
    for (size_t at = 0; at < len;) {
        struct run run = run_next(type, weight, utf8 + at, len - at);
        draw_run(type, &cover, &run, font, margin + (int)((pen * font.px + EM / 2) / EM), ascent);
        at += run.len;
        pen += at < len ? run_width(type, &run) : 0; /* measuring switches the size */
    }
    return cover;
}
