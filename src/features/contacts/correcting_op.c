#include "features/contacts/correcting_op.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "core/domain/request_sql.h"
#include "core/store/internal.h"
#include "core/store/records/request_status.h"
#include "core/store/records/retired.h"
#include "features/contacts/amendment.h"
#include "features/contacts/correcting.h"
#include "features/contacts/rename.h"
#include "features/emergency/cry.h"
#include "features/requests/additions.h"
#include "features/riders/amenity.h"

/* The daily limit on corrections that give a wrong phone number as proof, so that a person who
 * finds a slip cannot learn whose it is by trying the neighbours' phone numbers. */
constexpr int WRONG_PHONES_A_DAY = 5;

/* SQL that selects the `add_words` ops `o` for the slip of the ticket ?1. */
#define SLIP_ADDITIONS                                                                             \
    " FROM typed_text x JOIN op o ON o.n = x.op WHERE x.record IN " SLIP_OPS_SQL                   \
    " AND o.kind = 'add_words'"

static const char *get_corrected(const struct application *a)
{
    return row_text(a->body.json, "corrects");
}

static bool is_for_booking(const struct application *a)
{
    return row_int(a->body.json, "for_booking") != 0;
}

/* ---- the phone number ---- */

/* A phone number that came from a station card does not count, because it was never typed, and a
 * person who finds the card must not be able to replace it. */
bool correcting_is_same_visit(struct store *store, const char *ticket, const char *kiosk,
                              instant now)
{
    return rename_may_correct_phone(store, ticket, kiosk, now) ||
           db_int(store->db, 0,
                  "SELECT 1 FROM request r JOIN op o ON o.n = r.op JOIN envelope e ON e.op = r.op"
                  " WHERE r.ticket = ?1 AND e.contact IS NOT NULL AND r.filed_at >= ?3"
                  " AND (o.body ->> 'by_card') IS NULL"
                  " AND ?2 = CASE WHEN o.body ->> 'via' = 'phone' THEN '' ELSE o.kiosk END",
                  "ssi", ticket, kiosk != nullptr ? kiosk : "", now - RENAME_VISIT_S) != 0;
}

void correcting_hash_sender(const struct env *env, const char *seed,
                            char out[CORRECTING_SENDER_SIZE])
{
    unsigned char hash[HASH_SIZE];
    /* The seed's suffix that numbers a repeated submission is not hashed, so that all submissions
     * of a web form have the same sender (service/public/attempt.h). */
    const char *attempt = strstr(seed, " after ");
    env->hash(env->ctx, seed, attempt != nullptr ? (size_t)(attempt - seed) : strlen(seed), hash);
    hex_encode(hash, CORRECTING_SENDER_SIZE / 2, out);
}

bool correcting_is_sender(struct store *store, const char *ticket, const char *seed)
{
    char sender[CORRECTING_SENDER_SIZE];
    correcting_hash_sender(store->env, seed, sender);
    return db_int(store->db, 0,
                  "SELECT 1 FROM op o WHERE o.n IN " SLIP_OPS_SQL
                  " AND o.body ->> '" CORRECTING_SENDER "' = ?2 LIMIT 1",
                  "ss", ticket, sender) != 0;
}

static enum reason check_phone(struct application *a)
{
    const char *ticket = a->body.ticket;
    if (rename_is_for_children(a->store, ticket)) {
        return REASON_NO_RIGHT;
    }
    if (row_int(a->body.json, "same_visit") != 0) {
        bool is_by_phone = str_equal(row_text(a->body.json, "via"), "phone");
        return correcting_is_same_visit(a->store, ticket, is_by_phone ? nullptr : a->op->kiosk,
                                        a->judged_at)
                   ? REASON_NONE
                   : REASON_NOT_ALLOWED_NOW;
    }
    int64_t wrong = db_int(
        a->store->db, 0, "SELECT count(*)" SLIP_ADDITIONS " AND o.reason = ?2 AND o.judged_at > ?3",
        "ssi", ticket, reason_word(REASON_OTHER_PHONE), a->judged_at - DAY_S);
    if (wrong >= WRONG_PHONES_A_DAY) {
        return REASON_NOT_ALLOWED_NOW;
    }
    bool is_proven =
        a->envelope != nullptr && a->envelope->has_contact &&
        db_int(a->store->db, 0,
               "SELECT 1 FROM envelope WHERE op IN " SLIP_OPS_SQL " AND contact = ?2 LIMIT 1", "sb",
               ticket, a->envelope->contact, (size_t)HASH_SIZE) != 0;
    return is_proven ? REASON_NONE : REASON_OTHER_PHONE;
}

/* ---- bookings ---- */

