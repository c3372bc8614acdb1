/* Encodes a small JPEG of a kiosk's screen. It uses no files and no clock, and any thread may call
 * it. */
#ifndef LIB_IMAGE_SCREENSHOT_H
#define LIB_IMAGE_SCREENSHOT_H

#include "base/buf.h"
#include "base/status.h"
#include "lib/image/picture.h"

enum {
    SCREENSHOT_SIDE_PX = 960, /* the longer side, at most */
    SCREENSHOT_BYTES_MAX = 128 * 1024,
};

/* Appends the JPEG of a screen of any size. ERR_LIMIT: it does not fit at any quality. */
enum status screenshot_encode(const struct picture *screen, struct buf *out) MUST_CHECK;
/* Decodes a screenshot that came from outside and appends a new JPEG of its pixels, so that nothing
 * else in the file reaches a browser. ERR_PARSE: it is no picture. ERR_LIMIT: it is too large. */
enum status screenshot_recode(const void *file, size_t len, struct buf *out) MUST_CHECK;

#endif
