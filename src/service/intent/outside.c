#include "service/intent/outside.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/envelope.h"
#include "core/staff/stead.h"
#include "core/store/ops/submit.h"
#include "core/store/records/query.h"
#include "features/booking/collect.h"
#include "features/contacts/correcting_op.h"
#include "service/intent/body.h"

/* Writes the intent's body without a booking's time slot. A form that is reloaded may suggest
 * another slot, and must still count as the same booking. */
static void put_form(const struct intent *intent, struct buf *text)
{
    if (intent->kind != OP_BOOK || intent->is_whole) {
        intent_put_body(intent, "", "hub", text);
        return;
    }
    struct intent *copy = memcpy(xalloc(sizeof *copy), intent, sizeof *copy);
    copy->book.extras.turn_at = 0;
    intent_put_body(copy, "", "hub", text);
    for (int32_t i = 0; i < intent->book.extras.dates_n; i++) {
        buf_printf(text, " %d", (int)intent->book.extras.dates[i].day);
    }
    buf_puts(text, intent->person.collector);
    xfree_wiped(copy, sizeof *copy);
}

void outside_make_ids(const struct outside_source *source, const struct intent *intent,
                      struct jot *out)
{
    SCOPED_SECRET_BUF text = {};
    buf_printf(&text, "yizhan outside 1 %s %s ", op_kind_word(intent->kind), source->seed);
    if (!source->is_seed_alone) {
        buf_printf(&text, "%s %s ", intent->person.json, intent_ticket(intent));
        put_form(intent, &text);
    }
    stead_make_ids(source->store, source->env, intent->kind, text.data, &out->op,
                   op_makes_ticket(intent->kind) ? out->ticket : nullptr);
}

static void add_member(struct buf *body, const char *name, const char *value)
{
    body->len--; /* Remove the body's closing brace, so that members can be appended. */
    buf_printf(body, "%s\"%s\":", body->data[body->len - 1] == '{' ? "" : ",", name);
    buf_put_json(body, value);
    buf_putc(body, '}');
}

static enum status seal(const struct outside_source *source, const struct intent_person *person,
                        struct jot *out)
{
    SCOPED_SECRET_BUF personal = {};
    buf_puts(&personal, person->json);
    enum status status = envelope_seal(source->store, source->env, source->cost, &personal,
                                       person->phone, &out->box, &out->envelope);
    out->envelope.erase_days = person->erase_days;
    if (!out->envelope.has_contact && person->card[0] != '\0') {
        out->envelope.has_contact = true;
        memcpy(out->envelope.contact, person->card, sizeof out->envelope.contact);
    }
    return status;
}

static enum status make_body(const struct outside_source *source, const struct intent *intent,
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
    if (intent->kind == OP_BOOK && !intent->is_whole) {
        out->starts_at = intent->book.starts_at;
        out->turn_at = intent->book.extras.turn_at;
    }
    if (intent->kind == OP_BOOK && source->via != nullptr) {
        add_member(&jot->body, "station", source->station);
    }
    if (source->via != nullptr) {
        add_member(&jot->body, "via", source->via);
    }
    if (source->via != nullptr && str_equal(source->via, OUTSIDE_VIA_PHONE) &&
        op_makes_ticket(intent->kind) && intent->person.phone[0] != '\0') {
        char sender[CORRECTING_SENDER_SIZE];
        correcting_hash_sender(source->env, source->seed, sender);
        add_member(&jot->body, CORRECTING_SENDER, sender);
    }
    return OK;
}

/* Adds a further op to a booking. It reuses the first op's contact key, because deriving one is
 * slow. */
static enum status add_further(const struct outside_source *source, struct intent *intent,
                               struct outside_op *first)
{
    struct outside_op *op = &first->further[first->further_n++];
    struct envelope *envelope = &op->jot.envelope;
    enum status status = make_body(source, intent, op);
    if (status == OK && intent->person.json[0] != '\0') {
        intent->person.phone[0] = '\0';
        status = seal(source, &intent->person, &op->jot);
        envelope->has_contact = first->jot.envelope.has_contact;
        memcpy(envelope->contact, first->jot.envelope.contact, sizeof envelope->contact);
    }
    return status;
}

static void name_collector(const struct intent *booking, const char *ticket, struct intent *out)
{
    json_auto_t *person = json_pack("{ss}", "name", booking->person.collector);
    *out = (struct intent){
        .kind = OP_ENTRUST, .move.who = NAMED_ADULT, .person.erase_days = NAMED_KEPT_DAYS};
    str_copy(out->move.ticket, sizeof out->move.ticket, ticket);
    str_copy(out->helper, sizeof out->helper, booking->helper);
    (void)json_dumpb(person, out->person.json, sizeof out->person.json - 1, JSON_COMPACT);
}

