/* The map of an outline: its picture, the pins on it and its legend. */
#include "kiosk/screens/pages/arrange.h"

#include "base/str.h"
#include "core/pages/labels.h"
#include "features/stats/map/picture.h"
#include "lib/ui/chart.h"

enum { GAP_MM10 = 20 }; /* between two targets */
_Static_assert((int)PIN_SHADES == (int)OUTLINE_SHADES, "a pin has the shades of a part");

/* The first of these with which all numbers have room is taken. The list beside the map can be
 * touched in any case. */
enum pins_look { PINS_NAMED, PINS_NUMBERS, PINS_SMALL };

static struct pin pin_of(const struct canvas *canvas, const struct outline_part *part,
                         enum pins_look look)
{
    struct pin pin = {
        .tap = part_tap_of(part),
        .name = look == PINS_NAMED || part->line == NULL ? part->label : NULL,
        .number = part->line,
        .mark = part_mark_of(part),
        .shade = part->shade,
        .said = part->state == OUTLINE_CHOSEN || part->kind == OUTLINE_LEGEND ? part->label : NULL};
    if (look == PINS_SMALL) {
        pin.tap = (struct tap){.state = pin.tap.state};
    } else if (part->line != NULL) {
        pin.said = arena_printf(canvas->arena, "%s %s%s%s", part->label, part->line,
                                part->tag != NULL ? " " : "", part->tag != NULL ? part->tag : "");
    }
    return pin;
}

static void put_pins(const struct canvas *canvas, const struct ui *ui, struct box box,
                     const struct outline_part *parts, size_t n)
{
    struct pin *pins = arena_array(canvas->arena, n, sizeof *pins);
    struct label *labels = arena_array(canvas->arena, n, sizeof *labels);
    size_t lacking = 1;
    for (enum pins_look look = PINS_NAMED; lacking > 0 && look <= PINS_SMALL; look++) {
        int gap = look == PINS_SMALL ? ui->style->hair_px : style_mm(ui->style, GAP_MM10);
        for (size_t i = 0; i < n; i++) {
            pins[i] = pin_of(canvas, &parts[i], look);
            struct box size = pin_size(ui, &pins[i]);
            labels[i] = (struct label){.w = size.w, .h = size.h};
        }
        lacking = labels_place(parts, labels, n, (struct labels_room){box.w, box.h, gap});
    }
    for (size_t i = 0; i < n; i++) {
        if (!labels[i].has_room) {
            pin_put_dot(ui, box.x + box.w * parts[i].x / OUTLINE_PERMILLE,
                        box.y + box.h * parts[i].y / OUTLINE_PERMILLE, &pins[i]);
        }
    }
    for (size_t i = 0; i < n; i++) {
        const struct label *label = &labels[i];
        if (label->has_room) {
            pin_put(ui, (struct box){box.x + label->x, box.y + label->y, label->w, label->h},
                    &pins[i]);
        }
    }
}

static void put_picture(const struct canvas *canvas, const struct ui *ui, struct box box,
                        const struct outline_part *map, const char *hash)
{
    const struct style *style = ui->style;
    bool is_focused = ui->focused_id && map->id && str_equal(ui->focused_id, map->id);
    int edge = is_focused ? style->chosen_px : style->line_px;
    draw_rect(ui->list, box_inset(box, -edge, -edge), 0, is_focused ? style->ring : style->line);
    draw_rect(ui->list, box, 0, style->surface);
    if (hash != NULL && !canvas->app->visit.staff.clerk.ledger.lacks_picture) {
        draw_picture(ui->list, box, hash, PICTURE_COLOURS);
    }
    struct draw_node node = {.role = ROLE_IMAGE, .name = map->label, .id = map->id};
    if (map->go != NULL) {
        node.action = (struct action){ACT_SPOT, ACTION_SPOT(500, 500), map->id};
    }
    draw_node(ui->list, box, &node);
}

static int put_legend(const struct ui *ui, struct box box, const struct canvas *canvas,
                      const struct outline_part *parts, size_t n)
{
    size_t from = 1 + labels_run(parts + 1, n - 1, OUTLINE_PIN);
    struct pin *pins = arena_array(canvas->arena, n - from, sizeof *pins);
    for (size_t i = from; i < n; i++) {
        pins[i - from] = pin_of(canvas, &parts[i], PINS_NAMED);
    }
    box.y += ui->style->key_gap_px;
    return n > from ? ui->style->key_gap_px + pin_legend(ui, box, pins, n - from) : 0;
}

struct box map_put(const struct canvas *canvas, const struct ui *ui, struct box box,
                   const struct outline_part *parts, size_t n)
{
    struct map_picture picture = map_picture_of(canvas->app->setup.catalogue, parts);
    struct ui dry = widget_dry(ui);
    int edge = ui->style->chosen_px, legend = put_legend(&dry, box, canvas, parts, n);
    struct box at = box_inset(box, edge, edge);
    int height = (int)((int64_t)at.w * picture.height / picture.width);
    at.h -= legend;
    if (height > at.h) {
        at.w = (int)((int64_t)at.h * picture.width / picture.height);
        at.x = box.x + (box.w - at.w) / 2;
    } else {
        at.h = height;
    }
    if (ui->list != NULL) {
        put_picture(canvas, ui, at, parts, picture.hash);
        put_pins(canvas, ui, at, parts + 1, labels_run(parts + 1, n - 1, OUTLINE_PIN));
        put_legend(ui, (struct box){box.x, at.y + at.h + edge, box.w, 0}, canvas, parts, n);
    }
    return (struct box){0, 0, at.w + 2 * edge, at.h + 2 * edge + legend};
}

size_t map_parts(const struct outline_part *parts, size_t n)
{
    size_t len = 1 + labels_run(parts + 1, n - 1, OUTLINE_PIN);
    return len + labels_run(parts + len, n - len, OUTLINE_LEGEND);
}
