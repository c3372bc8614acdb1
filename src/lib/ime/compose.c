#include "lib/ime/compose.h"

#include <assert.h>
#include <stdbool.h>
#include <string.h>

#include "base/utf8.h"
#include "lib/ime/entry.h"
#include "lib/ime/strokes.h"

/* Where the table is being read. A function that gives false has said why in `wrong`. */
struct reader {
    struct arena *arena;
    const struct compose_set *drawn;
    const char *at, *end; /* what is left of the line */
    const char *wrong;
};

/* Strokes from first up to, not including, end; from 0. */
struct span {
    int first, end;
};

/* From where to where points lie, along one axis. */
struct extent {
    int low, high;
};

/* ---- strokes ---- */

static int first_point(const struct ink *ink, int stroke)
{
    return stroke > 0 ? ink->ends[stroke - 1] : 0;
}

static struct extent extent_of(const struct ink *ink, const int16_t *axis, struct span span)
{
    struct extent extent = {INT16_MAX, INT16_MIN};
    for (int i = first_point(ink, span.first); i < first_point(ink, span.end); i++) {
        extent.low = axis[i] < extent.low ? axis[i] : extent.low;
        extent.high = axis[i] > extent.high ? axis[i] : extent.high;
    }
    return extent;
}

/* In whole numbers, so that every compiler makes the same file. What has no width goes to the
 * middle. */
static void stretch(int16_t *axis, int n, struct extent from, struct extent to)
{
    int width = from.high - from.low;
    for (int i = 0; i < n; i++) {
        int way = width > 0 ? ((axis[i] - from.low) * (to.high - to.low) + width / 2) / width
                            : (to.high - to.low) / 2;
        axis[i] = (int16_t)(to.low + way);
    }
}

static bool refuse(struct reader *reader, const char *why)
{
    reader->wrong = why;
    return false;
}

static bool append(struct reader *reader, const struct ink *from, struct span span, struct ink *to)
{
    int begin = first_point(from, span.first);
    int n = first_point(from, span.end) - begin;
    if (to->n_strokes + span.end - span.first > INK_STROKES_MAX ||
        to->n_points + n > INK_POINTS_MAX) {
        return refuse(reader, "more strokes than a character can have");
    }
    memcpy(to->x + to->n_points, from->x + begin, (size_t)n * sizeof *to->x);
    memcpy(to->y + to->n_points, from->y + begin, (size_t)n * sizeof *to->y);
    for (int stroke = span.first; stroke < span.end; stroke++) {
        to->ends[to->n_strokes++] = (int16_t)(to->n_points + from->ends[stroke] - begin);
    }
    to->n_points += n;
    return true;
}

/* The reverse of strokes_read. */
static struct compose_character character_of(struct arena *arena, uint32_t point,
                                             const struct ink *ink)
{
    uint8_t *bytes = arena_alloc(arena, 1 + (size_t)ink->n_strokes + 2 * (size_t)ink->n_points);
    uint8_t *at = bytes;
    *at++ = (uint8_t)ink->n_strokes;
    for (int stroke = 0; stroke < ink->n_strokes; stroke++) {
        *at++ = (uint8_t)(ink->ends[stroke] - first_point(ink, stroke));
        for (int i = first_point(ink, stroke); i < ink->ends[stroke]; i++) {
            *at++ = (uint8_t)ink->x[i];
            *at++ = (uint8_t)ink->y[i];
        }
    }
    return (struct compose_character){point, bytes, at};
}

static const struct compose_character *find(const struct compose_set *set, uint32_t point)
{
    for (int i = 0; i < set->n; i++) {
        if (set->characters[i].point == point) {
            return &set->characters[i];
        }
    }
    return NULL;
}

/* ---- words of a line ---- */

static bool take(struct reader *reader, char c)
{
    bool is_there = reader->at < reader->end && *reader->at == c;
    reader->at += is_there ? 1 : 0;
    return is_there;
}

/* Whether anything follows them. */
static bool skip_blanks(struct reader *reader)
{
    while (take(reader, ' ') || take(reader, '\t') || take(reader, '\r')) {
    }
    return reader->at < reader->end;
}

static bool is_at_digit(const struct reader *reader)
{
    return reader->at < reader->end && *reader->at >= '0' && *reader->at <= '9';
}

static bool read_number(struct reader *reader, int *out)
{
    int n = 0;
    while (is_at_digit(reader) && n <= INK_STROKES_MAX) {
        n = 10 * n + (*reader->at++ - '0');
    }
    if (n == 0 || n > INK_STROKES_MAX) {
        return refuse(
            reader, arena_printf(reader->arena, "expected a number from 1 to %d", INK_STROKES_MAX));
    }
    *out = n;
    return true;
}

