/* Photos from a resident's phone, for a new request or an open one. The form must be opened with
 * `has_photos`, and the route needs PUBLIC_UPLOAD_MAX.
 *
 *   read     public_photos_encode; if that worked, outside_make and public_photos_seal
 *   change   outside_submit; if the request was accepted, public_photos_submit
 *   end      public_photos_fini */
#ifndef HUB_PUBLIC_FRAME_PHOTOS_H
#define HUB_PUBLIC_FRAME_PHOTOS_H

#include "hub/public/frame/visit.h"

/* The photos of a posted form. Zero it before its first use. */
struct public_photos {
    struct buf jpegs[PUBLIC_FILES_MAX];
    struct outside_op ops[PUBLIC_FILES_MAX];
    size_t n;
    const char *error; /* the message for public_put_photo_field, or NULL */
};

/* Writes the form field for up to `count` photos. With JavaScript, each photo is shrunk on the
 * phone and shown as a thumbnail (hub/web/photos/photos.js), which is a `.photo-field .photos img`
 * with a data: URL. */
void public_put_photo_field(struct public_visit *visit, enum msg legend, size_t count,
                            const char *error);

/* Re-encodes the form's photos, if it has any. Returns false if one is unusable or this IP address
 * has sent too many; `photos->error` then says so, and the caller shows the form again. */
bool public_photos_encode(struct public_visit *visit, struct public_photos *photos);
/* Makes the ops that attach the photos to this ticket. Their ids are derived from the form's
 * nonce. */
enum status public_photos_seal(struct public_visit *visit, struct public_photos *photos,
                               const char *ticket) MUST_CHECK;
/* Applies the photos' ops in the writer's transaction. Returns how many of the photos the request
 * now has. */
size_t public_photos_submit(struct public_visit *visit, struct public_photos *photos,
                            struct store *store, const char *ticket);
void public_photos_fini(struct public_photos *photos);

#endif