static enum reason check_booking(struct application *a)
{
    const char *ticket = a->body.ticket;
    bool is_phone = str_equal(get_corrected(a), CORRECTING_PHONE);
    if (get_corrected(a)[0] == '\0') {
        return REASON_BAD_BODY;
    }
    if (!is_phone && additions_were_promised(a)) {
        return REASON_NONE;
    }
    if (db_int(a->store->db, 0,
               "SELECT max(b.ends_at) FROM booking b WHERE b.op IN " SLIP_OPS_SQL
               " AND " BOOKING_IS_CURRENT,
               "s", ticket) <= a->judged_at) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (db_int(a->store->db, 0, "SELECT count(*)" SLIP_ADDITIONS " AND o.code = 'accepted'", "s",
               ticket) >= ADDITIONS_MAX) {
        return REASON_WORDS_ENOUGH;
    }
    return is_phone ? check_phone(a) : REASON_NONE;
}

static void decide_booking(struct application *a)
{
    if (a->context->proof != PROOF_GENUINE) {
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_PROVEN);
    } else if (!is_hub(a->store)) {
        verdict_set_by_hub(a, REASON_NONE);
    } else if (!move_settle_proof(a,
                                  db_int(a->store->db, 0, "SELECT 1 FROM booking WHERE ticket = ?1",
                                         "s", a->body.ticket) != 0)) {
        verdict_set_by_hub(a, check_booking(a));
    }
}

/* ---- requests ---- */

struct corrected_request {
    struct correcting_request facts;
    const char *spot;
    instant due_at;
    bool is_reclassified, has_envelope;
};

static bool read_request(struct application *a, struct arena *arena, struct corrected_request *out)
{
    enum { KIND, FORM, STATION, URGENCY, AGREED, DUE, SPOT, ENVELOPE, STATUS };
    struct query *row = db_query(
        a->store->db,
        "SELECT r.kind, " REQUEST_FIRST_KIND ", k.station, r.urgency, r.agreed_until, r.due_at,"
        " o.body ->> 'spot', (SELECT count(e.box) FROM envelope e WHERE e.op = r.op),"
        " " REQUEST_STATUS_COLUMNS " FROM request r JOIN op o ON o.n = r.op"
        " JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1",
        "s", a->body.ticket);
    if (!query_next(row)) {
        return false;
    }
    *out = (struct corrected_request){
        .facts = {.catalogue = store_catalogue_locked(a->store),
                  .form = retired_find_request(a->store, query_text(row, FORM), arena),
                  .station = arena_strdup(arena, query_text(row, STATION)),
                  .urgency = arena_strdup(arena, query_text(row, URGENCY)),
                  .status = request_status_read(a->store, row, STATUS),
                  .has_visit = query_int(row, AGREED) > a->context->arrived_at},
        .spot = arena_strdup(arena, query_text(row, SPOT)),
        .due_at = query_int(row, DUE),
        .is_reclassified = !str_equal(query_text(row, KIND), query_text(row, FORM)),
        .has_envelope = query_int(row, ENVELOPE) != 0};
    query_end(row);
    out->facts.has_cry = cry_was_raised(a->store, a->body.ticket);
    return true;
}

/* Returns whether the request's form may have asked the conditional question `field`. It reads only
 * the request's unencrypted answers in `filing`, and returns true if they do not tell. */
static bool may_have_asked(const struct request_kind *form, const json_t *filing,
                           const struct field *field)
{
    const struct field *parent = &form->fields[field->condition.field];
    const char *chosen = row_text(json_object_get(filing, "fields"), parent->id);
    if (chosen[0] == '\0' || field->condition.option >= parent->options_len) {
        return true;
    }
    const char *option = parent->options[field->condition.option].id;
    bool is_chosen = strcspn(chosen, ".") == strlen(option) && str_starts(chosen, option);
    return is_chosen == (field->condition.kind == CONDITION_IF);
}

static bool changes_follow_up(const struct application *a, const struct request_kind *form,
                              const struct field *corrected)
{
    json_auto_t *filing = amendment_read_filing(a->store, a->body.ticket, a->turn);
    bool changes = row_int(a->body.json, "sealed") != 0;
    for (size_t i = 0; i < form->fields_len; i++) {
        const struct field *field = &form->fields[i];
        changes |= correcting_is_follow_up(form, corrected, field) &&
                   correcting_lists(a->body.json, "replaces", field->id) &&
                   may_have_asked(form, filing, field);
    }
    return changes;
}

/* Returns whether the holder's corrected answers can still be applied to the request as they were
 * sent. An offline kiosk may have known an older state of the request or an older form. */
