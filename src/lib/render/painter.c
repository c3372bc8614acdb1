/* Paints a display list in two steps: it draws the glyphs and icons that are not cached, and then
 * fills the pixels in horizontal bands. A large step is shared with a second thread, which ends
 * with the step. The two threads take separate tasks, and only read what they have in common. */
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include <pthread.h>

#include "base/arena.h"
#include "lib/render/internal.h"

/* The number of rows that are painted at a time. A band this small stays in the processor's cache
 * while several commands paint over it. */
constexpr int BAND_PX = 32;
/* With fewer uncached glyphs and icons, or fewer pixels to fill, starting a second thread costs
 * more than it saves. */
constexpr int SHARED_DRAWINGS_LEAST = 6;
constexpr int SHARED_PIXELS_LEAST = 400000;

struct job {
    struct painter *painter;
    const struct draw_list *list; /* only the commands that touch an area to be repainted */
    const struct canvas *canvas;
    const struct box *areas;
    size_t areas_n;
    atomic_int next_task;
};

struct worker {
    struct job *job;
    struct shapes *shapes;
    bool is_caller;
};

/* Runs one step of the paint, with a second thread if is_shared. If no thread can be started, the
 * calling thread does all tasks. */
static void run_step(struct job *job, void *(*work)(void *worker), bool is_shared)
{
    struct worker caller = {job, &job->painter->shapes[0], true};
    struct worker second = {job, &job->painter->shapes[1], false};
    pthread_t thread;
    atomic_store(&job->next_task, 0);
    bool is_started = is_shared && pthread_create(&thread, nullptr, work, &second) == 0;
    (void)work(&caller);
    if (is_started) {
        pthread_join(thread, nullptr);
    }
}

/* ---- glyphs and icons ---- */

/* Draws the glyphs and icons that are not cached. Each font face is one task, and the icons are the
 * last task. */
static void *draw_missing(void *arg)
{
    struct job *job = ((struct worker *)arg)->job;
    int task = 0;
    while ((task = atomic_fetch_add(&job->next_task, 1)) < TYPE_FACES_MAX) {
        type_draw_queued(fonts_type(job->painter->fonts), (size_t)task);
    }
    for (size_t i = 0; task == TYPE_FACES_MAX && i < job->list->n; i++) {
        if (job->list->cmds[i].kind == DRAW_ICON) {
            icons_prepare(job->painter->icons, &job->list->cmds[i]);
        }
    }
    return nullptr;
}

static bool is_missing_text(const struct job *job, const struct draw_cmd *cmd)
{
    return cmd->kind == DRAW_TEXT && !fonts_is_ready(job->painter->fonts, cmd);
}

static void fill_caches(struct job *job)
{
    struct type *type = fonts_type(job->painter->fonts);
    const struct draw_cmd *cmds = job->list->cmds, *end = cmds + job->list->n;
    size_t icons = 0;
    for (const struct draw_cmd *cmd = cmds; cmd < end; cmd++) {
        icons += cmd->kind == DRAW_ICON && !icons_is_ready(job->painter->icons, cmd);
        if (is_missing_text(job, cmd)) {
            type_queue_line(type, cmd->text.font, cmd->text.utf8, strlen(cmd->text.utf8));
        }
    }
    size_t all = icons, largest = icons;
    for (size_t face = 0; face < TYPE_FACES_MAX; face++) {
        size_t n = type_count_queued(type, face);
        all += n;
        largest = n > largest ? n : largest;
    }
    run_step(job, draw_missing, all - largest >= SHARED_DRAWINGS_LEAST);
    for (const struct draw_cmd *cmd = cmds; cmd < end; cmd++) {
        if (cmd->kind == DRAW_TEXT) {
            fonts_prepare(job->painter->fonts, cmd);
        }
    }
    type_clear_queue(type);
}

/* ---- pixels ---- */

static void paint_cmd(const struct worker *worker, const struct canvas *canvas,
                      const struct draw_cmd *cmd)
{
    struct painter *painter = worker->job->painter;
    switch (cmd->kind) {
    case DRAW_RECT:
        shape_rect(worker->shapes, canvas, cmd);
        break;
    case DRAW_SHADOW:
        shape_shadow(worker->shapes, canvas, cmd);
        break;
    case DRAW_TEXT:
        fonts_paint(painter->fonts, canvas, cmd);
        break;
    case DRAW_ICON:
        icons_paint(painter->icons, canvas, cmd);
        break;
    case DRAW_QR:
        qr_paint(&painter->qr, canvas, cmd);
        break;
    case DRAW_PICTURE:
        pictures_paint(&painter->pictures, worker->shapes, canvas, cmd);
        break;
    case DRAW_INK:
        ink_paint(canvas, cmd);
        break;
    case DRAW_RING:
        shape_ring(canvas, cmd);
        break;
    case DRAW_DIM:
        shape_dim(canvas, cmd);
        break;
    case DRAW_NODE:
        break;
    }
}

/* Returns the widest full-height part of the band that a later command covers completely, so that
 * it need not be painted now. Otherwise a screen's background would be filled twice, which is most
 * of the painting time. */
