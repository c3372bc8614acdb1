/* Two simulated worlds (a hub with its kiosks) that have the same history, except that some ops are
 * made only in the first, `real`, and not in its `twin`. Comparing them shows all that those ops
 * have left behind: in any table of the hub or of a kiosk, and in the visits and calls that are due
 * for each care file. */
#ifndef CORE_STORE_TWINS_H
#define CORE_STORE_TWINS_H

#include "op_script.h"

struct twins {
    struct script real, twin;
    struct twins_node {
        struct store *store;
        struct sqlite3 *reader;
        struct sqlite3_stmt *tables;  /* a statement that lists the tables that have rows */
    } nodes[1 + WORLD_KIOSKS_MAX][2]; /* the hub and then the kiosks, in both worlds */
    size_t nodes_len;
};

/* `allowed` has a space between its words, each of which is one of these:
 *   TABLE          The table is not compared.
 *   TABLE.COLUMN   The column is not compared.
 *   TABLE:KEY      The row whose first column has this value is not compared.
 *   +TABLE         The real world may have more rows. It must have all the rows of its twin.
 * `sql` may be "". Its rows are compared too, to say what must hold of the allowed rows. */
struct likeness {
    const char *allowed, *sql;
};

/* Starts both worlds with this many kiosks. A second kiosk makes no ops, and so has only what the
 * hub tells it. */
void twins_start(struct twins *twins, int kiosks);
void twins_stop(struct twins *twins);
/* Makes the op of step number `i` in the real world, and also in the twin world if `is_in_twin`. It
 * gets the same op id, ticket number and time in both. */
void twins_play(struct twins *twins, size_t i, const struct step *step, bool is_in_twin);
/* Lets time pass, in steps too short for the hub to take them for an outage. */
void twins_wait(struct twins *twins, int hours);

/* Fails the test unless the worlds differ. */
void twins_expect_different(const struct twins *twins, struct likeness likeness, const char *name);
/* Fails the test, printing the rows, if the two worlds differ now or after the timed jobs of the
 * next weeks have run. */
void twins_expect_same(struct twins *twins, struct likeness likeness, const char *name);

bool twins_has_word(const char *words, const char *word);

#endif
