/* Where the labels of a map's pins stand so that none covers another: the same at a terminal and in
 * a browser. Pure. */
#ifndef CORE_PAGES_LABELS_H
#define CORE_PAGES_LABELS_H

#include "core/pages/outline.h"

/* In the dots of whoever draws. The caller gives w and h. */
struct label {
    int x, y, w, h;
    bool has_room; /* else its pin is only a dot */
};
struct labels_room {
    int w, h, gap;
};
/* Each lies inside the picture and over its pin's spot; the first ones have the first choice.
 * Returns how many of those that have a number are without room. */
size_t labels_place(const struct outline_part *pins, struct label *labels, size_t n,
                    struct labels_room room);
/* How many parts of this kind follow each other from the first on. */
size_t labels_run(const struct outline_part *parts, size_t n, enum outline_part_kind kind);

#endif
