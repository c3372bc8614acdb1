/* Turns a simulated action of a visitor or of staff into an op in the demo hub's database. */
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/envelope.h"
#include "system/demo/history/history.h"

void act_new_ticket(struct history *history, char out[TICKET_SIZE])
{
    /* An odd factor spreads the serial numbers, as a real kiosk's are, and never repeats one. */
    uint32_t serial = (++history->kiosk.tickets * UINT32_C(2654435761)) & ((UINT32_C(1) << 30) - 1);
    number_make(history->kiosk.number, serial, out);
}

const char *act_escape(struct history *history, const char *text)
{
    const char *escaped = "";
    for (size_t len; text[len = strcspn(text, "'\"\\")] != '\0'; text += len + 1) {
        escaped = arena_printf(&history->arena, "%s%.*s\\u%04x", escaped, (int)len, text,
                               (unsigned)text[len]);
    }
    return arena_printf(&history->arena, "%s%s", escaped, text);
}

const char *act_contact(struct history *history, const char *name, const char *phone)
{
    return arena_printf(&history->arena, "{\"name\":\"%s\",\"phone\":\"%s\"}", name, phone);
}

/* Encrypts the op's personal data with a random contact key. Real keys are slow to derive, and
 * would never be matched because no kiosk accepts the invented phone numbers. */
static enum status seal(struct history *history, const struct act *act, unsigned char **box,
                        struct envelope *out)
{
    SCOPED_BUF plain = {};
    if (act->photo != nullptr) {
        buf_append(&plain, act->photo->data, act->photo->len);
    } else {
        buf_puts(&plain, act->sealed);
    }
    enum status status =
        envelope_seal(history->data.store, &history->env, nullptr, &plain, "", box, out);
    out->erase_days = act->erase_days;
    out->has_contact = act->by == nullptr;
    if (act->contact != nullptr) {
        memcpy(out->contact, act->contact, sizeof out->contact);
    } else if (out->has_contact) {
        history->env.random(history->env.ctx, out->contact, sizeof out->contact);
    }
    return status;
}

static enum status send(struct history *history, const struct act *act, struct op *op,
                        const struct envelope *envelope, struct verdict *out)
{
    struct store *store = history->data.store;
    if (act->by == nullptr) {
        return sender_send(&history->kiosk, store, &history->env, op, envelope, out);
    }
    struct apply_context context = {
        .arrived_at = history->now, .by_staff = true, .member = act->by->id};
    return store_submit(store, act->kind, op->body, envelope, &context, &op->id, out);
}

/* Adds "on_paper" to the body of an op that staff would get a printed work order for, which marks
 * that as printed. Otherwise the demo's kiosk would print a work order for each such op of the last
 * weeks. */
static const char *mark_as_printed(struct history *history, enum op_kind kind, const char *body)
{
    bool is_order = kind == OP_FILE || kind == OP_REOPEN || kind == OP_WITHDRAW ||
                    kind == OP_BOOK || kind == OP_CANCEL || kind == OP_REBOOK;
    return is_order ? arena_printf(&history->arena, "{\"on_paper\":1,%s", body + 1) : body;
}

struct outcome act_submit(struct history *history, struct act act, const char *body)
{
    struct outcome outcome = {};
    struct envelope envelope;
    SCOPED_FREE unsigned char *box = nullptr;
    struct op op = {.body = mark_as_printed(history, act.kind, body),
                    .revision = history->catalogue->revision};
    str_copy(op.kind, sizeof op.kind, op_kind_word(act.kind));
    bool is_sealed = act.sealed != nullptr || act.photo != nullptr;
    enum status status = is_sealed ? seal(history, &act, &box, &envelope) : OK;
    if (status == OK) {
        status = send(history, &act, &op, is_sealed ? &envelope : nullptr, &outcome.verdict);
    }
    if (status != OK) {
        history_warn("the op %s could not be stored: %s", op.kind, status_text(status));
        history->has_failed = true;
        return outcome;
    }
    hex_encode(op.id.bytes, sizeof op.id.bytes, outcome.id);
    outcome.is_done =
        outcome.verdict.code == VERDICT_ACCEPTED || outcome.verdict.code == VERDICT_WAITING;
    if (!outcome.is_done && (!act.may_be_refused || outcome.verdict.reason == REASON_BAD_BODY)) {
        history_warn("left out %s %s, which the hub refused: %s", op.kind, body,
                     reason_word(outcome.verdict.reason));
    }
    return outcome;
}

struct outcome act_format(struct history *history, struct act act, const char *format, ...)
{
    SCOPED_ARENA arena = {};
    va_list args;
    va_start(args, format);
    char *members = arena_vprintf(&arena, format, args);
    va_end(args);
    for (char *at = strchr(members, '\''); at != nullptr; at = strchr(at, '\'')) {
        *at = '"';
    }
    const char *body = act.by != nullptr
                           ? arena_printf(&arena, "{%s,\"by\":\"%s\"}", members, act.by->id)
                           : arena_printf(&arena, "{%s}", members);
    return act_submit(history, act, body);
}
