/* The measurements of one run, in the order in which they are taken. Each adds to run->figures. */
#ifndef BENCH_UIBENCH_MEASURE_H
#define BENCH_UIBENCH_MEASURE_H

#include <jansson.h>

#include "display.h"
#include "processes.h"

enum { MEASURE_TAPS_MAX = 10000 };

struct run {
    struct processes processes;
    struct display *display;
    struct place {
        int x, y;
    } places[2]; /* tapped in turn: the first leads to another screen, the second leads back */
    int taps_done;
    json_t *figures;
};

/* Starts the program and records as start_ms the time until it shows content. Returns once the
 * screen has stopped changing. */
void measure_start(struct run *run, const char *command, int display_number);
/* Measures idle_cpu_s and idle_wakeups while the screen is not touched. */
void measure_idle(struct run *run, int seconds);
/* Taps the screen and records the latencies. p50_ms and p95_ms run from the release of the button
 * until the watched screen region changes, and last_change_p50_ms until the whole screen has
 * stopped changing. `missed` counts the taps whose release changed nothing. */
void measure_taps(struct run *run, int taps);
/* Records the CPU time that one tap costs the program (cpu_ms) and the X server (x_cpu_ms). */
void measure_tap_cpu(struct run *run, int taps);
/* Records the program's proportional set size in MB under this name. */
void measure_memory(struct run *run, const char *name);

#endif
