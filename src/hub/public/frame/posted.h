/* Parses what a phone's browser posts, and decides whether it comes from one of the hub's own
 * pages. The functions are pure. */
#ifndef HUB_PUBLIC_FRAME_POSTED_H
#define HUB_PUBLIC_FRAME_POSTED_H

#include <stddef.h>

#include "base/arena.h"
#include "hub/form/photo_field.h"
#include "hub/form/upload.h"

#define PUBLIC_NONCE_FIELD "nonce"
#define PUBLIC_PHOTO_FIELD PHOTO_FIELD_NAME

enum {
    PUBLIC_FORM_MAX = 32 * 1024, /* the largest body of a form without photos */
    PUBLIC_UPLOAD_MB = 20,       /* the largest total size of one form's photos */
    PUBLIC_UPLOAD_MAX = PUBLIC_UPLOAD_MB * 1024 * 1024 + PUBLIC_FORM_MAX,
    PUBLIC_FILES_MAX = 3,
    PUBLIC_NONCE_SIZE = 33,
};

struct public_posted {
    /* All fields except the files, as name=value&…, even for a multipart form. Read them with
     * hub/form/form.h. */
    const char *fields;
    /* the files of PUBLIC_PHOTO_FIELD, which point into the body */
    struct upload files[PUBLIC_FILES_MAX];
    size_t files_n;
    char nonce[PUBLIC_NONCE_SIZE];
};

/* Parses a posted form. `type` is the Content-Type or NULL, and the body must be followed by a NUL.
 * Returns false if the body is not a form, exceeds the limits, or has no nonce. */
bool public_posted_parse(const char *type, const char *body, size_t len, struct arena *arena,
                         struct public_posted *out);
/* The field's text, trimmed and without control characters or line breaks; "" if there is none. */
const char *public_posted_text(const struct public_posted *form, const char *name,
                               struct arena *arena);

/* The HTTP request headers that say where a request comes from. A header that was not sent is
 * NULL. */
struct public_origin {
    const char *fetch_site, *origin, *host, *content_type, *agent, *cookies;
};
/* Returns false if the browser's headers say that a page of another site sent the request, and
 * otherwise true. */
bool public_origin_is_own(const struct public_origin *headers, const char *public_url);

#endif
