/* What a browser sends of a form with a file: multipart/form-data. Pure. */
#ifndef FEATURES_RESIDENTS_UPLOAD_H
#define FEATURES_RESIDENTS_UPLOAD_H

#include <stddef.h>

struct upload {
    const char *data; /* within the form; NULL: it has no such field */
    size_t len;
};
/* A NUL follows the form, which may hold any bytes. */
struct upload upload_field(const char *form, size_t len, const char *name);

#endif
