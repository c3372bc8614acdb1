/* A hub takes the ops and alarms of every release. The messages here are written out as release
 * 6ec1134 wrote them, so that they do not follow a change of today's kiosk. */
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/session.h"
#include "core/domain/number.h"
#include "core/store/internal.h"
#include "core/store/ops/fleet.h"
#include "service/sync/wire.h"
#include "support/check.h"
#include "support/world.h"

struct old_kiosk {
    struct test_hub *hub;
    char id[KIOSK_ID_SIZE];
    struct kiosk_keys keys;
    struct exchange mine;
    unsigned char nonce[NONCE_SIZE];
};

/* Passes one HTTP request to the hub, and checks its status. Returns the JSON response, which the
 * caller releases. */
static json_t *send_request(struct test_hub *hub, struct hub_request request, int expected_status)
{
    SCOPED_ARENA arena = {};
    struct hub_answer answer;
    bool has_changed = false;
    instant due = 0;
    request.body_len = strlen(request.body);
    hub_step(hub->hub, &arena, &request, 1, &answer, &has_changed, &due);
    CHECK_INT(answer.http_status, expected_status);
    return json_loadb(answer.body, answer.body_len, 0, nullptr);
}

static json_t *say_hello(struct old_kiosk *kiosk, int version, int expected_status)
{
    const struct env *env = &kiosk->hub->env;
    SCOPED_BUF body = {};
    env->random(env->ctx, kiosk->nonce, NONCE_SIZE);
    exchange_make(env, &kiosk->mine);
    struct wire_part parts[] = {{kiosk->id, strlen(kiosk->id)},
                                {kiosk->mine.public_key, KEY_SIZE},
                                {kiosk->nonce, NONCE_SIZE}};
    buf_printf(&body, "{\"v\":%d,\"kiosk\":\"%s\",", version, kiosk->id);
    wire_put_hex(&body, "key", kiosk->mine.public_key, KEY_SIZE);
    buf_putc(&body, ',');
    wire_put_hex(&body, "nonce", kiosk->nonce, NONCE_SIZE);
    buf_putc(&body, ',');
    wire_sign(kiosk->keys.sign_secret, "yizhan hello 1", parts, 3, &body, "signature");
    buf_putc(&body, '}');
    return send_request(kiosk->hub, (struct hub_request){.path = "/v1/hello", .body = body.data},
                        expected_status);
}

static void take_hello(struct old_kiosk *kiosk, const json_t *answer, struct session_keys *out)
{
    unsigned char chain[HASH_SIZE] = {};
    unsigned char their_key[KEY_SIZE] = {};
    const char *session = wire_text(answer, "session");
    const char *now = wire_text(answer, "now");
    char life[48];
    (void)snprintf(life, sizeof life, "%lld.%lld", (long long)wire_int(answer, "incarnation", 0),
                   (long long)wire_int(answer, "last_seq", 0));
    CHECK(wire_hex(answer, "chain", chain, sizeof chain));
    CHECK(wire_hex(answer, "key", their_key, sizeof their_key));
    struct wire_part parts[] = {{kiosk->nonce, NONCE_SIZE}, {kiosk->mine.public_key, KEY_SIZE},
                                {their_key, KEY_SIZE},      {session, strlen(session)},
                                {now, strlen(now)},         {life, strlen(life)},
                                {chain, sizeof chain}};
    CHECK(wire_signature_is_good(kiosk->hub->keys.sign_public, "yizhan hello answer 1", parts, 7,
                                 answer, "signature"));
    CHECK(exchange_derive(&kiosk->mine, their_key, true, out));
}

static void test_first_release_is_served(struct old_kiosk *kiosk)
{
    static const char body[] = "{\"incarnation\":7,\"ops\":[],\"remaining\":0,"
                               "\"cursor\":{\"run\":\"\",\"seq\":0},\"wait_ms\":0}";
    struct session_keys keys = {};
    char mac[MAC_HEX_SIZE];
    json_auto_t *hello = say_hello(kiosk, 1, 200);
    take_hello(kiosk, hello, &keys);
    session_mac(keys.kiosk_to_hub, "/v1/sync", 1, body, strlen(body), mac);
    struct hub_request request = {.path = "/v1/sync",
                                  .session = wire_text(hello, "session"),
                                  .counter = "1",
                                  .mac = mac,
                                  .body = body};
    json_auto_t *answer = send_request(kiosk->hub, request, 200);
    CHECK(json_is_array(json_object_get(answer, "verdicts")));
    CHECK(json_array_size(json_object_get(answer, "rows")) > 0);
    CHECK(wire_int(json_object_get(answer, "cursor"), "seq", -1) >= 0);
}

/* Syncs as the old kiosk, with the JSON `members` added to the request, and returns the hub's
 * response. The feed cursor is taken from the response `earlier`, which is released and may be
 * NULL. */
