#include "features/residents/upload.h"

#include <stdio.h>
#include <string.h>

enum { BOUNDARY_MOST = 72 }; /* with its two dashes */

static const char *find(const char *at, const char *end, const char *what)
{
    size_t len = strlen(what);
    for (; at != NULL && (size_t)(end - at) >= len; at++) {
        if (*at == *what && memcmp(at, what, len) == 0) {
            return at;
        }
    }
    return NULL;
}

/* The form's first line is its boundary. */
struct upload upload_field(const char *form, size_t len, const char *name)
{
    const char *at = form, *end = form + len;
    char boundary[BOUNDARY_MOST + 3], named[64];
    size_t first = strcspn(form, "\r");
    if (first < 3 || first > BOUNDARY_MOST) {
        return (struct upload){0};
    }
    (void)snprintf(boundary, sizeof boundary, "\r\n%.*s", (int)first, form);
    (void)snprintf(named, sizeof named, "; name=\"%s\"", name);
    for (const char *head_end, *next; (head_end = find(at, end, "\r\n\r\n")) != NULL &&
                                      (next = find(head_end + 4, end, boundary)) != NULL;
         at = next + 2) {
        if (find(at, head_end, named) != NULL) {
            return (struct upload){head_end + 4, (size_t)(next - head_end - 4)};
        }
    }
    return (struct upload){0};
}
