#include "core/content/catalogue/id_index.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "core/content/catalogue/groups.h"

struct id_entry {
    const char *id;
    size_t at;
};

/* Describes the array of catalogue objects from which an id index was built. A copied catalogue may
 * point to a different array, so the address and length are compared before the index is used. */
struct listed_objects {
    const void *first;
    size_t len, size, id_offset;
};

struct id_index {
    struct sorted_ids {
        struct listed_objects of;
        struct id_entry *entries;
        size_t n;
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
    return catalogue->ids != NULL && catalogue->ids->lists[list].of.first == now.first &&
           catalogue->ids->lists[list].of.len == now.len;
}

static int compare_entries(const void *a, const void *b)
{
    const struct id_entry *left = a, *right = b;
    int order = strcmp(left->id, right->id);
    return order != 0 ? order : (left->at > right->at) - (left->at < right->at);
}

static struct sorted_ids sort_ids(const struct catalogue *catalogue, enum indexed_list list,
                                  struct arena *arena)
{
    struct sorted_ids sorted = {.of = get_objects(catalogue, list)};
    size_t room = list == INDEXED_REQUESTS ? 2 * sorted.of.len : sorted.of.len;
    sorted.entries = arena_array(arena, room + 1, sizeof *sorted.entries);
    for (size_t i = 0; i < sorted.of.len; i++) {
        const void *id = (const char *)sorted.of.first + i * sorted.of.size + sorted.of.id_offset;
        sorted.entries[sorted.n++] = (struct id_entry){*(const char *const *)id, i};
        if (list == INDEXED_REQUESTS) {
            sorted.entries[sorted.n++] = (struct id_entry){catalogue->requests[i].replaces, i};
        }
    }
    qsort(sorted.entries, sorted.n, sizeof *sorted.entries, compare_entries);
    return sorted;
}

void id_index_update(struct catalogue *catalogue, struct arena *arena)
{
    struct id_index *index = arena_alloc(arena, sizeof *index);
    for (enum indexed_list list = 0; list < INDEXED_LISTS; list++) {
        index->lists[list] = is_indexed(catalogue, list) ? catalogue->ids->lists[list]
                                                         : sort_ids(catalogue, list, arena);
    }
    catalogue->ids = index;
}

size_t id_index_next(const struct catalogue *catalogue, enum indexed_list list, const char *id,
                     size_t from)
{
    if (!is_indexed(catalogue, list)) {
        return from;
    }
    const struct sorted_ids *sorted = &catalogue->ids->lists[list];
    const struct id_entry wanted = {id, from};
    size_t low = 0;
    for (size_t high = sorted->n; low < high;) {
        size_t middle = (low + high) / 2;
        if (compare_entries(&sorted->entries[middle], &wanted) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    bool is_found = low < sorted->n && strcmp(sorted->entries[low].id, id) == 0;
    return is_found ? sorted->entries[low].at : SIZE_MAX;
}
