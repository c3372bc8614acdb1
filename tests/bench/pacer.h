/* Simulated kiosks that sync at a fixed rate while a script does the staff's work. Each sync is
 * timed from when it was due, so a stall counts for every sync that it delays. The script prints a
 * phase's letter as that phase of the benchmark begins; any other character begins a period that is
 * not measured. */
#ifndef BENCH_PACER_H
#define BENCH_PACER_H

#include <sys/types.h>

#include "world.h"

enum { PACER_PER_SECOND = 100, PACER_PHASES_MAX = 5 };

struct pacer_plan {
    const struct world *world;
    size_t kiosks;
    /* the letter by which the script announces each phase; the first phase measures the idle hub */
    const char *letters;
    const char *const *names; /* the names of the phases */
    /* Whether the i-th sync, which is that of the kiosk i % kiosks, carries a visitor's request.
     * The hub must accept it. */
    bool (*has_op)(size_t i);
    /* the id of the form of the requests that kiosks send; it must have the urgency "usual" */
    const char *request;
};

/* Runs a Python script to its end, and returns whether it succeeded. `words` are its path and
 * arguments, then NULL. */
bool pacer_run_script(const char *const *words);
/* Runs the script while the kiosks sync, prints the table of sync times and returns their figures.
 * Returns NULL, after printing why, if the script or a sync failed. */
json_t *pacer_run(const struct pacer_plan *plan, unsigned port, const char *const *words);

#endif
