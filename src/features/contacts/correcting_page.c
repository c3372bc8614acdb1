#include "features/contacts/correcting_page.h"

#include "base/str.h"
#include "core/i18n/msg/correcting.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/phrase.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "core/store/internal.h"
#include "features/contacts/amendment.h"
#include "features/contacts/contact.h"
#include "features/contacts/correcting.h"
#include "features/contacts/correcting_words.h"
#include "features/requests/answers.h"

#define TAKES "new"

static const struct addition *find_waiting(const struct answer_revision *revision)
{
    struct ledger_call *call = revision->call;
    const struct addition *earliest = nullptr;
    for (const struct addition *one =
             additions_list(call->store, call->keys, call->member, revision->ticket, call->arena);
         one != nullptr; one = one->next) {
        earliest = one->waits && str_equal(one->ticket, revision->ticket) ? one : earliest;
    }
    return earliest;
}

/* Takes the holder's corrected answer into the revision. An answer that is personal now, or was
 * when it was given, stays personal. */
static void take_answer(struct answer_revision *revision, const struct field *field,
                        const json_t *body, const json_t *given)
{
    json_t *open = answer_revision_find(body, field),
           *personal = answer_revision_find(given, field);
    json_t *stored = answer_revision_find(revision->person, field);
    bool stays_personal = field->class == FIELD_CLASS_PERSONAL ||
                          (stored != nullptr && !answers_place_is_typed(field, revision->person));
    if (personal != nullptr || (open != nullptr && stays_personal)) {
        (void)answer_revision_set(revision, field, nullptr,
                                  json_incref(personal != nullptr ? personal : open));
    } else if (open != nullptr) {
        (void)answer_revision_set(revision, field, json_incref(open), nullptr);
    } else if (correcting_lists(body, "replaces", field->id)) {
        (void)answer_revision_set(revision, field, nullptr, nullptr);
    } else if (correcting_lists(body, "drops", field->id)) {
        (void)answer_revision_set(revision, field, nullptr, json_incref(stored));
    }
}

static struct ledger_deed *take(struct answer_revision *revision, const char *id,
                                const json_t *body, const json_t *given)
{
    for (size_t i = 0; i < revision->form->fields_len; i++) {
        take_answer(revision, &revision->form->fields[i], body, given);
    }
    amendment_copy_headings(body, row_text(revision->filing, "spot")[0] != '\0', revision->body);
    json_object_set_new(revision->body, "amends", json_integer(1));
    json_object_set_new(revision->body, "settles", json_string(id));
    return answer_revision_make_op(revision, revision->call->page.up);
}

/* Returns the op by which staff reject a correction and keep the earlier answer. It is a reply to
 * the resident, who is thereby warned if a stranger with the slip asked for the change. */
static struct ledger_deed *keep(const struct answer_revision *revision, const char *id)
{
    struct ledger_call *call = revision->call;
    json_t *body = json_pack("{ss ss ss}", "ticket", revision->ticket, "settles", id, "note",
                             phrase_get(LANG_ZH, MSG_CORRECTING_KEPT_REPLY));
    return ledger_deed(call, OP_REPLY, body, nullptr, call->page.up, say(call, MSG_DETAILS_SAVED));
}

bool correcting_show_choice(struct answer_revision *revision)
{
    struct ledger_call *call = revision->call;
    const struct addition *waiting = find_waiting(revision);
    if (waiting == nullptr) {
        return false;
    }
    struct query *row = db_query(
        call->store->db, "SELECT lower(hex(id)), body FROM op WHERE n = ?1", "i", waiting->op);
    if (!query_next(row)) {
        return false;
    }
    const char *id = LP(call, "%s", query_text(row, 0));
    json_auto_t *body = json_loads(query_text(row, 1), 0, nullptr);
    query_end(row);
    json_auto_t *given = ledger_open(call, waiting->op);
    struct correcting_reader reader = {call->store, call->keys, call->member, .lang = call->lang,
                                       .arena = call->arena};
    ledger_form(call, MSG_CORRECTING_CHOOSE,
                LP(call, CONTACT_PATH "%s/" AMENDMENT_STEP "/%s", revision->ticket, id));
    /* The options' ids name the correction, so that a form that was left open cannot accept a newer
     * one. A correction with personal data cannot be accepted for an anonymous request, which has
     * no encrypted part to hold it. */
    const struct ledger_option options[] = {
        {LP(call, TAKES ".%s", id), say(call, MSG_CORRECTING_TAKE),
         .is_disabled = row_int(body, "sealed") != 0 && revision->person == nullptr},
        {LP(call, "old.%s", id), .label = say(call, MSG_CORRECTING_KEEP)}};
    ledger_add(call, (struct outline_part){.tone = OUTLINE_CAUTION,
                                           .label = correcting_say(&reader, waiting),
                                           .line = say(call, MSG_CORRECTING_CHOOSE_HINT),
                                           .is_personal = true});
    const char *chosen = ledger_field(
        call, (struct ledger_field){LEDGER_FIELD_ONE, "counts", say(call, MSG_CORRECTING_CHOOSE),
                                    .width = 4, .options = options,
                                    .options_len = sizeof options / sizeof options[0]});
    ledger_submit(call, "contact.save", say(call, MSG_FIELDS_SAVE),
                  str_starts(chosen, TAKES) ? take(revision, id, body, given) : keep(revision, id));
    return true;
}
