/* Splits a multipart form into its files and its other fields, which can then be handled as an
 * ordinary form. */
#ifndef HUB_FORM_MULTIPART_H
#define HUB_FORM_MULTIPART_H

#include "base/buf.h"
#include "hub/form/upload.h"

enum { MULTIPART_FILES_MAX = 6 };

struct multipart_limits {
    const char *file_field;
    size_t files, fields, text_bytes;
};

struct multipart {
    /* all fields except the files, encoded like an ordinary form; the caller wipes it */
    struct buf fields;
    struct upload files[MULTIPART_FILES_MAX]; /* the files, which point into the request's body */
    size_t n;
};

/* Parses a multipart body. Returns false if the form is empty or exceeds the limits. A file field
 * that was left empty is ignored. */
bool multipart_parse(const char *body, size_t len, const struct multipart_limits *limits,
                     struct multipart *out);

#endif
