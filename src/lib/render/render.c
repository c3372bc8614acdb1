#include "lib/render/render.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include <SDL2/SDL.h>

#include "base/arena.h"
#include "base/log.h"
#include "base/utf8.h"
#include "lib/render/internal.h"
#include "lib/ui/damage.h"

#define LOG_MODULE "render"

struct render {
    struct painter painter;
    struct text_measure measure;
    struct damage_grid painted; /* what the window's surface holds */
    struct damage_grid shown;   /* what the window shows */
    struct damage_grid next;
    size_t rects, pixels, unfinished;
    bool can_wake;
};

static int measure_width(void *ctx, struct font font, const char *utf8, size_t len)
{
    struct render *render = ctx;
    return fonts_width(render->painter.fonts, font, utf8, len);
}

enum status render_create(const struct render_options *options, struct render **out)
{
    struct render *render = xalloc(sizeof *render);
    *render = (struct render){0};
    pictures_init(&render->painter.pictures);
    text_init();
    enum status status =
        fonts_create(options->faces_path, options->cache_bytes, &render->painter.fonts);
    if (status == OK && icons_create(options->icons_path, &render->painter.icons) != OK) {
        LOG_ERR("the icons cannot be loaded, so placeholders are shown; rebuild or reinstall the "
                "icon file");
    }
    if (status != OK) {
        render_destroy(render);
        return status;
    }
    render->measure = (struct text_measure){.ctx = render, .width_px = measure_width};
    *out = render;
    return OK;
}

void render_destroy(struct render *render)
{
    if (render == NULL) {
        return;
    }
    fonts_destroy(render->painter.fonts);
    icons_destroy(render->painter.icons);
    shapes_fini(&render->painter.shapes[0]);
    shapes_fini(&render->painter.shapes[1]);
    qr_fini(&render->painter.qr);
    pictures_fini(&render->painter.pictures);
    damage_grid_fini(&render->painted);
    damage_grid_fini(&render->shown);
    damage_grid_fini(&render->next);
    free(render);
}

void render_set_pictures(struct render *render, const struct render_pictures *source)
{
    picture_cache_clear(render->painter.pictures.cache);
    render->painter.pictures.source = source;
}

void render_decode_in_background(struct render *render, void (*wake)(void *ctx), void *ctx)
{
    picture_cache_set_wake(render->painter.pictures.cache, wake, ctx);
    render->can_wake = true;
}

bool render_awaits_pictures(const struct render *render)
{
    return render->unfinished > 0;
}

void render_prefetch(struct render *render, const struct draw_list *list)
{
    (void)pictures_find(&render->painter, list, NEED_SOON);
}

const struct text_measure *render_measure(struct render *render)
{
    return &render->measure;
}

bool render_has_glyphs(struct render *render, const char *utf8, uint32_t *missing)
{
    for (size_t at = 0, len = strlen(utf8), step; at < len; at += step) {
        uint32_t point = utf8_next(utf8 + at, len - at, &step);
        if (point >= ' ' && !fonts_has(render->painter.fonts, point)) {
            *missing = point;
            return false;
        }
    }
    return true;
}

/* The window's surface as pixels; when it is another one than last time, all is forgotten. A new
 * one is empty and may lie where the last one did, with its size, so each bears a mark. */
static SDL_Surface *window_surface(struct render *render, SDL_Window *window)
{
    SDL_Surface *surface = SDL_GetWindowSurface(window);
    if (surface == NULL) {
        LOG_ERR("cannot get the window's surface: %s", SDL_GetError());
        return NULL;
    }
    const SDL_PixelFormat *format = surface->format;
    if (format->BytesPerPixel != 4 || format->Rmask != 0xFF0000 || format->Bmask != 0xFF) {
        LOG_ERR("the window has %s pixels, 32-bit RGB is needed",
                SDL_GetPixelFormatName(format->format));
        return NULL;
    }
    if (surface->userdata != render || surface->w != render->painted.width_px ||
        surface->h != render->painted.height_px) {
        damage_grid_forget(&render->painted);
        damage_grid_forget(&render->shown);
        surface->userdata = render;
    }
    return surface;
}

/* The texts in such a node are found again when they have to go. */
static void mark_entered(struct render *render, const struct draw_list *list)
{
    for (size_t i = 0; i < list->n; i++) {
        const struct draw_cmd *node = &list->cmds[i];
        bool is_entered = node->kind == DRAW_NODE &&
                          (node->node.secrecy != SECRECY_NONE || node->node.role == ROLE_INPUT);
        for (size_t k = 0; is_entered && k < list->n; k++) {
            if (list->cmds[k].kind == DRAW_TEXT &&
                !box_is_empty(box_intersect(list->cmds[k].box, node->box))) {
                fonts_mark_entered(render->painter.fonts, &list->cmds[k]);
            }
        }
    }
}

void render_forget_entered(struct render *render)
{
    fonts_forget(render->painter.fonts, fonts_made(render->painter.fonts));
}

