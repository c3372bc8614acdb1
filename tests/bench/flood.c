/* Measures how long kiosks wait for a sync (pacer.h) while the hub's pages for residents are
 * flooded with HTTP requests (flood.py). */
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/ticket.h"
#include "core/store/store.h"
#include "hub/process.h"
#include "lib/sqlite/db.h"
#include "service/registry/features.h"

#include "beside.h"
#include "pacer.h"

static const char *const phase_names[] = {"alone", "ticket pages", "forged codes", "actions",
                                          "photos"};

/* Writes to `path` the URL of the ticket page of each request in the simulated year, one per
 * line. */
static void write_addresses(const struct world *world, const char *path)
{
    struct store_options options = {
        .mechanisms = mechanisms, .path = world->db, .role = STORE_HUB, .env = &world->env};
    struct store *store = nullptr;
    struct kiosk_keys signer;
    char why[256], token[TOKEN_TEXT_SIZE];
    FILE *file = fopen(path, "w");
    if (file == nullptr || store_open(&options, &store, why, sizeof why) != OK) {
        bench_fail("the tickets' addresses cannot be written");
    }
    memcpy(signer.sign_public, world->keys.sign_public, sizeof signer.sign_public);
    memcpy(signer.sign_secret, world->keys.sign_secret, sizeof signer.sign_secret);
    struct query *query = db_query(store_db(store), "SELECT ticket FROM request", "");
    while (query_next(query)) {
        struct ticket said = {.kind = TICKET_REQUEST,
                              .issued_at = world->env.wall(world->env.ctx),
                              .verdict = VERDICT_ACCEPTED};
        str_copy(said.number, sizeof said.number, query_text(query, 0));
        ticket_sign(&said, &signer, token);
        (void)fprintf(file, "/T/%s.%s\n", said.number, token);
    }
    store_close(store);
    if (fclose(file) != 0) {
        bench_fail("%s cannot be written", path);
    }
}

json_t *bench_flood(void)
{
    char folder[BENCH_PATH_SIZE], content[BENCH_PATH_SIZE + 16], list[BENCH_PATH_SIZE + 16];
    char port[16];
    SCOPED_FREE struct world *world = xalloc(sizeof *world);
    struct process hub = {};
    bench_folder_make(folder);
    (void)snprintf(content, sizeof content, "%s/content", folder);
    (void)snprintf(list, sizeof list, "%s/addresses", folder);
    (void)snprintf(world->db, sizeof world->db, "%s/hub.db", folder);
    bench_say("making a year of a station");
    beside_make_year(folder, content, world);
    write_addresses(world, list);
    const char *words[] = {BENCH_HUB,   "--db",  world->db,  "--listen", "127.0.0.1:0",
                           "--content", content, "--phones", "on",       nullptr};
    if (!hub_start(&hub, folder, words)) {
        bench_fail("the hub did not start");
    }
    (void)snprintf(port, sizeof port, "%u", hub.port);
    struct pacer_plan plan = {world,       BESIDE_SPEAKERS, "atfmp",
                              phase_names, beside_has_op,   "steward-call"};
    json_t *figures =
        pacer_run(&plan, hub.port, (const char *[]){BENCH_FLOOD, list, port, nullptr});
    if (process_end(&hub, SIGTERM) != 0 || figures == nullptr) {
        bench_fail("the benchmark failed; the hub's log is in %s", folder);
    }
    bench_folder_remove(folder);
    return figures;
}
