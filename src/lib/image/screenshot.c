#include "lib/image/screenshot.h"

#include "base/scope.h"
#include "lib/image/internal.h"

constexpr int BEST_QUALITY = 80;
constexpr int LEAST_QUALITY = 20;
constexpr int QUALITY_STEP = 20;

static enum status encode_within_limit(const struct picture *picture, struct buf *out)
{
    SCOPED_BUF jpeg = {};
    enum status status = ERR_LIMIT;
    for (int quality = BEST_QUALITY; quality >= LEAST_QUALITY && status != OK;
         quality -= QUALITY_STEP) {
        buf_clear(&jpeg);
        picture_encode_jpeg(picture, quality, &jpeg);
        status = jpeg.len > 0 && jpeg.len <= SCREENSHOT_BYTES_MAX ? OK : ERR_LIMIT;
    }
    if (status == OK) {
        buf_append(out, jpeg.data, jpeg.len);
    }
    return status;
}

static int scale_side(int side_px, int longer_px)
{
    return (side_px * SCREENSHOT_SIDE_PX + longer_px - 1) / longer_px;
}

enum status screenshot_encode(const struct picture *screen, struct buf *out)
{
    struct picture small;
    int longer_px = screen->width_px > screen->height_px ? screen->width_px : screen->height_px;
    if (longer_px <= SCREENSHOT_SIDE_PX) {
        return encode_within_limit(screen, out);
    }
    picture_scale(screen, scale_side(screen->width_px, longer_px),
                  scale_side(screen->height_px, longer_px), &small);
    enum status status = encode_within_limit(&small, out);
    picture_fini(&small);
    return status;
}

enum status screenshot_recode(const void *file, size_t len, struct buf *out)
{
    const uint64_t pixels = (uint64_t)SCREENSHOT_SIDE_PX * SCREENSHOT_SIDE_PX;
    struct picture picture;
    enum status status = picture_read_within(file, len, SCREENSHOT_SIDE_PX,
                                             (struct dot_limits){pixels, pixels, pixels}, &picture);
    if (status == OK) {
        status = encode_within_limit(&picture, out);
        picture_fini(&picture);
    }
    return status;
}
