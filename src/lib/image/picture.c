#include "lib/image/picture.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "lib/image/internal.h"
#include "lib/image/photo.h"

void picture_fini(struct picture *picture)
{
    free(picture->dots);
    *picture = (struct picture){0};
}

const char *picture_expects(void)
{
    return "a PNG or JPEG of at most 48 MB and 110 million pixels";
}

/* Where the dot at x, y of the upright picture stands in the one that the camera saved. */
static size_t place_of(int turn, int x, int y, int w, int h)
{
    int across = x, down = y;
    switch (turn) {
    case 2:
        across = w - 1 - x;
        break;
    case 3:
        across = w - 1 - x;
        down = h - 1 - y;
        break;
    case 4:
        down = h - 1 - y;
        break;
    case 5:
        across = y;
        down = x;
        break;
    case 6:
        across = y;
        down = h - 1 - x;
        break;
    case 7:
        across = w - 1 - y;
        down = h - 1 - x;
        break;
    case 8:
        across = w - 1 - y;
        down = x;
        break;
    default:
        break;
    }
    return (size_t)down * (size_t)w + (size_t)across;
}

static void set_upright(struct picture *picture, int turn)
{
    if (turn == 1) {
        return;
    }
    int w = picture->width_px, h = picture->height_px;
    bool is_lying = turn >= 5;
    struct picture upright = {is_lying ? h : w, is_lying ? w : h, NULL};
    upright.dots = xalloc((size_t)w * (size_t)h * sizeof *upright.dots);
    for (int y = 0; y < upright.height_px; y++) {
        for (int x = 0; x < upright.width_px; x++) {
            upright.dots[(size_t)y * (size_t)upright.width_px + (size_t)x] =
                picture->dots[place_of(turn, x, y, w, h)];
        }
    }
    picture_fini(picture);
    *picture = upright;
}

enum status picture_read(const void *bytes, size_t len, int side_px, struct picture *out)
{
    struct dot_limits limits = {PICTURE_DOTS_MAX, PICTURE_DOTS_MAX, PICTURE_DOTS_MAX};
    return picture_read_within(bytes, len, side_px, limits, out);
}

static enum status decode(const void *bytes, size_t len, int side_px, struct dot_limits limits,
                          bool keeps_alpha, struct samples *out, int *turn)
{
    static const unsigned char png[] = {0x89, 'P', 'N', 'G'}, jpeg[] = {0xFF, 0xD8, 0xFF};
    if (len > sizeof png && memcmp(bytes, png, sizeof png) == 0) {
        return picture_decode_png(bytes, len, limits, keeps_alpha, out, turn);
    }
    if (len > sizeof jpeg && memcmp(bytes, jpeg, sizeof jpeg) == 0) {
        return picture_decode_jpeg(bytes, len, side_px, limits, out, turn);
    }
    return ERR_PARSE;
}

/* A JPEG is read much faster at a half, a quarter or an eighth of its size. Returns the longer side
 * at which it still fills the place, however the camera was held. */
static int find_needed_side(const void *bytes, size_t len, struct picture_fit fit)
{
    int w = 0, h = 0;
    if (fit.part.w > 0 || !photo_measure(bytes, len, &w, &h)) {
        return PICTURE_SIDE_PX;
    }
    int64_t place = fit.width_px > fit.height_px ? fit.width_px : fit.height_px;
    int64_t side = w > h ? place * w / h : place * h / w;
    return side < PICTURE_SIDE_PX ? (int)side : PICTURE_SIDE_PX;
}

enum status picture_read_to_fit(const void *bytes, size_t len, struct picture_fit fit,
                                struct picture *out)
{
    struct dot_limits limits = {PICTURE_DOTS_MAX, PICTURE_DOTS_MAX, PICTURE_DOTS_MAX};
    struct samples samples = {};
    int turn = 1;
    *out = (struct picture){};
    int side_px = find_needed_side(bytes, len, fit);
    enum status status = decode(bytes, len, side_px, limits, fit.keeps_alpha, &samples, &turn);
    if (status == OK) {
        bool is_lying = turn >= 5;
        int w = is_lying ? fit.height_px : fit.width_px;
        int h = is_lying ? fit.width_px : fit.height_px;
        if (fit.part.w > 0) {
            samples_keep_part(&samples, fit.part);
        }
        if (fit.is_cropped) {
            samples_crop(&samples, w, h);
        }
        samples_scale(&samples, w, h, out);
        set_upright(out, turn);
    }
    free(samples.bytes);
    return status;
}

enum status picture_read_within(const void *bytes, size_t len, int side_px,
                                struct dot_limits limits, struct picture *out)
{
    struct samples samples = {0};
    int turn = 1;
    *out = (struct picture){0};
    enum status status = decode(bytes, len, side_px, limits, false, &samples, &turn);
    if (status == OK) {
        int w = samples.width_px, h = samples.height_px, side = w > h ? w : h;
        int fitting = picture_fit_side(w, h, side_px, limits.kept);
        w = (int)((int64_t)w * fitting / side);
        h = (int)((int64_t)h * fitting / side);
        samples_scale(&samples, w > 0 ? w : 1, h > 0 ? h : 1, out);
        set_upright(out, turn);
    }
    free(samples.bytes);
    return status;
}
