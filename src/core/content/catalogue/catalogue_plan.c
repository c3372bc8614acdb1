/* The plan around a station. */
#include <string.h>

#include "core/content/catalogue/catalogue_read.h"

enum { PERMILLE = 1000, BUILDING_MAX = 999, SIDE_MAX = 1 << 20 };

static void read_way(struct reader *reader, const json_t *row, struct plan_point *out)
{
    size_t n;
    const json_t *array = read_array(reader, row, "way", &n);
    struct plan_spot *way = arena_array(reader->arena, n / 2, sizeof *way);
    out->way = way;
    out->way_len = n / 2;
    for (size_t i = 0; i < out->way_len; i++) {
        way[i].x = (int32_t)json_integer_value(json_array_get(array, 2 * i));
        way[i].y = (int32_t)json_integer_value(json_array_get(array, 2 * i + 1));
    }
}

static void read_point(struct reader *reader, const json_t *row, struct plan_point *out)
{
    *out = (struct plan_point){
        .id = read_string(reader, row, "id"),
        .number = read_int(reader, row, "number", 0, 1, BUILDING_MAX),
        .name = read_text(reader, row, "name"),
        .line = read_text(reader, row, "line"),
        .at = {read_int(reader, row, "x", 0, 0, PERMILLE),
               read_int(reader, row, "y", 0, 0, PERMILLE)},
        .gate = read_string(reader, row, "gate"),
        .instead = read_string(reader, row, "instead"),
        .opens_s = read_clock(reader, row, "opens"),
        .closes_s = read_clock(reader, row, "closes"),
        .code = read_string(reader, row, "code"),
    };
    /* A newer hub may know kinds that this terminal does not. */
    if (!point_kind_parse(read_string(reader, row, "kind"), &out->kind)) {
        out->kind = POINT_OTHER;
    }
    read_way(reader, row, out);
}

void read_plan(struct reader *reader, const json_t *row, void *out)
{
    struct ground_plan *plan = out;
    plan->id = read_string(reader, row, "id");
    plan->station = read_string(reader, row, "station");
    plan->grid = read_string(reader, row, "grid");
    plan->name = read_text(reader, row, "name");
    plan->found_by = read_text(reader, row, "found_by");
    plan->picture = read_string(reader, row, "picture");
    plan->width = read_int(reader, row, "width", PERMILLE, 1, SIDE_MAX);
    plan->height = read_int(reader, row, "height", PERMILLE, 1, SIDE_MAX);
    const json_t *array = read_array(reader, row, "points", &plan->points_len);
    struct plan_point *points = arena_array(reader->arena, plan->points_len, sizeof *points);
    for (size_t i = 0; i < plan->points_len; i++) {
        read_point(reader, json_array_get(array, i), &points[i]);
    }
    plan->points = points;
}

const struct ground_plan *catalogue_find_plan(const struct catalogue *catalogue,
                                              const char *station)
{
    for (size_t i = 0; i < catalogue->plans_len; i++) {
        if (catalogue_is_for(catalogue->plans[i].station, station)) {
            return &catalogue->plans[i];
        }
    }
    return NULL;
}

const struct plan_point *plan_find_point(const struct ground_plan *plan, const char *id)
{
    for (size_t i = 0; i < plan->points_len; i++) {
        if (strcmp(plan->points[i].id, id) == 0) {
            return &plan->points[i];
        }
    }
    return NULL;
}

bool point_kind_parse(const char *word, enum point_kind *out)
{
    int kind = words_find(words_point_kind, word);
    if (kind >= 0) {
        *out = (enum point_kind)kind;
    }
    return kind >= 0;
}

const char *point_kind_word(enum point_kind kind)
{
    return words_point_kind.list[kind];
}

bool point_is_open(const struct plan_point *point, int32_t second)
{
    int32_t opens = point->opens_s, closes = point->closes_s;
    if (opens == closes) {
        return true;
    }
    return opens < closes ? second >= opens && second < closes : second >= opens || second < closes;
}
