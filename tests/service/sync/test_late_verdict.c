/* A kiosk receives a changed row from the hub before it receives the verdict on its own earlier op
 * about that row. The late verdict must not overwrite the row's newer values. */
#include <stdio.h>

#include "core/domain/number.h"
#include "support/check.h"
#include "support/world.h"

static struct verdict submit(struct world *world, struct store *store, enum op_kind kind,
                             const char *body)
{
    struct verdict verdict = {.code = VERDICT_PARKED};
    struct apply_context context = {.arrived_at = world->clock.wall,
                                    .by_staff = store == world->hub.store};
    CHECK_INT(store_submit(store, kind, body, nullptr, &context, nullptr, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    return verdict;
}

static void test_an_extension_outlasts_the_verdict_of_its_loan(void)
{
    struct world world;
    char ticket[TICKET_SIZE], body[128];
    world_start_with(&world, 1,
                     "[\"lendable\",\"chairs\",{\"id\":\"chairs\",\"station\":\"demo\","
                     "\"group\":\"chair\",\"lent\":\"scanned\",\"days\":3,\"count\":4}]");
    struct test_kiosk *kiosk = &world.kiosks[0];
    for (uint32_t i = 1; i <= 2; i++) {
        number_make(9, i, ticket);
        (void)snprintf(body, sizeof body,
                       "{\"ticket\":\"%s\",\"group\":\"chair\",\"thing\":\"CHAIR%u\"}", ticket, i);
        submit(&world, kiosk->store, OP_LEND, body);
    }
    CHECK(link_exchange(kiosk, &world.hub, true));
    (void)snprintf(body, sizeof body, "{\"ticket\":\"%s\",\"by\":\"wang\"}", ticket);
    instant due_at = submit(&world, world.hub.store, OP_LOAN_EXTEND, body).due_at;

    /* While an alarm rings, the first sync after a restart carries only the oldest pending op, so
     * the verdicts on the later loans come after their rows. */
    submit(&world, kiosk->store, OP_SOS, "{}");
    world_restart_kiosk(&world, 0);
    world_settle(&world);
    CHECK_INT(world_int(kiosk->store, "SELECT due_at FROM loan WHERE thing = 'CHAIR2'"), due_at);
    world_stop(&world);
}

int main(void)
{
    test_an_extension_outlasts_the_verdict_of_its_loan();
    return check_done();
}
