#include "measure.h"

#include <stdlib.h>

enum {
    START_MS_MAX = 60000,
    /* the program has finished starting when the screen has not changed for this long */
    START_REST_MS = 1500,
    HOLD_MS = 40, /* from press to release */
    ANSWER_MS_MAX = 2000,
    REST_MS = 25, /* the reaction to a tap is over when the screen has not changed for this long */
    CHANGING_MS_MAX = 1000,
    GAP_MS = 5, /* the pause before each tap */
    /* the most that is randomly added to that pause, so that taps do not fall into step with a
     * program's frame timer */
    JITTER_MS = 35,
    CPU_GAP_MS = 120,
    CPU_LATE_MS = 500,
};
static const double poll_ms = 0.15;

static void put(struct run *run, const char *name, double value)
{
    json_object_set_new(run->figures, name, json_real(value));
}

void measure_start(struct run *run, const char *command, int display_number)
{
    struct processes *all = &run->processes;
    processes_sleep(all, 100);
    uint64_t shown = display_hash_columns(run->display);
    double began = processes_now_ms(), content_ms = -1, changed_ms = 0;
    processes_start_program(all, command, display_number);
    for (;;) {
        double before_ms = processes_now_ms() - began;
        uint64_t hash = display_hash_columns(run->display);
        double ms = processes_now_ms() - began;
        if (hash != shown) {
            shown = hash;
            changed_ms = ms;
            content_ms = content_ms < 0 && display_has_content(run->display) ? ms : content_ms;
        }
        if (content_ms >= 0 && ms - changed_ms > START_REST_MS) {
            break;
        }
        if (!processes_is_running(all)) {
            processes_fail(all, "the program ended while it was starting");
        }
        if (ms > START_MS_MAX) {
            processes_fail(all, "the program showed no steady content within a minute");
        }
        double spent_ms = processes_now_ms() - began - before_ms;
        processes_sleep(all, spent_ms < 1 ? 1.5 - spent_ms : 0.5);
    }
    put(run, "start_ms", content_ms);
}

void measure_idle(struct run *run, int seconds)
{
    struct processes *all = &run->processes;
    double cpu_s = processes_cpu_s(all);
    int64_t wakeups = processes_wakeups(all);
    processes_sleep(all, seconds * 1e3);
    put(run, "idle_cpu_s", processes_cpu_s(all) - cpu_s);
    json_object_set_new(run->figures, "idle_wakeups",
                        json_integer(processes_wakeups(all) - wakeups));
}

void measure_memory(struct run *run, const char *name)
{
    put(run, name, processes_pss_mb(&run->processes));
}

/* ---- taps ---- */

static void move_to_next_place(struct run *run)
{
    struct place place = run->places[run->taps_done++ % 2];
    display_move(run->display, place.x, place.y);
}

/* Polls the watched screen region until its hash differs from `before`, and returns the time at
 * which it did. Returns 0 if it has not changed by `until`. */
static double wait_for_change(struct run *run, uint64_t before, double until)
{
    while (processes_now_ms() < until) {
        if (display_hash_region(run->display) != before) {
            return processes_now_ms();
        }
        processes_sleep(&run->processes, poll_ms);
    }
    return 0;
}

/* Waits until the screen stops changing, and returns the time of its last change. */
static double wait_for_rest(struct run *run, double first)
{
    uint64_t shown = display_hash_columns(run->display);
    double last = first;
    while (processes_now_ms() - last <= REST_MS && last - first <= CHANGING_MS_MAX) {
        uint64_t hash = display_hash_columns(run->display);
        if (hash != shown) {
            shown = hash;
            last = processes_now_ms();
        }
        processes_sleep(&run->processes, poll_ms);
    }
    return last;
}

/* Times one tap, from the release to the first and to the last change on the screen. Returns false
 * if the watched region did not change, or changed before the release. */
static bool time_tap(struct run *run, double *first_ms, double *last_ms)
{
    uint64_t before = display_hash_region(run->display);
    double pressed = processes_now_ms();
    display_set_button(run->display, true);
    bool is_early = wait_for_change(run, before, pressed + HOLD_MS) > 0;
    double released = processes_now_ms();
    display_set_button(run->display, false);
    double changed = wait_for_change(run, before, released + ANSWER_MS_MAX);
    if (is_early || changed == 0) {
        return false;
    }
    *first_ms = changed - released;
    *last_ms = wait_for_rest(run, changed) - released;
    return true;
}

static int compare(const void *a, const void *b)
{
    const double *x = a, *y = b;
    return (*x > *y) - (*x < *y);
}

/* Returns a percentile by the nearest-rank method. It sorts the values. */
static double percentile(double *values, int n, int percent)
{
    qsort(values, (size_t)n, sizeof *values, compare);
    return values[(percent * n + 99) / 100 - 1];
}

void measure_taps(struct run *run, int taps)
{
    double first_ms[MEASURE_TAPS_MAX], last_ms[MEASURE_TAPS_MAX];
    unsigned seed = 1;
    int n = 0;
    for (int i = 0; i < taps; i++) {
        move_to_next_place(run);
        processes_sleep(&run->processes, GAP_MS + JITTER_MS * (rand_r(&seed) % 1000) / 1e3);
        n += time_tap(run, &first_ms[n], &last_ms[n]);
    }
    if (n == 0) {
        processes_fail(&run->processes, "no tap changed the region");
    }
    put(run, "p50_ms", percentile(first_ms, n, 50));
    put(run, "p95_ms", percentile(first_ms, n, 95));
    put(run, "last_change_p50_ms", percentile(last_ms, n, 50));
    json_object_set_new(run->figures, "missed", json_integer(taps - n));
}

/* Measures the CPU time per tap of the program and of the X server. The screen is not polled here,
 * so the server works only for the program, apart from two screen reads for each tap. Their cost is
 * measured afterwards and subtracted. */
void measure_tap_cpu(struct run *run, int taps)
{
    struct processes *all = &run->processes;
    double program_s = processes_cpu_s(all), began_s = processes_server_cpu_s(all);
    for (int i = 0; i < taps; i++) {
        uint64_t before = display_hash_region(run->display);
        move_to_next_place(run);
        display_set_button(run->display, true);
        processes_sleep(all, HOLD_MS);
        display_set_button(run->display, false);
        processes_sleep(all, CPU_GAP_MS);
        if (display_hash_region(run->display) == before) {
            processes_sleep(all, CPU_LATE_MS);
        }
    }
    program_s = processes_cpu_s(all) - program_s;
    double tapped_s = processes_server_cpu_s(all);
    for (int i = 0; i < 2 * taps; i++) {
        (void)display_hash_region(run->display);
    }
    double server_s = (tapped_s - began_s) - (processes_server_cpu_s(all) - tapped_s);
    put(run, "cpu_ms", 1e3 * program_s / taps);
    put(run, "x_cpu_ms", server_s > 0 ? 1e3 * server_s / taps : 0);
}
