#include "features/consent/agreement.h"

#include <string.h>

#include <jansson.h>

#include "base/log.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/domain/charge.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/api_keys/api_key.h"
#include "features/consent/form.h"

#define LOG_MODULE "consent"

/* ---- reading ---- */

static void read_filing(struct store *store, const char *ticket, const char *reader,
                        struct agreement *out)
{
    struct query *row = db_query(store->db,
                                 "SELECT o.body, r.filed_at, e.box IS NOT NULL FROM request r"
                                 " JOIN op o ON o.n = r.op LEFT JOIN envelope e ON e.op = r.op"
                                 " WHERE r.ticket = ?1",
                                 "s", ticket);
    if (!query_next(row)) {
        return;
    }
    json_auto_t *body = json_loads(query_text(row, 0), 0, nullptr);
    out->at = query_int(row, 1);
    out->has_no_data = query_int(row, 2) == 0;
    query_end(row);
    const json_t *said = json_object_get(json_object_get(body, "readers"), reader);
    out->is_own = api_key_is_reader_of(store, reader, row_text(body, "helper"));
    if (out->is_own || json_integer_value(said) == 1) {
        out->answer = CONSENT_AGREED;
    } else {
        out->answer = said != nullptr ? CONSENT_DECLINED : CONSENT_NOT_ASKED;
    }
}

struct agreement agreement_find(struct store *store, const char *ticket, const char *reader)
{
    struct agreement out = {.answer = CONSENT_NOT_ASKED};
    int64_t failures = store_failures(store);
    read_filing(store, ticket, reader, &out);
    struct query *row = db_query(store->db,
                                 "SELECT is_agreed, member, at FROM consent"
                                 " WHERE ticket = ?1 AND reader = ?2 ORDER BY op DESC LIMIT 1",
                                 "ss", ticket, reader);
    if (query_next(row)) {
        out.answer = query_int(row, 0) != 0 ? CONSENT_AGREED : CONSENT_DECLINED;
        (void)str_copy(out.member, sizeof out.member, query_text(row, 1));
        out.at = query_int(row, 2);
    }
    query_end(row);
    /* After a failed query the consent counts as not given, because a withdrawal may have been
     * missed. */
    out.answer = store_failures(store) == failures ? out.answer : CONSENT_NOT_ASKED;
    return out;
}

/* Adds the partner that has the request's job (features/jobs/job.h) to the readers. */
static void add_party(struct store *store, const char *ticket, struct arena *arena,
                      struct outside_readers *readers)
{
    struct query *row = db_query(store->db,
                                 "SELECT 'partner.' || party, name, name_en FROM job"
                                 " WHERE ticket = ?1 AND is_current = 1 AND party <> ''"
                                 " AND state IN('passed', 'accepted', 'finished')",
                                 "s", ticket);
    if (query_next(row) && strlen(query_text(row, 0)) < CONTENT_ID_SIZE) {
        outside_readers_add(readers,
                            (struct outside_reader){arena_strdup(arena, query_text(row, 0)),
                                                    {arena_strdup(arena, query_text(row, 1)),
                                                     arena_strdup(arena, query_text(row, 2))}});
    }
    query_end(row);
}

struct outside_readers agreement_list_readers(struct store *store, const char *ticket,
                                              struct arena *arena)
{
    struct query *row = db_query(store->db,
                                 "SELECT k.station, r.kind FROM request r"
                                 " JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1",
                                 "s", ticket);
    if (!query_next(row)) {
        return (struct outside_readers){.n = 0};
    }
    const char *station = arena_strdup(arena, query_text(row, 0));
    const char *kind = arena_strdup(arena, query_text(row, 1));
    query_end(row);
    struct outsiders outsiders = outsiders_read(store, station, arena);
    const struct request_kind *found = retired_find_request(store, kind, arena);
    struct outside_readers readers =
        consent_list_readers(store_catalogue(store), &outsiders, found);
    if (!retired_is_discreet(store, true, kind)) {
        add_party(store, ticket, arena, &readers);
    }
    return readers;
}

int64_t agreement_count_noted(struct store *store, const char *ticket)
{
    return db_int(store->db, 0, "SELECT count(*) FROM consent WHERE ticket = ?1", "s", ticket);
}

/* ---- the op ---- */

bool agreement_may_note(enum member_role role, bool is_agreed, const struct right_matter *request)
{
    return charge_allows(role, is_agreed ? RIGHT_OPEN_REQUEST : RIGHT_JOT, request);
}

static bool has_right(struct application *a)
{
    struct member member;
    struct right_matter request;
    if (a->context->member == nullptr) {
        return true; /* the hub's operator may always do so */
    }
    return right_signer(a, &member) && member_matter(a->store, &member, a->body.ticket, &request) &&
           agreement_may_note(member.role, a->body.number == 1, &request);
}

static enum reason find_objection(struct application *a)
{
    if (!db_int(a->store->db, 0, "SELECT 1 FROM request WHERE ticket = ?1", "s", a->body.ticket)) {
        return REASON_UNKNOWN_TICKET;
    }
    if (!has_right(a)) {
        return REASON_NO_RIGHT;
    }
    if (a->body.number != 0 && a->body.number != 1) {
        return REASON_BAD_BODY;
    }
    SCOPED_ARENA arena = {};
    struct outside_readers readers = agreement_list_readers(a->store, a->body.ticket, &arena);
    bool is_reader = outside_readers_find(&readers, row_text(a->body.json, "reader")) != nullptr;
    return is_reader ? REASON_NONE : REASON_NOT_ALLOWED_NOW;
}

static void decide(struct application *a)
{
    verdict_set_by_hub(a, is_hub(a->store) ? find_objection(a) : REASON_NONE);
}

static void apply(struct application *a)
{
    if (is_hub(a->store)) {
        db_run(a->store->db,
               "INSERT INTO consent(op, ticket, reader, is_agreed, member, at)"
               " VALUES(?1, ?2, ?3, ?4, ?5, ?6)",
               "issisi", a->n, a->body.ticket, row_text(a->body.json, "reader"), a->body.number,
               a->body.by, a->judged_at);
    }
}

static void tell_kiosks(struct application *a)
{
    bool may_change = a->kind == OP_API_KEY_ADD || a->kind == OP_API_KEY_REVOKE ||
                      a->kind == OP_CHANNEL_ADD || a->kind == OP_CHANNEL_TEMPLATES ||
                      a->kind == OP_CHANNEL_REMOVE;
    if (may_change && outsiders_tell(a->store) != OK) {
        /* The failure is only logged here, because a failed write makes the whole op fail
         * anyway. */
        LOG_WARN("the outside readers cannot be stored for the kiosks");
    }
}

static const struct op_row ops[] = {
    {OP_CONSENT, BY_STAFF, "ticket by reader", decide, apply},
    {0},
};
static const struct derived_row derived[] = {
    {"consent", "op, ticket, reader, is_agreed, member, at"},
    {0},
};
const struct mechanism mechanism_consent = {.ops = ops, .derived = derived, .heard = tell_kiosks};
