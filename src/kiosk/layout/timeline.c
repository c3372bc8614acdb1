/* What became of something: on as many pages as it takes, so that neither a long history nor long
 * words end where the page does. */
#include "kiosk/layout/chrome.h"

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/neighbours.h"

/* Of a moment that no page holds: at most this many pieces. */
enum { PIECES_MAX = 8 };
/* Fewer than that at the foot of a page are no history. */
enum { MOMENTS_LEAST = 2 };
enum { HISTORY_GAP_PX = 12 }; /* of a panel 1080 wide */

static int height_of(const struct column *column, const struct moment *moments, size_t n)
{
    return column_height(column, widget_timeline, moments, n);
}

/* As much of its words as fits, cut at a character; the rest goes on below the same title. */
static const char *cut(const struct column *column, int room_px, struct moment *moment)
{
    const char *all = moment->line ? moment->line : "";
    size_t len = strlen(all);
    while (len > 1 && height_of(column, moment, 1) > room_px) {
        len -= len / 4 + 1;
        while (len > 0 && utf8_is_continuation(all[len])) {
            len--;
        }
        moment->line = arena_strndup(column->canvas->arena, all, len);
    }
    return all + len;
}

static size_t cut_all(const struct column *column, int room_px, const struct moment *moments,
                      size_t n, struct moment *out)
{
    size_t pieces = 0;
    for (size_t i = 0; i < n; i++) {
        size_t last = pieces + PIECES_MAX - 1;
        out[pieces] = moments[i];
        const char *rest = cut(column, room_px, &out[pieces]);
        while (rest[0] != '\0' && pieces < last) {
            out[++pieces] = moments[i];
            out[pieces].line = rest;
            rest = cut(column, room_px, &out[pieces]);
        }
        pieces++;
    }
    return pieces;
}

/* How many of them fit below a heading that is above_px high. */
static size_t count_moments(const struct column *column, int above_px, const struct moment *moments,
                            size_t n)
{
    size_t fit = 0;
    while (fit < n && above_px + column_height(column, widget_timeline, moments, fit + 1) <=
                          column_room(column)) {
        fit++;
    }
    return fit;
}

struct history {
    const char *title;
    const struct moment *moments;
    size_t n;
};

static void put_history(struct column *column, const void *what)
{
    const struct history *history = what;
    const char *title = history->title;
    size_t n = history->n;
    int gap = style_px(&column->canvas->app->style, HISTORY_GAP_PX);
    column_space(column);
    int above = column_height(column, page_section, title, NULL) + gap;
    struct moment *all = arena_array(column->canvas->arena, n * PIECES_MAX, sizeof *all);
    n = cut_all(column, column->box.h - above, history->moments, n, all);
    for (size_t done = 0; done < n;) {
        size_t part = count_moments(column, above, all + done, n - done);
        bool is_first = column->y == column->box.y;
        if (!is_first && part < MOMENTS_LEAST && part < n - done) {
            column_break(column);
            continue;
        }
        part = part > 0 ? part : 1;
        int height = above + column_height(column, widget_timeline, all + done, part);
        struct box box = column_take(column, height);
        if (above > 0) {
            page_section(&column->ui, (struct box){box.x, box.y, box.w, above - gap}, title, NULL);
            box_cut_top(&box, above);
        }
        widget_timeline(&column->ui, box, all + done, part);
        done += part;
        above = 0; /* the rest of it goes on under the same heading */
    }
}

/* Where the open step is the last that happened, that one becomes the open step. Where more has
 * happened since, the open step is left out. Returns how many moments are in out. */
static size_t drop_repeated(struct arena *arena, const struct moment *moments, size_t n,
                            struct moment *out)
{
    size_t kept = 0;
    for (size_t i = 0; i < n; i++) {
        size_t same = moments[i].state == MOMENT_OPEN ? kept : 0;
        while (same > 0 && !str_starts(out[same - 1].title, moments[i].title)) {
            same--;
        }
        if (same == 0) {
            out[kept++] = moments[i];
        } else if (same == kept) {
            struct moment *last = &out[kept - 1];
            const char *line = moments[i].line;
            last->state = MOMENT_OPEN;
            last->line = last->line && line ? arena_printf(arena, "%s  %s", last->line, line)
                         : line             ? line
                                            : last->line;
        }
    }
    return kept;
}

/* A listener cannot see the empty dot of a step that has not happened. */
static const char *say_ahead(const struct canvas *canvas, const struct moment *moment)
{
    const char *parts[] = {TF(canvas, MSG_SPEAK_STEP_AHEAD, moment->title), moment->when,
                           moment->line};
    size_t n = 0;
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (parts[i] != NULL && parts[i][0] != '\0' &&
            !str_equal(parts[i], T(canvas, MSG_WALL_NOT_YET))) {
            parts[n++] = parts[i];
        }
    }
    return text_join(canvas->arena, canvas->lang, parts, n);
}

void column_history(struct column *column, const char *title, const struct moment *moments,
                    size_t n)
{
    struct arena *arena = column->canvas->arena;
    struct moment *shown = arena_array(arena, n + 1, sizeof *shown);
    n = drop_repeated(arena, moments, n, shown);
    for (size_t i = 0; i < n; i++) {
        if (shown[i].state == MOMENT_NEXT) {
            shown[i].spoken = say_ahead(column->canvas, &shown[i]);
        }
    }
    column_group(column, put_history, &(struct history){title, shown, n});
}
