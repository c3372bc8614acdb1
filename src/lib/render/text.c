#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "lib/render/internal.h"

enum { N_BUCKETS = 1024, N_WIDTHS = 4096, DEFAULT_BUDGET = 4 << 20 };

/* A line as coverage, which serves for every colour. */
struct line {
    struct line *next_in_bucket, *newer, *older;
    uint64_t key;
    size_t made;     /* as the how manieth */
    bool is_entered; /* it says something of a visitor */
    struct font font;
    char *utf8;
    int left_px, top_px; /* of the ink, from the line's origin and the top of its em box */
    int w, h;
    uint8_t *cover;
    size_t bytes;
};

/* A width that was measured before; a newer one takes its place. */
struct known_width {
    uint64_t key; /* of font and text; two texts with one key are not expected in our lifetime */
    int width_px;
};

struct fonts {
    struct known_width widths[N_WIDTHS];
    struct type *type;
    struct line *buckets[N_BUCKETS];
    struct line *newest, *oldest;
    size_t bytes, budget, hits, misses;
};

enum status fonts_create(const char *faces_path, size_t cache_bytes, struct fonts **out)
{
    struct type *type = NULL;
    enum status status = type_create(faces_path, &type);
    if (status != OK) {
        return status;
    }
    struct fonts *fonts = xalloc(sizeof *fonts);
    fonts->type = type;
    fonts->budget = cache_bytes > 0 ? cache_bytes : DEFAULT_BUDGET;
    *out = fonts;
    return OK;
}

/* It may be somebody's name. */
static void line_free(struct line *line)
{
    size_t pixels = (size_t)line->w * (size_t)line->h;
    xfree_wiped(line->utf8, strlen(line->utf8));
    xfree_wiped(line->cover, pixels);
    free(line);
}

void fonts_destroy(struct fonts *fonts)
{
    if (fonts == NULL) {
        return;
    }
    while (fonts->oldest != NULL) {
        struct line *line = fonts->oldest;
        fonts->oldest = line->newer;
        line_free(line);
    }
    type_destroy(fonts->type);
    free(fonts);
}

void fonts_trim(struct fonts *fonts)
{
    type_trim(fonts->type);
}

bool fonts_has(struct fonts *fonts, uint32_t point)
{
    return type_has(fonts->type, point);
}

static uint64_t text_key(struct font font, const char *utf8, size_t len)
{
    uint64_t key = hash_words(HASH_BEGIN, utf8, len);
    return hash_word(key, (uint64_t)font.px << 32 | (uint32_t)font.face);
}

int fonts_width(struct fonts *fonts, struct font font, const char *utf8, size_t len)
{
    uint64_t key = text_key(font, utf8, len);
    struct known_width *known = &fonts->widths[key % N_WIDTHS];
    if (known->key != key) {
        *known = (struct known_width){key, type_line_width(fonts->type, font, utf8, len)};
    }
    return known->width_px;
}

/* The smallest box that holds all ink. Each row is searched only outside the box so far. */
static struct box cover_ink(const struct cover *cover)
{
    int left = cover->w, right = -1, top = cover->h, bottom = -1;
    for (int y = 0; y < cover->h; y++) {
        const uint8_t *row = cover->bytes + (size_t)y * (size_t)cover->w;
        if (!row_has_ink(row, cover->w)) {
            continue;
        }
        int first = 0, last = cover->w - 1;
        while (first < left && row[first] == 0) {
            first++;
        }
        while (last > right && row[last] == 0) {
            last--;
        }
        left = first;
        right = last;
        top = y < top ? y : top;
        bottom = y;
    }
    if (right < 0) {
        return (struct box){0, 0, 0, 0};
    }
    return (struct box){left, top, right - left + 1, bottom - top + 1};
}

static void line_set_pixels(struct line *line, const struct cover *cover, struct box ink)
{
    size_t n = (size_t)ink.w * (size_t)ink.h;
    line->cover = xalloc(n);
    for (int y = 0; y < ink.h; y++) {
        const uint8_t *from = cover->bytes + (size_t)(ink.y + y) * (size_t)cover->w + ink.x;
        memcpy(line->cover + (size_t)y * (size_t)ink.w, from, (size_t)ink.w);
    }
    line->bytes = sizeof *line + strlen(line->utf8) + 1 + n;
}

static struct line *line_make(struct fonts *fonts, struct font font, const char *utf8)
{
    struct line *line = xalloc(sizeof *line);
    *line = (struct line){
        .key = text_key(font, utf8, strlen(utf8)), .font = font, .utf8 = xstrdup(utf8)};
    struct cover cover = type_cover(fonts->type, font, utf8, strlen(utf8));
    struct box box = cover_ink(&cover);
    line->left_px = box.x - cover.left;
    /* From the top of the em box in the middle of the font's own height. */
    line->top_px = box.y - cover.h / 2;
    line->w = box.w;
    line->h = box.h;
    line_set_pixels(line, &cover, box);
    xfree_wiped(cover.bytes, (size_t)cover.w * (size_t)cover.h);
    return line;
}

