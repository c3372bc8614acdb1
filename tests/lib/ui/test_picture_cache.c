/* Tests how pictures (covers, scenes and photos) are cropped, decoded and cached. */
#include "support/check.h"

#include <stdlib.h>

#include <SDL2/SDL.h>

#include "base/str.h"
#include "lib/render/picture_cache.h"
#include "lib/render/render.h"

constexpr int W = 640;
constexpr int H = 480;
constexpr int PATIENCE_MS = 60000;
constexpr colour GROUND = 0xFF204060;
constexpr colour FILL = 0xFFE6DCC6;
constexpr colour RED = 0xFFFF0000;
constexpr colour GREEN = 0xFF00FF00;
constexpr colour CENTRE_SKY = 0xFFDDEDDF;

struct bench {
    struct render *render;
    struct arena arena;
    struct draw_list list;
    struct buf photo; /* A photo of three squares: red, green and red. */
    bool has_arrived;
    int reads;
    SDL_sem *woken;
    uint32_t pixels[W * H];
};

static bool read_photo(void *ctx, const char *hash, struct buf *out)
{
    struct bench *bench = ctx;
    bench->reads++;
    if (str_equal(hash, "damaged")) {
        buf_append(out, bench->photo.data, bench->photo.len / 2);
    } else if (!str_equal(hash, "late") || bench->has_arrived) {
        buf_append(out, bench->photo.data, bench->photo.len);
    }
    return out->len > 0;
}

static void wake(void *ctx)
{
    (void)SDL_SemPost(((struct bench *)ctx)->woken);
}

static void make_photo(struct buf *out)
{
    constexpr int SIDE = 30;
    uint32_t dots[3 * SIDE * SIDE];
    for (int i = 0; i < 3 * SIDE * SIDE; i++) {
        dots[i] = i / SIDE % 3 == 1 ? GREEN : RED;
    }
    picture_encode_png(&(struct picture){3 * SIDE, SIDE, dots}, out);
}

static void begin(struct bench *bench, int width_px, int height_px)
{
    arena_reset(&bench->arena);
    bench->list = (struct draw_list){};
    draw_list_begin(&bench->list, &bench->arena, width_px, height_px);
    draw_rect(&bench->list, bench->list.window, 0, GROUND);
}

static void paint(struct bench *bench, struct box box, struct draw_art art)
{
    begin(bench, W, H);
    draw_art(&bench->list, box, &art);
    render_paint(bench->render, &bench->list, bench->pixels, W, H, W);
}

static colour pixel(const struct bench *bench, int x, int y)
{
    return bench->pixels[y * W + x];
}

static void test_cropping_and_corners(struct bench *bench)
{
    for (unsigned corners = 0; corners <= CORNERS_ALL; corners++) {
        paint(bench, (struct box){10, 20, 100, 100},
              (struct draw_art){.hash = "here", .radius_px = 28, .corners = corners});
        CHECK_INT(pixel(bench, 10, 20), corners & CORNER_TOP_LEFT ? GROUND : GREEN);
        CHECK_INT(pixel(bench, 109, 20), corners & CORNER_TOP_RIGHT ? GROUND : GREEN);
        CHECK_INT(pixel(bench, 10, 119), corners & CORNER_BOTTOM_LEFT ? GROUND : GREEN);
        CHECK_INT(pixel(bench, 109, 119), corners & CORNER_BOTTOM_RIGHT ? GROUND : GREEN);
        CHECK(pixel(bench, 10, 70) == GREEN && pixel(bench, 110, 70) == GROUND);
    }
    paint(bench, (struct box){-100, 0, 300, 50}, (struct draw_art){.hash = "here"});
    CHECK(pixel(bench, 50, 25) == GREEN && pixel(bench, 150, 25) == RED);
}

static void test_a_trim_shows_its_ground(struct bench *bench)
{
    paint(bench, (struct box){0, 0, 300, 180}, (struct draw_art){.drawing = "scenes/trim-leaves"});
    CHECK(pixel(bench, 2, 2) == GROUND && pixel(bench, 250, 170) != GROUND);
}

static void test_the_drawing_stands_in(struct bench *bench)
{
    const struct box box = {0, 0, 100, 100};
    paint(bench, box, (struct draw_art){"scenes/centre", .hash = "damaged"});
    CHECK_INT(pixel(bench, 50, 0), CENTRE_SKY);
    paint(bench, box, (struct draw_art){"scenes/centre", .hash = "late"});
    CHECK_INT(pixel(bench, 50, 0), CENTRE_SKY);
    bench->has_arrived = true;
    paint(bench, box, (struct draw_art){"scenes/centre", .hash = "late"});
    CHECK_INT(pixel(bench, 50, 0), GREEN);
    paint(bench, box, (struct draw_art){"covers/none", .fill = FILL});
    CHECK_INT(pixel(bench, 50, 0), FILL);
}

