/* A kiosk's ops as they arrive: proof, envelope, chain and order, then the store. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/store/body.h"
#include "core/store/database/feed.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/ops/fleet.h"
#include "core/store/ops/parts.h"
#include "core/store/vault.h"
#include "features/riders/card_fill.h"
#include "service/staff_api/desk.h"
#include "service/staff_api/token.h"
#include "service/sync/server_private.h"

#define LOG_MODULE "sync"
#include "base/log.h"

static void put_verdict(struct buf *out, const struct op_id *id, const struct verdict *verdict)
{
    if (out->len > 0) {
        buf_putc(out, ',');
    }
    buf_putc(out, '{');
    wire_put_hex(out, "id", id->bytes, sizeof id->bytes);
    buf_puts(out, ",\"verdict\":");
    verdict_to_json(verdict, out);
    buf_putc(out, '}');
}

enum op_place {
    PLACE_NEXT,
    PLACE_HEARD, /* came before: the store answers again */
    PLACE_GAP,
    PLACE_FORGED, /* does not continue the chain */
    PLACE_TAKEN,  /* another op stands there: the kiosk was set back to an older copy of its data */
};

/* Its place in the kiosk's row of ops. */
static enum op_place place_of(struct handling *h, const struct op *op)
{
    static const unsigned char none[HASH_SIZE];
    struct fleet_chain have = {0};
    unsigned char expected[HASH_SIZE];
    struct verdict verdict;
    bool is_final;
    fleet_chain_get(h->server->store, op->kiosk, &have);
    if (have.incarnation != 0 && have.incarnation != op->incarnation &&
        fleet_life_is_known(h->server->store, op->kiosk, op->incarnation)) {
        return PLACE_TAKEN; /* a life that was ended before: its numbers are used up */
    }
    int64_t last_seq = have.incarnation != op->incarnation ? 0 : have.last_seq;
    if (op->seq <= last_seq) {
        return query_op_verdict(h->server->store, &op->id, &verdict, &is_final) ? PLACE_HEARD
                                                                                : PLACE_TAKEN;
    }
    if (op->seq != last_seq + 1) {
        return PLACE_GAP;
    }
    op_chain(h->server->env, last_seq > 0 ? have.chain : none, op, expected);
    return memcmp(expected, op->chain, sizeof expected) == 0 ? PLACE_NEXT : PLACE_FORGED;
}

static bool is_by_staff(struct handling *h, const struct wire_op *op, struct member *out)
{
    bool was_judged = op->is_recorded && op->verdict.code != VERDICT_PROVISIONAL;
    instant made_at =
        was_judged ? DESK_EVER : store_judged_at(h->server->store, &op->op, server_now(h));
    return desk_prove_op(h->server->store, &op->op, made_at, out);
}

/* An op that must not take effect is parked where staff see it, and the queue behind it goes on. */
static enum status park(struct handling *h, const struct wire_op *op, enum reason reason,
                        struct verdict *out)
{
    struct verdict parked = {
        .code = VERDICT_PARKED, .reason = reason, .judged_at = server_now(h), .left = -1};
    struct member member;
    bool by_staff = is_by_staff(h, op, &member);
    struct apply_context context = {.arrived_at = server_now(h),
                                    .by_staff = by_staff,
                                    .member = by_staff ? member.id : NULL,
                                    .recorded = &parked};
    LOG_ERR("kiosk %s: op %lld is parked: %s", op->op.kiosk, (long long)op->op.seq,
            reason_word(reason));
    return store_apply(h->server->store, &op->op, op->has_envelope ? &op->envelope : NULL, &context,
                       out);
}

/* An errand with a typed phone number names its card only inside the envelope. */
static bool is_about_card(struct handling *h, const struct wire_op *op)
{
    int kind = op_kind_parse(op->op.kind);
    if (kind == OP_CARD || kind == OP_CARD_STOP || kind == OP_CONTACT) {
        return true;
    }
    json_t *person = envelope_open_box(h->server->keys, op->envelope.box, op->envelope.box_len);
    bool names_card = json_string_length(json_object_get(person, "card")) > 0;
    json_decref(person);
    return names_card;
}

static enum status apply(struct handling *h, const struct wire_op *op, struct verdict *out)
{
    struct member member;
    bool by_staff = is_by_staff(h, op, &member);
    /* A kiosk whose clock has jumped ahead dates its verdicts in the future. The op would then
     * count as later than the next steps, such as a loan's return or a request's completion. */
    instant now = server_now(h);
    struct verdict recorded = op->verdict;
    recorded.judged_at = recorded.judged_at > now ? now : recorded.judged_at;
    /* What staff sign about a ticket that is still on its way waits for it. */
    struct apply_context context = {
        .arrived_at = now,
        .proof = by_staff ? PROOF_GENUINE : token_check_body(h->server->store, op->op.body),
        .by_staff = by_staff,
        .member = by_staff ? member.id : NULL,
        .recorded = op->is_recorded ? &recorded : NULL};
    if (plant_is(h->server->env, PLANT_JUDGED_AGAIN)) {
        context.recorded = NULL;
    }
    struct envelope sent = op->envelope;
    if (op->is_recorded && op->has_envelope && !sent.has_contact && h->server->own.cost != NULL &&
        is_about_card(h, op)) {
        card_recover_contact(h->server->store, h->server->keys, h->server->own.cost, &sent);
    }
    struct card_filling filling;
    const struct envelope *envelope = card_fill(h->server->store, h->server->keys, op->op.body,
                                                op->has_envelope ? &sent : NULL, &filling);
    context.estate = filling.estate;
    enum status status = store_apply(h->server->store, &op->op, envelope, &context, out);
    free(filling.box);
    /* What the tables do not take, the same ticket made twice for one, they will never take. */
    return status == ERR_DB ? park(h, op, REASON_OTHER_CONTENT, out) : status;
}

