/* Counts the steps of SQLite's virtual machine, which do not depend on the machine or its load. */
#ifndef SYSTEM_BUDGETS_STEPS_H
#define SYSTEM_BUDGETS_STEPS_H

#include "core/store/store.h"

/* The two histories of a station. The second is ten times as long. */
enum history { HISTORY_USUAL, HISTORY_TENFOLD, HISTORIES };

struct steps {
    int64_t all, most;
    /* The beginning of the SQL statement that took the most steps. `most` is their number. */
    char costliest[400];
};

/* Returns the SQLite virtual machine steps that the store's statements have taken since the
 * previous call. */
struct steps steps_collect(struct store *store);
/* Runs a statement without parameters to its last row, and returns its steps. */
int64_t steps_run(struct store *store, const char *sql);
/* Returns whether the SQLite step count with the tenfold history exceeds that with the usual one by
 * more than the random variation between two days at one station. */
bool steps_have_grown(int64_t usual, int64_t tenfold);

#endif
