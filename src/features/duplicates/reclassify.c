#include "features/duplicates/reclassify.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/domain/request_sql.h"
#include "core/domain/rules_version.h"
#include "core/staff/right.h"
#include "core/store/envelopes/search_block.h"
#include "core/store/internal.h"
#include "core/store/records/promised.h"
#include "core/store/records/retired.h"
#include "features/duplicates/merged.h"
#include "features/duplicates/ties.h"
#include "features/requests/follow_up.h"
#include "features/requests/work_order.h"

/* Returns whether the change of kind would expose a staff-only answer. Answers are matched to
 * questions by id, so that happens if the new kind has a public question with the same id. A place
 * may become public once staff have confirmed it. */
static bool opens_an_answer(const struct request_kind *from, const struct request_kind *to,
                            const json_t *filing, bool is_picked)
{
    for (size_t i = 0; i < from->fields_len; i++) {
        const struct field *field = &from->fields[i], *same = request_find_field(to, field->id);
        bool is_free = field->kind == FIELD_PLACE &&
                       (is_picked || row_int(filing, "picked") != 0 ||
                        json_object_get(json_object_get(filing, "fields"), field->id) == nullptr);
        if (field->class == FIELD_CLASS_STAFF && same != nullptr &&
            same->class == FIELD_CLASS_OPEN && !is_free) {
            return true;
        }
    }
    return false;
}

/* Returns whether the kind `to` would reveal more of the request than the kind `id`. A kind of
 * which the hub has no version is treated as possibly confidential. */
static bool shows_more_than(struct store *store, const char *id, const struct request_kind *to,
                            const json_t *filing, bool is_picked)
{
    SCOPED_ARENA arena = {};
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct request_kind *from = retired_find_request(store, id, &arena);
    return !to->is_confidential && (from == nullptr || from->is_confidential ||
                                    (!request_is_discreet(catalogue, to) &&
                                     (request_is_discreet(catalogue, from) ||
                                      opens_an_answer(from, to, filing, is_picked))));
}

/* Returns whether the new kind would reveal more of any request in the merged group. `is_picked`
 * applies only to the lead, because staff confirm only the lead's place. */
static bool shows_more(struct store *store, const char *lead, const struct request_kind *to,
                       bool is_picked)
{
    bool shows = false;
    struct query *row =
        db_query(store->db,
                 "SELECT r.kind, " REQUEST_FIRST_KIND ", " REQUEST_BODY ", r.ticket"
                 " FROM request r JOIN op o ON o.n = r.op WHERE " MERGED_GROUP("?1"),
                 "s", lead);
    while (query_next(row)) {
        json_auto_t *filing = json_loads(query_text(row, 2), 0, nullptr);
        bool is_confirmed = is_picked && str_equal(query_text(row, 3), lead);
        shows = shows || shows_more_than(store, query_text(row, 0), to, filing, is_confirmed) ||
                shows_more_than(store, query_text(row, 1), to, filing, is_confirmed);
    }
    return shows;
}

enum reason reclassify_find_objection(struct store *store, const char *ticket,
                                      const struct request_kind *to, bool is_picked)
{
    struct request_ties ties;
    const struct catalogue *catalogue = store_catalogue_locked(store);
    if (!request_ties_read(store, ticket, &ties)) {
        return REASON_UNKNOWN_TICKET;
    }
    if (!ties.is_open || !str_equal(ties.lead, ticket)) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (ties.is_on_board || to == nullptr) {
        return ties.is_on_board ? REASON_OWN_COURSE : REASON_NONE;
    }
    if (to->visitors == 0 || !request_is_offered(to, ties.station)) {
        return REASON_UNKNOWN_KIND;
    }
    bool is_discreet = request_is_discreet(catalogue, to);
    if (str_equal(to->id, ties.kind)) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (request_kind_has_own_course(catalogue, to, ties.station)) {
        return REASON_OWN_COURSE;
    }
    if (shows_more(store, ticket, to, is_picked)) {
        return REASON_SHOWS_MORE;
    }
    if (is_discreet && ties.is_sighting) {
        return REASON_OWN_COURSE;
    }
    if (is_discreet && ties.is_merged) {
        return REASON_NOT_ALIKE;
    }
    return is_discreet && ties.is_with_others ? REASON_WITH_OUTSIDER : REASON_NONE;
}

/* ---- the op ---- */

static bool is_picked(const struct application *a)
{
    return row_int(a->body.json, "picked") == 1;
}

/* Returns the due time after a change of kind. A time limit that is still running can only get
 * shorter. One that staff have met by coming or answering stays met, unless the new kind is
 * stricter or the limit was no longer the one first promised. */
static instant find_due(struct application *a, const struct request_ties *ties,
                        const struct urgency *urgency)
{
    SCOPED_ARENA arena = {};
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    const struct station *station = catalogue_find_station(catalogue, ties->station);
    if (station == nullptr || ties->due_at == 0 ||
        (!urgency->is_danger && work_order_is_binding(a->store, ties->lead))) {
        return ties->due_at;
    }
    struct term term = urgency->term;
    if (urgency->days_after_contact > 0 && follow_up_is_contacted(a->store, ties->lead)) {
        term = (struct term){.unit = TERM_WORKING_DAYS, .n = urgency->days_after_contact};
    }
    instant due_at = catalogue_due(catalogue, station, &term, a->judged_at);
    instant last_visit = db_int(
        a->store->db, 0, "SELECT max(r.agreed_until) FROM request r WHERE " MERGED_GROUP("?1"), "s",
        a->body.ticket);
    due_at = due_at > last_visit ? due_at : last_visit;
    struct query *row = db_query(a->store->db,
                                 "SELECT " PROMISED_IS_FIRST_LIMIT ", " PROMISED_URGENCY
                                 " FROM request r WHERE r.op = ?1 AND " PROMISED_HAS_COME,
                                 "i", ties->op);
    if (!query_next(row)) {
        return due_at < ties->due_at ? due_at : ties->due_at;
    }
    const struct urgency *former = promised_read(retired_find_request(a->store, ties->kind, &arena),
                                                 ties->urgency, query_text(row, 1), &arena);
    bool is_stricter = former != nullptr &&
                       ((urgency->is_danger && !former->is_danger) ||
                        due_at < catalogue_due(catalogue, station, &former->term, a->judged_at));
    bool is_new_limit = is_stricter || query_int(row, 0) == 0;
    query_end(row);
    return is_new_limit ? due_at : ties->due_at;
}

