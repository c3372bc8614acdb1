#include "service/web_form/phone_in.h"

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/work_orders.h"
#include "core/parse/moment.h"
#include "features/requests/finding.h"
#include "features/requests/times.h"
#include "service/intent/alike.h"
#include "service/intent/answer_text.h"
#include "service/intent/broken_amenity.h"
#include "service/intent/compose.h"
#include "service/intent/outside.h"
#include "service/web_form/phone_in_answers.h"

/* Staff can make a request more urgent than its answers do, but never less. */
static void raise_urgency(struct phone_in *call, const struct draft *draft, struct intent *intent)
{
    const char *chosen = call->get(call, PHONE_IN_URGENCY);
    const struct urgency *urgency = request_find_urgency(call->kind, chosen);
    if (chosen[0] == '\0') {
        return;
    }
    if (urgency == nullptr ||
        !phone_in_offers_urgency(call, (size_t)(urgency - call->kind->urgencies))) {
        phone_in_refuse(call, PHONE_IN_URGENCY, MSG_INTAKE_GONE);
    } else if (urgency < draft_urgency(draft, call->kind)) {
        (void)str_copy(intent->file.urgency, sizeof intent->file.urgency, urgency->id);
    }
}

static bool is_withheld(const struct phone_in *call)
{
    return call->member != nullptr && call->kind != nullptr &&
           call->get(call, PHONE_IN_WITHHELD)[0] != '\0';
}

/* Reads, for each outside party that the form asks about, whether the person agrees that it may
 * read the request. An unanswered question gives no consent. */
static void read_readers(struct phone_in *call, struct draft *draft)
{
    struct outside_readers readers = phone_in_list_readers(call);
    for (size_t i = 0; i < readers.n; i++) {
        enum consent_answer answer =
            consent_answer_parse(call->get(call, phone_in_name_reader(call, &readers.all[i])));
        if (answer == CONSENT_AGREED && is_withheld(call)) {
            phone_in_refuse(call, PHONE_IN_WHOLE, MSG_NOTED_CALL_WITHHOLD_CLASH);
        }
        if (answer != CONSENT_NOT_ASKED) {
            consent_answers_set(&draft->readers, readers.all[i].id, answer == CONSENT_AGREED);
        }
    }
}

/* Returns the amenity that is reported as broken, or NULL if none was chosen or the choice is
 * invalid. */
static const struct amenity *read_amenity(struct phone_in *call)
{
    const char *id = call->get(call, PHONE_IN_AMENITY);
    const struct amenity *amenity = catalogue_find_amenity(store_catalogue(call->store), id);
    if (id[0] != '\0' && (amenity == nullptr || !phone_in_offers_amenity(call, amenity))) {
        phone_in_refuse(call, PHONE_IN_AMENITY, MSG_INTAKE_GONE);
        return nullptr;
    }
    return amenity;
}

static void compose(struct phone_in *call, struct draft *draft, struct intent *intent)
{
    struct phrasing as = {store_catalogue(call->store), call->arena, call->lang, call->now};
    (call->kind != nullptr ? phone_in_read_request : phone_in_read_booking)(call, draft);
    phone_in_read_contact(call, draft);
    read_readers(call, draft);
    const struct amenity *broken =
        call->kind != nullptr && call->kind->is_for_amenities ? read_amenity(call) : nullptr;
    if (call->errors != nullptr) {
        return;
    }
    if (!intent_compose(draft, as.catalogue, day_of_instant(call->now), nullptr, intent) ||
        (call->kind != nullptr && !answer_text_attach(&as, draft, call->kind, intent)) ||
        (broken != nullptr && !intent_name_amenity(intent, broken))) {
        phone_in_refuse(call, PHONE_IN_WHOLE, MSG_INTAKE_TOO_MUCH);
    } else if (call->kind != nullptr && call->member != nullptr) {
        raise_urgency(call, draft, intent);
    } else if (call->kind == nullptr && call->series->is_collected) {
        phone_in_read_collector(call, &intent->person);
    }
    if (call->via != nullptr && str_equal(call->via, OUTSIDE_VIA_PHONE)) {
        intent_note_language(intent, as.catalogue, call->lang);
    }
    call->cannot_join = call->kind != nullptr && (sighting_tells_of_danger(draft, call->kind) ||
                                                  sighting_has_own_words(draft, call->kind));
    if (call->member != nullptr) {
        (void)str_copy(intent->helper, sizeof intent->helper, call->member->id);
    }
}

bool phone_in_compose(struct phone_in *call, struct intent *out)
{
    struct draft *draft = arena_alloc(call->arena, sizeof *draft);
    compose(call, draft, out);
    draft_wipe(draft);
    return call->errors == nullptr;
}

static enum status make_op(struct phone_in *call, const struct outside_source *source,
                           const struct intent *intent, struct jot *out)
{
    struct outside_op op = {.jot = *out};
    char kiosk[KIOSK_ID_SIZE];
    if (call->kind != nullptr && !jot_find_kiosk(call->store, call->station, kiosk)) {
        phone_in_refuse(call, PHONE_IN_WHOLE, MSG_INTAKE_NO_KIOSK);
        return ERR_PARSE;
    }
    enum status status = outside_make(source, intent, &op);
    *out = op.jot;
    op.jot = (struct jot){.box = nullptr};
    outside_fini(&op);
    return status;
}

static void add_member(struct buf *body, const char *name, int64_t value)
{
    body->len--; /* Remove the body's closing brace, so that members can be appended. */
    buf_printf(body, ",\"%s\":%lld}", name, (long long)value);
}

enum status phone_in_make(struct phone_in *call, const struct env *env,
                          const struct contact_cost *cost, const char *seed, struct jot *out)
{
    struct outside_source source = {.store = call->store,
                                    .env = env,
                                    .cost = cost,
                                    .via = call->via,
                                    .station = call->station,
                                    .seed = seed};
    struct intent *intent = arena_alloc(call->arena, sizeof *intent);
    const char *day = call->is_finding ? call->get(call, PHONE_IN_UNTIL) : "";
    if (call->is_reminder && day[0] == '\0') {
        day = moment_write_day(day_of_instant(call->now) + 1, call->arena);
    }
    instant until = 0;
    const char *problem =
        day[0] != '\0' ? times_read_due(day, call->now, call->lang, call->arena, &until) : nullptr;
    if (problem != nullptr) {
        phone_in_complain(call, PHONE_IN_UNTIL, problem);
    }
    enum status status =
        phone_in_compose(call, intent) ? make_op(call, &source, intent, out) : ERR_PARSE;
    if (status == OK && call->is_finding) {
        add_member(&out->body, FINDING_MEMBER, until);
    }
    if (status == OK && call->is_reminder) {
        add_member(&out->body, FINDING_REMINDER, 1);
    }
    if (status == OK && is_withheld(call)) {
        add_member(&out->body, JOT_WITHHELD, 1);
    }
    keys_wipe(intent, sizeof *intent);
    return status;
}
