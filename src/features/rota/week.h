/* Lays out a station's duty rota as a table for one week: a row for each shift, and a cell for each
 * of its days. The functions have no side effects. */
#ifndef FEATURES_ROTA_WEEK_H
#define FEATURES_ROTA_WEEK_H

#include "base/arena.h"
#include "core/content/catalogue/catalogue.h"
#include "core/domain/opening.h"

enum { WEEK_DAYS = 7, WEEK_CELL_DUTIES_MAX = 32 };

enum week_state {
    WEEK_OVER, /* The shift is over. The content does not say who was there; past.h does. */
    WEEK_MANNED,
    WEEK_LEFT,      /* One of the shift's duties names a colleague who has left. */
    WEEK_HOLIDAY,   /* The shift has only weekly duties, which do not count on a holiday. */
    WEEK_CLOSED,    /* A closure keeps the shift's people away. */
    WEEK_DESK,      /* The shift has no duty, and lies within the desk's hours. */
    WEEK_OTHER,     /* The shift has no duty, and another row says who is there. */
    WEEK_NIGHT,     /* The rota has no such shift, and the station has a night phone. */
    WEEK_UNSTAFFED, /* The station's weekly hours have no staff at that time. */
    WEEK_GAP,
};

struct week_cell {
    day_number day;
    int32_t starts_s, ends_s; /* the hours of the cell's first duty, or else of its row */
    enum week_state state;
    const struct duty **duties; /* those of colleagues who have left come first */
    size_t n;
};

/* A row of the weekly rota table: the duties that begin at one time of day. Hours that no such row
 * covers get a filler row. */
struct week_row {
    int32_t starts_s, ends_s;
    size_t duties; /* how many duties the row has in this week */
    bool is_filler;
    struct week_cell cells[WEEK_DAYS];
};

struct week {
    day_number monday;
    struct week_row *rows; /* sorted by their start */
    size_t n;
};

struct week week_make(const struct catalogue *catalogue, const struct station *station,
                      day_number any_day, instant now, struct arena *arena);

bool week_duty_has_date(const struct duty *duty, day_number day);
/* Whether the day has duties with its date, which replace all weekly ones. */
bool week_is_dated(const struct catalogue *catalogue, const char *station, day_number day);
/* Whether the rota lists this duty for that day, also if its colleague has left. */
bool week_lists(const struct catalogue *catalogue, const struct duty *duty, const char *station,
                day_number day);
bool week_is_holiday(const struct catalogue *catalogue, day_number day);

/* The desk's hours on this day, without regard to closures. */
struct opening_day week_find_desk(const struct catalogue *catalogue, const struct station *station,
                                  day_number day);
bool week_overlaps(const struct opening_day *hours, int32_t from_s, int32_t until_s);
/* The desk's hours that fall in this row on this day. */
struct opening_day week_find_staffed(const struct catalogue *catalogue,
                                     const struct station *station, const struct week_row *row,
                                     day_number day);

#endif
