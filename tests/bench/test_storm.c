/* A small storm in a whole crowd: all gets through, once. How long it takes the bench tells. */
#include <stdlib.h>

#include "base/arena.h"
#include "service/sync/wire.h"
#include "support/check.h"

#include "crowd.h"
#include "storm.h"

enum { TERMINALS = 18 };

int main(void)
{
    char folder[BENCH_PATH_SIZE];
    struct world *world = xalloc(sizeof *world);
    struct plan plan;
    struct storm_result result;
    bench_folder_make(folder);
    world_make(folder, TERMINALS, world);
    plan_make(world, TERMINALS, OPS_PER_REQUEST, OPS_PER_REQUEST, &plan);

    storm_run(world, &plan, STORM_IN_CROWD, &result);
    CHECK_INT(result.ops, TERMINALS * OPS_PER_REQUEST);
    CHECK(result.large >= CROWD_LARGE);
    /* So few fit into the queue: whoever was turned away was so for the crowd's sake. */
    CHECK_INT((int64_t)result.turned_away, 0);

    storm_run(world, &plan, STORM_ECHO, &result);
    CHECK_INT((int64_t)result.taken, 2 * TERMINALS);

    plan_fini(&plan);
    bench_folder_remove(folder);
    free(world);
    return check_done();
}
