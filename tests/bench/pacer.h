/* Kiosks that sync at a fixed rate while a script does the staff's work. Each sync is timed from
 * when it was due, so a stall counts for every sync that it delays. The script prints a letter as
 * each phase begins; any other character begins a time that is not measured. */
#ifndef BENCH_PACER_H
#define BENCH_PACER_H

#include <sys/types.h>

#include "world.h"

enum { PACER_PER_SECOND = 100, PACER_PHASES_MAX = 5 };

struct pacer_plan {
    const struct world *world;
    size_t kiosks;
    const char *letters;      /* of the phases; the first phase is the idle hub */
    const char *const *names; /* of the same */
    /* Whether the i-th sync, which is that of the kiosk i % kiosks, carries a visitor's request.
     * The hub must accept it. */
    bool (*has_op)(size_t i);
    const char *request; /* its kind, which has the urgency "usual" */
};

/* Runs a Python script to its end. words: its path and arguments, then NULL. False: it failed. */
bool pacer_run_script(const char *const *words);
/* The same beside the syncs. Prints their table and returns their figures. NULL: the script or a
 * sync failed, which has been said. */
json_t *pacer_run(const struct pacer_plan *plan, unsigned port, const char *const *words);

#endif
