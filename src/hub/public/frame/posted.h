/* Reads what a phone's browser posts, and decides whether it comes from one of our pages. Pure. */
#ifndef HUB_PUBLIC_FRAME_POSTED_H
#define HUB_PUBLIC_FRAME_POSTED_H

#include <stddef.h>

#include "base/arena.h"
#include "hub/form/photo_field.h"
#include "hub/form/upload.h"

#define PUBLIC_NONCE_FIELD "nonce"
#define PUBLIC_PHOTO_FIELD PHOTO_FIELD_NAME

enum {
    PUBLIC_FORM_MAX = 32 * 1024, /* the body of a form without photos */
    PUBLIC_UPLOAD_MB = 20,       /* the photos of one form together */
    PUBLIC_UPLOAD_MAX = PUBLIC_UPLOAD_MB * 1024 * 1024 + PUBLIC_FORM_MAX,
    PUBLIC_FILES_MAX = 3,
    PUBLIC_NONCE_SIZE = 33,
};

struct public_posted {
    /* All but the files, as name=value&…, also for a multipart form. hub/form/form.h reads it. */
    const char *fields;
    struct upload files[PUBLIC_FILES_MAX]; /* of PUBLIC_PHOTO_FIELD; they lie in the body */
    size_t files_n;
    char nonce[PUBLIC_NONCE_SIZE];
};

/* `type` is the Content-Type or NULL, and a NUL follows the body. False: it is no form, is beyond
 * the limits, or has no nonce. */
bool public_posted_parse(const char *type, const char *body, size_t len, struct arena *arena,
                         struct public_posted *out);
/* The field's text, trimmed and without control characters or line breaks; "" if there is none. */
const char *public_posted_text(const struct public_posted *form, const char *name,
                               struct arena *arena);

/* Headers of a request; NULL if they were not sent. */
struct public_origin {
    const char *fetch_site, *origin, *host, *content_type, *agent, *cookies;
};
/* False if the browser says that another site's page sent the request. */
bool public_origin_is_own(const struct public_origin *headers, const char *public_url);

#endif
