/* How a kiosk enters: enrolment with a token, and the hello that opens a session. */
#include <stdio.h>
#include <string.h>

#include "base/base32.h"
#include "base/str.h"
#include "core/fleet/level.h"
#include "core/fleet/manage.h"
#include "core/store/ops/fleet.h"
#include "service/sync/certificate.h"
#include "service/sync/server_private.h"

#define LOG_MODULE "sync"
#include "base/log.h"

enum { FULL_PAUSE_S = 60 };

/* ---- enrol ---- */

static const char *token_error(enum token_state state)
{
    switch (state) {
    case TOKEN_USED:
        return "token_used";
    case TOKEN_EXPIRED:
        return "token_expired";
    case TOKEN_NOT_THEIRS:
        return "kiosk_taken";
    default:
        return "token_unknown";
    }
}

/* The answer is signed with the nonce, refusals too: a portal page or another hub cannot give it.
 */
static void enroll_answer(struct handling *h, const unsigned char *nonce, enum token_state state,
                          const struct kiosk_row *kiosk)
{
    struct buf body = {0};
    char number[24] = "";
    const char *error = state == TOKEN_GOOD ? "" : token_error(state);
    if (state == TOKEN_GOOD) {
        snprintf(number, sizeof number, "%lld", (long long)kiosk->number);
    }
    const char *id = state == TOKEN_GOOD ? kiosk->id : "";
    const char *station = state == TOKEN_GOOD ? kiosk->station : "";
    struct wire_part parts[] = {{nonce, NONCE_SIZE},
                                {error, strlen(error)},
                                {id, strlen(id)},
                                {station, strlen(station)},
                                {number, strlen(number)}};
    buf_printf(&body, "{\"error\":\"%s\",\"kiosk\":\"%s\",\"station\":\"%s\",\"number\":\"%s\",",
               error, id, station, number);
    wire_sign(h->server->keys->sign_secret, "yizhan enroll 1", parts,
              sizeof parts / sizeof parts[0], &body, "signature");
    buf_putc(&body, '}');
    server_answer(h, state == TOKEN_GOOD ? 200 : 403, &body);
    buf_fini(&body);
}

/* Who the kiosk says it was, proved by its key; false: that proof is bad. */
static bool claim_read(const struct handling *h, const char *secret, const unsigned char *key,
                       const unsigned char *nonce, struct fleet_claim *claim)
{
    const char *kiosk = wire_text(h->body, "kiosk");
    char number[24];
    claim->number = wire_int(h->body, "number", 0);
    snprintf(number, sizeof number, "%lld", (long long)claim->number);
    struct wire_part parts[] = {{nonce, NONCE_SIZE},
                                {secret, strlen(secret)},
                                {kiosk, strlen(kiosk)},
                                {number, strlen(number)}};
    return str_copy(claim->kiosk, sizeof claim->kiosk, kiosk) &&
           wire_signature_is_good(key, "yizhan enroll again 1", parts, 4, h->body, "proof");
}

void server_enroll(struct handling *h)
{
    struct sync_server *server = h->server;
    struct fleet_claim claim;
    unsigned char secret[16];
    unsigned char hash[HASH_SIZE];
    unsigned char key[KEY_SIZE];
    unsigned char nonce[NONCE_SIZE];
    const char *text = wire_text(h->body, "secret");
    bool has_claim = json_object_get(h->body, "kiosk") != NULL;
    if (!base32_decode(text, strlen(text), secret, sizeof secret) ||
        !wire_hex(h->body, "key", key, sizeof key) ||
        !wire_hex(h->body, "nonce", nonce, sizeof nonce) ||
        (has_claim && !claim_read(h, text, key, nonce, &claim))) {
        server_answer_error(h, 400, "malformed");
        return;
    }
    server->env->hash(server->env->ctx, secret, sizeof secret, hash);
    enum token_state state = TOKEN_UNKNOWN;
    struct kiosk_row kiosk = {0};
    enum status status = fleet_enroll(server->store, hash, key, has_claim ? &claim : NULL,
                                      server_now(h), &state, &kiosk);
    if (status == OK && state == TOKEN_GOOD) {
        status = kiosk_make_name_unique(server->store, &kiosk);
    }
    if (status != OK) {
        server_answer_error(h, 503, status_text(status));
        return;
    }
    enroll_answer(h, nonce, state, &kiosk);
}

/* ---- hello ---- */

