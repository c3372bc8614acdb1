#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <png.h>

#include "base/arena.h"
#include "base/log.h"
#include "lib/render/internal.h"

#define LOG_MODULE "png"

enum status png_write(FILE *file, const uint32_t *pixels, int w, int h)
{
    /* Trying every filter on every row took three quarters of a preview's time. */
    png_image image = {.version = PNG_IMAGE_VERSION,
                       .width = (png_uint_32)w,
                       .height = (png_uint_32)h,
                       .format = PNG_FORMAT_RGB,
                       .flags = PNG_IMAGE_FLAG_FAST};
    size_t n = (size_t)w * (size_t)h;
    unsigned char *rgb = xalloc(3 * n + 1);
    for (size_t i = 0; i < n; i++) {
        rgb[3 * i] = (unsigned char)(pixels[i] >> 16);
        rgb[3 * i + 1] = (unsigned char)(pixels[i] >> 8);
        rgb[3 * i + 2] = (unsigned char)pixels[i];
    }
    int done = png_image_write_to_stdio(&image, file, 0, rgb, 0, NULL);
    free(rgb);
    if (!done) {
        LOG_ERR("cannot write a picture: %s", image.message);
        return ERR_IO;
    }
    return fflush(file) == 0 ? OK : ERR_IO;
}
