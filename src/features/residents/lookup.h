/* A hash table in an arena, in which one key may have many items. Header only. */
#ifndef FEATURES_RESIDENTS_LOOKUP_H
#define FEATURES_RESIDENTS_LOOKUP_H

#include "base/arena.h"
#include "base/hash.h"

struct lookup_link {
    uint64_t key;
    void *item;
    const struct lookup_link *next;
};

struct lookup {
    struct arena *arena;
    const struct lookup_link **buckets;
    size_t size;
};

/* Returns an empty table. It holds any number of items, and is quick with about `expected`. */
static inline struct lookup lookup_make(struct arena *arena, size_t expected)
{
    size_t size = expected + 1021;
    return (struct lookup){
        arena, (const struct lookup_link **)arena_array(arena, size, sizeof(void *)), size};
}

static inline void lookup_add(struct lookup *lookup, uint64_t key, void *item)
{
    const struct lookup_link **bucket = &lookup->buckets[hash_word(key, 0) % lookup->size];
    struct lookup_link *link = arena_alloc(lookup->arena, sizeof *link);
    *link = (struct lookup_link){key, item, *bucket};
    *bucket = link;
}

/* Returns the next link with this key after `link`, or the first if `link` is NULL. Returns NULL if
 * there is none. */
static inline const struct lookup_link *lookup_next(const struct lookup *lookup, uint64_t key,
                                                    const struct lookup_link *link)
{
    link = link != nullptr ? link->next : lookup->buckets[hash_word(key, 0) % lookup->size];
    while (link != nullptr && link->key != key) {
        link = link->next;
    }
    return link;
}

static inline bool lookup_has(const struct lookup *lookup, uint64_t key)
{
    return lookup_next(lookup, key, nullptr) != nullptr;
}

#endif
