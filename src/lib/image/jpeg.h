/* Writes JPEG. No files, no clock; any thread. */
#ifndef LIB_IMAGE_JPEG_H
#define LIB_IMAGE_JPEG_H

#include "base/buf.h"
#include "lib/image/picture.h"

/* Appends the file, or nothing after a failure. quality: 1 to 100. */
void picture_encode_jpeg(const struct picture *picture, int quality, struct buf *out);
/* The same in one pass, for a file that is not stored. It is somewhat larger. */
void picture_encode_jpeg_fast(const struct picture *picture, int quality, struct buf *out);

#endif
