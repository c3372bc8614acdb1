#include "kiosk/screens/site_map/labels.h"

constexpr int STEPS_PER_HEIGHT = 8;
constexpr int DOT_WIDTHS = 4;

static int clamp(int value, int least, int most)
{
    if (value < least) {
        return least;
    }
    return value > most ? most : value;
}

struct box labels_centre_box(struct box map, struct ink_point place, int w, int h)
{
    return (struct box){clamp(place.x - w / 2, map.x, map.x + map.w - w),
                        clamp(place.y - h / 2, map.y, map.y + map.h - h), w, h};
}

bool labels_have_room(const struct map_labels *labels, const struct map_label *label)
{
    for (size_t i = 0; i < labels->n; i++) {
        const struct map_label *other = &labels->all[i];
        int gap = label->is_target && other->is_target ? labels->gap_px : 0;
        if (!box_is_empty(box_intersect(other->box, box_inset(label->box, -gap, -gap)))) {
            return false;
        }
    }
    return true;
}

static struct ink_point nearest_point(struct box box, struct ink_point to)
{
    return (struct ink_point){clamp(to.x, box.x, box.x + box.w - 1),
                              clamp(to.y, box.y, box.y + box.h - 1)};
}

static int64_t squared_distance(struct ink_point a, struct ink_point b)
{
    return (int64_t)(a.x - b.x) * (a.x - b.x) + (int64_t)(a.y - b.y) * (a.y - b.y);
}

bool labels_find_room(const struct map_labels *labels, struct map_label *label, int reach_px)
{
    if (labels_have_room(labels, label)) {
        return true;
    }
    struct map_label tried = *label;
    int w = label->box.w, h = label->box.h, step = h / STEPS_PER_HEIGHT + 1;
    int steps_x = (w / 2 + reach_px) / step, steps_y = (h / 2 + reach_px) / step;
    int64_t best = INT64_MAX;
    for (int y = -steps_y; y <= steps_y; y++) {
        for (int x = -steps_x; x <= steps_x; x++) {
            struct ink_point middle = {tried.place.x + x * step, tried.place.y + y * step};
            tried.box = labels_centre_box(labels->map, middle, w, h);
            int64_t away = squared_distance(nearest_point(tried.box, tried.place), tried.place);
            /* The cost of a position is mostly the length of the joining line, and then how far the
             * label is off centre. */
            int64_t cost = 16 * away + squared_distance(middle, tried.place);
            if (cost < best && away <= (int64_t)reach_px * reach_px &&
                labels_have_room(labels, &tried)) {
                best = cost;
                label->box = tried.box;
            }
        }
    }
    return best < INT64_MAX;
}

void labels_add(struct map_labels *labels, struct map_label label)
{
    labels->all[labels->n++] = label;
}

void labels_draw_lines(const struct map_labels *labels, struct draw_list *list, int width_px,
                       colour ink)
{
    for (size_t i = 0; i < labels->n; i++) {
        const struct map_label *label = &labels->all[i];
        struct ink_point ends[] = {label->place, nearest_point(label->box, label->place)};
        if (squared_distance(ends[0], ends[1]) > 0) {
            draw_ink(list, ends, 2, width_px, ink);
            draw_ink(list, ends, 1, DOT_WIDTHS * width_px, ink);
        }
    }
}
