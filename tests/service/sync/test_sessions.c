/* The hub's table of sessions: nobody loses one because others say hello. */
#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "core/crypto/session.h"
#include "core/store/ops/fleet.h"
#include "service/sync/wire.h"
#include "support/check.h"
#include "support/world.h"

enum { OTHERS = 1500, TEXT_SIZE = 2048 };

/* One request at the hub; returns the HTTP status. */
static int ask_hub(struct test_hub *hub, const char *path, const char *body)
{
    struct arena arena = {0};
    struct hub_answer answer;
    struct hub_request call = {.path = path, .body = body, .body_len = strlen(body)};
    bool changed;
    instant due;
    hub_step(hub->hub, &arena, &call, 1, &answer, &changed, &due);
    int status = answer.http_status;
    arena_fini(&arena);
    return status;
}

static void write_hello(const struct env *env, const char *id, const struct kiosk_keys *keys,
                        char out[TEXT_SIZE])
{
    unsigned char nonce[NONCE_SIZE];
    struct exchange mine;
    struct buf body = {0};
    env->random(env->ctx, nonce, sizeof nonce);
    exchange_make(env, &mine);
    struct wire_part parts[] = {{id, strlen(id)}, {mine.public_key, KEY_SIZE}, {nonce, NONCE_SIZE}};
    buf_printf(&body, "{\"v\":%d,\"kiosk\":\"%s\",", WIRE_VERSION, id);
    wire_put_hex(&body, "key", mine.public_key, KEY_SIZE);
    buf_putc(&body, ',');
    wire_put_hex(&body, "nonce", nonce, NONCE_SIZE);
    buf_putc(&body, ',');
    wire_sign(keys->sign_secret, "yizhan hello 1", parts, 3, &body, "signature");
    buf_putc(&body, '}');
    snprintf(out, TEXT_SIZE, "%s", body.data);
    buf_fini(&body);
}

/* Whether the kiosk goes on in the session it has. */
static bool goes_on(struct world *world, int kiosk)
{
    struct test_kiosk *it = &world->kiosks[kiosk];
    char ticket[TICKET_SIZE];
    int64_t before = world_int(world->hub.store, "SELECT count(*) FROM request");
    world_file(it, ticket);
    return link_exchange(it, &world->hub, false) && sync_client_state(it->client) == SYNC_ONLINE &&
           world_int(world->hub.store, "SELECT count(*) FROM request") == before + 1;
}

static void test_fleet_larger_than_a_thousand(void)
{
    struct world world;
    char hello[TEXT_SIZE];
    char id[KIOSK_ID_SIZE];
    world_start(&world, 1);
    world_settle(&world);
    CHECK(goes_on(&world, 0));
    for (int i = 0; i < OTHERS; i++) {
        struct kiosk_keys keys;
        kiosk_keys_make(&world.hub.env, &keys);
        CHECK_INT(fleet_enroll_key(world.hub.store, "demo", keys.sign_public, TEST_NOW, id), OK);
        write_hello(&world.hub.env, id, &keys, hello);
        CHECK_INT(ask_hub(&world.hub, "/v1/hello", hello), 200);
    }
    CHECK(goes_on(&world, 0));
    world_stop(&world);
}

/* Whoever heard a hello on the line can send it again, and gets nothing and ends nothing by it. */
static void test_hello_again(void)
{
    struct world world;
    char hello[TEXT_SIZE];
    char id[KIOSK_ID_SIZE] = "";
    world_start(&world, 2);
    world_settle(&world);
    CHECK(store_meta_get(world.kiosks[0].store, "kiosk", id, sizeof id));
    write_hello(&world.hub.env, id, &world.kiosks[0].keys, hello);
    for (int i = 0; i < OTHERS; i++) {
        CHECK_INT(ask_hub(&world.hub, "/v1/hello", hello), 200);
    }
    CHECK(goes_on(&world, 0));
    CHECK(goes_on(&world, 1));
    world_stop(&world);
}

int main(void)
{
    test_fleet_larger_than_a_thousand();
    test_hello_again();
    return check_done();
}
