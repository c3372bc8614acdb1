#include "support/link.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/crypto/enrolment.h"
#include "core/crypto/personal.h"
#include "core/domain/number.h"
#include "core/store/ops/fleet.h"
#include "core/store/records/query.h"
#include "core/store/vault.h"

void link_hub_start(struct test_hub *hub, const char *folder, struct test_clock *clock)
{
    char why[256] = "";
    hub->env = fixture_env(clock);
    hub->folder = folder;
    hub->store = fixture_open(folder, "hub.db", STORE_HUB, &hub->env);
    if (hub->keys.sign_public[0] == 0 && hub->keys.sign_public[1] == 0) {
        hub_keys_make(&hub->env, &hub->keys);
    }
    enum status status = hub_open(hub->store, &hub->keys, &hub->env, "HTTPS://YIZHAN.INVALID",
                                  &hub->hub, why, sizeof why);
    assert(status == OK);
}

void link_hub_stop(struct test_hub *hub)
{
    hub_close(hub->hub);
    store_close(hub->store);
    hub->hub = NULL;
    hub->store = NULL;
}

void link_token(struct test_hub *hub, char out[96])
{
    link_token_of(hub, "demo", out);
}

void link_token_of(struct test_hub *hub, const char *station, char out[96])
{
    struct enrol_token token = {0};
    unsigned char hash[HASH_SIZE];
    str_copy(token.station, sizeof token.station, station);
    hub->env.random(hub->env.ctx, token.secret, sizeof token.secret);
    memcpy(token.hub_key, hub->keys.sign_public, KEY_SIZE);
    hub->env.hash(hub->env.ctx, token.secret, sizeof token.secret, hash);
    enum status status =
        fleet_token_add(hub->store, hash, station, hub->env.wall(hub->env.ctx) + DAY_S);
    assert(status == OK);
    enrol_token_format(&token, out);
}

void link_kiosk_start(struct test_kiosk *kiosk, const char *folder, const char *name,
                      struct test_clock *clock, const char *token)
{
    kiosk->env = fixture_env(clock);
    kiosk->store = fixture_open(folder, name, STORE_KIOSK, &kiosk->env);
    vault_take_over(kiosk->store);
    if (kiosk->keys.sign_public[0] == 0 && kiosk->keys.sign_public[1] == 0) {
        kiosk_keys_make(&kiosk->env, &kiosk->keys);
    }
    enum status status =
        sync_client_open(kiosk->store, &kiosk->keys, &kiosk->env, token, &kiosk->client);
    assert(status == OK);
}

void link_kiosk_stop(struct test_kiosk *kiosk)
{
    sync_client_close(kiosk->client);
    store_close(kiosk->store);
    kiosk->client = NULL;
    kiosk->store = NULL;
}

static bool carry(struct test_kiosk *kiosk, struct test_hub *hub, struct sync_request *request,
                  bool lose_answer)
{
    struct arena arena = {0};
    struct hub_answer answer;
    bool changed;
    instant due;
    if (hub == NULL || hub->hub == NULL) {
        sync_client_failed(kiosk->client, false);
        return false;
    }
    release_send(kiosk->release, kiosk->client, request);
    struct hub_request call = {.path = request->path,
                               .session = request->session,
                               .counter = request->counter,
                               .mac = request->mac,
                               .body = request->body,
                               .body_len = request->body_len};
    hub_step(hub->hub, &arena, &call, 1, &answer, &changed, &due);
    bool is_held = answer.hold;
    if (is_held) {
        sync_client_failed(kiosk->client, true);
    } else if (lose_answer) {
        sync_client_failed(kiosk->client, false);
    } else {
        if (kiosk->heard != NULL) {
            buf_append(kiosk->heard, answer.body, answer.body_len);
        }
        if (hub->is_rolled_back && str_equal(request->path, "/v1/hello")) {
            json_t *hello = json_loadb(answer.body, answer.body_len, 0, NULL);
            char *text = arena_alloc(&arena, answer.body_len);
            json_object_del(hello, "level");
            answer.body_len = json_dumpb(hello, text, answer.body_len, JSON_COMPACT);
            answer.body = text;
            json_decref(hello);
        }
        sync_client_answer(kiosk->client, answer.http_status, answer.mac, answer.retry_after_s,
                           answer.body, answer.body_len);
    }
    arena_fini(&arena);
    return !is_held;
}

