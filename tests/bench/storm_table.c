/* The storm (storm.h) at its full size, beside bare TLS. */
#include <stdio.h>
#include <stdlib.h>

#include "base/arena.h"
#include "service/sync/wire.h"

#include "crowd.h"
#include "storm.h"

enum { KINDS = STORM_ECHO + 1 };
enum { DRAINED, SETTLED, P50, P99, MOST, TAKEN, TURNED_AWAY, OPS, LOAD, FIGURES };

static const struct {
    const char *key, *name;
} kinds[KINDS] = {[STORM_ALONE] = {"alone", "the hub"},
                  [STORM_IN_CROWD] = {"in_crowd", "the hub, in a crowd"},
                  [STORM_ECHO] = {"echo", "bare TLS echo"}};

static const char *const figure_keys[FIGURES] = {
    "drained_s", "settled_s", "p50_s", "p99_s", "most_s", "taken", "turned_away", "ops", "load"};

static double read_load(void)
{
    char text[64] = "";
    FILE *file = fopen("/proc/loadavg", "r");
    bool is_read = file != NULL && fgets(text, sizeof text, file) != NULL;
    if (file != NULL) {
        fclose(file);
    }
    return is_read ? strtod(text, NULL) : 0;
}

static void measure(const struct world *world, const struct plan *plan, enum storm_kind kind,
                    struct rounds series[FIGURES])
{
    struct storm_result r;
    storm_run(world, plan, kind, &r);
    const double values[FIGURES] = {
        r.drained_s,     r.settled_s,           r.p50_s, r.p99_s,    r.most_s,
        (double)r.taken, (double)r.turned_away, r.ops,   read_load()};
    for (size_t i = 0; i < FIGURES; i++) {
        rounds_add(&series[i], values[i]);
    }
    bench_say("storm: %s: drained in %.2f s, p99 %.2f s, %zu turned away, load %.1f",
              kinds[kind].name, r.drained_s, r.p99_s, r.turned_away, values[LOAD]);
}

static json_t *report(struct rounds series[KINDS][FIGURES])
{
    json_t *all = json_object();
    printf("\n## Storm: %d terminals come back at once on TLS, %d bookings each\n\n"
           "Hub and echo on two cores, the load on one of them. Median of %d rounds. Goal: drained"
           " in 60 s,\np99 of requests that are taken 2 s. The crowd: %d connections that say"
           " nothing, %d a byte now and then,\n%d with an unfinished MiB, %d that send 1 or 2 MiB"
           " up to every %d ms.\n\n"
           "| | drained s | all poll again s | p50 s | p99 s | longest s | requests taken |"
           " told to come back | ops in the database | load average |\n"
           "|---|---:|---:|---:|---:|---:|---:|---:|---:|---:|\n",
           KIOSKS_MAX, OPS_PER_REQUEST, ROUNDS, CROWD_MUTE, CROWD_SLOW, CROWD_UNFINISHED,
           CROWD_LARGE, CROWD_LARGE_PAUSE_MS);
    for (size_t kind = 0; kind < KINDS; kind++) {
        json_t *figures = json_object();
        printf("| %s |", kinds[kind].name);
        for (size_t i = 0; i < FIGURES; i++) {
            printf(" %.*f |", i < TAKEN || i == LOAD ? 2 : 0, rounds_median(&series[kind][i]));
            json_object_set_new(figures, figure_keys[i], rounds_json(&series[kind][i]));
        }
        printf("\n");
        json_object_set_new(all, kinds[kind].key, figures);
    }
    return all;
}

json_t *bench_storm(void)
{
    char folder[BENCH_PATH_SIZE];
    struct rounds series[KINDS][FIGURES] = {0};
    struct world *world = xalloc(sizeof *world);
    struct plan plan;
    bench_say("storm: preparing the bookings of %d kiosks", KIOSKS_MAX);
    bench_folder_make(folder);
    world_make(folder, KIOSKS_MAX, world);
    plan_make(world, KIOSKS_MAX, OPS_PER_REQUEST, OPS_PER_REQUEST, &plan);
    for (int round = 0; round < ROUNDS; round++) {
        for (int i = 0; i < KINDS; i++) {
            int kind = round % 2 == 0 ? i : KINDS - 1 - i;
            measure(world, &plan, (enum storm_kind)kind, series[kind]);
        }
    }
    plan_fini(&plan);
    bench_folder_remove(folder);
    free(world);
    return report(series);
}