static bool fits(const struct application *a, const struct corrected_request *request,
                 const struct field *field)
{
    bool is_sealed = row_int(a->body.json, "sealed") != 0;
    bool is_open = json_object_get(json_object_get(a->body.json, "fields"), field->id) != nullptr;
    bool is_on_board = request->spot[0] != '\0';
    return request_is_open(request->facts.status.state) && !request->is_reclassified &&
           row_int(a->body.json, "spoken") == 0 && (!is_sealed || request->has_envelope) &&
           !(is_open && field->class == FIELD_CLASS_PERSONAL) &&
           !(is_on_board && field->kind == FIELD_PLACE && !is_open) &&
           !(str_starts(request->spot, AMENITY_SPOT) && field->kind != FIELD_TEXT);
}

/* Returns the request's new due time if the holder's corrected answers make it more urgent, and
 * otherwise 0. The new time applies at once, even while the correction itself waits for staff to
 * accept it. */
static instant find_sooner_due(const struct application *a, const struct corrected_request *request)
{
    const struct correcting_request *facts = &request->facts;
    const struct station *station = catalogue_find_station(facts->catalogue, facts->station);
    const struct urgency *present = request_find_urgency(facts->form, facts->urgency);
    const struct urgency *wanted = request_find_urgency(facts->form, a->body.urgency);
    if (station == nullptr || wanted == nullptr || wanted->term.follows[0] != '\0' ||
        (present != nullptr && wanted >= present) || request->is_reclassified ||
        !request_is_open(facts->status.state)) {
        return 0;
    }
    instant due_at = catalogue_due(facts->catalogue, station, &wanted->term, a->judged_at);
    if (request->due_at == 0 || due_at < request->due_at) {
        return due_at;
    }
    return wanted->is_danger ? request->due_at : 0;
}

static enum reason check_answers(struct application *a)
{
    SCOPED_ARENA arena = {};
    struct corrected_request request;
    if (!read_request(a, &arena, &request) || request.facts.form == nullptr ||
        !str_equal(request.facts.form->id, a->body.request)) {
        return REASON_BAD_BODY;
    }
    const struct field *field = request_find_field(request.facts.form, get_corrected(a));
    request.facts.changes_follow_up =
        field != nullptr && changes_follow_up(a, request.facts.form, field);
    a->verdict.concerns_others = field == nullptr || !fits(a, &request, field) ||
                                 correcting_find_effect(&request.facts, field) == CORRECTING_WAITS;
    a->verdict.due_at = find_sooner_due(a, &request);
    return REASON_NONE;
}

/* ---- the op ---- */

void correcting_decide(struct application *a)
{
    if (is_for_booking(a)) {
        decide_booking(a);
        return;
    }
    additions_decide(a);
    if (get_corrected(a)[0] != '\0' && a->verdict.code == VERDICT_ACCEPTED) {
        bool is_phone = str_equal(get_corrected(a), CORRECTING_PHONE);
        verdict_set_by_hub(a, is_phone ? check_phone(a) : check_answers(a));
    }
}

/* Applies the higher urgency and the earlier due time. The request's merged duplicates get that due
 * time too. */
static void raise_urgency(struct application *a)
{
    db_run(a->store->db,
           "UPDATE request AS m SET urgency = CASE kind WHEN ?4 THEN ?2 ELSE urgency END,"
           " due_at = ?3 WHERE m.closed_at IS NULL AND m.ticket IN (" REQUEST_GROUP_TICKETS ")",
           "ssis", a->body.ticket, a->body.urgency, a->verdict.due_at, a->body.request);
    struct query *row = db_query(a->store->db, REQUEST_GROUP_TICKETS, "s", a->body.ticket);
    while (query_next(row)) {
        feed_mark_ticket(a->store, query_text(row, 0));
    }
}

bool correcting_apply(struct application *a)
{
    if (!is_for_booking(a)) {
        additions_apply(a);
    }
    if (!is_hub(a->store) || get_corrected(a)[0] == '\0') {
        return false;
    }
    if (a->verdict.due_at != 0) {
        raise_urgency(a);
    }
    if (!is_for_booking(a) && a->body.request[0] != '\0' && !a->verdict.concerns_others) {
        amendment_update_filing(a);
    }
    return true;
}

bool correcting_find_by_phone(struct store *store, const char *ticket,
                              struct correcting_outcome *out)
{
    enum { CORRECTS, WAITS, OP, AT };
    struct query *row = db_query(
        store->db,
        "SELECT o.body ->> 'corrects', o.data ->> 'others', o.n, o.judged_at" SLIP_ADDITIONS
        " AND o.code = 'accepted' AND o.body ->> 'via' = 'phone' ORDER BY o.n DESC LIMIT 1",
        "s", ticket);
    if (!query_next(row)) {
        return false;
    }
    *out = (struct correcting_outcome){
        .waits = !query_is_null(row, WAITS), .op = query_int(row, OP), .at = query_int(row, AT)};
    (void)str_copy(out->corrects, sizeof out->corrects, query_text(row, CORRECTS));
    query_end(row);
    return true;
}
