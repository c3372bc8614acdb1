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

/* Starts the program. start_ms: until it shows content. Returns when the screen has come to rest.
 */
void measure_start(struct run *run, const char *command, int display_number);
/* idle_cpu_s and idle_wakeups: while nobody touches the screen. */
void measure_idle(struct run *run, int seconds);
/* p50_ms and p95_ms: from the release of the button until the region changes. last_change_p50_ms:
 * until the whole screen has stopped changing. missed: taps whose release changed nothing. */
void measure_taps(struct run *run, int taps);
/* cpu_ms and x_cpu_ms: what one tap costs the program and the X server. */
void measure_tap_cpu(struct run *run, int taps);
/* The program's proportional set size in MB, under this name. */
void measure_memory(struct run *run, const char *name);

#endif
