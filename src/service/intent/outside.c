#include "service/intent/outside.h"

#include <string.h>

#include "core/staff/envelope.h"
#include "core/staff/stead.h"
#include "core/store/ops/submit.h"
#include "core/store/records/query.h"
#include "service/intent/body.h"

void outside_make_ids(const struct outside_source *source, const struct intent *intent,
                      struct jot *out)
{
    struct buf text = {0};
    buf_printf(&text, "yizhan outside 1 %s %s ", op_kind_word(intent->kind), source->seed);
    if (!source->is_seed_alone) {
        buf_printf(&text, "%s %s ", intent->person.json, intent_ticket(intent));
        intent_put_body(intent, "", "hub", &text);
    }
    stead_make_ids(source->store, source->env, intent->kind, text.data, &out->op,
                   op_makes_ticket(intent->kind) ? out->ticket : NULL);
    buf_wipe(&text);
}

static void add_member(struct buf *body, const char *name, const char *value)
{
    body->len--; /* its closing brace */
    buf_printf(body, "%s\"%s\":", body->data[body->len - 1] == '{' ? "" : ",", name);
    buf_put_json(body, value);
    buf_putc(body, '}');
}

static enum status seal(const struct outside_source *source, const struct intent_person *person,
                        struct jot *out)
{
    struct buf personal = {0};
    buf_puts(&personal, person->json);
    enum status status = envelope_seal(source->store, source->env, source->cost, &personal,
                                       person->phone, &out->box, &out->envelope);
    out->envelope.erase_days = person->erase_days;
    if (!out->envelope.has_contact && person->card[0] != '\0') {
        out->envelope.has_contact = true;
        memcpy(out->envelope.contact, person->card, sizeof out->envelope.contact);
    }
    buf_wipe(&personal);
    return status;
}

enum status outside_make(const struct outside_source *source, const struct intent *intent,
                         struct outside_op *out)
{
    struct jot *jot = &out->jot;
    char kiosk[KIOSK_ID_SIZE];
    out->kind = intent->kind;
    outside_make_ids(source, intent, jot);
    intent_put_body(intent, jot->ticket[0] != '\0' ? jot->ticket : intent_ticket(intent), "hub",
                    &jot->body);
    if (intent->kind == OP_FILE) {
        if (!jot_find_kiosk(source->store, source->station, kiosk)) {
            return ERR_NOT_FOUND;
        }
        add_member(&jot->body, "kiosk", kiosk);
    }
    if (intent->kind == OP_BOOK && source->via != NULL) {
        add_member(&jot->body, "station", source->station);
    }
    if (source->via != NULL) {
        add_member(&jot->body, "via", source->via);
    }
    return intent->person.json[0] != '\0' ? seal(source, &intent->person, jot) : OK;
}

void outside_submit(struct store *store, const struct env *env, struct outside_op *op)
{
    struct jot *jot = &op->jot;
    op->status = jot->box != NULL ? OK
                                  : envelope_seal_texts(store, env, op->kind, &jot->body, &jot->box,
                                                        &jot->envelope);
    if (op->status != OK) {
        return;
    }
    const struct envelope *envelope = jot->box != NULL ? &jot->envelope : NULL;
    struct apply_context context = {
        .arrived_at = env->wall(env->ctx), .proof = op->proof, .by_staff = op->is_authorised};
    struct buf other = {0};
    bool is_final = false;
    op->is_repeat = query_op_verdict(store, &jot->op, &op->verdict, &is_final);
    if (op->is_repeat) {
        op->status = OK;
    } else if (jot->ticket[0] != '\0' && query_ticket_json(store, jot->ticket, &other, NULL)) {
        op->status = ERR_CONFLICT;
    } else {
        op->status = store_submit_as(store, op->kind, jot->body.data, &jot->op, envelope, &context,
                                     &op->verdict);
    }
    buf_fini(&other);
}

void outside_fini(struct outside_op *op)
{
    jot_fini(&op->jot);
}
