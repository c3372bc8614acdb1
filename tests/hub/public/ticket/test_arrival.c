/* Tests requests whose time limit promises that staff will come or will make contact. Recording an
 * arrival fulfils the first kind, as at the kiosk, until the request is reopened. Recording a phone
 * call fulfils the second. */
#include "core/crypto/ticket.h"
#include "core/i18n/msg/tickets.h"
#include "hub/public/ticket/phone.h"
#include "lib/db/db.h"
#include "service/public/switch.h"
#include "support/check.h"
#include "support/hire.h"

static const char content[] =
    "[\"request\",\"leak\",{\"id\":\"leak\",\"station\":\"demo\",\"name\":\"L\","
    "\"urgencies\":[{\"id\":\"urgent\",\"name\":\"U\",\"arrival\":true,"
    "\"within\":{\"unit\":\"hours\",\"n\":2}}]}],"
    "[\"request\",\"ring\",{\"id\":\"ring\",\"station\":\"demo\",\"name\":\"R\","
    "\"urgencies\":[{\"id\":\"urgent\",\"name\":\"U\",\"days_after_contact\":5,"
    "\"promise\":\"We ring\",\"within\":{\"unit\":\"hours\",\"n\":2}}]}]";

static struct verdict move(struct world *world, const char *ticket, enum op_kind kind)
{
    return world_do(world->hub.store, &world->hub.env, kind, ticket,
                    ",\"by\":\"li\",\"note\":\"reached\"", PROOF_NONE);
}

static instant read_due(struct store *store, const char *ticket)
{
    return db_int(store_db(store), 0, "SELECT due_at FROM request WHERE ticket = ?1", "s", ticket);
}

/* Returns the due time against which the on-time rate measures the request. */
static instant read_promise(struct world *world, const char *ticket)
{
    return db_int(store_db(world->hub.store), 0,
                  "SELECT p.due_at FROM request r JOIN request_promise p ON p.op = r.op"
                  " WHERE r.ticket = ?1",
                  "s", ticket);
}

/* If staff phone the resident after announcing a delay, the resident still sees the delay, and the
 * statistics still count it. */
static void check_contact_after_delay(struct world *world, struct arena *arena, instant due_at)
{
    char delayed[TICKET_SIZE];
    file_as(world, "ring", "", "", delayed);
    CHECK_INT(move(world, delayed, OP_TAKE).code, VERDICT_ACCEPTED);
    const char *delay =
        arena_printf(arena, ",\"by\":\"li\",\"note\":\"n\",\"number\":%d", TEST_NOW + 25 * DAY_S);
    instant until =
        world_do(world->hub.store, &world->hub.env, OP_DELAY, delayed, delay, PROOF_NONE).due_at;
    CHECK(until > due_at);
    CHECK_INT(move(world, delayed, OP_FOLLOW_UP).code, VERDICT_ACCEPTED);
    world_settle(world);
    CHECK_INT(read_due(world->hub.store, delayed), until);
    CHECK_INT(read_due(world->kiosks[0].store, delayed), until);
    CHECK_INT(read_promise(world, delayed), due_at);
}

