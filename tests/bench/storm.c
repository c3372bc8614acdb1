#define _GNU_SOURCE /* sched_setaffinity */
#include "storm.h"

#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sqlite3.h>

#include "base/arena.h"
#include "hub/client.h"
#include "hub/http/http_listen.h"
#include "hub/process.h"
#include "hub/tls/tls.h"
#include "service/registry/features.h"

#include "crowd.h"
#include "storm_terminals.h"
#include "tls_line.h"

static struct process hub;

/* A storm that fails leaves no hub behind. */
static void __attribute__((destructor)) end_hub(void)
{
    process_end(&hub, SIGKILL);
}

/* This thread and what it starts from now on, to the first n of these. */
static void keep_to_cores(const cpu_set_t *allowed, int n)
{
    cpu_set_t some;
    CPU_ZERO(&some);
    for (size_t i = 0; i < CPU_SETSIZE && CPU_COUNT(&some) < n; i++) {
        if (CPU_ISSET(i, allowed)) {
            CPU_SET(i, &some);
        }
    }
    if (sched_setaffinity(0, sizeof some, &some) != 0) {
        bench_fail("this program cannot be kept to %d cores", n);
    }
}

/* Returns the port of its TLS. */
static unsigned start_hub(const char *folder, const char *db)
{
    const char *words[] = {BENCH_HUB, "--db",        db,          "--listen",    "127.0.0.1:0",
                           "--tls",   "127.0.0.1:0", "--content", BENCH_CONTENT, NULL};
    char *said = NULL;
    if (!hub_start(&hub, folder, words) || file_bytes(hub.out, &said) == 0 ||
        strstr(said, "https://") == NULL) {
        bench_fail("the hub did not start");
    }
    unsigned port = port_of_url(strstr(said, "https://"));
    free(said);
    return port;
}

static long count_held(void)
{
    static const char name[] = "\nyizhan_held ";
    struct reply *reply = xalloc(sizeof *reply);
    client_ask(hub.port, "GET", "/metrics", "", NULL, reply);
    const char *at = strstr(reply->body, name);
    if (at == NULL) {
        bench_fail("the hub's metrics have no%s", name);
    }
    long held = strtol(at + strlen(name), NULL, 10);
    free(reply);
    return held;
}

/* Until the hub says that it holds a poll for each. */
static void hold_all(struct terminals *all, int n)
{
    int64_t until = clock_ms() + PATIENCE_MS;
    for (terminals_settle(all); count_held() != n; terminals_settle(all)) {
        if (clock_ms() > until) {
            bench_fail("the hub holds %ld polls of %d terminals", count_held(), n);
        }
        sleep_for_ms(20);
    }
}

static int count(sqlite3 *db, const char *sql, const struct op *op)
{
    sqlite3_stmt *stmt = NULL;
    int found = -1;
    if (sqlite3_prepare_v2(db, sql, -1, &stmt, NULL) == SQLITE_OK &&
        (op == NULL || sqlite3_bind_blob(stmt, 1, op->id.bytes, sizeof op->id.bytes,
                                         SQLITE_STATIC) == SQLITE_OK) &&
        sqlite3_step(stmt) == SQLITE_ROW) {
        found = sqlite3_column_int(stmt, 0);
    }
    sqlite3_finalize(stmt);
    return found;
}

/* Each op of the plan is there, and no other of a terminal, and a booking for each. */
static int check_ops(const char *path, const struct plan *plan)
{
    sqlite3 *db = NULL;
    int expected = plan->kiosks * plan->ops_per_kiosk, found = 0;
    if (sqlite3_open_v2(path, &db, SQLITE_OPEN_READONLY, NULL) != SQLITE_OK) {
        bench_fail("%s cannot be read", path);
    }
    for (int i = 0; i < expected; i++) {
        found += count(db, "SELECT count(*) FROM op WHERE id = ?1 AND code = 'accepted'",
                       &plan->ops[i].op);
    }
    int ops = count(db, "SELECT count(*) FROM op WHERE kiosk <> 'hub'", NULL);
    int bookings = count(db, "SELECT count(*) FROM booking WHERE state = 'booked'", NULL);
    sqlite3_close(db);
    if (found != expected || ops != expected || bookings != expected) {
        bench_fail("%s has %d of %d ops sent, %d of terminals in all, and %d bookings", path, found,
                   expected, ops, bookings);
    }
    return ops;
}

static void run_echo(const struct world *world, const struct plan *plan, const char *db,
                     const cpu_set_t *allowed, struct storm_result *out)
{
    char why[256] = "";
    struct store *store = NULL;
    struct hub_tls tls;
    unsigned port = 0;
    struct store_options options = {
        .mechanisms = mechanisms, .path = db, .role = STORE_HUB, .env = &world->env};
    if (store_open(&options, &store, why, sizeof why) != OK ||
        hub_tls_open(db, store, &world->env, &tls, why, sizeof why) != OK) {
        bench_fail("%s", why);
    }
    store_close(store);
    struct tls_echo *echo = tls_echo_start(&tls.pem, &port);
    keep_to_cores(allowed, 1);
    struct terminals *all = terminals_make(world, plan, port, true);
    terminals_come_back(all);
    terminals_sum_up(all, out);
    terminals_free(all);
    tls_echo_end(echo);
    hub_tls_close(&tls);
}

void storm_run(const struct world *world, const struct plan *plan, enum storm_kind kind,
               struct storm_result *out)
{
    char folder[BENCH_PATH_SIZE], db[BENCH_PATH_SIZE + 16];
    cpu_set_t allowed;
    if (sched_getaffinity(0, sizeof allowed, &allowed) != 0) {
        bench_fail("the cores cannot be told");
    }
    (void)http_connections_fit(4 * KIOSKS_MAX);
    bench_folder_make(folder);
    world_copy(world, folder, db);
    keep_to_cores(&allowed, 2);
    if (kind == STORM_ECHO) {
        run_echo(world, plan, db, &allowed, out);
    } else {
        unsigned port = start_hub(folder, db);
        keep_to_cores(&allowed, 1);
        struct terminals *all = terminals_make(world, plan, port, false);
        hold_all(all, plan->kiosks);
        struct crowd *crowd = kind == STORM_IN_CROWD ? crowd_start(port) : NULL;
        hold_all(all, plan->kiosks);
        terminals_come_back(all);
        hold_all(all, plan->kiosks);
        terminals_sum_up(all, out);
        out->large = crowd != NULL ? crowd_end(crowd) : 0;
        terminals_free(all);
        if (process_end(&hub, SIGTERM) != 0) {
            bench_fail("the hub did not end well");
        }
        out->ops = check_ops(db, plan);
    }
    keep_to_cores(&allowed, CPU_SETSIZE);
    bench_folder_remove(folder);
}
