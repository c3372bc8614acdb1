#include "system/recount/timeline.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"

static void *item_at(const struct timeline *timeline, size_t i)
{
    return timeline->items + i * timeline->item_size;
}

static instant time_at(const struct timeline *timeline, size_t i)
{
    return *(const instant *)item_at(timeline, i);
}

static void put(struct timeline *timeline, size_t i, const void *item)
{
    memmove(item_at(timeline, i), item, timeline->item_size);
}

void timeline_add(struct timeline *timeline, const void *item)
{
    if (timeline->n == timeline->room) {
        timeline->room = 2 * timeline->room + 64;
        timeline->items = xrealloc(timeline->items, timeline->room * timeline->item_size);
    }
    size_t i = timeline->n++;
    for (; i > 0 && time_at(timeline, (i - 1) / 2) > *(const instant *)item; i = (i - 1) / 2) {
        put(timeline, i, item_at(timeline, (i - 1) / 2));
    }
    put(timeline, i, item);
}

bool timeline_has_before(const struct timeline *timeline, instant end)
{
    return timeline->n > 0 && time_at(timeline, 0) < end;
}

void timeline_take(struct timeline *timeline, void *out)
{
    size_t last = --timeline->n, i = 0;
    memcpy(out, item_at(timeline, 0), timeline->item_size);
    for (size_t below = 1; below < last; i = below, below = 2 * i + 1) {
        below += below + 1 < last && time_at(timeline, below + 1) < time_at(timeline, below);
        if (time_at(timeline, below) >= time_at(timeline, last)) {
            break;
        }
        put(timeline, i, item_at(timeline, below));
    }
    put(timeline, i, item_at(timeline, last));
}

void timeline_fini(struct timeline *timeline)
{
    free(timeline->items);
    *timeline = (struct timeline){.item_size = timeline->item_size};
}
