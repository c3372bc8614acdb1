/* Removes newer keys from a content object, to match the object as an older kiosk saw it. Hubs up
 * to release 0.8 withheld the newer keys of content from older kiosks. An edit that such a kiosk
 * has stored describes an object without them, and must still fit (edit.c). */
#ifndef CORE_CONTENT_DIFF_LATER_KEYS_H
#define CORE_CONTENT_DIFF_LATER_KEYS_H

#include <stddef.h>

struct json_t;

size_t later_keys_count(void);
/* Returns whether a kiosk that knows only the first `known` entries of the list of newer content
 * keys lacks a key of this kind of object. */
bool later_keys_concern(const char *kind, size_t known);
/* Removes the newer keys, except the first `known` of them, from an object of a working copy
 * (core/content/load/objects.h). Returns whether any was removed. */
bool later_keys_remove(const char *kind, struct json_t *object, size_t known);

#endif
