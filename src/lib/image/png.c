#include <stdlib.h>
#include <string.h>

#include <png.h>

#include "base/arena.h"
#include "lib/image/internal.h"

enum { ALPHA = 3, OPAQUE = 255, WHITE = 255, GREY = 128, CHARCOAL = 48 };

/* libpng's simple reader does not report the eXIf chunk. */
static int find_turn(const uint8_t *bytes, size_t len)
{
    enum { SIGNATURE = 8, FRAME = 12 };
    for (size_t at = SIGNATURE, size = 0; at + FRAME <= len; at += FRAME + size) {
        size = png_get_uint_32(bytes + at);
        if (size > len - at - FRAME) {
            break;
        }
        if (memcmp(bytes + at + 4, "eXIf", 4) == 0) {
            return picture_read_turn(bytes + at + 8, size);
        }
    }
    return 1;
}

/* The ground is white unless most strokes would vanish on it. A stroke is a run of visible pixels
 * in a row, so white letters count, and white within a coloured badge does not. */
static unsigned choose_ground(const struct samples *samples)
{
    enum { VISIBLE = 32, PALE = 224, DARK = 80 };
    size_t strokes = 0, pale = 0, dark = 0, row = 4 * (size_t)samples->width_px;
    bool has_colour = false;
    for (size_t y = 0; y < (size_t)samples->height_px; y++) {
        const uint8_t *dots = samples->bytes + y * row;
        for (size_t x = 0; x < row; x += 4) {
            size_t first = x;
            bool is_pale = true, is_dark = true;
            for (; x < row && dots[x + ALPHA] >= VISIBLE; x += 4) {
                is_pale = is_pale && dots[x] >= PALE && dots[x + 1] >= PALE && dots[x + 2] >= PALE;
                is_dark = is_dark && dots[x] < DARK && dots[x + 1] < DARK && dots[x + 2] < DARK;
            }
            has_colour = has_colour || !is_pale;
            strokes += x > first;
            pale += x > first && x - first < row && is_pale;
            dark += x > first && is_dark;
        }
    }
    bool is_all_pale = pale > 0 && !has_colour;
    return 2 * pale <= strokes && !is_all_pale ? WHITE : 8 * dark > pale ? GREY : CHARCOAL;
}

/* Browsers and drawing programs mix the stored values. libpng would mix light, which is paler. */
static void put_on_ground(struct samples *samples)
{
    unsigned ground = choose_ground(samples);
    size_t len = 4 * (size_t)samples->width_px * (size_t)samples->height_px;
    for (uint8_t *dot = samples->bytes; dot < samples->bytes + len; dot += 4) {
        unsigned alpha = dot[ALPHA];
        for (int c = 0; c < ALPHA; c++) {
            dot[c] = (uint8_t)((dot[c] * alpha + ground * (OPAQUE - alpha) + OPAQUE / 2) / OPAQUE);
        }
    }
}

enum status picture_decode_png(const void *bytes, size_t len, struct dot_limits limits,
                               struct samples *out, int *turn)
{
    png_image image = {.version = PNG_IMAGE_VERSION};
    if (!png_image_begin_read_from_memory(&image, bytes, len)) {
        return ERR_PARSE;
    }
    if ((uint64_t)image.width * image.height > limits.whole) {
        png_image_free(&image);
        return ERR_LIMIT;
    }
    bool has_alpha = (image.format & PNG_FORMAT_FLAG_ALPHA) != 0;
    image.format = has_alpha ? PNG_FORMAT_BGRA : PNG_FORMAT_BGR;
    image.flags |= PNG_IMAGE_FLAG_16BIT_sRGB; /* else taken as linear light, and so pale */
    *out = (struct samples){
        .width_px = (int)image.width, .height_px = (int)image.height, .step = has_alpha ? 4 : 3};
    out->bytes = xalloc(PNG_IMAGE_SIZE(image));
    if (!png_image_finish_read(&image, NULL, out->bytes, 0, NULL)) {
        return ERR_PARSE;
    }
    if (has_alpha) {
        put_on_ground(out);
    }
    *turn = find_turn(bytes, len);
    return OK;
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
