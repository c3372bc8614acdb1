#include <stdlib.h>

#include <png.h>

#include "base/arena.h"
#include "lib/image/internal.h"

enum status picture_decode_png(const void *bytes, size_t len, struct dot_limits limits,
                               struct samples *out)
{
    static const png_color white = {255, 255, 255};
    png_image image = {.version = PNG_IMAGE_VERSION};
    if (!png_image_begin_read_from_memory(&image, bytes, len)) {
        return ERR_PARSE;
    }
    if ((uint64_t)image.width * image.height > limits.whole) {
        png_image_free(&image);
        return ERR_LIMIT;
    }
    image.format = PNG_FORMAT_BGR;
    image.flags |= PNG_IMAGE_FLAG_16BIT_sRGB; /* else taken as linear light, and so pale */
    *out =
        (struct samples){.width_px = (int)image.width, .height_px = (int)image.height, .step = 3};
    out->bytes = xalloc(PNG_IMAGE_SIZE(image));
    /* What can be seen through stands on white, as in the program it was drawn with. */
    return png_image_finish_read(&image, &white, out->bytes, 0, NULL) ? OK : ERR_PARSE;
}

void picture_encode_png(const struct picture *picture, struct buf *out)
{
    png_image image = {.version = PNG_IMAGE_VERSION,
                       .width = (png_uint_32)picture->width_px,
                       .height = (png_uint_32)picture->height_px,
                       .format = PNG_FORMAT_BGR};
    size_t n = (size_t)picture->width_px * (size_t)picture->height_px;
    unsigned char *dots = xalloc(3 * n);
    for (size_t i = 0; i < n; i++) {
        dots[3 * i] = (unsigned char)picture->dots[i];
        dots[3 * i + 1] = (unsigned char)(picture->dots[i] >> 8);
        dots[3 * i + 2] = (unsigned char)(picture->dots[i] >> 16);
    }
    png_alloc_size_t len = PNG_IMAGE_PNG_SIZE_MAX(image);
    buf_reserve(out, len);
    if (png_image_write_to_memory(&image, out->data + out->len, &len, 0, dots, 0, NULL)) {
        out->len += len;
        out->data[out->len] = '\0';
    }
    free(dots);
}
