#include "lib/image/photo.h"

#include "base/scope.h"
#include "base/wipe.h"
#include "lib/image/internal.h"

constexpr int BEST_QUALITY = 80;
constexpr int LEAST_QUALITY = 50;
constexpr int QUALITY_STEP = 15;

static void erase(struct picture *picture)
{
    wipe_memory(picture->dots,
                (size_t)picture->width_px * (size_t)picture->height_px * sizeof *picture->dots);
    picture_fini(picture);
}

/* Encodes the picture into `jpeg` at the best quality that fits in PHOTO_BYTES_MAX. Leaves `jpeg`
 * empty if it does not fit even at LEAST_QUALITY. */
static enum status encode_small(const struct picture *picture, struct buf *jpeg)
{
    for (int quality = BEST_QUALITY; quality >= LEAST_QUALITY; quality -= QUALITY_STEP) {
        picture_encode_jpeg(picture, quality, jpeg);
        if (jpeg->len <= PHOTO_BYTES_MAX) {
            return jpeg->len > 0 ? OK : ERR_PARSE;
        }
        buf_wipe(jpeg);
    }
    return OK;
}

static void shrink(struct picture *picture)
{
    struct picture smaller;
    picture_scale(picture, (3 * picture->width_px + 3) / 4, (3 * picture->height_px + 3) / 4,
                  &smaller);
    erase(picture);
    *picture = smaller;
}

enum status photo_encode(const void *file, size_t len, struct buf *out)
{
    struct dot_limits limits = {PHOTO_PIXELS_MAX, PHOTO_WHOLE_PIXELS_MAX, PHOTO_KEPT_PIXELS};
    struct picture picture;
    SCOPED_SECRET_BUF jpeg = {};
    enum status status = picture_read_within(file, len, PHOTO_SIDE_PX, limits, &picture);
    /* Fine detail, such as gravel or leaves, compresses badly. Shrinking such a photo looks better
     * than lowering its quality further. */
    while (status == OK && (status = encode_small(&picture, &jpeg)) == OK && jpeg.len == 0) {
        shrink(&picture);
    }
    if (status == OK) {
        buf_append(out, jpeg.data, jpeg.len);
    }
    erase(&picture);
    return status;
}
