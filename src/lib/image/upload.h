/* Turns a file that staff have uploaded into the picture that kiosks get. It allows fewer pixels
 * than a content file may have, because it runs inside the hub. No files, no clock; any thread. */
#ifndef LIB_IMAGE_UPLOAD_H
#define LIB_IMAGE_UPLOAD_H

#include "lib/image/photo.h"
#include "lib/image/picture.h"

enum {
    UPLOAD_MB = 20,
    UPLOAD_PIXELS_MAX = PICTURE_DOTS_MAX,
    UPLOAD_WHOLE_PIXELS_MAX = 40 * 1000 * 1000, /* An A2 poster at 300 dpi has 35 million pixels. */
};

enum upload_result {
    UPLOAD_PACKED,
    UPLOAD_UNREADABLE, /* the file is not a complete JPEG or PNG */
    UPLOAD_TOO_MANY_BYTES,
    UPLOAD_TOO_MANY_PIXELS, /* this is known from the file's first bytes */
    UPLOAD_TOO_SMALL,
};

struct packed_picture {
    struct buf bytes; /* the caller frees them */
    int width_px, height_px;
};

/* Re-encodes an uploaded JPEG or PNG for the kiosks. The result has only the pixels, without
 * metadata, and at most PICTURE_PACKED_MAX bytes. */
enum upload_result upload_pack(const void *file, size_t len, int least_px,
                               struct packed_picture *out);
/* Works like upload_pack for a scanned sheet, which becomes a JPEG of at most
 * PICTURE_SHEET_PACKED_MAX bytes. */
enum upload_result upload_pack_sheet(const void *file, size_t len, struct packed_picture *out);

#endif
