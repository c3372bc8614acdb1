/* Questions of staff who are signed in at a kiosk. What is personal goes back sealed to the member
 * who asks, so that nobody between hub and member reads it. */
#include <stdlib.h>

#include "base/str.h"
#include "core/crypto/personal.h"
#include "service/staff_api/copy.h"
#include "service/staff_api/desk.h"
#include "service/staff_api/noted.h"
#include "service/sync/server_private.h"

#define NOT_PROVEN "{\"refused\":\"not_proven\"}"

static void put_sealed(const struct desk *desk, const struct buf *plain, struct buf *out)
{
    size_t len = plain->len + SEAL_OVERHEAD;
    unsigned char *box = xalloc(len);
    personal_seal(desk->env, desk->member.box_public, plain->data, plain->len, box);
    buf_puts(out, "{\"sealed\":");
    buf_put_json_hex(out, box, len);
    buf_putc(out, '}');
    free(box);
}

static void answer_question(const struct sync_server *server, struct store *store,
                            const struct sync_call *call, const struct sync_proof *proof,
                            struct access *access, struct buf *out)
{
    struct desk desk = {.store = store,
                        .env = server->env,
                        .now = server->env->wall(server->env->ctx),
                        .keys = server->keys,
                        .access = access};
    struct buf plain = {0};
    if (!desk_prove(desk.store, proof->kiosk, call->body, desk.now, &desk.member)) {
        buf_puts(out, NOT_PROVEN);
        return;
    }
    bool is_personal = desk_is_personal(wire_text(proof->body, "what"));
    desk_answer(&desk, proof->body, is_personal ? &plain : out);
    if (is_personal) {
        put_sealed(&desk, &plain, out);
    } else if (str_equal(wire_text(proof->body, "what"), "list")) {
        struct buf sealed = {0};
        noted_put(&desk, &plain);
        put_sealed(&desk, &plain, &sealed);
        noted_join(out, &sealed);
        buf_fini(&sealed);
    }
    keys_wipe(plain.data, plain.len);
    buf_fini(&plain);
}

bool sync_proof_is_slow(const struct sync_proof *proof)
{
    /* The answers to these must not write to the database. */
    static const char *const slow[] = {"ledger", "guests", "day", "shelf", "receipts"};
    if (!proof->is_authentic || !str_equal(wire_text(proof->body, "ask"), "desk")) {
        return false;
    }
    for (size_t i = 0; i < sizeof slow / sizeof slow[0]; i++) {
        if (str_equal(wire_text(proof->body, "what"), slow[i])) {
            return true;
        }
    }
    return false;
}

void sync_server_prepare(struct sync_server *server, struct store *reader,
                         const struct sync_call *call, struct sync_proof *proof)
{
    int64_t failures = store_failures(reader);
    struct arena_budget budget;
    store_hold(reader);
    (void)store_catalogue(reader); /* the store keeps it, so it must not be cut short */
    arena_budget_begin(&budget, ARENA_BUDGET_USUAL);
    answer_question(server, reader, call, proof, &proof->access, &proof->answer);
    arena_budget_end();
    store_let_go(reader);
    proof->is_unreadable = budget.is_spent || store_failures(reader) != failures;
}

void server_ask_desk(struct handling *h, struct buf *out)
{
    if (h->proof->answer.len == 0) {
        answer_question(h->server, h->server->store, h->call, h->proof, NULL, out);
    } else if (access_record(h->server->store, &h->proof->access) == OK) {
        buf_append(out, h->proof->answer.data, h->proof->answer.len);
    } else {
        buf_puts(out, "{\"refused\":\"awaiting_hub\"}");
    }
}

void server_ask_copy(struct handling *h, struct buf *out)
{
    struct desk desk = {.store = h->server->store, .env = h->server->env, .keys = h->server->keys};
    copy_answer_anew(&desk, h->session->kiosk, h->session->station, h->body, out);
}
