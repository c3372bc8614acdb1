/* A PostgreSQL server for the benchmarks, which postgres.py runs. A failure ends the benchmark. */
#ifndef BENCH_SERVER_H
#define BENCH_SERVER_H

#include <stdio.h>
#include <sys/types.h>

struct server {
    pid_t script;
    FILE *socket;
};

struct server server_start(void);
/* Migrates the hub's SQLite database at `path` into a new PostgreSQL database. `distance` is "near"
 * for loopback, or "far" for 1 ms more in each round trip. Returns the seconds that this took. */
double server_take_hub(const struct server *server, const char *distance, const char *path);
/* Returns pgbench's transactions a second. */
double server_run_pgbench(const struct server *server);
void server_stop(struct server *server);

#endif
