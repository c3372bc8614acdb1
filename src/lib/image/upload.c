#include "lib/image/upload.h"

#include "lib/image/internal.h"

struct packing {
    int side_px, least_px;
    size_t bytes_max;
    void (*pack)(const struct picture *picture, struct buf *out);
};

/* Encodes the picture within bytes_max. A noisy picture may not fit even at the lowest quality, and
 * is then scaled down until it does. */
static void pack_to_fit(struct picture *picture, struct packing packing, struct buf *out)
{
    packing.pack(picture, out);
    while (out->len > packing.bytes_max) {
        struct picture smaller;
        picture_scale(picture, (3 * picture->width_px + 3) / 4, (3 * picture->height_px + 3) / 4,
                      &smaller);
        picture_fini(picture);
        *picture = smaller;
        buf_clear(out);
        packing.pack(picture, out);
    }
}

static enum upload_result pack_file(const void *file, size_t len, struct packing packing,
                                    struct packed_picture *out)
{
    struct dot_limits limits = {UPLOAD_PIXELS_MAX, UPLOAD_WHOLE_PIXELS_MAX, UPLOAD_PIXELS_MAX};
    struct picture picture;
    *out = (struct packed_picture){.width_px = 0};
    if (len > (size_t)UPLOAD_MB * 1024 * 1024) {
        return UPLOAD_TOO_MANY_BYTES;
    }
    enum status status = picture_read_within(file, len, packing.side_px, limits, &picture);
    if (status != OK) {
        return status == ERR_LIMIT ? UPLOAD_TOO_MANY_PIXELS : UPLOAD_UNREADABLE;
    }
    enum upload_result result = UPLOAD_TOO_SMALL;
    if (picture.width_px >= packing.least_px || picture.height_px >= packing.least_px) {
        pack_to_fit(&picture, packing, &out->bytes);
        out->width_px = picture.width_px;
        out->height_px = picture.height_px;
        result = out->bytes.len > 0 ? UPLOAD_PACKED : UPLOAD_UNREADABLE;
    }
    picture_fini(&picture);
    return result;
}

enum upload_result upload_pack(const void *file, size_t len, int least_px,
                               struct packed_picture *out)
{
    struct packing packing = {.side_px = PICTURE_SIDE_PX,
                              .least_px = least_px,
                              .bytes_max = PICTURE_PACKED_MAX,
                              .pack = picture_pack};
    return pack_file(file, len, packing, out);
}

static void pack_sheet(const struct picture *picture, struct buf *out)
{
    enum { BEST = 80, LEAST = 35, STEP = 15 };
    picture_encode_jpeg(picture, BEST, out);
    for (int quality = BEST - STEP; out->len > PICTURE_SHEET_PACKED_MAX && quality >= LEAST;
         quality -= STEP) {
        buf_clear(out);
        picture_encode_jpeg(picture, quality, out);
    }
}

enum upload_result upload_pack_sheet(const void *file, size_t len, struct packed_picture *out)
{
    struct packing packing = {.side_px = PICTURE_SHEET_SIDE_PX,
                              .least_px = PICTURE_LEAST_SIDE_PX,
                              .bytes_max = PICTURE_SHEET_PACKED_MAX,
                              .pack = pack_sheet};
    return pack_file(file, len, packing, out);
}
