/* Fifty kiosks book at once on SQLite and on PostgreSQL, beside pgbench on the same server. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "hub/process.h"

#include "traffic.h"
#include "world.h"

enum { AT_ONCE = 50, OPS_EACH = 30, OWN_ROUNDS = 3, LINE_SIZE = 256 };
enum side { SIDE_SQLITE, SIDE_NEAR, SIDE_FAR, SIDE_PGBENCH, SIDES };

static const char *const words[SIDES] = {"sqlite", "near", "far", "pgbench"};
static const char *const titles[SIDES] = {"hub on SQLite", "hub on PostgreSQL, loopback",
                                          "hub on PostgreSQL, 1 ms away", "pgbench, 50 clients"};

struct comparison {
    struct world world;
    struct plan plan;
    FILE *server; /* a socket to postgres.py */
    struct rounds rate[SIDES], p99[SIDES];
};

static pid_t start_server(FILE **out)
{
    int ends[2];
    pid_t child = socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) == 0 ? fork() : -1;
    if (child == 0) {
        dup2(ends[1], STDIN_FILENO);
        dup2(ends[1], STDOUT_FILENO);
        execlp("python3", "python3", "-B", BENCH_POSTGRES, (char *)NULL);
    }
    if (child <= 0) {
        bench_fail("%s cannot be run", BENCH_POSTGRES);
    }
    close(ends[1]);
    *out = fdopen(ends[0], "r");
    return child;
}

static void ask_server(FILE *server, enum side side, char answer[LINE_SIZE])
{
    if (dprintf(fileno(server), "%s\n", words[side]) < 0 ||
        fgets(answer, LINE_SIZE, server) == NULL) {
        bench_fail("PostgreSQL does not answer");
    }
    answer[strcspn(answer, "\n")] = '\0';
}

static void measure_hub(struct comparison *self, enum side side)
{
    static const char ctl[] = BENCH_PROGRAMS "/yizhanctl";
    char folder[BENCH_PATH_SIZE], path[BENCH_PATH_SIZE + 16], url[LINE_SIZE];
    struct process hub = {0};
    struct traffic_result result;
    bench_folder_make(folder);
    world_copy(&self->world, folder, path);
    if (side != SIDE_SQLITE) {
        struct ran ran;
        ask_server(self->server, side, url);
        RUN(&ran, ctl, "migrate", "--db", path, "--to", url);
        if (ran.status != 0) {
            bench_fail("%s", ran.err);
        }
    }
    if (!hub_start(&hub, folder,
                   (const char *[]){BENCH_HUB, "--db", path, "--listen", "127.0.0.1:0", NULL})) {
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
    char folder[BENCH_PATH_SIZE], rate[LINE_SIZE];
    struct comparison *self = xalloc(sizeof *self);
    pid_t server = start_server(&self->server);
    bench_folder_make(folder);
    world_make(folder, AT_ONCE, &self->world);
    plan_make(&self->world, AT_ONCE, OPS_EACH, 1, &self->plan);
    for (int round = 0; round < OWN_ROUNDS; round++) {
        for (int i = 0; i < SIDE_PGBENCH; i++) {
            measure_hub(self, (enum side)((i + round) % SIDE_PGBENCH));
        }
        ask_server(self->server, SIDE_PGBENCH, rate);
        rounds_add(&self->rate[SIDE_PGBENCH], strtod(rate, NULL));
    }
    fclose(self->server);
    waitpid(server, NULL, 0);
    json_t *figures = report(self);
    plan_fini(&self->plan);
    bench_folder_remove(folder);
    free(self);
    return figures;
}
