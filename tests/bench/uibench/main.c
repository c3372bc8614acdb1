/* uibench: measures a full-screen X11 program from outside, on an Xvfb of its own. It asks nothing
 * of the program: it uses only pixels, XTest and /proc, so every peer is measured in the same way.
 * Xvfb has no vertical sync, scan-out or touch controller, so the figures leave those out. */
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>

#include "base/options.h"

#include "measure.h"

enum { SIZE, REGION, PLACES, TAPS, CPU_TAPS, IDLE, SETTLE, NICE, OPTIONS };
constexpr int PIXELS_MAX = 16384;

static const struct program_option options[OPTIONS] = {
    [SIZE] = {"--size", "W,H", "the size of the screen", OPTION_REQUIRED},
    [REGION] = {"--region", "X,Y,W,H", "an area that changes with each tap, but not with the press",
                OPTION_REQUIRED},
    [PLACES] = {"--places", "X,Y,X,Y", "two places that are tapped in turn", OPTION_REQUIRED},
    [TAPS] = {"--taps", "N", "how many taps are timed", OPTION_OPTIONAL},
    [CPU_TAPS] = {"--cpu-taps", "N", "how many more taps measure CPU time", OPTION_OPTIONAL},
    [IDLE] = {"--idle", "SECONDS", "how long the untouched program is watched", OPTION_OPTIONAL},
    [SETTLE] = {"--settle", "MS", "how long to wait after the start", OPTION_OPTIONAL},
    [NICE] = {"--nice", "N", "the priority of harness, server and program", OPTION_OPTIONAL},
};

static const struct program program = {
    .name = "uibench",
    .purpose = "Starts a shell command on its own Xvfb, and prints its figures as JSON.",
    .options = options,
    .options_len = OPTIONS,
    .arguments = "COMMAND",
    .arguments_min = 1,
    .arguments_max = 1,
};

struct plan {
    int size[2], region[4], places[4];
    int64_t taps, cpu_taps, idle_s, settle_ms, nice;
};

/* Parses the value of a command-line option as n comma-separated numbers of pixels. Returns 0, or
 * prints an error and returns EXIT_USAGE. */
static int read_pixels(const char *const *values, int option, int *out, int n)
{
    const char *at = values[option];
    for (int i = 0; i < n; i++) {
        char *end;
        long number = strtol(at, &end, 10);
        if (end == at || number < 0 || number > PIXELS_MAX || *end != (i < n - 1 ? ',' : '\0')) {
            return options_complain(&program, "%s is %s; expected %s", options[option].name,
                                    values[option], options[option].value);
        }
        out[i] = (int)number;
        at = end + 1;
    }
    return 0;
}

static bool read_plan(const char *const *values, struct plan *plan)
{
    if (read_pixels(values, SIZE, plan->size, 2) != 0 ||
        read_pixels(values, REGION, plan->region, 4) != 0 ||
        read_pixels(values, PLACES, plan->places, 4) != 0 ||
        options_number(&program, values, TAPS, 0, MEASURE_TAPS_MAX, &plan->taps) != 0 ||
        options_number(&program, values, CPU_TAPS, 0, MEASURE_TAPS_MAX, &plan->cpu_taps) != 0 ||
        options_number(&program, values, IDLE, 0, 3600, &plan->idle_s) != 0 ||
        options_number(&program, values, SETTLE, 0, 60000, &plan->settle_ms) != 0 ||
        options_number(&program, values, NICE, -20, 19, &plan->nice) != 0) {
        return false;
    }
    for (int axis = 0; axis < 2; axis++) {
        int length = plan->region[axis + 2];
        if (length == 0 || plan->region[axis] + length > plan->size[axis]) {
            (void)options_complain(&program, "--region is %s; expected an area on the screen",
                                   values[REGION]);
            return false;
        }
    }
    return true;
}

static void measure(struct run *run, const struct plan *plan, const char *command)
{
    struct processes *all = &run->processes;
    struct area region = {plan->region[0], plan->region[1], plan->region[2], plan->region[3]};
    if (plan->nice != 0 && setpriority(PRIO_PROCESS, 0, (int)plan->nice) != 0) {
        processes_fail(all, "the priority cannot be set");
    }
    int number = processes_start_server(all, plan->size[0], plan->size[1]);
    run->display = display_open(number, plan->size[0], plan->size[1], region);
    if (run->display == nullptr) {
        processes_fail(all, "the display cannot be opened with XTest and shared memory");
    }
    measure_start(run, command, number);
    processes_sleep(all, (double)plan->settle_ms);
    measure_memory(run, "pss_start_mb");
    if (plan->idle_s > 0) {
        measure_idle(run, (int)plan->idle_s);
    }
    if (plan->taps > 0) {
        measure_taps(run, (int)plan->taps);
        measure_memory(run, "pss_mb");
    }
    if (plan->cpu_taps > 0) {
        measure_tap_cpu(run, (int)plan->cpu_taps);
    }
    if (!processes_is_running(all)) {
        processes_fail(all, "the program ended while it was measured");
    }
    display_close(run->display);
}

int main(int argc, char **argv)
{
    const char *values[OPTIONS] = {}, *arguments[2];
    struct plan plan = {};
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK || !read_plan(values, &plan)) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    struct run run = {
        .places = {{plan.places[0], plan.places[1]}, {plan.places[2], plan.places[3]}},
        .figures = json_object()};
    processes_init(&run.processes);
    measure(&run, &plan, arguments[0]);
    processes_end(&run.processes);
    int failed = json_dumpf(run.figures, stdout, JSON_REAL_PRECISION(6));
    json_decref(run.figures);
    return failed == 0 && puts("") >= 0 ? EXIT_SUCCESS : EXIT_FAILED;
}
