/* Keys of content that older kiosks do not know. A kiosk's studio checks each object that staff
 * change there, and refuses one with an unknown key. So the hub sends a kiosk only the keys that it
 * knows. Any thread may call. */
#ifndef CORE_CONTENT_DIFF_LATER_KEYS_H
#define CORE_CONTENT_DIFF_LATER_KEYS_H

#include <stdbool.h>
#include <stddef.h>

struct json_t;

struct later_key {
    const char *kind;
    const char *path; /* keys with dots between them; it leads through every entry of a list */
};

/* A kiosk knows the start of the list. These releases do not say how much of it. */
enum { LATER_KEYS_OF_9652CF89 = 0, LATER_KEYS_OF_78D5200C = 7 };
enum { LATER_KEYS_OF_8F451BA1 = 15, LATER_KEYS_OF_980583E1 = 17 };

size_t later_keys_count(void);
const struct later_key *later_key_at(size_t n);
/* Whether a kiosk that knows so many lacks a key of this kind. */
bool later_keys_concern(const char *kind, size_t known);
/* Removes all keys but the first `known` from an object of a copy (core/content/load/objects.h).
 * A week becomes `hours` and `desk`. Returns whether it had any. */
bool later_keys_remove(const char *kind, struct json_t *object, size_t known);

#endif
