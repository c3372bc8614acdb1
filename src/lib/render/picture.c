/* Finds the pixels for the pictures of a list, and paints them. */
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "lib/render/internal.h"

struct found_picture {
    uint64_t cmd_hash;
    const struct decoded *decoded; /* NULL: only the command's fill is painted */
};

void pictures_init(struct pictures *pictures)
{
    *pictures = (struct pictures){.cache = picture_cache_create()};
}

void pictures_fini(struct pictures *pictures)
{
    picture_cache_destroy(pictures->cache);
    free(pictures->found);
    free(pictures->cmds);
}

/* ---- finding ---- */

static bool is_seen_picture(const struct draw_cmd *cmd)
{
    return cmd->kind == DRAW_PICTURE && !box_is_empty(cmd->seen);
}

/* On a very large screen, one list's pictures may not fit into the cache. Each of their pixels then
 * covers `step` by `step` pixels of the screen. */
static struct picture_fit make_fit(const struct draw_cmd *cmd, int step)
{
    return (struct picture_fit){.width_px = (cmd->box.w + step - 1) / step,
                                .height_px = (cmd->box.h + step - 1) / step,
                                .is_cropped = cmd->picture.is_cropped,
                                .part = cmd->picture.part};
}

static int choose_step(const struct draw_list *list)
{
    constexpr int STEP_MAX = 16;
    int step = 0;
    size_t bytes = 0;
    do {
        step++;
        bytes = 0;
        for (const struct draw_cmd *cmd = list->cmds; cmd < list->cmds + list->n; cmd++) {
            if (is_seen_picture(cmd)) {
                struct picture_fit fit = make_fit(cmd, step);
                bytes += (size_t)fit.width_px * (size_t)fit.height_px * sizeof(uint32_t);
            }
        }
    } while (bytes > PICTURE_CACHE_BYTES && step < STEP_MAX);
    return step;
}

static bool read_file(const struct painter *painter, const char *name, bool is_drawing,
                      struct buf *out)
{
    const struct render_pictures *source = painter->pictures.source;
    return is_drawing ? icons_read_drawing(painter->icons, name, out)
                      : source != nullptr && source->read(source->ctx, name, out);
}

/* Returns the key of the pixels that it has put into *out, or 0 if there is no such file. */
static uint64_t find_file(struct painter *painter, const struct draw_cmd *cmd, bool is_drawing,
                          int step, const struct decoded **out)
{
    struct picture_cache *cache = painter->pictures.cache;
    const char *name = is_drawing ? cmd->picture.drawing : cmd->picture.hash;
    struct picture_order order = {.fit = make_fit(cmd, step),
                                  .is_black = cmd->picture.ink == PICTURE_BLACK};
    order.fit.keeps_alpha = is_drawing && !order.is_black;
    order.key = hash_word(hash_part(HASH_BEGIN, name), (uint64_t)order.fit.width_px);
    order.key = hash_word(order.key, (uint64_t)order.fit.height_px);
    order.key = hash_word(order.key, 2U * order.fit.is_cropped + order.is_black);
    struct picture_part part = order.fit.part;
    order.key = hash_word(order.key, (uint64_t)part.x << 48 | (uint64_t)part.y << 32 |
                                         (uint64_t)part.w << 16 | part.h);
    if (name[0] == '\0') {
        return 0;
    }
    if (picture_cache_find(cache, order.key, out)) {
        return order.key;
    }
    struct buf file = {};
    bool exists = read_file(painter, name, is_drawing, &file);
    if (exists) {
        order.file = file.data;
        order.len = file.len;
        picture_cache_order(cache, &order);
        (void)picture_cache_find(cache, order.key, out);
    }
    buf_fini(&file);
    return exists ? order.key : 0;
}

/* A photo that has not arrived or is damaged gives way to the drawing. */
static struct found_picture find_picture(struct painter *painter, const struct draw_cmd *cmd,
                                         int step)
{
    const struct decoded *decoded = nullptr;
    uint64_t key = find_file(painter, cmd, false, step, &decoded);
    if (key == 0 || (decoded != nullptr && decoded->picture.dots == nullptr)) {
        decoded = nullptr;
        key = find_file(painter, cmd, true, step, &decoded);
    }
    painter->pictures.unfinished_n += key != 0 && decoded == nullptr;
    return decoded != nullptr && decoded->picture.dots != nullptr
               ? (struct found_picture){hash_word(cmd->hash, key), decoded}
               : (struct found_picture){cmd->hash, nullptr};
}