/* Brings the surface up to the list. */
static void surface_paint(struct render *render, SDL_Surface *surface, const struct draw_list *list,
                          enum picture_need need)
{
    const struct draw_list found =
        pictures_find(&render->painter, list, render->can_wake ? need : NEED_NOW);
    struct box rects[DAMAGE_MAX_RECTS];
    struct canvas whole = {surface->pixels, surface->pitch / 4, {0, 0, surface->w, surface->h}};
    damage_grid_set(&render->next, &found);
    size_t n = damage_diff(&render->painted, &render->next, rects);
    if (n > 0) {
        painter_paint(&render->painter, &found, &whole, rects, n);
        mark_entered(render, list);
    }
    damage_grid_copy(&render->painted, &render->next);
}

enum status render_prepare(struct render *render, struct SDL_Window *window,
                           const struct draw_list *list)
{
    SDL_Surface *surface = window_surface(render, window);
    if (surface == NULL) {
        return ERR_IO;
    }
    surface_paint(render, surface, list, NEED_SOON);
    return OK;
}

static enum status paint_and_present(struct render *render, struct SDL_Window *window,
                                     const struct draw_list *list)
{
    struct box rects[DAMAGE_MAX_RECTS];
    SDL_Rect areas[DAMAGE_MAX_RECTS];
    SDL_Surface *surface = window_surface(render, window);
    if (surface == NULL) {
        return ERR_IO;
    }
    surface_paint(render, surface, list, NEED_SHOWN);
    render->unfinished = render->painter.pictures.unfinished_n;
    size_t n = damage_merge(rects, damage_diff(&render->shown, &render->next, rects));
    int n_areas = 0;
    render->pixels = 0;
    for (size_t i = 0; i < n; i++) {
        struct box area = box_intersect(rects[i], (struct box){0, 0, surface->w, surface->h});
        if (box_is_empty(area)) {
            continue;
        }
        areas[n_areas++] = (SDL_Rect){area.x, area.y, area.w, area.h};
        render->pixels += (size_t)area.w * (size_t)area.h;
    }
    render->rects = (size_t)n_areas;
    if (n_areas > 0 && SDL_UpdateWindowSurfaceRects(window, areas, n_areas) != 0) {
        LOG_ERR("cannot show the window's surface: %s", SDL_GetError());
        return ERR_IO;
    }
    damage_grid_copy(&render->shown, &render->next);
    return OK;
}

enum status render_show(struct render *render, struct SDL_Window *window,
                        const struct draw_list *list)
{
    /* Decoding would take a processor from the painting and from the display server. */
    picture_cache_pause(render->painter.pictures.cache, true);
    enum status status = paint_and_present(render, window, list);
    picture_cache_pause(render->painter.pictures.cache, false);
    return status;
}

void render_trim(struct render *render)
{
    fonts_trim(render->painter.fonts);
    icons_trim(render->painter.icons);
    picture_cache_trim(render->painter.pictures.cache);
}

void render_expose(struct render *render)
{
    damage_grid_forget(&render->shown);
}

struct render_stats render_stats(const struct render *render)
{
    struct render_stats stats = {.rects = render->rects,
                                 .pixels = render->pixels,
                                 .picture_bytes =
                                     picture_cache_count_bytes(render->painter.pictures.cache)};
    fonts_stats(render->painter.fonts, &stats);
    return stats;
}

void render_paint(struct render *render, const struct draw_list *list, uint32_t *pixels, int w,
                  int h, int stride_px)
{
    struct canvas whole = {pixels, stride_px, {0, 0, w, h}};
    const struct draw_list found = pictures_find(&render->painter, list, NEED_NOW);
    painter_paint(&render->painter, &found, &whole, &whole.clip, 1);
}

void render_paint_once(struct render *render, const struct draw_list *list, uint32_t *pixels, int w,
                       int h, int stride_px)
{
    size_t made = fonts_made(render->painter.fonts);
    render_paint(render, list, pixels, w, h, stride_px);
    fonts_forget(render->painter.fonts, made);
    picture_cache_forget_black(render->painter.pictures.cache);
}

enum status render_write_png(struct render *render, const struct draw_list *list, FILE *file)
{
    int w = list->window.w, h = list->window.h;
    uint32_t *pixels = xalloc((size_t)w * (size_t)h * sizeof *pixels + 1);
    memset(pixels, 0, (size_t)w * (size_t)h * sizeof *pixels);
    render_paint(render, list, pixels, w, h, w);
    enum status status = png_write(file, pixels, w, h);
    free(pixels);
    return status;
}

enum status render_save_png(struct render *render, const struct draw_list *list, const char *path)
{
    FILE *file = fopen(path, "wb");
    if (file == NULL) {
        return ERR_IO;
    }
    enum status status = render_write_png(render, list, file);
    return fclose(file) == 0 ? status : ERR_IO;
}
