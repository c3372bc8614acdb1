/* A kiosk that its own hub refuses: it knows, keeps what it has, and is taken back with a new
 * token as who it was. */
#include <stdio.h>
#include <string.h>

#include "core/store/ops/fleet.h"
#include "core/store/records/query.h"
#include "support/check.h"
#include "support/world.h"

static void retire(struct world *world, const char *kiosk)
{
    struct verdict verdict;
    struct apply_context context = {.arrived_at = world->clock.wall, .by_staff = true};
    char body[64];
    snprintf(body, sizeof body, "{\"kiosk\":\"%s\"}", kiosk);
    CHECK_INT(store_submit(world->hub.store, OP_RETIRE, body, NULL, &context, NULL, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

/* Starts the kiosk's link anew with this token, as a program does that is started with --enroll. */
static void show_token(struct world *world, int kiosk, const char *token)
{
    struct test_kiosk *it = &world->kiosks[kiosk];
    char name[8];
    snprintf(name, sizeof name, "k%d.db", kiosk);
    link_kiosk_stop(it);
    link_kiosk_start(it, world->folder, name, &world->clock, token);
}

static void check_refused(const struct test_kiosk *kiosk, enum sync_problem problem)
{
    CHECK_INT(sync_client_state(kiosk->client), SYNC_REFUSED);
    CHECK_INT(sync_client_problem(kiosk->client), problem);
    CHECK_INT(sync_refusal(kiosk->store), problem);
}

static void check_kiosk(struct store *store, const char *expected)
{
    char kiosk[META_VALUE_MAX] = "";
    CHECK(store_meta_get(store, "kiosk", kiosk, sizeof kiosk));
    CHECK_STR(kiosk, expected);
}

static void test_retired_and_taken_back(void)
{
    struct world world;
    char token[96], first[96], ticket[TICKET_SIZE];
    world_start(&world, 2);
    struct test_kiosk *kiosk = &world.kiosks[0];
    link_token(&world.hub, first);
    show_token(&world, 0, first);
    CHECK(link_settle(kiosk, &world.hub)); /* not refused: the token is left alone */
    retire(&world, "demo-1");
    link_book(kiosk, small, 1, "hub", 1, ticket); /* it does not know yet */
    show_token(&world, 0, NULL);
    CHECK(!link_settle(kiosk, &world.hub));
    check_refused(kiosk, SYNC_RETIRED);
    show_token(&world, 0, NULL);
    check_refused(kiosk, SYNC_RETIRED); /* before anybody was asked */
    CHECK_STR(world_state(world.hub.store, ticket), "");

    link_token(&world.hub, token);
    show_token(&world, 0, token);
    CHECK(link_exchange(kiosk, &world.hub, false)); /* hello: refused */
    CHECK(link_exchange(kiosk, &world.hub, true));  /* enrolled, but the answer is lost */
    CHECK(link_settle(kiosk, &world.hub));
    CHECK_INT(sync_client_state(kiosk->client), SYNC_ONLINE);
    CHECK_INT(sync_refusal(kiosk->store), SYNC_OK);
    check_kiosk(kiosk->store, "demo-1");
    world_settle(&world);
    CHECK_STR(world_state(world.hub.store, ticket), "booked");
    CHECK(world_agrees(&world, 0) && world_agrees(&world, 1));

    /* The token that took it back does so once. */
    retire(&world, "demo-1");
    show_token(&world, 0, token);
    CHECK(!link_settle(kiosk, &world.hub));
    check_refused(kiosk, SYNC_RETIRED);
    show_token(&world, 0, first);
    world_settle(&world);
    CHECK_INT(sync_client_state(kiosk->client), SYNC_ONLINE);
    world_stop(&world);
}

/* A hub with one kiosk is copied, and enrols a second one. */
static struct test_kiosk *enrol_after_copy(struct world *world)
{
    char token[96];
    world_start(world, 1);
    world_copy(world, "hub");
    link_token(&world->hub, token);
    link_kiosk_start(&world->kiosks[1], world->folder, "k1.db", &world->clock, token);
    world->kiosks_len = 2;
    world_settle(world);
    check_kiosk(world->kiosks[1].store, "demo-2");
    return &world->kiosks[1];
}

static void go_back(struct world *world)
{
    link_hub_stop(&world->hub);
    world_put_back(world, "hub");
    link_hub_start(&world->hub, world->folder, &world->clock);
}

/* Of a hub that gave none yet. */
static void drop_certificate(struct test_kiosk *kiosk)
{
    CHECK_INT(store_meta_set(kiosk->store, "certificate", ""), OK);
}

/* Nobody touches anything. */
static void test_known_by_certificate(void)
{
    struct world world;
    char before[TICKET_SIZE], late[TICKET_SIZE];
    struct test_kiosk *kiosk = enrol_after_copy(&world);
    world_file(kiosk, before);
    world_settle(&world);
    instant filed_at = world.clock.wall;
    go_back(&world);
    world.clock.wall += DAY_S;
    link_book(kiosk, small, 1, "hub", 1, late);
    world_settle(&world);
    CHECK_INT(sync_client_state(kiosk->client), SYNC_ONLINE);
    CHECK_INT(sync_refusal(kiosk->store), SYNC_OK);
    CHECK_STR(world_state(world.hub.store, before), "filed");
    CHECK_STR(world_state(world.hub.store, late), "booked");
    CHECK_INT(world_int(world.hub.store, "SELECT min(judged_at) FROM op WHERE kind = 'file'"),
              filed_at);
    CHECK(world_agrees(&world, 0) && world_agrees(&world, 1));
    world_stop(&world);
}

/* Another hub's certificate, another kiosk's, or one with a word changed, opens nothing. */
static void test_certificate_is_checked(void)
{
    struct world world;
    char own[META_VALUE_MAX], other[META_VALUE_MAX];
    struct test_kiosk *kiosk = enrol_after_copy(&world);
    CHECK(store_meta_get(kiosk->store, "certificate", own, sizeof own));
    CHECK(store_meta_get(world.kiosks[0].store, "certificate", other, sizeof other));
    go_back(&world);
    CHECK_INT(store_meta_set(kiosk->store, "certificate", other), OK);
    CHECK(!link_settle(kiosk, &world.hub));
    check_refused(kiosk, SYNC_UNKNOWN_HERE);
    char *station = strstr(own, "\"station\":\"demo\"");
    CHECK(station != NULL);
    station[strlen("\"station\":\"")] = 'm';
    CHECK_INT(store_meta_set(kiosk->store, "certificate", own), OK);
    CHECK(!link_settle(kiosk, &world.hub));
    check_refused(kiosk, SYNC_UNKNOWN_HERE);
    station[strlen("\"station\":\"")] = 'd';
    CHECK_INT(store_meta_set(kiosk->store, "certificate", own), OK);
    world_settle(&world); /* refused, it goes on asking */
    CHECK_INT(sync_refusal(kiosk->store), SYNC_OK);
    world_stop(&world);
}

/* One that was retired is not taken back because the hub has forgotten both. */
static void test_retired_and_forgotten(void)
{
    struct world world;
    struct test_kiosk *kiosk = enrol_after_copy(&world);
    retire(&world, "demo-2");
    CHECK(!link_settle(kiosk, &world.hub));
    check_refused(kiosk, SYNC_RETIRED);
    go_back(&world);
    CHECK(!link_settle(kiosk, &world.hub));
    check_refused(kiosk, SYNC_UNKNOWN_HERE);
    world_stop(&world);
}

/* The hub goes back to a copy from before a kiosk was enrolled. */
static void test_unknown_after_a_restore(void)
{
    struct world world;
    char token[96], known[TICKET_SIZE], late[TICKET_SIZE];
    struct test_kiosk *kiosk = enrol_after_copy(&world);
    world_file(kiosk, known);
    world_settle(&world);
    instant filed_at = world.clock.wall;
    drop_certificate(kiosk);
    go_back(&world);
    world.clock.wall += DAY_S;
    link_book(kiosk, small, 1, "hub", 1, late);
    CHECK(!link_settle(kiosk, &world.hub));
    check_refused(kiosk, SYNC_UNKNOWN_HERE);

    link_token(&world.hub, token);
    show_token(&world, 1, token);
    world_settle(&world);
    check_kiosk(kiosk->store, "demo-2");
    CHECK_STR(world_state(world.hub.store, known), "filed");
    CHECK_STR(world_state(world.hub.store, late), "booked");
    CHECK_INT(world_int(world.hub.store, "SELECT min(judged_at) FROM op WHERE kind = 'file'"),
              filed_at);
    world_stop(&world);
}

/* The same, but the number was given again meanwhile. */
static void test_number_taken(void)
{
    struct world world;
    char token[96];
    enrol_after_copy(&world);
    go_back(&world);
    link_token(&world.hub, token);
    link_kiosk_start(&world.kiosks[2], world.folder, "k2.db", &world.clock, token);
    world.kiosks_len = 3;
    CHECK(link_settle(&world.kiosks[2], &world.hub));
    check_kiosk(world.kiosks[2].store, "demo-2");

    link_token(&world.hub, token);
    show_token(&world, 1, token);
    CHECK(!link_settle(&world.kiosks[1], &world.hub));
    check_refused(&world.kiosks[1], SYNC_TAKEN);
    CHECK(link_settle(&world.kiosks[2], &world.hub));
    world_stop(&world);
}

/* What another hub, a proxy or a portal says ends no promise. */
static void test_unsigned_is_offline(void)
{
    static const char *const answers[] = {"{\"error\":\"retired\"}",
                                          "{\"error\":\"unknown_kiosk\"}",
                                          "{\"error\":\"retired\",\"signature\":\"00\"}"};
    struct world world;
    world_start(&world, 1);
    world_restart_kiosk(&world, 0);
    struct sync_client *client = world.kiosks[0].client;
    for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
        struct sync_request request;
        int64_t wait = 0;
        sync_client_retry_now(client);
        CHECK(sync_client_next(client, &request, &wait));
        sync_client_answer(client, 403, NULL, 0, answers[i], strlen(answers[i]));
        CHECK_INT(sync_client_state(client), SYNC_OFFLINE);
        CHECK_INT(sync_refusal(world.kiosks[0].store), SYNC_OK);
    }
    world_stop(&world);
}

/* A box in between shows the hub a bad hello in this kiosk's name, and the kiosk the hub's genuine
 * answer to it. */
static void test_made_up_hello(void)
{
    struct world world;
    struct sync_request request;
    struct hub_answer answer;
    struct arena arena = {0};
    int64_t wait = 0;
    bool has_changed;
    instant due;
    world_start(&world, 1);
    world_restart_kiosk(&world, 0);
    struct sync_client *client = world.kiosks[0].client;
    CHECK(sync_client_next(client, &request, &wait));
    char *body = arena_strndup(&arena, request.body, request.body_len);
    char *digit = strstr(body, "\"signature\":\"") + strlen("\"signature\":\"");
    *digit = *digit == '0' ? '1' : '0';
    struct hub_request bad = {.path = request.path, .body = body, .body_len = request.body_len};
    hub_step(world.hub.hub, &arena, &bad, 1, &answer, &has_changed, &due);
    CHECK_INT(answer.http_status, 403);
    sync_client_answer(client, answer.http_status, NULL, 0, answer.body, answer.body_len);
    CHECK_INT(sync_client_state(client), SYNC_OFFLINE);
    CHECK_INT(sync_refusal(world.kiosks[0].store), SYNC_OK);
    world_settle(&world);
    CHECK_INT(sync_client_state(client), SYNC_ONLINE);
    arena_fini(&arena);
    world_stop(&world);
}

/* It goes on asking, slowly. */
static void test_pace(void)
{
    struct world world;
    struct sync_request request;
    int64_t wait = 0;
    world_start(&world, 1);
    retire(&world, "demo-1");
    CHECK(!link_settle(&world.kiosks[0], &world.hub));
    CHECK(!sync_client_next(world.kiosks[0].client, &request, &wait));
    CHECK(wait - world.clock.mono_ms >= 30000 && wait - world.clock.mono_ms <= 60000);
    world_stop(&world);
}

int main(void)
{
    test_retired_and_taken_back();
    test_known_by_certificate();
    test_certificate_is_checked();
    test_retired_and_forgotten();
    test_unknown_after_a_restore();
    test_number_taken();
    test_unsigned_is_offline();
    test_made_up_hello();
    test_pace();
    return check_done();
}
