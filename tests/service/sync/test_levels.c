/* Tests sync between mismatched releases: a kiosk whose compatibility level is below the hub's
 * minimum, and a hub whose level is below the kiosk's (core/fleet/level.h). */
#include "base/scope.h"
#include "base/str.h"
#include "core/fleet/level.h"
#include "core/fleet/manage.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "support/check.h"
#include "support/hire.h"

#define OPEN_ALARMS "SELECT count(*) FROM alarm WHERE closed_at = 0"
#define BOOKINGS "SELECT count(*) FROM booking WHERE state = 'booked'"
#define REVISION "SELECT CAST(value AS INTEGER) FROM setting WHERE key = 'revision'"

static void submit(struct test_kiosk *kiosk, enum op_kind kind, const char *body,
                   char id[2 * OP_ID_SIZE + 1])
{
    struct apply_context context = {.arrived_at = kiosk->env.wall(kiosk->env.ctx)};
    struct verdict verdict;
    struct op_id op;
    CHECK_INT(store_submit(kiosk->store, kind, body, nullptr, &context, &op, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    hex_encode(op.bytes, sizeof op.bytes, id);
}

/* Syncs every kiosk a few times. Unlike world_settle, it tolerates ops that stay unsent. */
static void exchange(struct world *world)
{
    for (int i = 0; i < 4 * world->kiosks_len; i++) {
        (void)link_settle(&world->kiosks[i % world->kiosks_len], &world->hub);
    }
}

static void start(struct world *world)
{
    world_start_with(world, 2,
                     "[\"duty\",\"night\",{\"id\":\"night\",\"station\":\"demo\",\"phone\":\"000\","
                     "\"weekdays\":[\"wed\"],\"overnight\":true}]");
}

/* Checks that the first kiosk learns through sync of an alarm raised at the second kiosk, of that
 * alarm's end, and of the dismissal of the staff member `member`. */
static void check_hears(struct world *world, const char *member)
{
    struct store *store = world->kiosks[0].store;
    char id[2 * OP_ID_SIZE + 1], body[64];
    struct clerk clerk;
    struct member known;
    int64_t before = world_int(store, OPEN_ALARMS);
    hire_alone(world, member, MEMBER_OFFICER, "demo", &clerk);
    submit(&world->kiosks[1], OP_SOS, "{}", id);
    exchange(world);
    CHECK_INT(world_int(store, OPEN_ALARMS), before + 1);
    (void)snprintf(body, sizeof body, "{\"op\":\"%s\"}", id);
    submit(&world->kiosks[1], OP_SOS_OFF, body, id);
    hire_end(world, member);
    exchange(world);
    CHECK_INT(world_int(store, OPEN_ALARMS), before);
    CHECK(member_find(store, member, &known) && !known.is_active);
}

static bool is_named_as_outdated(struct world *world)
{
    SCOPED_ARENA arena = {};
    struct kiosk_health *all = nullptr;
    bool is_named = false;
    CHECK_INT(kiosk_list(world->hub.store, "demo", world->clock.wall, &arena, &all), 2);
    for (size_t i = 0; i < all[0].troubles_len; i++) {
        is_named = is_named || str_equal(all[0].troubles[i].word, TROUBLE_OUTDATED);
    }
    return is_named;
}

static void become(struct world *world, enum release release)
{
    world_restart_kiosk(world, 0);
    world->kiosks[0].release = release;
    exchange(world);
}

static void publish_without_the_duty(struct world *world)
{
    fixture_publish(world->hub.store, 3, 12);
    exchange(world);
}

static void test_an_outdated_kiosk(bool does_hub_forget_its_runs)
{
    struct world world;
    SCOPED_BUF heard = {};
    char id[2 * OP_ID_SIZE + 1], ticket[TICKET_SIZE];
    start(&world);
    struct test_kiosk *kiosk = &world.kiosks[0];
    int64_t objects = world_int(kiosk->store, "SELECT count(*) FROM content");
    become(&world, RELEASE_0_9);
    kiosk->heard = &heard;
    CHECK(is_named_as_outdated(&world));
    CHECK_INT(world_int(world.hub.store, "SELECT sum(granted - returned) FROM pool"
                                         " WHERE owner = 'demo-1'"),
              0);
    if (does_hub_forget_its_runs) {
        feed_begin_anew(world.hub.store);
    }
    publish_without_the_duty(&world);
    check_hears(&world, "li");
    submit(kiosk, OP_SOS, "{}", id);
    (void)link_book(kiosk, large, 1, "hub", 1, ticket);
    exchange(&world);
    CHECK_INT(world_int(world.kiosks[1].store, OPEN_ALARMS), 1);
    CHECK_STR(world_state(kiosk->store, ticket), "booked");
    CHECK_INT(world_int(kiosk->store, "SELECT count(*) FROM content"), objects);
    CHECK_INT(world_int(kiosk->store, REVISION), 2);
    CHECK(strstr(heard.data, "\"snapshot\":true") == nullptr);
    CHECK(strstr(heard.data, "\"t\":\"ticket\"") == nullptr);

    kiosk->heard = nullptr;
    become(&world, RELEASE_TODAY);
    CHECK(!is_named_as_outdated(&world));
    CHECK_INT(world_int(kiosk->store, REVISION), 3);
    CHECK(world_agrees(&world, 0));
    world_stop(&world);
}

/* The hub must send the setting "ops", which lists the op kinds that it accepts. A kiosk of release
 * 0.8 or earlier offers no emergency button unless "sos" is in that list. */
static void test_an_outdated_kiosk_is_told_its_ops(void)
{
    struct world world;
    char ops[META_VALUE_MAX] = "";
    start(&world);
    become(&world, RELEASE_0_9);
    CHECK_INT(store_ops_tell(world.hub.store), OK);
    exchange(&world);
    CHECK(store_setting_get(world.kiosks[0].store, "ops", ops, sizeof ops));
    CHECK(strstr(ops, " sos sos_off ") != nullptr);
    world_stop(&world);
}

/* The second kiosk stands in for a kiosk of the hub's own release, because its sync session began
 * before is_rolled_back was set. */
static void test_a_hub_that_was_rolled_back(void)
{
    struct world world;
    char id[2 * OP_ID_SIZE + 1], ticket[TICKET_SIZE];
    start(&world);
    struct test_kiosk *kiosk = &world.kiosks[0];
    world_restart_hub(&world);
    CHECK(link_settle(&world.kiosks[1], &world.hub));
    world.hub.is_rolled_back = true;
    exchange(&world);
    CHECK_INT(sync_client_state(kiosk->client), SYNC_OFFLINE);
    CHECK_INT(sync_client_problem(kiosk->client), SYNC_VERSION);
    CHECK(!sync_client_ask(kiosk->client, "{\"ask\":\"day\"}"));

    (void)link_book(kiosk, large, 1, "hub", 1, ticket);
    submit(kiosk, OP_SOS, "{}", id);
    publish_without_the_duty(&world);
    CHECK_INT(world_int(world.kiosks[1].store, OPEN_ALARMS), 1);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM op WHERE kiosk = 'demo-1'"), 0);
    CHECK_INT(world_int(kiosk->store, REVISION), 2);
    check_hears(&world, "li");

    world_restart_hub(&world);
    world.hub.is_rolled_back = false;
    exchange(&world);
    CHECK_INT(sync_client_state(kiosk->client), SYNC_ONLINE);
    CHECK_INT(world_int(world.hub.store, BOOKINGS), 1);
    CHECK_INT(world_int(world.hub.store, OPEN_ALARMS), 1);
    CHECK_INT(world_int(kiosk->store, REVISION), 3);
    CHECK(world_agrees(&world, 0));
    world_stop(&world);
}

int main(void)
{
    test_an_outdated_kiosk(false);
    test_an_outdated_kiosk(true);
    test_an_outdated_kiosk_is_told_its_ops();
    test_a_hub_that_was_rolled_back();
    return check_done();
}