bool link_exchange(struct test_kiosk *kiosk, struct test_hub *hub, bool lose_answer)
{
    struct sync_request request;
    int64_t wait;
    sync_client_retry_now(kiosk->client);
    return sync_client_next(kiosk->client, &request, &wait) &&
           carry(kiosk, hub, &request, lose_answer);
}

static void open_rows(struct test_kiosk *kiosk)
{
    for (int i = 0; i < kiosk->readers_len && (i == 0 || vault_has_gaps(kiosk->store)); i++) {
        vault_open(kiosk->store, &kiosk->readers[i]);
    }
}

bool link_settle(struct test_kiosk *kiosk, struct test_hub *hub)
{
    for (int i = 0; i < 300; i++) {
        struct sync_request request;
        int64_t wait;
        sync_client_retry_now(kiosk->client);
        if (!sync_client_next(kiosk->client, &request, &wait)) {
            return false;
        }
        bool is_poll = request.is_poll;
        if (!carry(kiosk, hub, &request, false)) {
            open_rows(kiosk);
            return is_poll && sync_client_state(kiosk->client) == SYNC_ONLINE;
        }
    }
    return false;
}

static void make_ticket(struct test_kiosk *kiosk, char *ticket)
{
    char number[META_VALUE_MAX] = "0";
    int64_t enrolment = 0;
    uint32_t random;
    store_meta_get(kiosk->store, "number", number, sizeof number);
    str_to_int(number, 0, 32767, &enrolment);
    kiosk->env.random(kiosk->env.ctx, &random, sizeof random);
    number_make((uint32_t)enrolment, random & 0x3fffffff, ticket);
}

/* phone 0: nobody says who it is from. */
static struct verdict submit_from(struct test_kiosk *kiosk, enum op_kind kind, const char *body,
                                  int phone)
{
    unsigned char box[64] = {(unsigned char)phone};
    struct verdict verdict;
    struct apply_context context = {.arrived_at = kiosk->env.wall(kiosk->env.ctx)};
    struct envelope envelope = {.key_id = "0123456789abcdef",
                                .box = box,
                                .box_len = sizeof box,
                                .has_contact = true,
                                .erase_days = 90};
    memset(envelope.contact, phone, sizeof envelope.contact);
    enum status status = store_submit(kiosk->store, kind, body, phone != 0 ? &envelope : NULL,
                                      &context, NULL, &verdict);
    assert(status == OK);
    return verdict;
}

struct verdict link_book(struct test_kiosk *kiosk, const char *session, int seats, const char *pool,
                         int phone, char *ticket)
{
    return link_book_with(kiosk, session, seats, pool, phone, "", ticket);
}

struct verdict link_book_with(struct test_kiosk *kiosk, const char *session, int seats,
                              const char *pool, int phone, const char *more, char *ticket)
{
    char body[700], read[400] = "";
    struct session_plan plan = {0};
    const char *slots = strstr(more, "\"slots\":");
    if (catalogue_find_session(store_catalogue(kiosk->store), session, &plan) && !kiosk->is_older) {
        long long n = slots != NULL ? strtoll(strchr(slots, ':') + 1, NULL, 10) : 1;
        const char *where = text_in(plan.where, LANG_ZH);
        int len = snprintf(read, sizeof read, ",\"ends_at\":%lld",
                           plan.starts_at + n * (plan.ends_at - plan.starts_at));
        if (where[0] != '\0') {
            snprintf(read + len, sizeof read - (size_t)len, ",\"where\":\"%s\"", where);
        }
    }
    make_ticket(kiosk, ticket);
    snprintf(body, sizeof body,
             "{\"ticket\":\"%s\",\"session\":\"%s\",\"seats\":%d,\"pool\":\"%s\","
             "\"starts_at\":%lld%s%s}",
             ticket, session, seats, pool, (long long)(kiosk->is_older ? 0 : plan.starts_at), read,
             more);
    return submit_from(kiosk, OP_BOOK, body, phone);
}

struct verdict link_file(struct test_kiosk *kiosk, const char *request, int phone, char *ticket)
{
    char body[300];
    make_ticket(kiosk, ticket);
    snprintf(body, sizeof body,
             "{\"ticket\":\"%s\",\"request\":\"%s\",\"grid\":\"\",\"urgency\":\"urgent\"}", ticket,
             request);
    return submit_from(kiosk, OP_FILE, body, phone);
}