static struct box hidden_part(const struct draw_list *list, size_t from, struct box band)
{
    struct box widest = {band.x, band.y, 0, band.h};
    for (size_t i = from; i < list->n; i++) {
        const struct draw_cmd *cmd = &list->cmds[i];
        if (cmd->kind != DRAW_RECT || cmd->rect.fill >> 24 != 0xFF || cmd->box.w <= widest.w) {
            continue;
        }
        int edge = cmd->rect.border_px, corner = cmd->rect.radius_px;
        struct box flood = box_inset(cmd->box, edge, corner > edge ? corner : edge);
        flood = box_intersect(box_intersect(flood, cmd->seen), band);
        if (flood.h == band.h && flood.w > widest.w) {
            widest = flood;
        }
    }
    return widest;
}

/* Returns whether a command is a background rectangle, whose hidden part is worth finding. A slip's
 * QR code has hundreds of low rectangles, which are not. */
static bool is_ground(const struct draw_cmd *cmd)
{
    return cmd->kind == DRAW_RECT && cmd->rect.radius_px == 0 && cmd->rect.border_px == 0 &&
           cmd->box.h >= BAND_PX;
}

/* Paints one command within the band. Of a background, only the part that stays visible is
 * painted. */
static void paint_in_band(const struct worker *worker, size_t at, struct canvas *canvas)
{
    const struct draw_list *list = worker->job->list;
    const struct draw_cmd *cmd = &list->cmds[at];
    if (!is_ground(cmd)) {
        paint_cmd(worker, canvas, cmd);
        return;
    }
    struct box all = canvas->clip, hidden = hidden_part(list, at + 1, all);
    int right = hidden.x + hidden.w;
    canvas->clip = (struct box){all.x, all.y, hidden.x - all.x, all.h};
    if (!box_is_empty(canvas->clip)) {
        paint_cmd(worker, canvas, cmd);
    }
    canvas->clip = (struct box){right, all.y, all.x + all.w - right, all.h};
    if (!box_is_empty(canvas->clip)) {
        paint_cmd(worker, canvas, cmd);
    }
}

static struct box band_box(const struct job *job, int band)
{
    struct box all = job->canvas->clip;
    return box_intersect((struct box){all.x, all.y + band * BAND_PX, all.w, BAND_PX}, all);
}

static void paint_band(const struct worker *worker, struct box band)
{
    const struct job *job = worker->job;
    struct canvas canvas = *job->canvas;
    for (size_t area = 0; area < job->areas_n; area++) {
        struct box part = box_intersect(job->areas[area], band);
        for (size_t i = 0; !box_is_empty(part) && i < job->list->n; i++) {
            canvas.clip = box_intersect(job->list->cmds[i].seen, part);
            if (!box_is_empty(canvas.clip)) {
                paint_in_band(worker, i, &canvas);
            }
        }
    }
}

/* Returns whether the band has a QR code, which only the calling thread may paint because painting
 * it fills a cache. */
static bool needs_caller(const struct draw_list *list, struct box band)
{
    for (const struct draw_cmd *cmd = list->cmds; cmd < list->cmds + list->n; cmd++) {
        if (cmd->kind == DRAW_QR && !box_is_empty(box_intersect(cmd->seen, band))) {
            return true;
        }
    }
    return false;
}

static void *paint_bands(void *arg)
{
    const struct worker *worker = arg;
    struct job *job = worker->job;
    int bands = (job->canvas->clip.h + BAND_PX - 1) / BAND_PX;
    for (int band = 0; worker->is_caller && band < bands; band++) {
        if (needs_caller(job->list, band_box(job, band))) {
            paint_band(worker, band_box(job, band));
        }
    }
    for (int band = 0; (band = atomic_fetch_add(&job->next_task, 1)) < bands;) {
        if (!needs_caller(job->list, band_box(job, band))) {
            paint_band(worker, band_box(job, band));
        }
    }
    return nullptr;
}

/* Returns whether two threads may paint the bands. The area must be large, and the text cache must
 * hold all lines at once, because painting would otherwise have to lay some out again. */
static bool can_share_bands(const struct job *job)
{
    int64_t pixels = 0;
    for (size_t i = 0; i < job->areas_n; i++) {
        pixels += (int64_t)job->areas[i].w * job->areas[i].h;
    }
    bool can = pixels >= SHARED_PIXELS_LEAST;
    for (size_t i = 0; can && i < job->list->n; i++) {
        can = !is_missing_text(job, &job->list->cmds[i]);
    }
    return can;
}

static bool is_painted(const struct job *job, const struct draw_cmd *cmd)
{
    for (size_t i = 0; cmd->kind != DRAW_NODE && i < job->areas_n; i++) {
        if (!box_is_empty(box_intersect(cmd->seen, job->areas[i]))) {
            return true;
        }
    }
    return false;
}

void painter_paint(struct painter *painter, const struct draw_list *list,
                   const struct canvas *canvas, const struct box *areas, size_t n)
{
    struct draw_list painted = {.cmds = xalloc(list->n * sizeof *list->cmds)};
    struct job job = {
        .painter = painter, .list = &painted, .canvas = canvas, .areas = areas, .areas_n = n};
    for (size_t i = 0; i < list->n; i++) {
        if (is_painted(&job, &list->cmds[i])) {
            painted.cmds[painted.n++] = list->cmds[i];
        }
    }
    fill_caches(&job);
    run_step(&job, paint_bands, can_share_bands(&job));
    xfree_wiped(painted.cmds, painted.n * sizeof *painted.cmds);
}
