/* Counts the steps of SQLite's virtual machine, which do not depend on the machine or its load. */
#ifndef SYSTEM_BUDGETS_STEPS_H
#define SYSTEM_BUDGETS_STEPS_H

#include "core/store/store.h"

/* The two histories of a station. The second is ten times as long. */
enum history { HISTORY_USUAL, HISTORY_TENFOLD, HISTORIES };

struct steps {
    int64_t all, most;
    char costliest[400]; /* the beginning of the statement that took `most` */
};

/* Returns the steps of the store's statements since the previous call. */
struct steps steps_collect(struct store *store);
/* Runs a statement without parameters to its last row, and returns its steps. */
int64_t steps_run(struct store *store, const char *sql);
/* Whether the two counts differ by more than two days at one station do by chance. */
bool steps_have_grown(int64_t usual, int64_t tenfold);

#endif
