/* Counts the round trips to PostgreSQL in one hub_step, the transaction in which the hub applies
 * queued ops. Every kiosk waits for them, and on a busy machine each one takes a millisecond or
 * more. */
#include <assert.h>

#include "base/scope.h"
#include "core/store/disk/location.h"
#include "lib/postgres/lease.h"
#include "lib/postgres/postgres.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "support/world.h"

constexpr int POLL_MAX = 2;
constexpr int OP_MAX = 24;
constexpr int POLL_AFTER_OP_MAX = 5;

/* Acquires the leader's lease, because only a hub that holds it has the result cache. */
static struct lease *lead(struct world *world)
{
    char path[FOLDER_SIZE + 16], url[LOCATION_URL_SIZE] = "", why[512];
    struct test_hub *hub = &world->hub;
    (void)snprintf(path, sizeof path, "%s/hub.db", world->folder);
    CHECK(location_find_url(path, url));
    link_hub_stop(hub);
    struct lease *lease = lease_create(url);
    struct store_options options = {.mechanisms = mechanisms,
                                    .path = path,
                                    .role = STORE_HUB,
                                    .env = &hub->env,
                                    .lease = lease};
    bool is_open = lease_take(lease, why, sizeof why) == OK &&
                   store_open(&options, &hub->store, why, sizeof why) == OK &&
                   hub_open(hub->store, &hub->keys, &hub->env, "HTTPS://YIZHAN.INVALID", &hub->hub,
                            why, sizeof why) == OK;
    assert(is_open);
    world_settle(world);
    return lease;
}

static void check_exchange(struct world *world, int kiosk, const char *name, int64_t most)
{
    struct db *db = store_db(world->hub.store);
    int64_t before = postgres_round_trips(db);
    (void)link_exchange(&world->kiosks[kiosk], &world->hub, false);
    int64_t trips = postgres_round_trips(db) - before;
    printf("%s: %lld round trips of at most %lld\n", name, (long long)trips, (long long)most);
    CHECK(trips > 0 && trips <= most);
}

static bool step_changes_feed(struct world *world)
{
    SCOPED_ARENA arena = {};
    bool has_changed = false;
    instant due = 0;
    hub_step(world->hub.hub, &arena, nullptr, 0, nullptr, &has_changed, &due);
    return has_changed;
}

int main(void)
{
    static struct world world;
    char ticket[TICKET_SIZE];
    world_start(&world, 2);
    struct lease *lease = lead(&world);
    for (int i = 0; i < 2; i++) {
        CHECK_INT(world_file(&world.kiosks[0], ticket).code, VERDICT_ACCEPTED);
        check_exchange(&world, 0, "a request", OP_MAX);
        check_exchange(&world, 1, "the next poll", POLL_AFTER_OP_MAX);
        world_settle(&world);
        check_exchange(&world, 1, "a poll without news", POLL_MAX);
    }
    /* A hub_step with nothing to do must still notice another program's commit within the same
     * second. */
    struct store *outsider = fixture_open(world.folder, "hub.db", STORE_HUB, &world.hub.env);
    CHECK(!step_changes_feed(&world) && !step_changes_feed(&world) && hub_was_idle(world.hub.hub));
    CHECK_INT(store_setting_set(outsider, "note", "new"), OK);
    CHECK(step_changes_feed(&world));
    store_close(outsider);
    world_stop(&world);
    lease_destroy(lease);
    return check_done();
}