static void hello_answer(struct handling *h, const struct kiosk_row *kiosk,
                         const unsigned char *nonce, const unsigned char *their_key,
                         const struct exchange *mine, const char *id)
{
    struct buf body = {0};
    struct fleet_chain chain = {0};
    char now[24];
    char life[64];
    fleet_chain_get(h->server->store, kiosk->id, &chain);
    snprintf(now, sizeof now, "%lld", (long long)server_now(h));
    snprintf(life, sizeof life, "%lld.%lld", (long long)chain.incarnation,
             (long long)chain.last_seq);
    struct wire_part parts[] = {{nonce, NONCE_SIZE},
                                {their_key, KEY_SIZE},
                                {mine->public_key, KEY_SIZE},
                                {id, strlen(id)},
                                {now, strlen(now)},
                                {life, strlen(life)},
                                {chain.chain, sizeof chain.chain}};
    buf_printf(&body, "{\"session\":\"%s\",\"now\":\"%s\",\"incarnation\":%lld,\"last_seq\":%lld,",
               id, now, (long long)chain.incarnation, (long long)chain.last_seq);
    buf_printf(&body, "\"level\":%d,", LEVEL_OWN);
    wire_put_hex(&body, "chain", chain.chain, sizeof chain.chain);
    buf_putc(&body, ',');
    wire_put_hex(&body, "key", mine->public_key, KEY_SIZE);
    buf_putc(&body, ',');
    wire_sign(h->server->keys->sign_secret, "yizhan hello answer 1", parts,
              sizeof parts / sizeof parts[0], &body, "signature");
    buf_puts(&body, ",\"certificate\":");
    certificate_put(&body, h->server->keys->sign_secret, kiosk, server_now(h));
    buf_putc(&body, '}');
    server_answer(h, 200, &body);
    buf_fini(&body);
}

static void open_session(struct handling *h, const struct kiosk_row *kiosk,
                         const unsigned char *nonce, const unsigned char *their_key)
{
    struct sync_server *server = h->server;
    struct exchange mine;
    struct session_keys keys;
    exchange_make(server->env, &mine);
    if (!exchange_derive(&mine, their_key, false, &keys)) {
        server_answer_error(h, 400, "malformed");
        return;
    }
    struct link_session session = {.keys = keys};
    str_copy(session.kiosk, sizeof session.kiosk, kiosk->id);
    str_copy(session.station, sizeof session.station, kiosk->station);
    memcpy(session.kiosk_key, kiosk->key, KEY_SIZE);
    if (server_session_open(server, &session)) {
        hello_answer(h, kiosk, nonce, their_key, &mine, session.id);
    } else {
        server_answer_error(h, 503, "full");
        h->reply->retry_after_s = FULL_PAUSE_S;
    }
    keys_wipe(&session, sizeof session);
    keys_wipe(&mine, sizeof mine);
    keys_wipe(&keys, sizeof keys);
}

/* Signed, so that nobody else ends what the kiosk promises while there is no network. It names the
 * hello by its signature, which only that kiosk can make: one made up in its name is refused, too,
 * and that refusal must be of no use to whoever made it up. */
static void hello_refuse(struct handling *h, const unsigned char *nonce, const char *id,
                         const char *error)
{
    struct buf body = {0};
    unsigned char hello[SIGNATURE_SIZE];
    if (!wire_hex(h->body, "signature", hello, sizeof hello)) {
        server_answer_error(h, 403, error);
        return;
    }
    struct wire_part parts[] = {
        {nonce, NONCE_SIZE}, {error, strlen(error)}, {id, strlen(id)}, {hello, sizeof hello}};
    buf_printf(&body, "{\"error\":\"%s\",", error);
    wire_sign(h->server->keys->sign_secret, "yizhan hello refusal 1", parts, 4, &body, "signature");
    buf_putc(&body, '}');
    server_answer(h, 403, &body);
    buf_fini(&body);
}

/* A hub that went back to an older copy knows a kiosk by what it signed itself, unless somebody
 * else has that id or number now. */
static bool know_again(struct handling *h, const char *id, const struct wire_part parts[3],
                       struct kiosk_row *out)
{
    instant heard_at = 0;
    bool is_back = false;
    const json_t *certificate = json_object_get(h->body, "certificate");
    if (certificate == NULL ||
        !certificate_read(certificate, h->server->keys->sign_public, out, &heard_at) ||
        !str_equal(out->id, id) ||
        !wire_signature_is_good(out->key, "yizhan hello 1", parts, 3, h->body, "signature") ||
        fleet_know_again(h->server->store, out, heard_at, server_now(h), &is_back) != OK) {
        return false;
    }
    if (is_back) {
        LOG_WARN("kiosk %s is not in this database but has this hub's certificate: it was "
                 "enrolled after the restored copy was made, and is accepted again",
                 id);
    }
    return is_back;
}

void server_hello(struct handling *h)
{
    unsigned char their_key[KEY_SIZE];
    unsigned char nonce[NONCE_SIZE];
    struct kiosk_row kiosk;
    const char *id = wire_text(h->body, "kiosk");
    if (!wire_hex(h->body, "key", their_key, sizeof their_key) ||
        !wire_hex(h->body, "nonce", nonce, sizeof nonce)) {
        server_answer_error(h, 400, "malformed");
        return;
    }
    if (wire_int(h->body, "v", 0) != WIRE_VERSION) {
        server_answer_error(h, 400, "version");
        return;
    }
    struct wire_part parts[] = {{id, strlen(id)}, {their_key, KEY_SIZE}, {nonce, NONCE_SIZE}};
    bool is_known = query_kiosk(h->server->store, id, &kiosk) || know_again(h, id, parts, &kiosk);
    if (!is_known ||
        !wire_signature_is_good(kiosk.key, "yizhan hello 1", parts, 3, h->body, "signature")) {
        hello_refuse(h, nonce, id, "unknown_kiosk");
        return;
    }
    if (!kiosk.is_active) {
        hello_refuse(h, nonce, id, "retired");
        return;
    }
    open_session(h, &kiosk, nonce, their_key);
}
