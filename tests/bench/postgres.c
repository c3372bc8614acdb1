/* A benchmark in which fifty kiosks book at once, at a hub on SQLite and on PostgreSQL. pgbench on
 * the same server is measured for comparison. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/arena.h"
#include "base/scope.h"
#include "hub/process.h"

#include "server.h"
#include "traffic.h"
#include "world.h"

constexpr int AT_ONCE = 50;
constexpr int OPS_EACH = 30;
constexpr int OWN_ROUNDS = 3;
enum side { SIDE_SQLITE, SIDE_NEAR, SIDE_FAR, SIDE_PGBENCH, SIDES };

static const char *const words[SIDES] = {"sqlite", "near", "far", "pgbench"};
static const char *const titles[SIDES] = {"hub on SQLite", "hub on PostgreSQL, loopback",
                                          "hub on PostgreSQL, 1 ms away", "pgbench, 50 clients"};

struct comparison {
    struct world world;
    struct plan plan;
    struct server server;
    struct rounds rate[SIDES], p99[SIDES];
};

static void measure_hub(struct comparison *self, enum side side)
{
    char folder[BENCH_PATH_SIZE], path[BENCH_PATH_SIZE + 16];
    struct process hub = {};
    struct traffic_result result;
    bench_folder_make(folder);
    world_copy(&self->world, folder, path);
    if (side != SIDE_SQLITE) {
        server_take_hub(&self->server, words[side], path);
    }
    if (!hub_start(&hub, folder,
                   (const char *[]){BENCH_HUB, "--db", path, "--listen", "127.0.0.1:0", nullptr})) {
        bench_fail("the hub did not start");
    }
    traffic_run(&self->world, &self->plan, AT_ONCE, hub.port, &result);
    if (process_end(&hub, SIGTERM) != 0) {
        bench_fail("the hub did not end well");
    }
    bench_folder_remove(folder);
    rounds_add(&self->rate[side], AT_ONCE * OPS_EACH / result.seconds);
    rounds_add(&self->p99[side], result.p99_ms);
    bench_say("%s: %.0f bookings a second, %.0f a commit", titles[side],
              AT_ONCE * OPS_EACH / result.seconds, result.per_commit);
}

static json_t *report(const struct comparison *self)
{
    json_t *figures = json_object();
    printf("\n## PostgreSQL: %d kiosks at once, one booking a request\n\nMedian of %d rounds.\n\n"
           "| | a second | of SQLite | p99 ms |\n|---|---:|---:|---:|\n",
           AT_ONCE, OWN_ROUNDS);
    for (int side = 0; side < SIDES; side++) {
        struct rounds ratio = rounds_ratio(&self->rate[side], &self->rate[SIDE_SQLITE]);
        printf("| %s | %.0f | %.2f |", titles[side], rounds_median(&self->rate[side]),
               rounds_median(&ratio));
        if (side != SIDE_PGBENCH) {
            printf(" %.0f", rounds_median(&self->p99[side]));
        }
        printf(" |\n");
        json_object_set_new(figures, words[side], rounds_json(&self->rate[side]));
    }
    return figures;
}

json_t *bench_postgres(void)
{
    char folder[BENCH_PATH_SIZE];
    SCOPED_FREE struct comparison *self = xalloc(sizeof *self);
    self->server = server_start();
    bench_folder_make(folder);
    world_make(folder, AT_ONCE, &self->world);
    plan_make(&self->world, AT_ONCE, OPS_EACH, 1, &self->plan);
    for (int round = 0; round < OWN_ROUNDS; round++) {
        for (int i = 0; i < SIDE_PGBENCH; i++) {
            measure_hub(self, (enum side)((i + round) % SIDE_PGBENCH));
        }
        rounds_add(&self->rate[SIDE_PGBENCH], server_run_pgbench(&self->server));
    }
    server_stop(&self->server);
    json_t *figures = report(self);
    plan_fini(&self->plan);
    bench_folder_remove(folder);
    return figures;
}
