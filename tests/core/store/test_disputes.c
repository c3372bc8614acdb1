/* What a kiosk has told somebody and the hub decided otherwise: staff there hear of it. */
#include <string.h>

#include "core/store/records/query.h"
#include "support/check.h"
#include "support/world.h"

enum { MOST = 4 };

/* A booking that the hub refuses, as the same phone has that session; heard of so much later. */
static void book_twice(struct world *world, int64_t after_s, char *ticket)
{
    struct test_kiosk *kiosk = &world->kiosks[1];
    CHECK_INT(link_book(kiosk, large, 1, "hub", 1, ticket).code, VERDICT_PROVISIONAL);
    CHECK(query_outbox_age_s(kiosk->store) <= 1);
    world->clock.wall += after_s;
    world->clock.mono_ms += after_s * 1000;
    CHECK(query_outbox_age_s(kiosk->store) >= after_s);
    CHECK(link_settle(kiosk, &world->hub));
    CHECK_STR(world_state(kiosk->store, ticket), "refused");
    CHECK_INT(query_outbox_age_s(kiosk->store), 0);
}

int main(void)
{
    struct world world;
    struct dispute found[MOST];
    char ticket[TICKET_SIZE], late[TICKET_SIZE];
    world_start(&world, 2);
    instant begun = world.clock.wall;
    struct store *store = world.kiosks[1].store;
    link_book(&world.kiosks[0], large, 1, "hub", 1, ticket);
    CHECK(link_settle(&world.kiosks[0], &world.hub));
    /* Whoever is still there reads the answer on the screen. */
    book_twice(&world, 2, ticket);
    CHECK_INT(query_disputes(store, begun, found, MOST), 0);
    book_twice(&world, 2 * HOUR_S, late);
    CHECK_INT(query_disputes(store, begun, found, MOST), 1);
    CHECK_STR(found[0].ticket, late);
    CHECK_STR(found[0].kind, "book");
    CHECK_STR(found[0].told, "provisional");
    CHECK_STR(found[0].told_why, "awaiting_hub");
    CHECK_STR(found[0].decided, "refused");
    CHECK_STR(found[0].decided_why, "already_booked");
    CHECK_INT(query_disputes(store, begun, found, 0), 0);
    CHECK_INT(query_disputes(store, world.clock.wall + 1, found, MOST), 0);
    CHECK_INT(query_disputes(world.hub.store, begun, found, MOST), 0);
    world_stop(&world);
    return check_done();
}
