/* What one terminal prints at the counter for all of its station's. */
#include <string.h>

#include "base/str.h"
#include "features/order_slips/desk_order.h"
#include "lib/sqlite/db.h"
#include "service/intent/outside.h"
#include "support/check.h"
#include "support/world.h"

static void test_one_goes_first(void)
{
    struct world world;
    char today[DESK_ORDER_REF_SIZE];
    world_start(&world, 2);
    struct store *first = world.kiosks[0].store;
    struct store *second = world.kiosks[1].store;
    desk_order_of_day("demo", day_of_instant(world.clock.wall), today);
    CHECK_INT(strlen(today), strlen("demo/2026-11-25"));
    CHECK_INT(desk_order_rank(first), 0);
    CHECK_INT(desk_order_rank(second), 1);
    CHECK(!desk_order_is_out(first, today));

    /* The first one is silent: the other does it, and goes on. */
    CHECK_INT(desk_order_settle(second, today), OK);
    CHECK(desk_order_is_out(second, today));
    CHECK(!desk_order_is_out(first, today));
    world_settle(&world);
    CHECK(desk_order_is_out(first, today));
    CHECK(desk_order_is_out(world.hub.store, today));
    CHECK_INT(desk_order_rank(first), 1);
    CHECK_INT(desk_order_rank(second), 0);

    /* Said twice it stays whose it was. */
    CHECK_INT(desk_order_settle(first, today), OK);
    world_settle(&world);
    CHECK_INT(desk_order_rank(second), 0);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM desk_order"), 1);
    world_stop(&world);
}

static size_t due_at(struct world *world, int kiosk, struct desk_order out[4], bool *has_more)
{
    return desk_orders_due(world->kiosks[kiosk].store, out, 4, has_more);
}

/* As if content said so: what is published is compared with what is in force at the end. */
static void set_printer(struct world *world, bool is_there)
{
    const char *usual = "\"phone\":\"000\"";
    const char *other = "\"phone\":\"000\",\"desk_printer\":{\"uri\":\"tcp://desk\"}";
    db_run(store_db(world->hub.store),
           "UPDATE content SET body = replace(body, ?1, ?2) WHERE kind = 'station'", "ss",
           is_there ? usual : other, is_there ? other : usual);
    world_restart_hub(world);
}

/* Terminals that say nothing of paper, as those of an earlier release. */
static void test_orders_from_elsewhere(void)
{
    struct world world;
    struct desk_order due[4];
    char ticket[TICKET_SIZE];
    bool has_more;
    world_start(&world, 2);
    set_printer(&world, true);
    struct test_kiosk *second = &world.kiosks[1];
    (void)world_file(second, ticket);
    world_settle(&world);

    /* The first of them prints it; the other only when that one is silent. */
    CHECK_INT(due_at(&world, 0, due, &has_more), 1);
    CHECK_STR(due[0].ticket, ticket);
    CHECK_INT(due[0].event, OP_FILE);
    CHECK(due[0].is_request && due[0].due_at > due[0].made_at);
    CHECK_STR(due[0].programme, "hazard");
    CHECK_STR(due[0].from, "demo-2");
    CHECK_INT(due_at(&world, 1, due, &has_more), 0);
    CHECK(has_more);
    world.clock.wall -= HOUR_S; /* a clock that is set back makes nobody wait for as long */
    CHECK_INT(due_at(&world, 1, due, &has_more), 1);
    world.clock.wall += HOUR_S + DESK_ORDER_TURN_S;
    CHECK_INT(due_at(&world, 1, due, &has_more), 1);

    CHECK_INT(desk_order_settle(world.kiosks[0].store, due[0].ref), OK);
    CHECK_INT(due_at(&world, 0, due, &has_more), 0);
    world_settle(&world);
    CHECK_INT(due_at(&world, 1, due, &has_more), 0);
    CHECK(!has_more);

    /* What becomes of it later is another order; what a terminal prints itself is none. */
    (void)world_do(second->store, &second->env, OP_WITHDRAW, ticket, "", PROOF_GENUINE);
    (void)world_do(second->store, &second->env, OP_REOPEN, ticket, ",\"on_paper\":1",
                   PROOF_GENUINE);
    world_settle(&world);
    CHECK_INT(due_at(&world, 0, due, &has_more), 1);
    CHECK_INT(due[0].event, OP_WITHDRAW);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM desk_order"), 2);
    set_printer(&world, false);
    world_stop(&world);
}

