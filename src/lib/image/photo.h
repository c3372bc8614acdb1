/* Turns a photo from somebody's phone into a small, upright JPEG. Only the pixels are copied, so
 * the place, the time and the camera's name are lost. No files, no clock; any thread. */
#ifndef LIB_IMAGE_PHOTO_H
#define LIB_IMAGE_PHOTO_H

#include <stddef.h>

#include "base/buf.h"
#include "base/status.h"

enum {
    /* The result is limited by its number of pixels instead of its longer side, so that a long
     * screenshot stays wide enough to read. */
    PHOTO_KEPT_PIXELS = 1280 * 960,
    PHOTO_SIDE_PX = 16000,        /* Browsers cannot draw a longer side. */
    PHOTO_BYTES_MAX = 150 * 1024, /* the size limit of the result */
    /* The most pixels accepted in a baseline JPEG, as cameras write it. The limit can be high
     * because such a file is scaled down while it is read. */
    PHOTO_PIXELS_MAX = 210 * 1000 * 1000,
    /* The most pixels accepted in a PNG or a progressive JPEG, such as a screenshot, which must be
     * decoded into memory whole. */
    PHOTO_WHOLE_PIXELS_MAX = 30 * 1000 * 1000,
};

/* Converts the photo in `file` to a small JPEG, and appends that to `out`. Returns ERR_PARSE if the
 * file is not a complete JPEG or PNG, and ERR_LIMIT if its header declares too many pixels. */
enum status photo_encode(const void *file, size_t len, struct buf *out) MUST_CHECK;
/* Reads the size of a JPEG that photo_encode made from its first bytes. Returns false for any other
 * data. */
bool photo_measure(const void *bytes, size_t len, int *width_px, int *height_px);

#endif