static enum status make_further(const struct outside_source *source, const struct intent *intent,
                                struct outside_op *first)
{
    enum status status = OK;
    int32_t dates = intent->book.extras.dates_n;
    struct intent *one = memcpy(xalloc(sizeof *one), intent, sizeof *one);
    first->further = xalloc((size_t)(dates + 1) * sizeof *first->further);
    for (int32_t i = 0; i < dates && status == OK; i++) {
        intent_aim_at_date(intent, i, first->jot.ticket, one);
        status = add_further(source, one, first);
    }
    if (status == OK && intent->person.collector[0] != '\0') {
        name_collector(intent, first->jot.ticket, one);
        status = add_further(source, one, first);
        /* The op that names who collects a child needs no slip token, because it is submitted
         * together with the booking. */
        first->further[first->further_n - 1].proof = PROOF_GENUINE;
    }
    xfree_wiped(one, sizeof *one);
    return status;
}

enum status outside_make(const struct outside_source *source, const struct intent *intent,
                         struct outside_op *out)
{
    enum status status = make_body(source, intent, out);
    if (status == OK && intent->person.json[0] != '\0') {
        status = seal(source, &intent->person, &out->jot);
    }
    bool has_further = intent->kind == OP_BOOK && !intent->is_whole &&
                       (intent->book.extras.dates_n > 0 || intent->person.collector[0] != '\0');
    return status == OK && has_further ? make_further(source, intent, out) : status;
}

static void submit_one(struct store *store, const struct env *env, struct outside_op *op)
{
    struct jot *jot = &op->jot;
    op->status = jot->box != nullptr ? OK
                                     : envelope_seal_texts(store, env, op->kind, &jot->body,
                                                           &jot->box, &jot->envelope);
    if (op->status != OK) {
        return;
    }
    const struct envelope *envelope = jot->box != nullptr ? &jot->envelope : nullptr;
    struct apply_context context = {
        .arrived_at = env->wall(env->ctx), .proof = op->proof, .by_staff = op->is_authorised};
    SCOPED_BUF other = {};
    bool is_final = false;
    op->is_repeat = query_op_verdict(store, &jot->op, &op->verdict, &is_final);
    if (op->is_repeat) {
        op->status = OK;
    } else if (jot->ticket[0] != '\0' && query_ticket_json(store, jot->ticket, &other, nullptr)) {
        op->status = ERR_CONFLICT;
    } else {
        op->status = store_submit_as(store, op->kind, jot->body.data, &jot->op, envelope, &context,
                                     &op->verdict);
    }
}

static bool has_place(const struct outside_op *op)
{
    return op->status == OK &&
           (op->verdict.code == VERDICT_ACCEPTED || op->verdict.code == VERDICT_WAITING);
}

void outside_submit(struct store *store, const struct env *env, struct outside_op *op)
{
    submit_one(store, env, op);
    op->has_failed = !has_place(op);
    for (size_t i = 0; i < op->further_n && op->status == OK; i++) {
        struct outside_op *one = &op->further[i];
        if (one->kind != OP_BOOK && !has_place(op)) {
            continue;
        }
        submit_one(store, env, one);
        one->has_failed = !has_place(one);
        if (one->status != OK && one->status != ERR_CONFLICT) {
            op->status = one->status;
        } else if (one->kind == OP_BOOK && one->status == OK &&
                   one->verdict.code < op->verdict.code) {
            op->verdict = one->verdict;
        }
    }
}

void outside_put_losses(const struct outside_op *op, struct buf *query)
{
    const char *separator = "&missed=";
    buf_puts(query, "");
    if (!op->is_repeat && op->turn_at != 0 && op->verdict.turn_at != op->turn_at) {
        buf_printf(query, "&wanted=%lld", (long long)op->turn_at);
    }
    for (size_t i = 0; i <= op->further_n; i++) {
        const struct outside_op *one = i == 0 ? op : &op->further[i - 1];
        if (one->kind == OP_BOOK && one->has_failed) {
            buf_printf(query, "%s%lld", separator, (long long)one->starts_at);
            separator = ".";
        }
    }
}

void outside_fini(struct outside_op *op)
{
    for (size_t i = 0; i < op->further_n; i++) {
        jot_fini(&op->further[i].jot);
    }
    free(op->further);
    op->further = nullptr;
    op->further_n = 0;
    jot_fini(&op->jot);
}
