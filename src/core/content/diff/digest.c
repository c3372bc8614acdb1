#include "core/content/diff/digest.h"

#include <stdlib.h>
#include <string.h>

#include "base/hash.h"

#define KEY_DIGEST "digest"

json_t *digest_make(const json_t *value)
{
    static const char *const kept[] = {"id", "station", "name", "for_staff"};
    char name[HASH_NAME_SIZE];
    json_t *bare = json_copy((json_t *)value);
    json_object_del(bare, "order");
    json_object_del(bare, "known_until");
    char *text = json_dumps(bare, JSON_COMPACT | JSON_SORT_KEYS | JSON_ENCODE_ANY);
    hash_name(text, strlen(text), name);
    free(text);
    json_decref(bare);
    json_t *digest = json_pack("{s:s}", KEY_DIGEST, name);
    for (size_t i = 0; i < sizeof kept / sizeof kept[0]; i++) {
        json_object_set(digest, kept[i], json_object_get(value, kept[i]));
    }
    return digest;
}

bool digest_is_one(const json_t *value)
{
    return json_object_get(value, KEY_DIGEST) != nullptr;
}

bool digest_matches(const json_t *digest, const json_t *value)
{
    json_auto_t *own = value != nullptr ? digest_make(value) : nullptr;
    return json_equal(own, digest);
}
