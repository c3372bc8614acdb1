/* Things that will happen, taken in the order of their times. An item is a struct whose first
 * member is its instant; all items of a timeline have the same size. */
#ifndef SYSTEM_RECOUNT_TIMELINE_H
#define SYSTEM_RECOUNT_TIMELINE_H

#include <stddef.h>

#include "base/instant.h"

/* A timeline starts zeroed, except for item_size. */
struct timeline {
    size_t item_size;
    unsigned char *items; /* A binary heap of the items, with the earliest at its root. */
    size_t n, room;
};

void timeline_add(struct timeline *timeline, const void *item);
bool timeline_has_before(const struct timeline *timeline, instant end);
/* Moves the earliest item into *out. There must be one. */
void timeline_take(struct timeline *timeline, void *out);
void timeline_fini(struct timeline *timeline);

#endif
