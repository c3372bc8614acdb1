/* Open requests do not stay with colleagues who have left. */
#include "support/check.h"
#include "support/hire.h"

#define OWNED "SELECT count(*) FROM request WHERE owner <> '' AND closed_at IS NULL"

enum change { STAYS, LEAVES, MOVES };

static void test_reopened(struct world *world, const char *id, enum change change)
{
    struct clerk officer;
    char ticket[TICKET_SIZE];
    hire(world, id, MEMBER_OFFICER, "demo", &officer);
    file(world, ticket);
    CHECK_INT(work(world, &officer, OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    CHECK_INT(work(world, &officer, OP_DONE, ticket, "mended").code, VERDICT_ACCEPTED);
    if (change == LEAVES) {
        hire_end(world, id);
    } else if (change == MOVES) {
        hire_alone(world, id, MEMBER_OFFICER, "elsewhere", &officer);
    }
    world_do(world->kiosks[0].store, &world->kiosks[0].env, OP_REOPEN, ticket, "", PROOF_NONE);
    world_settle(world);
    world_hub_time(world);
    world_settle(world);
    CHECK_STR(world_state(world->kiosks[0].store, ticket), "filed");
    CHECK_INT(world_int(world->kiosks[0].store, OWNED), change == STAYS);
}

/* The officer took the request at an offline kiosk, and had left before the hub heard of that. */
static void test_taken_offline(struct world *world)
{
    struct clerk officer, head;
    struct verdict there;
    char ticket[TICKET_SIZE];
    hire(world, "wu", MEMBER_OFFICER, "demo", &officer);
    hire(world, "zhou", MEMBER_HEAD, "demo", &head);
    file(world, ticket);
    struct op_id take = work_there(world, &officer, OP_TAKE, ticket, "", &there);
    world->clock.wall += HOUR_S;
    hire_end(world, "wu");
    world_settle(world);
    world_hub_time(world);
    CHECK_INT(work_verdict(world, &take).code, VERDICT_ACCEPTED);
    CHECK_STR(world_state(world->hub.store, ticket), "filed");
    CHECK_INT(work_to(world, &head, OP_TRANSFER, ticket, "yours", "wu", 0).code, VERDICT_REFUSED);
    CHECK_INT(world_int(world->hub.store, OWNED), 0);
}

int main(void)
{
    struct world world;
    world_start(&world, 1);
    test_taken_offline(&world);
    test_reopened(&world, "li", LEAVES);
    test_reopened(&world, "zhao", MOVES);
    test_reopened(&world, "sun", STAYS);
    world_stop(&world);
    return check_done();
}