static enum op_answer answer_set_back(struct handling *h, const struct op *op)
{
    fleet_alarm(h->server->store, op->kiosk, "set_back", server_now(h));
    return OP_SET_BACK;
}

/* A kiosk that missed a verdict may have read newer rows since, in a sync without this op. It
 * writes the verdict over its ticket or queue number, so it needs that row again. */
static void repeat_rows(struct handling *h, const struct op *op)
{
    int64_t seq = wire_int(json_object_get(h->body, "cursor"), "seq", 0);
    json_t *body = json_loads(op->body, 0, NULL);
    feed_repeat(h->server->store, "ticket", wire_text(body, "ticket"), seq);
    feed_repeat(h->server->store, "queue", wire_text(body, "op"), seq);
    json_decref(body);
}

static enum op_answer handle_op(struct handling *h, const struct proved_op *proved,
                                struct buf *verdicts)
{
    const struct wire_op *op = &proved->op;
    struct verdict verdict;
    if (proved->form == WIRE_OP_NONE) {
        return OP_MALFORMED;
    }
    enum op_place place = place_of(h, &op->op);
    struct wire_op unboxed = *op;
    unboxed.op.body =
        proved->form == WIRE_OP_BAD ? NULL : vault_unbox(h->server->keys, &op->op, h->arena);
    if (unboxed.op.body != NULL) {
        /* The chain covers the body in clear, unless the kiosk has had to make it again. */
        op = &unboxed;
        place = place == PLACE_FORGED ? place_of(h, &op->op) : place;
    }
    if (place == PLACE_GAP) {
        return OP_GAP;
    }
    if (place == PLACE_TAKEN) {
        return answer_set_back(h, &op->op);
    }
    enum status status = proved->form == WIRE_OP_BAD ? park(h, op, REASON_BAD_BODY, &verdict)
                         : place == PLACE_FORGED || !proved->fits
                             ? park(h, op, REASON_OTHER_CONTENT, &verdict)
                             : apply(h, op, &verdict);
    if (status == ERR_DB && fleet_seq_is_taken(h->server->store, &op->op)) {
        return answer_set_back(h, &op->op);
    }
    if (status != OK) {
        return OP_UNAVAILABLE;
    }
    if (place == PLACE_HEARD) {
        repeat_rows(h, &op->op);
    }
    put_verdict(verdicts, &op->op.id, &verdict);
    return OP_ANSWERED;
}

/* Applies the ops in order; stops at a gap, and the answer's last_seq tells where to go on. */
enum op_answer server_ops(struct handling *h, struct buf *verdicts)
{
    const struct sync_proof *proof = h->proof;
    if (proof->has_bad_ops) {
        return OP_MALFORMED;
    }
    if (proof->ops_len > 0) {
        fleet_contact(h->server->store, h->session->kiosk, h->session->contact_at);
    }
    enum op_answer answered = OP_ANSWERED;
    for (size_t i = 0; i < proof->ops_len && answered == OP_ANSWERED; i++) {
        answered = handle_op(h, &proof->ops[i], verdicts);
    }
    return answered;
}

/* ---- boxes that come after their ops ---- */

void server_take_part(struct handling *h)
{
    const json_t *part = json_object_get(h->body, "part");
    struct parts_place place = {.from = wire_int(part, "from", -1)};
    if (!wire_hex(part, "op", place.op.bytes, sizeof place.op.bytes)) {
        return;
    }
    const char *box = wire_text(part, "box");
    size_t len = strlen(box) / 2;
    unsigned char *bytes = arena_alloc(h->arena, len + 1);
    if (json_is_true(json_object_get(part, "gone"))) {
        parts_give_up(h->server->store, h->session->kiosk, &place.op, server_now(h));
    } else if (hex_decode(box, bytes, len)) {
        parts_take(h->server->store, h->session->kiosk, &place, bytes, len, server_now(h));
    }
}

void server_put_wants(struct handling *h, struct buf *out)
{
    struct parts_place place;
    if (h->call->is_disk_full || !parts_wanted(h->server->store, h->session->kiosk, &place)) {
        buf_puts(out, "{}");
        return;
    }
    buf_putc(out, '{');
    wire_put_hex(out, "op", place.op.bytes, sizeof place.op.bytes);
    buf_printf(out, ",\"from\":%lld}", (long long)place.from);
}

/* ---- pictures ---- */

void server_ask_picture(struct handling *h, struct buf *out)
{
    struct buf bytes = {0};
    int64_t size = 0, from = wire_int(h->body, "from", 0), max = wire_int(h->body, "max", 0);
    max = max < 1 || max > PICTURE_PART_MAX ? PICTURE_PART : max;
    if (from >= 0 && from <= INT32_MAX) {
        (void)picture_get(h->server->store, wire_text(h->body, "hash"), from, max, &bytes, &size);
    }
    buf_printf(out, "{\"size\":%lld,\"bytes\":", (long long)size);
    buf_put_json_hex(out, bytes.data, bytes.len);
    buf_putc(out, '}');
    buf_fini(&bytes);
}