struct draw_list pictures_find(struct painter *painter, const struct draw_list *list,
                               enum picture_need need)
{
    struct pictures *pictures = &painter->pictures;
    struct draw_list found = *list;
    size_t n = 0;
    for (size_t i = 0; i < list->n; i++) {
        n += is_seen_picture(&list->cmds[i]);
    }
    picture_cache_begin(pictures->cache, need);
    pictures->found_n = 0;
    pictures->unfinished_n = 0;
    if (n == 0) {
        return found;
    }
    pictures->step = choose_step(list);
    pictures->found = xrealloc(pictures->found, n * sizeof *pictures->found);
    pictures->cmds = xrealloc(pictures->cmds, list->n * sizeof *list->cmds);
    found.cmds = memcpy(pictures->cmds, list->cmds, list->n * sizeof *list->cmds);
    for (struct draw_cmd *cmd = found.cmds; cmd < found.cmds + found.n; cmd++) {
        if (is_seen_picture(cmd)) {
            struct found_picture one = find_picture(painter, cmd, pictures->step);
            pictures->found[pictures->found_n++] = one;
            cmd->hash = one.cmd_hash;
        }
    }
    return found;
}

/* ---- painting ---- */

/* The picture's pixel is premultiplied. */
static uint32_t put_over(uint32_t under, uint32_t dot)
{
    unsigned alpha = dot >> 24;
    return alpha == 0xFF ? dot : pixel_blend(under, 0, alpha) + (dot & 0xFFFFFF);
}

struct picture_row {
    const uint32_t *dots; /* NULL: it has only the fill */
    int step;
    colour fill;
    bool is_opaque;
};

static uint32_t paint_dot(const struct picture_row *row, int x, uint32_t under)
{
    return row->dots != nullptr ? put_over(under, row->dots[x / row->step])
                                : pixel_blend(under, row->fill, row->fill >> 24);
}

/* `run` is one row high, and begins at the picture's column `from`. */
static void paint_run(const struct picture_row *row, const struct canvas *canvas, struct box run,
                      int from)
{
    uint32_t *to = canvas_at(canvas, run.x, run.y);
    if (row->dots == nullptr) {
        shape_fill(canvas, run, row->fill);
    } else if (row->is_opaque && row->step == 1) {
        memcpy(to, row->dots + from, (size_t)run.w * sizeof *to);
    } else {
        for (int x = 0; x < run.w; x++) {
            to[x] = paint_dot(row, from + x, to[x]);
        }
    }
}

/* Returns how many pixels at the beginning of a corner's row are not wholly covered. */
static int measure_rim(const uint8_t *cover, int radius_px)
{
    const uint8_t *whole = memchr(cover, UINT8_MAX, (size_t)radius_px);
    return whole != nullptr ? (int)(whole - cover) : radius_px;
}

static const struct decoded *look_up(const struct pictures *pictures, const struct draw_cmd *cmd)
{
    for (size_t i = 0; i < pictures->found_n; i++) {
        if (pictures->found[i].cmd_hash == cmd->hash) {
            return pictures->found[i].decoded;
        }
    }
    return nullptr;
}

static int least(int a, int b)
{
    return a < b ? a : b;
}

void pictures_paint(const struct pictures *pictures, struct shapes *shapes,
                    const struct canvas *canvas, const struct draw_cmd *cmd)
{
    const struct decoded *decoded = look_up(pictures, cmd);
    struct box box = cmd->box, at = box_intersect(box, canvas->clip);
    int radius = least(cmd->picture.radius_px, least(box.w, box.h) / 2);
    const uint8_t *corner = shape_find_corner(shapes, radius);
    struct picture_row row = {.step = pictures->step,
                              .fill = cmd->picture.fill,
                              .is_opaque = decoded != nullptr && decoded->is_opaque};
    for (int y = at.y - box.y; y < at.y - box.y + at.h; y++) {
        int down = least(y, box.h - 1 - y), x = at.x - box.x, end = x + at.w;
        unsigned round = cmd->picture.corners & (y == down ? CORNERS_TOP : CORNERS_BOTTOM);
        int rim = down < radius ? measure_rim(corner + (ptrdiff_t)down * radius, radius) : 0;
        int left = (round & CORNERS_LEFT) != 0 ? rim : 0;
        int right = (round & CORNERS_RIGHT) != 0 ? box.w - rim : box.w;
        if (decoded != nullptr) {
            row.dots =
                decoded->picture.dots + (ptrdiff_t)(y / row.step) * decoded->picture.width_px;
        }
        while (x < end) {
            if (x >= left && x < right) {
                struct box run = {box.x + x, box.y + y, least(right, end) - x, 1};
                paint_run(&row, canvas, run, x);
                x += run.w;
                continue;
            }
            unsigned cover = corner[down * radius + least(x, box.w - 1 - x)];
            if (cover != 0) {
                uint32_t *to = canvas_at(canvas, box.x + x, box.y + y);
                *to = pixel_blend(*to, paint_dot(&row, x, *to), cover);
            }
            x++;
        }
    }
}
