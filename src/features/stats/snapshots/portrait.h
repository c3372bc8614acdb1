/* 群体画像: the figures of a grid that everybody sees, those of the overviews with `in_public`. The
 * hub decides them (features/stats/snapshots/disclosure.h) and tells the station's terminals as a
 * board (features/riders/board.h), so no terminal has a number that it must not show:
 *
 *   {"day": DAY, "grids": {GRID: {WHAT IS COUNTED: CELL}}}
 *
 * Stocks are those of that day, flows those of the month before it. On the store's thread. */
#ifndef FEATURES_STATS_SNAPSHOTS_PORTRAIT_H
#define FEATURES_STATS_SNAPSHOTS_PORTRAIT_H

#include "base/arena.h"
#include "base/lang.h"
#include "core/store/store.h"
#include "features/stats/indicators/content.h"

struct count;
struct json_t;

/* ---- at any node ---- */

struct portrait_line {
    const struct figure *figure;
    int64_t cell; /* a number, CELL_FEW or CELL_WITHHELD */
    int32_t
        permille; /* of the grid's largest number of people, or of households; -1: it has none */
};
struct portrait {
    day_number day;
    bool has_hidden;
    const struct portrait_table {
        const struct figure_table *table;
        const struct portrait_line *lines; /* at least one */
        size_t n;
    } * tables;
    size_t n; /* 0: there is nothing to show */
};
/* What the hub has told and this catalogue still has in public; it points into both. */
const struct portrait *portrait_read(struct store *store, const struct catalogue *catalogue,
                                     const char *station, const char *grid, struct arena *arena);

/* The figure's name, of a flow with its month; “412 人”, “不足 5”; as of when it is. */
const char *portrait_label(const struct portrait *portrait, const struct portrait_line *line,
                           enum lang lang, struct arena *arena);
const char *portrait_value(const struct portrait_line *line, enum lang lang, struct arena *arena);
const char *portrait_as_of(const struct portrait *portrait, enum lang lang, struct arena *arena);

/* The figures of the station's public overviews, each once: those that may be public, or the
 * others. */
struct figure_list {
    const struct figure **all;
    size_t n;
};
struct figure_list portrait_figures(const struct catalogue *catalogue, const char *station,
                                    bool may_be_public, struct arena *arena);

/* ---- at the hub ---- */

/* All that content says about the board: where this is another, the board is out of date. */
const char *portrait_terms(const struct catalogue *catalogue, const char *station,
                           struct arena *arena);
/* The board that follows the one in force, for the caller to give back; NULL: it would be the
 * same. */
struct json_t *portrait_make(struct store *store, struct count *count, const char *station,
                             day_number today, struct arena *arena);
/* Whether it has the form above, and no number under PUBLIC_LEAST. */
bool portrait_is_whole(const struct json_t *board);
/* From an effect. */
void portrait_keep(struct store *store, const char *station, const struct json_t *board);

#endif
