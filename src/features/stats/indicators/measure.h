/* How each measure finds its rows. Private to this folder. What it counts and what not is said to
 * staff by the message `measure.WORD`: the two change together. */
#ifndef FEATURES_STATS_INDICATORS_MEASURE_H
#define FEATURES_STATS_INDICATORS_MEASURE_H

#include "features/stats/indicators/count.h"

struct count {
    struct store *store;
    const struct hub_keys *keys;
    const struct catalogue *catalogue;
    const char *station;
    instant now;
    day_number today;
    day_number since; /* the station's first terminal was enrolled; today, while it has none */
    struct arena *arena;
    struct count_grids grids;
    struct reading *readings; /* of measures */
    struct subjects *subjects;
    bool is_public;
    struct sum *sums; /* of figures */
};

/* The rows of one measure in some months, being gathered. */
struct reading {
    struct count *count;
    enum measure measure;
    struct months months;
    instant from, until; /* the same; until is the first second behind them */
    struct counted *rows;
    size_t n, room;
    unsigned needs;  /* traits, of which a row has all or is not its own */
    bool is_unknown; /* Nobody has recorded what the rows come from, so their lack is no 0. */
    struct reading *next;
};

struct measure_row {
    void (*read)(struct reading *reading);
    const char *sql; /* for a reader that takes one */
    enum { IN_STATION, IN_GRIDS, IN_BUILDINGS } lies;
    /* Where the rows lead: a path of another ledger, to which their `ref` is added; or NULL. */
    const char *leads_to;
    bool is_of_people; /* a row is somebody of the register, who is its `ref` */
};
const struct measure_row *measure_row(enum measure measure);

/* Read once for each count; a stock is of now, whatever the months. */
const struct reading *measure_read(struct count *count, enum measure measure, struct months months);
/* Adds an empty reading, which measure_read returns from then on. */
struct reading *measure_begin_reading(struct count *count, enum measure measure,
                                      struct months months);
/* Texts that are NULL become "", and a grid that is not the station's; the others must last. */
void reading_add(struct reading *reading, struct counted row);

/* ---- measure_people.c ---- */
void measure_residents(struct reading *reading);
void measure_of_residents(struct reading *reading);
void measure_buildings(struct reading *reading);
void measure_care(struct reading *reading);

#endif
