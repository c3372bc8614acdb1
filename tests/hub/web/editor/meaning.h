/* Reads the value that a loaded catalogue has for an optional content key that the editor shows as
 * a checkbox, choice or number. */
#ifndef HUB_WEB_EDITOR_MEANING_H
#define HUB_WEB_EDITOR_MEANING_H

#include "core/content/catalogue/catalogue.h"

struct meaning_key {
    enum content_kind kind; /* The kind of the catalogue's only object. */
    /* The path of the part that has the key, such as "urgencies.1.within". */
    const char *path;
    const char *shape, *key;
};

/* Reads the key's value into `out`. A checkbox gives 0 or 1. A choice gives the index of its value
 * among the allowed ones, or -1 if it has none. Returns false if meaning.c does not list the key
 * yet. */
bool meaning_read(const struct catalogue *catalogue, struct meaning_key key, int32_t *out);

#endif
