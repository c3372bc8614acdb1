/* Where labels go on the site map. A label belongs on its place, because a visitor reads the map by
 * it. A label that must move aside is joined to its place by a line. */
#ifndef KIOSK_SCREENS_SITE_MAP_LABELS_H
#define KIOSK_SCREENS_SITE_MAP_LABELS_H

#include "lib/ui/draw.h"

struct map_label {
    struct box box;
    struct ink_point place;
    bool is_target; /* The label can be tapped. Two such labels keep the gap that a finger needs. */
};

struct map_labels {
    struct box map;
    int gap_px;
    struct map_label *all; /* The caller provides room for every label. */
    size_t n;
};

/* A box of this size around the place, moved just enough to be inside the map. */
struct box labels_centre_box(struct box map, struct ink_point place, int w, int h);
bool labels_have_room(const struct map_labels *labels, const struct map_label *label);
/* Moves the label to the nearest free room whose edge is at most reach_px from the label's place.
 * Returns false, and leaves the label as it is, if there is no such room. */
bool labels_find_room(const struct map_labels *labels, struct map_label *label, int reach_px);
void labels_add(struct map_labels *labels, struct map_label label);
/* Draws a line and a dot for every label that does not cover its place. */
void labels_draw_lines(const struct map_labels *labels, struct draw_list *list, int width_px,
                       colour ink);

#endif