static void test_the_limit(struct bench *bench)
{
    for (int i = 0; i < 16; i++) {
        paint(bench, (struct box){0, 0, W - i, H}, (struct draw_art){.hash = "here"});
        CHECK(render_stats(bench->render).picture_bytes <= PICTURE_CACHE_BYTES);
    }
    int reads = bench->reads;
    paint(bench, (struct box){0, 0, W - 10, H}, (struct draw_art){.hash = "here"});
    CHECK_INT(bench->reads, reads);
    paint(bench, (struct box){0, 0, W, H}, (struct draw_art){.hash = "here"});
    CHECK_INT(bench->reads, reads + 1);
    CHECK(render_stats(bench->render).picture_bytes > PICTURE_CACHE_BYTES / 4 * 3);
    render_trim(bench->render);
    CHECK(render_stats(bench->render).picture_bytes <= PICTURE_CACHE_BYTES / 4 * 3);
    paint(bench, (struct box){0, 0, W, H}, (struct draw_art){.hash = "here"});
    CHECK_INT(bench->reads, reads + 1);
    /* At the size of a 4K screen, this one picture is larger than the whole cache. */
    paint(bench, (struct box){-1000, 0, 3840, 1280}, (struct draw_art){.hash = "here"});
    CHECK(render_stats(bench->render).picture_bytes <= PICTURE_CACHE_BYTES);
    CHECK(pixel(bench, 270, 400) == RED && pixel(bench, 290, 400) == GREEN);
}

static colour show(struct bench *bench, SDL_Window *window, int x, int y)
{
    CHECK_INT(render_show(bench->render, window, &bench->list), OK);
    const SDL_Surface *surface = SDL_GetWindowSurface(window);
    return ((const uint32_t *)surface->pixels)[y * surface->pitch / 4 + x] | 0xFF000000;
}

static void test_in_the_background(struct bench *bench)
{
    SDL_Window *window = SDL_CreateWindow("test", 0, 0, W, H, 0);
    const struct box box = {64, 64, 320, 128};
    render_decode_in_background(bench->render, wake, bench);
    begin(bench, W, H);
    draw_art(&bench->list, box, &(struct draw_art){"scenes/centre", .fill = FILL});
    CHECK_INT(show(bench, window, 200, 64), FILL);
    CHECK(render_awaits_pictures(bench->render));
    CHECK_INT(SDL_SemWaitTimeout(bench->woken, PATIENCE_MS), 0);
    CHECK_INT(show(bench, window, 200, 64), CENTRE_SKY);
    CHECK_INT(render_stats(bench->render).pixels, box.w * box.h);
    CHECK(!render_awaits_pictures(bench->render));
    CHECK_INT(show(bench, window, 200, 64), CENTRE_SKY);
    CHECK_INT(render_stats(bench->render).pixels, 0);

    /* Prefetched pictures never evict the picture on screen from the cache, and trigger no
     * redraw. */
    for (int i = 0; i < 16; i++) {
        begin(bench, W, H);
        draw_art(&bench->list, (struct box){0, 0, W, H - i}, &(struct draw_art){.hash = "here"});
        render_prefetch(bench->render, &bench->list);
    }
    int reads = bench->reads;
    render_paint(bench->render, &bench->list, bench->pixels, W, H, W);
    CHECK_INT(bench->reads, reads);
    begin(bench, W, H);
    draw_art(&bench->list, box, &(struct draw_art){"scenes/centre", .fill = FILL});
    CHECK_INT(show(bench, window, 200, 64), CENTRE_SKY);
    CHECK_INT(SDL_SemValue(bench->woken), 0);
    SDL_DestroyWindow(window);
}

int main(void)
{
    static struct bench bench;
    const struct render_options options = {.faces_path = "fonts/faces",
                                           .icons_path = getenv("YIZHAN_ICONS")};
    const struct render_pictures source = {&bench, read_photo};
    SDL_setenv("SDL_VIDEODRIVER", "dummy", 1);
    CHECK_INT(SDL_Init(SDL_INIT_VIDEO), 0);
    CHECK(options.icons_path != nullptr && render_create(&options, &bench.render) == OK);
    if (bench.render == nullptr) {
        return check_done();
    }
    bench.woken = SDL_CreateSemaphore(0);
    make_photo(&bench.photo);
    render_set_pictures(bench.render, &source);
    test_cropping_and_corners(&bench);
    test_a_trim_shows_its_ground(&bench);
    test_the_drawing_stands_in(&bench);
    test_the_limit(&bench);
    test_in_the_background(&bench);
    render_destroy(bench.render);
    SDL_DestroySemaphore(bench.woken);
    buf_fini(&bench.photo);
    arena_fini(&bench.arena);
    SDL_Quit();
    return check_done();
}
