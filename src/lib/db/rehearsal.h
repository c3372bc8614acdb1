/* Batches the queries of a loop, to save round trips to a database server. A loop that runs a
 * statement for each row is cheap on SQLite, and slow on a server. A rehearsal before that loop
 * asks the server once for all rows, and the loop then gets the stored results:
 *
 *     for (struct rehearsal r = db_rehearse(db, n); rehearsal_next(&r);) {
 *         …call the functions that read row r.i, and ignore their results…
 *     }
 *
 * A query whose result is not known yet seems to have no rows. The first such query of each row is
 * noted, each statement is run once for all its noted parameters, and those rows are rehearsed
 * again. So the body must not write, remember anything or leave the loop. Rehearsals may be nested.
 * On SQLite, and outside a transaction that only reads, the body does not run at all. */
#ifndef LIB_DB_REHEARSAL_H
#define LIB_DB_REHEARSAL_H

#include "lib/db/db.h"

struct rehearsal {
    size_t i;
    /* The remaining fields are private to rehearsal.c. */
    struct db *db;
    struct query *query;
    size_t n;
    bool *is_complete; /* one flag for each row; NULL before the first row */
    int round;
    bool is_nested, has_missed;
};

struct rehearsal db_rehearse(struct db *db, size_t n);
/* Works like db_rehearse, for the rows of a db_query that has not been read yet. The loop's body
 * reads the row's columns from the query. Afterwards the query is before its first row again. */
struct rehearsal query_rehearse(struct query *query);
bool rehearsal_next(struct rehearsal *rehearsal);
/* Returns whether a rehearsal is running: a dry run of a loop that collects its queries to send
 * them together. Queries may then lack their rows, so code can skip costly work, and must not draw
 * conclusions from a missing row. */
bool db_is_rehearsing(const struct db *db);

/* Suspends a rehearsal (a dry run that collects queries). Queries between db_pause_rehearsal and
 * db_resume_rehearsal get their real rows, so their results may be cached. */
struct rehearsal_pause {
    bool was_rehearsing, had_missed;
};
struct rehearsal_pause db_pause_rehearsal(struct db *db);
void db_resume_rehearsal(struct db *db, struct rehearsal_pause pause);

#endif
