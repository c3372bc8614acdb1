#include "service/intent/phone_in.h"

#include "base/str.h"
#include "core/staff/envelope.h"
#include "core/staff/stead.h"
#include "service/intent/answer_text.h"
#include "service/intent/body.h"
#include "service/intent/compose.h"
#include "service/intent/phone_in_answers.h"

/* Staff can make a request more urgent than its answers do, but never less. */
static void raise_urgency(struct phone_in *call, const struct draft *draft, struct intent *intent)
{
    const char *chosen = call->get(call, PHONE_IN_URGENCY);
    const struct urgency *urgency = request_find_urgency(call->kind, chosen);
    if (chosen[0] == '\0') {
        return;
    }
    if (urgency == NULL ||
        !phone_in_offers_urgency(call, (size_t)(urgency - call->kind->urgencies))) {
        phone_in_complain(call, PHONE_IN_URGENCY, text_get(call->lang, MSG_INTAKE_GONE));
    } else if (urgency < draft_urgency(draft, call->kind)) {
        (void)str_copy(intent->file.urgency, sizeof intent->file.urgency, urgency->id);
    }
}

static void compose(struct phone_in *call, struct draft *draft, struct intent *intent)
{
    struct phrasing as = {store_catalogue(call->store), call->arena, call->lang, call->now};
    (call->kind != NULL ? phone_in_read_request : phone_in_read_booking)(call, draft);
    phone_in_read_contact(call, draft);
    if (call->errors != NULL) {
        return;
    }
    if (!intent_compose(draft, as.catalogue, day_of_instant(call->now), NULL, intent) ||
        (call->kind != NULL && !answer_text_attach(&as, draft, call->kind, intent))) {
        phone_in_complain(call, PHONE_IN_WHOLE, text_get(call->lang, MSG_INTAKE_TOO_MUCH));
    } else if (call->kind != NULL) {
        raise_urgency(call, draft, intent);
    }
    (void)str_copy(intent->helper, sizeof intent->helper, call->member->id);
}

static void make_ids(const struct phone_in *call, const struct env *env, const char *seed,
                     const struct intent *intent, struct jot *out)
{
    struct buf text = {0};
    buf_printf(&text, "yizhan phone in 1 %s %s ", seed, intent->person.json);
    intent_put_body(intent, "", "hub", &text);
    stead_make_ids(call->store, env, intent->kind, text.data, &out->op, out->ticket);
    buf_wipe(&text);
}

static enum status make_op(struct phone_in *call, const struct env *env,
                           const struct contact_cost *cost, const struct intent *intent,
                           struct jot *out)
{
    char kiosk[KIOSK_ID_SIZE];
    struct buf personal = {0};
    intent_put_body(intent, out->ticket, "hub", &out->body);
    if (call->kind != NULL) {
        if (!jot_find_kiosk(call->store, call->station, kiosk)) {
            phone_in_complain(call, PHONE_IN_WHOLE, text_get(call->lang, MSG_INTAKE_NO_KIOSK));
            return ERR_PARSE;
        }
        out->body.len--; /* its closing brace */
        put_text(&out->body, "kiosk", kiosk);
        buf_putc(&out->body, '}');
    }
    if (intent->person.json[0] == '\0') {
        return OK;
    }
    buf_puts(&personal, intent->person.json);
    enum status status = envelope_seal(call->store, env, cost, &personal, intent->person.phone,
                                       &out->box, &out->envelope);
    out->envelope.erase_days = intent->person.erase_days;
    buf_wipe(&personal);
    return status;
}

enum status phone_in_make(struct phone_in *call, const struct env *env,
                          const struct contact_cost *cost, const char *seed, struct jot *out)
{
    struct draft *draft = arena_alloc(call->arena, sizeof *draft);
    struct intent *intent = arena_alloc(call->arena, sizeof *intent);
    enum status status = ERR_PARSE;
    compose(call, draft, intent);
    if (call->errors == NULL) {
        make_ids(call, env, seed, intent, out);
        status = make_op(call, env, cost, intent, out);
    }
    draft_wipe(draft);
    keys_wipe(intent, sizeof *intent);
    return status;
}
