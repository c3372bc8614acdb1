#include "lib/ui/text_cache.h"

#include <string.h>

#include "base/hash.h"

constexpr int BUCKET_COUNT = 256;

struct entry {
    const struct entry *next;
    uint64_t key; /* a hash of the whole request, like the keys of the renderer's widths */
    struct text_lines lines;
};

struct text_cache {
    const struct arena *arena;
    const struct entry *buckets[BUCKET_COUNT];
};

struct text_cache *text_cache_create(struct arena *arena)
{
    struct text_cache *cache = arena_alloc(arena, sizeof *cache);
    cache->arena = arena;
    return cache;
}

static uint64_t hash_request(const struct text_request *request)
{
    uint64_t key = hash_words(HASH_BEGIN, request->utf8, strlen(request->utf8));
    key = hash_word(key, (uint64_t)request->font.px << 32 | (uint32_t)request->font.face);
    key = hash_word(key, (uint64_t)request->width_px << 1 | request->is_heading);
    return hash_word(key, request->max_lines);
}

static struct text_lines break_lines(struct arena *arena, const struct text_measure *measure,
                                     const struct text_request *request)
{
    return (request->is_heading ? text_layout_clauses : text_layout)(
        arena, measure, request->font, request->utf8, request->width_px, request->max_lines);
}

struct text_lines text_cache_layout(struct text_cache *cache, struct arena *arena,
                                    const struct text_measure *measure,
                                    const struct text_request *request)
{
    if (cache == nullptr || cache->arena != arena || request->utf8 == nullptr) {
        return break_lines(arena, measure, request);
    }
    uint64_t key = hash_request(request);
    const struct entry **bucket = &cache->buckets[key % BUCKET_COUNT];
    for (const struct entry *known = *bucket; known != nullptr; known = known->next) {
        if (known->key == key) {
            return known->lines;
        }
    }
    struct entry *entry = arena_alloc(arena, sizeof *entry);
    *entry = (struct entry){*bucket, key, break_lines(arena, measure, request)};
    *bucket = entry;
    return entry->lines;
}
