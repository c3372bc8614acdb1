#include "core/pages/labels.h"

static int within(int value, int most)
{
    return value > most ? most : value < 0 ? 0 : value;
}

static bool is_free(const struct label *labels, size_t at, int gap)
{
    const struct label *own = &labels[at];
    for (const struct label *one = labels; one < own; one++) {
        if (one->has_room && own->x < one->x + one->w + gap && one->x < own->x + own->w + gap &&
            own->y < one->y + one->h + gap && one->y < own->y + own->h + gap) {
            return false;
        }
    }
    return true;
}

size_t labels_place(const struct outline_part *pins, struct label *labels, size_t n,
                    struct labels_room room)
{
    /* In fifths of its size, the nearest first. */
    static const struct {
        int x, y;
    } steps[] = {{0, 0}, {0, 1},  {0, -1}, {1, 0},  {-1, 0}, {0, 2},  {0, -2},
                 {2, 0}, {-2, 0}, {2, 2},  {-2, 2}, {2, -2}, {-2, -2}};
    size_t lacking = 0;
    for (size_t i = 0; i < n; i++) {
        struct label *label = &labels[i];
        int x = room.w * pins[i].x / OUTLINE_PERMILLE - label->w / 2;
        int y = room.h * pins[i].y / OUTLINE_PERMILLE - label->h / 2;
        label->has_room = false;
        for (size_t k = 0; k < sizeof steps / sizeof steps[0] && !label->has_room; k++) {
            label->x = within(x + steps[k].x * label->w / 5, room.w - label->w);
            label->y = within(y + steps[k].y * label->h / 5, room.h - label->h);
            label->has_room =
                label->w <= room.w && label->h <= room.h && is_free(labels, i, room.gap);
        }
        lacking += !label->has_room && pins[i].line != NULL;
    }
    return lacking;
}

size_t labels_run(const struct outline_part *parts, size_t n, enum outline_part_kind kind)
{
    size_t len = 0;
    while (len < n && parts[len].kind == kind) {
        len++;
    }
    return len;
}
