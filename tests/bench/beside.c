/* Measures how long kiosks wait for a sync (pacer.h) while staff do slow work at the same hub
 * (beside.py). Every fifth timed sync carries a visitor's request, which the hub must accept. */
#include <signal.h>
#include <stdlib.h>

#include "base/arena.h"
#include "base/scope.h"
#include "core/crypto/env_real.h"
#include "core/store/ops/fleet.h"
#include "core/store/ops/replica.h"
#include "hub/process.h"
#include "lib/sqlite/db.h"
#include "system/recount/life.h"

#include "beside.h"
#include "pacer.h"

constexpr int SYNCS_PER_OP = 5;

static const char *const phase_names[] = {"alone", "a year's PDFs", "an import", "the census",
                                          "a name search"};

/* Creates a hub database with one year of a station's history. Half of the kiosks belong to that
 * station, and so download the rows that the benchmark imports for it. */
void beside_make_year(const char *folder, const char *content, struct world *world)
{
    if (!pacer_run_script(
            (const char *[]){BENCH_BESIDE, "content", BENCH_CONTENT, content, nullptr}) ||
        env_real_init(&world->env) != OK) {
        bench_fail("the content cannot be written");
    }
    instant now = world->env.wall(world->env.ctx), first = now - 365 * (instant)DAY_S;
    first = first > EARLIEST_CLOCK ? first : EARLIEST_CLOCK;
    struct life *life =
        life_begin(&(struct life_plan){.folder = folder,
                                       .content = content,
                                       .seed = 1,
                                       .first = date_of_day(day_of_instant(first) + 1),
                                       .own = {.residents = 500, .pace = 40},
                                       .other = {.residents = 10, .pace = 1}});
    life_live(life, now);
    for (int i = 0; i < BESIDE_SPEAKERS; i++) {
        struct world_kiosk *kiosk = &world->kiosks[i];
        kiosk_keys_make(&world->env, &kiosk->keys);
        if (fleet_enroll_key(life_hub(life)->store, i % 2 ? LIFE_STATION : LIFE_OTHER_STATION,
                             kiosk->keys.sign_public, now, kiosk->id) != OK) {
            bench_fail("a kiosk cannot be enrolled");
        }
        kiosk->number = (uint32_t)db_int(store_db(life_hub(life)->store), 0,
                                         "SELECT number FROM kiosk WHERE id = ?1", "s", kiosk->id);
    }
    world->keys = life_hub(life)->keys;
    life_end(life);
}

/* Returns whether timed sync number `i` carries a visitor's request. Only odd ones can, because
 * only the kiosks with odd numbers belong to the station that takes such requests. */
bool beside_has_op(size_t i)
{
    return i % 2 == 1 && i / 2 % SYNCS_PER_OP < 2;
}

json_t *bench_beside(void)
{
    char folder[BENCH_PATH_SIZE], content[BENCH_PATH_SIZE + 16], port[16];
    SCOPED_FREE struct world *world = xalloc(sizeof *world);
    struct process hub = {};
    bench_folder_make(folder);
    snprintf(content, sizeof content, "%s/content", folder);
    snprintf(world->db, sizeof world->db, "%s/hub.db", folder);
    bench_say("making a year of a station");
    beside_make_year(folder, content, world);
    const char *words[] = {BENCH_HUB,     "--db",      world->db, "--listen",
                           "127.0.0.1:0", "--content", content,   nullptr};
    if (!hub_start(&hub, folder, words)) {
        bench_fail("the hub did not start");
    }
    snprintf(port, sizeof port, "%u", hub.port);
    const char *yizhanctl = BENCH_PROGRAMS "/yizhanctl";
    struct pacer_plan plan = {world,       BESIDE_SPEAKERS, "apics",
                              phase_names, beside_has_op,   "steward-call"};
    json_t *figures =
        pacer_run(&plan, hub.port,
                  (const char *[]){BENCH_BESIDE, "work", yizhanctl, world->db, port, nullptr});
    if (process_end(&hub, SIGTERM) != 0 || figures == nullptr) {
        bench_fail("the benchmark failed; the hub's log is in %s", folder);
    }
    bench_folder_remove(folder);
    return figures;
}
