/* Runs a read once for many lists of parameters (lib/db/rehearsal.h). The server gets an array for
 * each parameter, and joins the unchanged statement to the arrays' rows. */
#ifndef LIB_POSTGRES_SET_H
#define LIB_POSTGRES_SET_H

#include "lib/postgres/pipeline.h"

/* The batched parameters and results of one statement. Zero the struct before its first use. */
struct set {
    struct buf sql;
    struct prepared prepared;
    struct set_rows *rows; /* NULL while the set is not in the connection's list of sets */
    struct set *next;
};

/* Returns a copy of the rows for these parameters, which the caller frees, or NULL. */
PGresult *set_find(const struct set *set, const struct libpq *pq,
                   const struct parameters *parameters);
/* Adds a list of parameters to the batch that the next sets_send runs. Returns false if they do not
 * fit into the set's arrays. */
bool set_add(struct set **list, struct set *set, const char *sql,
             const struct parameters *parameters);

/* sets_send sends the collected reads, and sets_receive takes their results. Call pipeline_await
 * between the two. */
void sets_send(struct set *list, struct pipeline *pipeline);
void sets_receive(struct set *list, const struct libpq *pq);
/* Frees all rows and empties the list. */
void sets_drop(struct set **list, const struct libpq *pq);

#endif
