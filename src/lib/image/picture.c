#include "lib/image/picture.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "lib/image/internal.h"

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

enum status picture_read_within(const void *bytes, size_t len, int side_px,
                                struct dot_limits limits, struct picture *out)
{
    static const unsigned char png[] = {0x89, 'P', 'N', 'G'}, jpeg[] = {0xFF, 0xD8, 0xFF};
    struct samples samples = {0};
    int turn = 1;
    enum status status = ERR_PARSE;
    *out = (struct picture){0};
    if (len > sizeof png && memcmp(bytes, png, sizeof png) == 0) {
        status = picture_decode_png(bytes, len, limits, &samples, &turn);
    } else if (len > sizeof jpeg && memcmp(bytes, jpeg, sizeof jpeg) == 0) {
        status = picture_decode_jpeg(bytes, len, side_px, limits, &samples, &turn);
    }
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
