/* Tests that an erasure which a resident has asked for reaches the kiosk, and outlasts a restore
 * from a backup. */
#include "base/scope.h"
#include "core/store/journal/journal.h"
#include "features/data_rights/erase.h"
#include "lib/db/db.h"
#include "support/check.h"
#include "support/world.h"

#define BOXES "SELECT count(*) FROM envelope WHERE box IS NOT NULL OR contact IS NOT NULL"

struct scene {
    struct world world;
    char db[PATH_MAX], journal[PATH_MAX], ticket[TICKET_SIZE];
};

/* Sets up a backup that is older than the resident's request. Another person's request must survive
 * the erasure. */
static void begin(struct scene *scene)
{
    struct world *world = &scene->world;
    char other[TICKET_SIZE];
    world_start(world, 1);
    (void)snprintf(scene->db, sizeof scene->db, "%s/hub.db", world->folder);
    journal_path(scene->db, scene->journal);
    world_copy(world, "hub");
    link_file(&world->kiosks[0], "hazard", 1, scene->ticket);
    link_file(&world->kiosks[0], "hazard", 2, other);
    world_settle(world);
}

static void write_journal(const struct scene *scene)
{
    char why[400] = "";
    CHECK_INT(journal_write(scene->journal, scene->db, scene->world.clock.wall, why, sizeof why),
              OK);
}

static void erase(struct scene *scene)
{
    struct store *store = scene->world.hub.store;
    SCOPED_ARENA arena = {};
    SCOPED_BUF plan = {};
    struct rights_found found;
    struct rights_erased erased;
    struct ledger_call call = {.store = store,
                               .keys = &scene->world.hub.keys,
                               .member = &(struct member){.role = MEMBER_HEAD},
                               .now = scene->world.clock.wall,
                               .arena = &arena,
                               .catalogue = store_catalogue(store),
                               .station = "demo"};
    struct rights_subject subject = rights_subject_parse(scene->ticket, &arena);
    CHECK_INT(rights_find(&call, &contact_cost_least, &subject, &found), OK);
    CHECK_INT((int64_t)found.n, 1);
    rights_put_plan(&found, &plan);
    CHECK_INT(store_begin(store), OK);
    CHECK_INT(rights_erase(store, "sun", "demo", plan.data, &erased), OK);
    CHECK_INT(store_commit(store), OK);
    CHECK_INT(world_int(store, BOXES), 1);
    CHECK_INT(world_int(scene->world.kiosks[0].store, BOXES), 2);
}

static void restore(struct scene *scene, bool has_gap)
{
    struct world *world = &scene->world;
    struct journal_replayed replayed = {};
    char why[400] = "";
    link_hub_stop(&world->hub);
    world_put_back(world, "hub");
    struct store *store = fixture_open(world->folder, "hub.db", STORE_HUB, &world->hub.env);
    CHECK_INT(journal_replay(store, scene->journal, &replayed, why, sizeof why), OK);
    CHECK_INT(replayed.has_gap, has_gap);
    store_close(store);
    link_hub_start(&world->hub, world->folder, &world->clock);
}

static void end(struct scene *scene)
{
    struct world *world = &scene->world;
    world_settle(world);
    CHECK_INT(world_int(world->hub.store, BOXES), 1);
    world_hub_time(world);
    world_settle(world);
    CHECK_INT(world_int(world->kiosks[0].store, BOXES), 1);
    CHECK_STR(world_state(world->hub.store, scene->ticket), "withdrawn");
    world_stop(world);
}

static void test_an_old_open_request(void)
{
    struct scene scene;
    begin(&scene);
    scene.world.clock.wall += 70 * (instant)DAY_S;
    erase(&scene);
    end(&scene);
}

/* The kiosk has not heard of the erasure when the hub is restored. */
static void test_a_restore(void)
{
    struct scene scene;
    begin(&scene);
    write_journal(&scene);
    erase(&scene);
    write_journal(&scene);
    restore(&scene, false);
    end(&scene);
}

/* The hub's journal begins only after the erased request was filed, so after the restore the kiosk
 * sends that request again with its personal data. */
static void test_a_restore_with_a_gap(void)
{
    struct scene scene;
    begin(&scene);
    scene.world.clock.wall += (JOURNAL_KEPT_DAYS + 1) * (instant)DAY_S;
    erase(&scene);
    write_journal(&scene);
    restore(&scene, true);
    CHECK_STR(world_state(scene.world.hub.store, scene.ticket), "");
    end(&scene);
}

int main(void)
{
    fixture_insist_on_sqlite(true);
    test_an_old_open_request();
    test_a_restore();
    test_a_restore_with_a_gap();
    return check_done();
}
