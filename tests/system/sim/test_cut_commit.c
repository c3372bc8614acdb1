/* The power fails while the hub commits a clerk's op. The op may survive although the clerk was
 * told of a failure, and the checker must recognise it by the ticket in its body. */
#include "lib/db/db.h"
#include "support/check.h"

#include "actors.h"
#include "checker.h"
#include "hub_node.h"

constexpr int TRIES_MAX = 400;

static int64_t count_extensions(struct world *world)
{
    return db_int(store_db(world->hub.ctl), 0, "SELECT count(*) FROM op WHERE kind = 'loan_extend'",
                  "");
}

/* Cuts the power during one commit after another. Returns whether an op has survived that was
 * reported as failed. */
static bool cut_commits(struct world *world)
{
    for (int tries = 0, calls = 1; tries < TRIES_MAX; tries++) {
        int64_t before = count_extensions(world);
        vfs_cut_after(world->hub.vfs, calls);
        actors_say_at_hub(world, OP_LOAN_EXTEND,
                          "{\"ticket\":\"000AWFWSCE\",\"by\":\"officer-1\"}");
        vfs_cut_after(world->hub.vfs, 0);
        hub_boot(world);
        bool has_failed = world->model.told[world->model.told_len - 1].stage == OP_TRIED;
        if (has_failed && count_extensions(world) > before) {
            return true;
        }
        /* The moment of the power cut is adjusted until it hits the commit's last file
         * operation. */
        calls += has_failed ? 1 : -1;
    }
    return false;
}

int main(void)
{
    static struct world world;
    rng_init(&world.rng, 1);
    hub_init(&world, nullptr, 0);
    hub_boot(&world);
    CHECK(cut_commits(&world));
    checker_look(&world);
    CHECK_STR(world.first_violation, "");
    /* With the simulation's record of attempted ops emptied, the surviving op counts as one that
     * nobody attempted, which the checker must still report. */
    model_fini(&world.model);
    checker_look(&world);
    CHECK(world.violations > 0);
    hub_fini(&world.hub);
    queue_fini(&world.queue);
    buf_fini(&world.past.lines);
    return check_done();
}