/* `via` is NULL for what staff enter themselves. */
static void enter_at_hub(struct world *world, const struct intent *intent, const char *via,
                         char ticket[TICKET_SIZE])
{
    const struct outside_source source = {.store = world->hub.store,
                                          .env = &world->hub.env,
                                          .via = via,
                                          .station = "demo",
                                          .seed = via != NULL ? via : "staff"};
    struct outside_op op = {0};
    CHECK_INT(outside_make(&source, intent, &op), OK);
    outside_submit(source.store, source.env, &op);
    CHECK(op.status == OK && op.verdict.code == VERDICT_ACCEPTED);
    str_copy(ticket, TICKET_SIZE, op.jot.ticket);
    outside_fini(&op);
    world_settle(world);
}

static void test_orders_from_phones(void)
{
    static const struct intent report = {.kind = OP_FILE,
                                         .file = {.request = "hazard", .urgency = "urgent"}};
    static const struct intent booking = {.kind = OP_BOOK,
                                          .book = {.session = "hall.2026-11-25", .seats = 1}};
    struct world world;
    struct desk_order due[4];
    char ticket[TICKET_SIZE];
    bool has_more;
    world_start(&world, 1);
    fixture_publish_changed(
        world.hub.store, 2, NULL, NULL,
        ",[\"series\",\"hall\",{\"id\":\"hall\",\"station\":\"demo\",\"name\":\"Hall\","
        "\"repeat\":{\"every\":\"day\"},\"starts\":\"10:00\",\"ends\":\"11:00\","
        "\"capacity\":9,\"by_phone\":true}]");
    set_printer(&world, true);
    enter_at_hub(&world, &report, NULL, ticket);
    CHECK_INT(due_at(&world, 0, due, &has_more), 0);
    enter_at_hub(&world, &report, OUTSIDE_VIA_PHONE, ticket);
    CHECK_INT(due_at(&world, 0, due, &has_more), 1);
    CHECK_STR(due[0].ticket, ticket);
    enter_at_hub(&world, &booking, OUTSIDE_VIA_PHONE, ticket);
    (void)world_do(world.hub.store, &world.hub.env, OP_CANCEL, ticket, "", PROOF_GENUINE);
    CHECK_INT(
        world_int(world.hub.store, "SELECT count(*) FROM desk_order WHERE ref LIKE '%/cancel'"), 1);
    set_printer(&world, false);
    world_stop(&world);
}

/* A restored hub hears anew of what was on paper long since, of a move before its ticket. */
static void test_restored(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    world_start(&world, 2);
    set_printer(&world, true);
    world_settle(&world);
    world_copy(&world, "hub");
    (void)world_file(&world.kiosks[0], ticket);
    world_settle(&world);
    (void)world_do(world.kiosks[1].store, &world.kiosks[1].env, OP_WITHDRAW, ticket, "",
                   PROOF_GENUINE);
    world_settle(&world);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM desk_order"), 2);
    world.clock.wall += 3 * DAY_S;
    link_hub_stop(&world.hub);
    world_put_back(&world, "hub");
    link_hub_start(&world.hub, world.folder, &world.clock);
    for (int i = 0; i < 20; i++) {
        (void)link_exchange(&world.kiosks[1], &world.hub, false);
    }
    world_settle(&world);
    CHECK_STR(world_state(world.hub.store, ticket), "withdrawn");
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM desk_order"), 0);
    set_printer(&world, false);
    world_stop(&world);
}

int main(void)
{
    test_restored();
    test_one_goes_first();
    test_orders_from_elsewhere();
    test_orders_from_phones();
    return check_done();
}
