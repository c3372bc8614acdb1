#include "lib/image/upload.h"

#include "lib/image/internal.h"

/* Noise does not fit even at the lowest quality, so such a picture is made smaller. */
static void pack_to_fit(struct picture *picture, struct buf *out)
{
    picture_pack(picture, out);
    while (out->len > PICTURE_PACKED_MAX) {
        struct picture smaller;
        picture_scale(picture, (3 * picture->width_px + 3) / 4, (3 * picture->height_px + 3) / 4,
                      &smaller);
        picture_fini(picture);
        *picture = smaller;
        buf_clear(out);
        picture_pack(picture, out);
    }
}

enum upload_result upload_pack(const void *file, size_t len, int least_px,
                               struct packed_picture *out)
{
    struct dot_limits limits = {UPLOAD_PIXELS_MAX, UPLOAD_WHOLE_PIXELS_MAX, UPLOAD_PIXELS_MAX};
    struct picture picture;
    *out = (struct packed_picture){.width_px = 0};
    if (len > (size_t)UPLOAD_MB * 1024 * 1024) {
        return UPLOAD_TOO_MANY_BYTES;
    }
    enum status status = picture_read_within(file, len, PICTURE_SIDE_PX, limits, &picture);
    if (status != OK) {
        return status == ERR_LIMIT ? UPLOAD_TOO_MANY_PIXELS : UPLOAD_UNREADABLE;
    }
    enum upload_result result = UPLOAD_TOO_SMALL;
    if (picture.width_px >= least_px || picture.height_px >= least_px) {
        pack_to_fit(&picture, &out->bytes);
        out->width_px = picture.width_px;
        out->height_px = picture.height_px;
        result = out->bytes.len > 0 ? UPLOAD_PACKED : UPLOAD_UNREADABLE;
    }
    picture_fini(&picture);
    return result;
}
