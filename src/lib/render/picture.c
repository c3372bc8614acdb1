#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "lib/image/picture.h"
#include "lib/render/internal.h"

static void forget(struct painted_picture *painted)
{
    free(painted->hash);
    free(painted->dots);
    *painted = (struct painted_picture){0};
}

void pictures_fini(struct pictures *pictures)
{
    for (size_t i = 0; i < SMALL_PICTURES; i++) {
        forget(&pictures->small[i]);
    }
    forget(&pictures->painted[PICTURE_COLOURS]);
    forget(&pictures->painted[PICTURE_BLACK]);
}

void pictures_forget_paper(struct pictures *pictures)
{
    forget(&pictures->painted[PICTURE_BLACK]);
}

static bool holds(const struct painted_picture *painted, const struct draw_cmd *cmd)
{
    return painted->hash != NULL && strcmp(painted->hash, cmd->picture.hash) == 0 &&
           painted->w == cmd->box.w && painted->h == cmd->box.h && painted->ink == cmd->picture.ink;
}

static struct painted_picture *choose_slot(struct pictures *pictures, const struct draw_cmd *cmd)
{
    enum { SMALL_PIXELS = 100 * 1000 };
    if ((int64_t)cmd->box.w * cmd->box.h > SMALL_PIXELS) {
        return &pictures->painted[cmd->picture.ink];
    }
    for (size_t i = 0; i < SMALL_PICTURES; i++) {
        if (holds(&pictures->small[i], cmd)) {
            return &pictures->small[i];
        }
    }
    return &pictures->small[pictures->small_made++ % SMALL_PICTURES];
}

/* Read and made as large as it is shown, once: screens are painted in bands. One that is not there
 * leaves its place as it is. */
static const struct painted_picture *find(struct pictures *pictures, const struct draw_cmd *cmd)
{
    struct painted_picture *painted = choose_slot(pictures, cmd);
    if (holds(painted, cmd)) {
        return painted;
    }
    struct buf bytes = {0};
    struct picture whole = {0}, scaled = {0};
    const struct render_pictures *source = pictures->source;
    forget(painted);
    if (source != NULL && source->read(source->ctx, cmd->picture.hash, &bytes) &&
        picture_read(bytes.data, bytes.len, PICTURE_SIDE_PX, &whole) == OK) {
        picture_scale(&whole, cmd->box.w, cmd->box.h, &scaled);
        if (cmd->picture.ink == PICTURE_BLACK) {
            picture_ink(&scaled);
        }
        *painted = (struct painted_picture){xstrdup(cmd->picture.hash), scaled.width_px,
                                            scaled.height_px, scaled.dots, cmd->picture.ink};
    }
    picture_fini(&whole);
    buf_fini(&bytes);
    return painted->hash != NULL ? painted : NULL;
}

void pictures_paint(struct pictures *pictures, const struct canvas *canvas,
                    const struct draw_cmd *cmd)
{
    struct box at = box_intersect(cmd->box, canvas->clip);
    const struct painted_picture *picture =
        cmd->box.w > 0 && cmd->box.h > 0 ? find(pictures, cmd) : NULL;
    for (int y = at.y; picture != NULL && y < at.y + at.h; y++) {
        const uint32_t *from =
            picture->dots + (ptrdiff_t)(y - cmd->box.y) * cmd->box.w + (at.x - cmd->box.x);
        memcpy(canvas_at(canvas, at.x, y), from, (size_t)at.w * sizeof *from);
    }
}
