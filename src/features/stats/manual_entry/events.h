/* A row of a table of past events, as its cells say it. */
#ifndef FEATURES_STATS_MANUAL_ENTRY_EVENTS_H
#define FEATURES_STATS_MANUAL_ENTRY_EVENTS_H

#include "features/stats/manual_entry/sheets.h"

enum {
    EVENT_NAME,
    EVENT_ABOUT, /* stands for the name where a table has none */
    EVENT_DATE,
    EVENT_TIME, /* … for the date */
    EVENT_CAME,
    EVENT_LENGTH,
    EVENT_GRID,
    EVENT_COLUMNS
};

struct event_row {
    const struct sheet_row *row;
    int name_column, date_column;
    const char *title, *word; /* as it is written; as it is compared */
    const char *programme;    /* the activity or occasion that it names, or "" */
    struct text programme_name;
    bool is_confidential;
    const char *grid; /* "": not said */
    day_number day;
    int64_t came, minutes; /* -1: not said */
};

/* What stands above the header of the sheet that was read last; all 0 before the first. */
struct event_titles {
    const struct sheet *sheet;
    size_t row; /* that was read last */
    int year;
    const char *grid;
};

/* False: a mistake was told. */
bool event_row_read(const struct sheet_row *row, struct event_titles *titles,
                    struct event_row *out);

#endif