static bool read_point(struct reader *reader, uint32_t *out)
{
    size_t bytes = 0;
    *out =
        skip_blanks(reader) ? utf8_next(reader->at, (size_t)(reader->end - reader->at), &bytes) : 0;
    reader->at += bytes;
    return utf8_is_chinese(*out) || refuse(reader, "expected a Chinese character");
}

static bool refuse_character(struct reader *reader, uint32_t point, const char *why)
{
    char text[5] = {0};
    utf8_put(point, text);
    return refuse(reader, arena_printf(reader->arena, "%s %s", text, why));
}

static bool read_drawn(struct reader *reader, struct ink *out)
{
    uint32_t point = 0;
    if (!read_point(reader, &point)) {
        return false;
    }
    const struct compose_character *found = find(reader->drawn, point);
    if (found == NULL) {
        return refuse_character(reader, point, "is not among those that are drawn");
    }
    const uint8_t *end = strokes_read(found->strokes, found->end, out);
    assert(end != NULL);
    (void)end;
    return true;
}

static bool read_span(struct reader *reader, const struct ink *of, struct span *out)
{
    int first = 0, last = 0;
    if (!read_number(reader, &first) || !take(reader, '-') || !read_number(reader, &last) ||
        last < first) {
        return refuse(reader, "expected a first and a last stroke, as in 5-8");
    }
    if (last > of->n_strokes) {
        return refuse(reader, arena_printf(reader->arena, "no stroke %d in a character of %d", last,
                                           of->n_strokes));
    }
    *out = (struct span){first - 1, last};
    return true;
}

/* ---- lines ---- */

/* Reads what follows a place, and appends it as large as that place is in the model. */
static bool read_part(struct reader *reader, const struct ink *model, struct span place,
                      struct ink *out)
{
    struct ink from;
    int begin = out->n_points;
    if (!take(reader, '=')) {
        return refuse(reader, "expected = and the part for this place");
    }
    if (!read_drawn(reader, &from)) {
        return false;
    }
    struct span part = {0, from.n_strokes};
    if ((is_at_digit(reader) && !read_span(reader, &from, &part)) ||
        !append(reader, &from, part, out)) {
        return false;
    }
    int n = out->n_points - begin;
    stretch(out->x + begin, n, extent_of(&from, from.x, part), extent_of(model, model->x, place));
    stretch(out->y + begin, n, extent_of(&from, from.y, part), extent_of(model, model->y, place));
    return true;
}

/* The model and its places. */
static bool read_strokes(struct reader *reader, struct ink *out)
{
    struct ink model;
    int done = 0; /* strokes of the model */
    if (!read_drawn(reader, &model)) {
        return false;
    }
    skip_blanks(reader);
    do {
        struct span place;
        if (!read_span(reader, &model, &place)) {
            return false;
        }
        if (place.first < done) {
            return refuse(reader, "a place begins before the last one ends");
        }
        if (!append(reader, &model, (struct span){done, place.first}, out) ||
            !read_part(reader, &model, place, out)) {
            return false;
        }
        done = place.end;
    } while (skip_blanks(reader));
    return append(reader, &model, (struct span){done, model.n_strokes}, out);
}

/* The number of strokes is asked for because a part that is cut one stroke off still looks like a
 * character to a program. */
static bool read_line(struct reader *reader, struct compose_set *made)
{
    struct ink ink = {0};
    uint32_t point = 0;
    int n_strokes = 0;
    if (!read_point(reader, &point)) {
        return false;
    }
    if (find(reader->drawn, point) != NULL) {
        return refuse_character(reader, point, "is drawn and needs no line");
    }
    if (find(made, point) != NULL) {
        return refuse_character(reader, point, "has a line already");
    }
    skip_blanks(reader);
    if (!read_number(reader, &n_strokes) || !read_strokes(reader, &ink)) {
        return false;
    }
    if (ink.n_strokes != n_strokes) {
        return refuse(reader, arena_printf(reader->arena, "the parts have %d strokes, not %d",
                                           ink.n_strokes, n_strokes));
    }
    made->characters[made->n++] = character_of(reader->arena, point, &ink);
    return true;
}

enum status compose_read_table(struct arena *arena, const char *table,
                               const struct compose_set *drawn, struct compose_set *out,
                               struct compose_mistake *mistake)
{
    size_t lines = 1;
    for (const char *at = table; *at != '\0'; at++) {
        lines += *at == '\n' ? 1 : 0;
    }
    struct compose_set made = {0, arena_array(arena, lines, sizeof *made.characters)};
    for (int line = 1; *table != '\0'; line++) {
        struct reader reader = {arena, drawn, table, table + strcspn(table, "#\n"), NULL};
        if (skip_blanks(&reader) && !read_line(&reader, &made)) {
            *mistake = (struct compose_mistake){line, reader.wrong};
            return ERR_PARSE;
        }
        table += strcspn(table, "\n");
        table += *table == '\n' ? 1 : 0;
    }
    *out = made;
    return OK;
}
