/* Encodes JPEG. It uses no files and no clock, and any thread may call it. */
#ifndef LIB_IMAGE_JPEG_H
#define LIB_IMAGE_JPEG_H

#include "base/buf.h"
#include "lib/image/picture.h"

/* Appends the picture as a JPEG, or nothing after a failure. `quality` is from 1 to 100. */
void picture_encode_jpeg(const struct picture *picture, int quality, struct buf *out);
/* Like picture_encode_jpeg, but in one pass, which is faster and gives a somewhat larger file. It
 * is for a picture that is not stored. */
void picture_encode_jpeg_fast(const struct picture *picture, int quality, struct buf *out);

#endif