static json_t *sync_with(struct old_kiosk *kiosk, json_t *earlier, const char *members)
{
    const json_t *cursor = json_object_get(earlier, "cursor");
    struct session_keys keys = {};
    SCOPED_BUF body = {};
    char mac[MAC_HEX_SIZE];
    json_auto_t *hello = say_hello(kiosk, 1, 200);
    take_hello(kiosk, hello, &keys);
    buf_printf(&body,
               "{\"incarnation\":7,\"ops\":[],\"remaining\":0,"
               "\"cursor\":{\"run\":\"%s\",\"seq\":%lld},\"wait_ms\":0%s}",
               wire_text(cursor, "run"), (long long)wire_int(cursor, "seq", 0), members);
    session_mac(keys.kiosk_to_hub, "/v1/sync", 1, body.data, body.len, mac);
    json_t *answer = send_request(kiosk->hub,
                                  (struct hub_request){.path = "/v1/sync",
                                                       .session = wire_text(hello, "session"),
                                                       .counter = "1",
                                                       .mac = mac,
                                                       .body = body.data},
                                  200);
    json_decref(earlier);
    return answer;
}

static bool mentions(json_t *answer, const char *text)
{
    SCOPED_FREE char *all = json_dumps(answer, JSON_COMPACT);
    bool is_there = strstr(all, text) != nullptr;
    json_decref(answer);
    return is_there;
}

/* The feed must omit staff's replies to requests, because kiosks of release 6ec1134 show what they
 * hold to anybody who types the ticket's number. */
static void test_the_feed_has_no_replies_and_no_content(struct old_kiosk *kiosk)
{
    struct store *hub = kiosk->hub->store;
    const struct env *env = &kiosk->hub->env;
    char ticket[TICKET_SIZE], more[200];
    number_make(NUMBER_OF_HUB, 5, ticket);
    (void)snprintf(more, sizeof more,
                   ",\"request\":\"hazard\",\"urgency\":\"urgent\",\"kiosk\":\"%s\"", kiosk->id);
    CHECK_INT(world_do(hub, env, OP_FILE, ticket, more, PROOF_NONE).code, VERDICT_ACCEPTED);
    (void)snprintf(more, sizeof more,
                   ",\"by\":\"li\",\"number\":%lld,\"until\":%lld,\"word\":\"lotus\"",
                   (long long)TEST_NOW + HOUR_S, (long long)TEST_NOW + 2 * HOUR_S);
    world_do(hub, env, OP_TAKE, ticket, ",\"by\":\"li\",\"note\":\"police\"", PROOF_NONE);
    world_do(hub, env, OP_AGREE, ticket, more, PROOF_NONE);
    static const char *const withheld[] = {
        "police",      "agreed_at",         "door_word",
        "series/talk", "\"snapshot\":true", "\"k\":\"revision\""};
    for (size_t i = 0; i < sizeof withheld / sizeof withheld[0]; i++) {
        CHECK(mentions(sync_with(kiosk, nullptr, ",\"content_keys\":9999"), withheld[i]));
        CHECK(!mentions(sync_with(kiosk, nullptr, ""), withheld[i]));
    }
}

/* The hub must refuse a ticket look-up (/v1/ask) from a kiosk of release 6ec1134, because that
 * kiosk would reprint a slip from a response that lacks the details. */
static void test_a_question_about_a_ticket_is_refused(struct old_kiosk *kiosk)
{
    struct session_keys keys = {};
    char mac[MAC_HEX_SIZE], ticket[TICKET_SIZE], question[128];
    number_make(NUMBER_OF_HUB, 5, ticket);
    (void)snprintf(question, sizeof question,
                   "{\"ask\":\"ticket\",\"ticket\":\"%s\",\"token\":\"\"}", ticket);
    json_auto_t *hello = say_hello(kiosk, 1, 200);
    take_hello(kiosk, hello, &keys);
    session_mac(keys.kiosk_to_hub, "/v1/ask", 1, question, strlen(question), mac);
    struct hub_request request = {.path = "/v1/ask",
                                  .session = wire_text(hello, "session"),
                                  .counter = "1",
                                  .mac = mac,
                                  .body = question};
    json_decref(send_request(kiosk->hub, request, 400));
}

/* The hub must send its list of accepted op kinds. Without "sos" in it, a kiosk up to release 0.8
 * offers no emergency button. */
static void test_the_list_of_ops_arrives(struct old_kiosk *kiosk)
{
    CHECK(mentions(sync_with(kiosk, nullptr, ""), " sos "));
}

static void test_unknown_version_is_refused(struct old_kiosk *kiosk)
{
    json_auto_t *answer = say_hello(kiosk, WIRE_VERSION + 1, 400);
    CHECK_STR(wire_text(answer, "error"), "version");
}

int main(void)
{
    struct world world;
    world_start_with(&world, 2,
                     "[\"series\",\"talk\",{\"id\":\"talk\",\"station\":\"demo\","
                     "\"repeat\":{\"every\":\"day\"},\"starts\":\"15:00\",\"ends\":\"16:00\","
                     "\"capacity\":9}]");
    struct old_kiosk kiosk = {.hub = &world.hub};
    kiosk_keys_make(&world.hub.env, &kiosk.keys);
    CHECK_INT(fleet_enroll_key(world.hub.store, "demo", kiosk.keys.sign_public, TEST_NOW, kiosk.id),
              OK);
    test_first_release_is_served(&kiosk);
    test_the_feed_has_no_replies_and_no_content(&kiosk);
    test_a_question_about_a_ticket_is_refused(&kiosk);
    test_the_list_of_ops_arrives(&kiosk);
    test_unknown_version_is_refused(&kiosk);
    world_stop(&world);
    return check_done();
}