static void test_a_contact(void)
{
    struct world world;
    struct phone phone;
    struct ticket said = {
        .kind = TICKET_REQUEST, .issued_at = TEST_NOW, .verdict = VERDICT_ACCEPTED};
    char token[TOKEN_TEXT_SIZE], late[TICKET_SIZE], leak[TICKET_SIZE];
    world_start_with(&world, 1, content);
    CHECK_INT(public_switch_set(world.hub.store, true), OK);
    file_as(&world, "ring", "", "", said.number);
    instant missed_at = file_as(&world, "ring", "", "", late).due_at;
    file_as(&world, "leak", "", "", leak);
    ticket_sign(&said, &world.kiosks[0].keys, token);
    phone_open(&phone, world.hub.store, &world.hub.env, &world.hub.keys);
    phone.now = TEST_NOW + 3 * HOUR_S;
    CHECK_INT(move(&world, said.number, OP_FOLLOW_UP).reason, REASON_NOT_ALLOWED_NOW);
    CHECK_INT(move(&world, said.number, OP_TAKE).code, VERDICT_ACCEPTED);
    phone_get(&phone, arena_printf(&phone.arena, "/T/%s.%s", said.number, token));
    CHECK(phone_shows(&phone, text_get(LANG_ZH, MSG_TICKET_OVERDUE)) &&
          phone_shows(&phone, "We ring"));

    instant due_at = move(&world, said.number, OP_FOLLOW_UP).due_at;
    world_settle(&world);
    CHECK(due_at > TEST_NOW + 5 * DAY_S);
    CHECK_INT(read_due(world.hub.store, said.number), due_at);
    CHECK_INT(read_due(world.kiosks[0].store, said.number), due_at);
    CHECK_INT(read_promise(&world, said.number), due_at);
    phone_get(&phone, arena_printf(&phone.arena, "/T/%s.%s", said.number, token));
    CHECK(phone_shows(&phone, text_get(LANG_ZH, MSG_EVENT_CONTACTED)));
    CHECK(!phone_shows(&phone, text_get(LANG_ZH, MSG_TICKET_OVERDUE)) &&
          !phone_shows(&phone, "We ring"));

    /* A second phone call to the resident does not extend the time limit. Neither does a first
     * call, if the form promises more than a contact. */
    CHECK_INT(move(&world, said.number, OP_FOLLOW_UP).reason, REASON_NOT_ALLOWED_NOW);
    CHECK_INT(move(&world, leak, OP_TAKE).code, VERDICT_ACCEPTED);
    CHECK_INT(move(&world, leak, OP_FOLLOW_UP).reason, REASON_NOT_ALLOWED_NOW);

    check_contact_after_delay(&world, &phone.arena, due_at);

    /* A late call stays late in the figures. */
    world.clock.wall = missed_at + 1;
    CHECK_INT(move(&world, late, OP_TAKE).code, VERDICT_ACCEPTED);
    CHECK_INT(move(&world, late, OP_FOLLOW_UP).code, VERDICT_ACCEPTED);
    CHECK(read_due(world.hub.store, late) >= due_at);
    CHECK_INT(read_promise(&world, late), missed_at);

    /* A reopened request gets a new time limit for contacting the resident, which the on-time rate
     * ignores. */
    CHECK_INT(move(&world, said.number, OP_DONE).code, VERDICT_ACCEPTED);
    world.clock.wall += 4 * DAY_S;
    CHECK_INT(move(&world, said.number, OP_REDO).code, VERDICT_ACCEPTED);
    CHECK_INT(move(&world, said.number, OP_TAKE).code, VERDICT_ACCEPTED);
    CHECK(move(&world, said.number, OP_FOLLOW_UP).due_at > due_at);
    CHECK_INT(read_promise(&world, said.number), due_at);
    phone_close(&phone);
    world_stop(&world);
}

static void test_an_arrival(void)
{
    static const struct {
        enum op_kind move;
        bool is_overdue;
    } steps[] = {{OP_TAKE, true},  {OP_WORK, false}, {OP_TRANSFER, false}, {OP_TAKE, false},
                 {OP_DONE, false}, {OP_REDO, true},  {OP_TAKE, true}};
    struct world world;
    struct phone phone;
    struct ticket said = {
        .kind = TICKET_REQUEST, .issued_at = TEST_NOW, .verdict = VERDICT_ACCEPTED};
    char token[TOKEN_TEXT_SIZE];
    world_start_with(&world, 1, content);
    CHECK_INT(public_switch_set(world.hub.store, true), OK);
    file_as(&world, "leak", "", "", said.number);
    ticket_sign(&said, &world.kiosks[0].keys, token);
    phone_open(&phone, world.hub.store, &world.hub.env, &world.hub.keys);
    phone.now = TEST_NOW + 3 * HOUR_S;
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        struct verdict verdict = world_do(world.hub.store, &world.hub.env, steps[i].move,
                                          said.number, ",\"by\":\"li\",\"note\":\"n\"", PROOF_NONE);
        CHECK_INT(verdict.code, VERDICT_ACCEPTED);
        phone_get(&phone, arena_printf(&phone.arena, "/T/%s.%s", said.number, token));
        CHECK_INT(phone.status, 200);
        CHECK_INT(phone_shows(&phone, text_get(LANG_ZH, MSG_TICKET_OVERDUE)), steps[i].is_overdue);
    }
    phone_close(&phone);
    world_stop(&world);
}

int main(void)
{
    test_an_arrival();
    test_a_contact();
    return check_done();
}
