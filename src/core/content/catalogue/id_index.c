#include "core/content/catalogue/id_index.h"

#include <stddef.h>
#include <string.h>

#include "base/hash.h"
#include "core/content/catalogue/groups.h"

struct id_entry {
    const char *id;
    size_t at;
    /* The next entry in the same hash bucket, at the same or a later position in the array. */
    const struct id_entry *next;
};

/* Describes the array of catalogue objects from which an id index was built. A copied catalogue may
 * point to a different array, so the address and length are compared before the index is used. */
struct listed_objects {
    const void *first;
    size_t len, size, id_offset;
};

struct id_index {
    struct hashed_ids {
        struct listed_objects of;
        const struct id_entry **buckets;
        size_t mask; /* The number of buckets minus one. That number is a power of two. */
    } lists[INDEXED_LISTS];
};

static struct listed_objects get_objects(const struct catalogue *catalogue, enum indexed_list list)
{
#define OBJECTS(name, type)                                                                        \
    {                                                                                              \
        catalogue->name, catalogue->name##_len, sizeof(struct type), offsetof(struct type, id)     \
    }
    const struct listed_objects all[INDEXED_LISTS] = {
        [INDEXED_SERVICES] = OBJECTS(services, service),
        [INDEXED_SERIES] = OBJECTS(series, series),
        [INDEXED_ROOMS] = OBJECTS(rooms, series),
        [INDEXED_REQUESTS] = OBJECTS(requests, request_kind),
        [INDEXED_PAGES] = OBJECTS(pages, page),
        [INDEXED_GROUPABLES] = OBJECTS(groupables, groupable)};
#undef OBJECTS
    return all[list];
}

static bool is_indexed(const struct catalogue *catalogue, enum indexed_list list)
{
    struct listed_objects now = get_objects(catalogue, list);
    return catalogue->ids != nullptr && catalogue->ids->lists[list].of.first == now.first &&
           catalogue->ids->lists[list].of.len == now.len;
}

static const struct id_entry **find_bucket(const struct hashed_ids *ids, const char *id)
{
    return &ids->buckets[hash_words(HASH_BEGIN, id, strlen(id)) & ids->mask];
}

static void add_id(const struct hashed_ids *ids, const char *id, size_t at, struct id_entry *entry)
{
    const struct id_entry **bucket = find_bucket(ids, id);
    *entry = (struct id_entry){id, at, *bucket};
    *bucket = entry;
}

static struct hashed_ids hash_ids(const struct catalogue *catalogue, enum indexed_list list,
                                  struct arena *arena)
{
    struct hashed_ids ids = {.of = get_objects(catalogue, list)};
    while (ids.mask < ids.of.len) {
        ids.mask = 2 * ids.mask + 1;
    }
    ids.buckets = arena_array(arena, ids.mask + 1, sizeof(const struct id_entry *));
    size_t room = list == INDEXED_REQUESTS ? 2 * ids.of.len : ids.of.len;
    struct id_entry *entry = arena_array(arena, room, sizeof *entry);
    for (size_t i = ids.of.len; i-- > 0;) {
        const void *id = (const char *)ids.of.first + i * ids.of.size + ids.of.id_offset;
        add_id(&ids, *(const char *const *)id, i, entry++);
        if (list == INDEXED_REQUESTS && catalogue->requests[i].replaces[0] != '\0') {
            add_id(&ids, catalogue->requests[i].replaces, i, entry++);
        }
    }
    return ids;
}

void id_index_update(struct catalogue *catalogue, struct arena *arena)
{
    struct id_index *index = arena_alloc(arena, sizeof *index);
    for (enum indexed_list list = 0; list < INDEXED_LISTS; list++) {
        index->lists[list] = is_indexed(catalogue, list) ? catalogue->ids->lists[list]
                                                         : hash_ids(catalogue, list, arena);
    }
    catalogue->ids = index;
}

size_t id_index_next(const struct catalogue *catalogue, enum indexed_list list, const char *id,
                     size_t from)
{
    if (!is_indexed(catalogue, list)) {
        return from;
    }
    const struct id_entry *entry = *find_bucket(&catalogue->ids->lists[list], id);
    while (entry != nullptr && (entry->at < from || strcmp(entry->id, id) != 0)) {
        entry = entry->next;
    }
    return entry != nullptr ? entry->at : SIZE_MAX;
}
