/* What everybody may know of the figures of one grid. Pure.
 *
 * The register is published as splits of a whole: residents by age, by sex, by being of one class;
 * households by having one member or more. No public figure crosses two splits, so they hang
 * together by their wholes alone. In each split one part is the reserve, chosen without a look at
 * the numbers: the widest band of ages, men, who is not of the class, households of several.
 *
 *   - No part is under PUBLIC_LEAST: all are told.
 *   - Some are, and with the reserve they are enough for it to stay at PUBLIC_LEAST although each
 *     of them were 4: they are CELL_FEW, the reserve is CELL_WITHHELD. That sum is public anyway,
 *     and each of them may be anything from 0 to 4.
 *   - Else all parts are CELL_WITHHELD, as they are in any filling whose reserve is 0 to 4.
 *
 * Classes go by age and household in ways that only people know (who is old and alone is over 60),
 * so they are withheld wherever one of those is hidden. Other figures are told only together with
 * all that count the same things. */
#ifndef FEATURES_STATS_SNAPSHOTS_DISCLOSURE_H
#define FEATURES_STATS_SNAPSHOTS_DISCLOSURE_H

#include "base/arena.h"
#include "features/stats/indicators/content.h"

enum { PUBLIC_LEAST = 5 };
/* A cell is a number from PUBLIC_LEAST on, or one of these. */
enum {
    CELL_FEW = -1,      /* under PUBLIC_LEAST */
    CELL_WITHHELD = -2, /* may be anything */
    CELL_NONE = -3, /* not known, or of a grid where hardly anybody is entered: no line at all */
};

/* False, whatever an overview says, for shares, hours, care, alarms, open requests (which tie one
 * month's flows to the next), what may count something confidential or a class that is not
 * `in_public`, and what crosses two splits. */
bool figure_may_be_public(const struct catalogue *catalogue, const char *station,
                          const struct figure *figure);

/* The truth about the grid. It is also asked for figures of the register that content has not,
 * whose id is ""; below 0: not known. */
struct truth {
    int64_t (*count)(void *ctx, const struct figure *figure);
    void *ctx;
};

/* The cell of each figure, in the arena. `figures` are all that the grid publishes, in whatever
 * table, and each may be public. */
int64_t *disclosure_decide(const struct figure *const *figures, size_t n, struct truth truth,
                           struct arena *arena);

/* What is told in the place of `before`. A number stays until it is off by PUBLIC_LEAST, so that
 * two months side by side do not tell of the one who moved in. */
int64_t disclosure_steady(int64_t before, int64_t cell);

#endif