static void list_unlink(struct fonts *fonts, struct line *line)
{
    *(line->older != NULL ? &line->older->newer : &fonts->oldest) = line->newer;
    *(line->newer != NULL ? &line->newer->older : &fonts->newest) = line->older;
    line->older = line->newer = NULL;
}

static void list_push(struct fonts *fonts, struct line *line)
{
    line->older = fonts->newest;
    *(fonts->newest != NULL ? &fonts->newest->newer : &fonts->oldest) = line;
    fonts->newest = line;
}

static void cache_drop(struct fonts *fonts, struct line *line)
{
    struct line **at = &fonts->buckets[line->key % N_BUCKETS];
    while (*at != line) {
        at = &(*at)->next_in_bucket;
    }
    *at = line->next_in_bucket;
    list_unlink(fonts, line);
    fonts->bytes -= line->bytes;
    line_free(line);
}

static bool line_matches(const struct line *line, const struct draw_cmd *cmd)
{
    return line->font.face == cmd->text.font.face && line->font.px == cmd->text.font.px &&
           strcmp(line->utf8, cmd->text.utf8) == 0;
}

static struct line *cache_find(const struct fonts *fonts, const struct draw_cmd *cmd)
{
    uint64_t key = text_key(cmd->text.font, cmd->text.utf8, strlen(cmd->text.utf8));
    struct line *line = fonts->buckets[key % N_BUCKETS];
    while (line != NULL && (line->key != key || !line_matches(line, cmd))) {
        line = line->next_in_bucket;
    }
    return line;
}

static struct line *cache_get(struct fonts *fonts, const struct draw_cmd *cmd)
{
    struct line *known = cache_find(fonts, cmd);
    if (known != NULL) {
        fonts->hits++;
        list_unlink(fonts, known);
        list_push(fonts, known);
        return known;
    }
    fonts->misses++;
    struct line *line = line_make(fonts, cmd->text.font, cmd->text.utf8);
    struct line **bucket = &fonts->buckets[line->key % N_BUCKETS];
    while (fonts->oldest != NULL && fonts->bytes + line->bytes > fonts->budget) {
        cache_drop(fonts, fonts->oldest);
    }
    line->made = fonts->misses;
    line->next_in_bucket = *bucket;
    *bucket = line;
    list_push(fonts, line);
    fonts->bytes += line->bytes;
    return line;
}

struct type *fonts_type(struct fonts *fonts)
{
    return fonts->type;
}

bool fonts_is_ready(const struct fonts *fonts, const struct draw_cmd *cmd)
{
    return cache_find(fonts, cmd) != NULL;
}

void fonts_prepare(struct fonts *fonts, const struct draw_cmd *cmd)
{
    (void)cache_get(fonts, cmd);
}

void fonts_paint(struct fonts *fonts, const struct canvas *canvas, const struct draw_cmd *cmd)
{
    const struct line *line = cache_find(fonts, cmd);
    line = line != NULL ? line : cache_get(fonts, cmd);
    int x = cmd->box.x + line->left_px;
    int y = cmd->box.y + cmd->box.h / 2 + line->top_px;
    if (cmd->text.back >> 24 != 0xFF || cmd->text.ink >> 24 != 0xFF) {
        shape_mask(canvas, x, y, line->w, line->h, line->cover, cmd->text.ink);
        return;
    }
    struct box at = box_intersect((struct box){x, y, line->w, line->h}, canvas->clip);
    if (box_is_empty(at)) {
        return;
    }
    uint32_t shades[UINT8_MAX + 1];
    for (unsigned a = 0; a <= UINT8_MAX; a++) {
        shades[a] = pixel_blend(cmd->text.back, cmd->text.ink, a);
    }
    for (int row = at.y; row < at.y + at.h; row++) {
        const uint8_t *from = line->cover + (ptrdiff_t)(row - y) * line->w + (at.x - x);
        uint32_t *to = canvas_at(canvas, at.x, row);
#pragma GCC unroll 4
        for (int i = 0; i < at.w; i++) {
            to[i] = shades[from[i]];
        }
    }
}

size_t fonts_made(const struct fonts *fonts)
{
    return fonts->misses;
}

void fonts_mark_entered(struct fonts *fonts, const struct draw_cmd *cmd)
{
    struct line *line = cache_find(fonts, cmd);
    if (line != NULL) {
        line->is_entered = true;
    }
}

void fonts_forget(struct fonts *fonts, size_t made)
{
    for (struct line *line = fonts->newest, *older; line != NULL; line = older) {
        older = line->older;
        if (line->made > made || line->is_entered) {
            cache_drop(fonts, line);
        }
    }
    type_forget(fonts->type);
}

void fonts_stats(const struct fonts *fonts, struct render_stats *stats)
{
    stats->text_hits = fonts->hits;
    stats->text_misses = fonts->misses;
    stats->cache_bytes = fonts->bytes;
}
