#include "features/duplicates/reclassify.h"

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/domain/request_sql.h"
#include "core/staff/right.h"
#include "core/store/envelopes/search_block.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/duplicates/merged.h"
#include "features/duplicates/ties.h"

/* Readers of the answers look their questions up by id, so an answer for staff must not meet an
 * open question of the same id. */
static bool opens_an_answer(const struct request_kind *from, const struct request_kind *to)
{
    for (size_t i = 0; i < from->fields_len; i++) {
        const struct field *same = request_find_field(to, from->fields[i].id);
        if (from->fields[i].class == FIELD_CLASS_STAFF && same != NULL &&
            same->class == FIELD_CLASS_OPEN) {
            return true;
        }
    }
    return false;
}

/* A kind of which the hub has no version may have been confidential. */
static bool shows_more_than(struct store *store, const char *id, const struct request_kind *to)
{
    struct arena arena = {0};
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct request_kind *from = retired_find_request(store, id, &arena);
    bool shows_more = !to->is_confidential &&
                      (from == NULL || from->is_confidential ||
                       (!request_is_discreet(catalogue, to) &&
                        (request_is_discreet(catalogue, from) || opens_an_answer(from, to))));
    arena_fini(&arena);
    return shows_more;
}

static bool shows_more(struct store *store, const char *lead, const struct request_kind *to)
{
    bool shows = false;
    struct query *row = db_query(
        store->db, "SELECT r.kind, " REQUEST_FIRST_KIND " FROM request r WHERE " MERGED_GROUP("?1"),
        "s", lead);
    while (query_next(row)) {
        shows = shows || shows_more_than(store, query_text(row, 0), to) ||
                shows_more_than(store, query_text(row, 1), to);
    }
    return shows;
}

enum reason reclassify_find_objection(struct store *store, const char *ticket,
                                      const struct request_kind *to)
{
    struct request_ties ties;
    const struct catalogue *catalogue = store_catalogue_locked(store);
    if (!request_ties_read(store, ticket, &ties)) {
        return REASON_UNKNOWN_TICKET;
    }
    if (!ties.is_open || !str_equal(ties.lead, ticket)) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (ties.is_on_board || to == NULL) {
        return ties.is_on_board ? REASON_OWN_COURSE : REASON_NONE;
    }
    if (to->visitors == 0 || !request_is_offered(to, ties.station)) {
        return REASON_UNKNOWN_KIND;
    }
    bool is_discreet = request_is_discreet(catalogue, to);
    return str_equal(to->id, ties.kind)                               ? REASON_NOT_ALLOWED_NOW
           : request_kind_has_own_course(catalogue, to, ties.station) ? REASON_OWN_COURSE
           : shows_more(store, ticket, to)                            ? REASON_SHOWS_MORE
           : is_discreet && ties.is_sighting                          ? REASON_OWN_COURSE
           : is_discreet && ties.is_merged                            ? REASON_NOT_ALIKE
           : is_discreet && ties.is_with_others                       ? REASON_WITH_OUTSIDER
                                                                      : REASON_NONE;
}

/* ---- the op ---- */

static enum reason decide_at_hub(struct application *a)
{
    struct request_ties ties;
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    const struct request_kind *to = catalogue_find_request(catalogue, a->body.request);
    const struct urgency *urgency = to != NULL ? request_find_urgency(to, a->body.urgency) : NULL;
    if (!request_ties_read(a->store, a->body.ticket, &ties)) {
        return REASON_UNKNOWN_TICKET;
    }
    if (!right_holds(a, RIGHT_PASS, a->body.ticket)) {
        return REASON_NO_RIGHT;
    }
    if (urgency == NULL || a->body.note[0] != '\0') {
        return urgency == NULL ? REASON_UNKNOWN_KIND : REASON_BAD_BODY;
    }
    const struct station *station = catalogue_find_station(catalogue, ties.station);
    instant due_at = station != NULL
                         ? catalogue_due(catalogue, station, &urgency->term, a->judged_at)
                         : ties.due_at;
    instant last_visit = db_int(
        a->store->db, 0, "SELECT max(r.agreed_until) FROM request r WHERE " MERGED_GROUP("?1"), "s",
        a->body.ticket);
    due_at = due_at > last_visit ? due_at : last_visit;
    a->verdict.due_at = due_at < ties.due_at ? due_at : ties.due_at;
    return reclassify_find_objection(a->store, a->body.ticket, to);
}

static void decide(struct application *a)
{
    verdict_set_by_hub(a, is_hub(a->store) ? decide_at_hub(a) : REASON_NONE);
}

/* The index of the search has each request's kind, and leaves confidential ones out. */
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

static void apply(struct application *a)
{
    if (!is_hub(a->store)) {
        return;
    }
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    const struct request_kind *to = catalogue_find_request(catalogue, a->body.request);
    const char *name = to != NULL && !request_is_discreet(catalogue, to) ? to->name.zh : "";
    db_run(a->store->db,
           "UPDATE request AS r SET first_kind = " REQUEST_FIRST_KIND ", kind = ?2, urgency = ?3,"
           " due_at = ?4 WHERE " MERGED_GROUP("?1") " AND " REQUEST_IS_AWAITED,
           "sssi", a->body.ticket, a->body.request, a->body.urgency, a->verdict.due_at);
    if (name[0] == '\0') { /* An earlier name would tell what the neutral title hides. */
        db_run(a->store->db, "UPDATE ticket_event SET note = '' WHERE ticket = ?1 AND kind = ?2",
               "ss", a->body.ticket, op_kind_word(OP_RECLASSIFY));
    }
    drop_from_search(a->store, a->body.ticket);
    merged_tell_group(a, a->body.ticket, op_kind_word(OP_RECLASSIFY), name);
}

static const struct op_row ops[] = {
    {OP_RECLASSIFY, BY_STAFF, "ticket by request urgency", decide, apply}, {0}};
const struct mechanism mechanism_reclassify = {.ops = ops};