static enum reason decide_at_hub(struct application *a)
{
    struct request_ties ties;
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    const struct request_kind *to = catalogue_find_request(catalogue, a->body.request);
    const struct urgency *urgency =
        to != nullptr ? request_find_urgency(to, a->body.urgency) : nullptr;
    if (!request_ties_read(a->store, a->body.ticket, &ties)) {
        return REASON_UNKNOWN_TICKET;
    }
    if (!right_holds(a, RIGHT_PASS, a->body.ticket)) {
        return REASON_NO_RIGHT;
    }
    if (urgency == nullptr || a->body.note[0] != '\0') {
        return urgency == nullptr ? REASON_UNKNOWN_KIND : REASON_BAD_BODY;
    }
    a->verdict.due_at = find_due(a, &ties, urgency);
    a->verdict.rules = RULES_LATEST;
    return reclassify_find_objection(a->store, a->body.ticket, to, is_picked(a));
}

static void decide(struct application *a)
{
    verdict_set_by_hub(a, is_hub(a->store) ? decide_at_hub(a) : REASON_NONE);
}

/* Removes the group's requests from the search index, which stores each request's kind and must
 * leave confidential ones out. */
static void drop_from_search(struct store *store, const char *lead)
{
    struct query *row = db_query(
        store->db,
        "SELECT lower(hex(o.id)) FROM request r JOIN op o ON o.n = r.op WHERE " MERGED_GROUP("?1"),
        "s", lead);
    while (query_next(row)) {
        struct op_id id;
        if (hex_decode(query_text(row, 0), id.bytes, sizeof id.bytes)) {
            search_block_drop(store, &id);
        }
    }
}

static void pick_place(struct application *a)
{
    struct query *row = db_query(a->store->db,
                                 "SELECT " REQUEST_BODY
                                 " FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1",
                                 "s", a->body.ticket);
    json_auto_t *filing = query_next(row) ? json_loads(query_text(row, 0), 0, nullptr) : nullptr;
    query_end(row);
    SCOPED_FREE char *text = json_object_set_new(filing, "picked", json_integer(1)) == 0
                                 ? json_dumps(filing, JSON_COMPACT)
                                 : nullptr;
    if (text != nullptr) {
        db_run(a->store->db, "UPDATE request SET corrected_body = ?2 WHERE ticket = ?1", "ss",
               a->body.ticket, text);
    }
}

/* Sets a request in progress back to 'taken' if its new urgency requires staff to arrive. Staff can
 * record an arrival only before the work has begun. */
static void await_arrival(struct application *a, const struct request_kind *to)
{
    const struct urgency *urgency =
        to != nullptr ? request_find_urgency(to, a->body.urgency) : nullptr;
    if (urgency != nullptr && urgency->is_arrival && a->verdict.rules >= RULES_KEPT_PROMISES) {
        db_run(a->store->db,
               "UPDATE request AS r SET state = 'taken' WHERE " MERGED_GROUP(
                   "?1") " AND r.state = 'working' AND r.due_at <> ?2",
               "si", a->body.ticket, a->verdict.due_at);
    }
}

static void apply(struct application *a)
{
    if (!is_hub(a->store)) {
        return;
    }
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    const struct request_kind *to = catalogue_find_request(catalogue, a->body.request);
    const char *name = to != nullptr && !request_is_discreet(catalogue, to) ? to->name.zh : "";
    await_arrival(a, to);
    if (is_picked(a)) {
        pick_place(a);
    }
    db_run(a->store->db,
           "UPDATE request AS r SET first_kind = " REQUEST_FIRST_KIND ", kind = ?2, urgency = ?3,"
           " role = CASE WHEN " REQUEST_IS_CLAIM " THEN 'resident' ELSE role END,"
           " due_at = ?4 WHERE " MERGED_GROUP("?1") " AND " REQUEST_IS_AWAITED,
           "sssi", a->body.ticket, a->body.request, a->body.urgency, a->verdict.due_at);
    /* The new kind has no public name, so clear the notes of earlier changes of kind. A name in
     * them would reveal what the neutral title hides. */
    if (name[0] == '\0') {
        db_run(a->store->db, "UPDATE ticket_event SET note = '' WHERE ticket = ?1 AND kind = ?2",
               "ss", a->body.ticket, op_kind_word(OP_RECLASSIFY));
    }
    drop_from_search(a->store, a->body.ticket);
    merged_tell_group(a, a->body.ticket, op_kind_word(OP_RECLASSIFY), name);
}

static const struct op_row ops[] = {
    {OP_RECLASSIFY, BY_STAFF, "ticket by request urgency", decide, apply}, {0}};
const struct mechanism mechanism_reclassify = {.ops = ops};
