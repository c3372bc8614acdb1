/* The answers from which a new station is made. Each of three tables has rows of typed cells. */
#ifndef SERVICE_SETUP_ANSWERS_H
#define SERVICE_SETUP_ANSWERS_H

#include "base/lang.h"
#include "core/parse/yaml.h"
#include "core/store/store.h"

enum setup_table { SETUP_STATION, SETUP_GRIDS, SETUP_ESTATES, SETUP_TABLES };
enum { SETUP_ROWS_MAX = 60, SETUP_COLUMNS_MAX = 9 };

/* The first column of each table is the name. The second column of an estate is the number of its
 * grid's row, from 0. */
enum { SETUP_NAME, SETUP_ESTATE_GRID };

struct setup_column {
    const char *key; /* of the content */
    bool is_required;
};
struct setup_layout {
    const char *word;
    size_t rows_max;
    struct setup_column columns[SETUP_COLUMNS_MAX + 1]; /* ends with a NULL key */
};
extern const struct setup_layout setup_layouts[SETUP_TABLES];

struct setup_cell {
    const char *text;    /* NULL counts as "" */
    const char *problem; /* set by setup_check */
};
struct setup_answers {
    struct setup_cell cells[SETUP_TABLES][SETUP_ROWS_MAX][SETUP_COLUMNS_MAX];
};

const char *setup_text(const struct setup_answers *answers, enum setup_table table, size_t row,
                       size_t column);
/* An empty row is passed over. */
bool setup_row_is_empty(const struct setup_answers *answers, enum setup_table table, size_t row);

/* Checks one table by the rules of the content. False: some of its cells have a problem now. */
bool setup_check(struct store *store, struct setup_answers *answers, enum setup_table table,
                 enum lang lang, struct arena *arena);
/* The id of the station with this Chinese name, or NULL. */
const char *setup_find_station(struct store *store, const char *name);

/* The table as a list of objects for the station with this id. Each begins as a copy of `model`,
 * which may be NULL. Rows with the same estate and grid become one estate. */
struct node *setup_make_objects(const struct setup_answers *answers, enum setup_table table,
                                const char *station, const struct node *model, struct arena *arena);

#endif
