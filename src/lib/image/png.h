/* Writes a PNG file only if it is small enough. */
#ifndef LIB_IMAGE_PNG_H
#define LIB_IMAGE_PNG_H

#include "lib/image/picture.h"

/* Appends the picture to `out` as a PNG. Appends nothing if the file would exceed `bytes_max`, and
 * stops as soon as it knows that, because compressing a whole photograph takes about a second. */
void picture_encode_png_within(const struct picture *picture, size_t bytes_max, struct buf *out);

#endif
