#include "features/requests/additions.h"

#include <jansson.h>

#include "base/str.h"
#include "core/domain/charge.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "core/store/records/request_status.h"
#include "features/requests/notes.h"
#include "features/requests/words.h"

constexpr int ANSWERED_WITHIN_S = 10;
constexpr int READ_AT_ONCE_MAX = 40;

enum reason additions_find_objection(const struct request_status *status, int64_t count)
{
    if (!request_is_open(status->state) || status->is_following) {
        return REASON_NOT_ALLOWED_NOW;
    }
    return count >= ADDITIONS_MAX ? REASON_WORDS_ENOUGH : REASON_NONE;
}

/* Counts a request's additions. A kiosk counts the hub's events and its own unsent ops. */
static int64_t count_additions(struct store *store, const char *ticket)
{
    int64_t known = db_int(
        store->db, 0, "SELECT count(*) FROM ticket_event WHERE ticket = ?1 AND kind = 'add_words'",
        "s", ticket);
    return is_hub(store) ? known
                         : known + db_int(store->db, 0,
                                          "SELECT count(*) FROM op WHERE ticket = ?1 AND acked = 0"
                                          " AND code = 'provisional' AND kind = 'add_words'",
                                          "s", ticket);
}

/* ---- the op ---- */

bool additions_were_promised(const struct application *a)
{
    return is_hub(a->store) && (row_int(a->body.json, "offline") != 0 ||
                                a->context->arrived_at - a->judged_at > ANSWERED_WITHIN_S);
}

void additions_decide(struct application *a)
{
    if (a->context->proof != PROOF_GENUINE) {
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_PROVEN);
        return;
    }
    if (!str_equal(a->body.note, TYPED_MARK)) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
        return;
    }
    struct request_status status = {.state = REQUEST_FILED};
    struct query *row =
        db_query(a->store->db, "SELECT " REQUEST_STATUS_COLUMNS " FROM request r WHERE ticket = ?1",
                 "s", a->body.ticket);
    bool is_known = query_next(row);
    if (is_known) {
        status = request_status_read(a->store, row, 0);
    }
    query_end(row);
    if (is_hub(a->store) && move_settle_proof(a, is_known)) {
        return;
    }
    verdict_set_by_hub(
        a, additions_were_promised(a)
               ? REASON_NONE
               : additions_find_objection(&status, count_additions(a->store, a->body.ticket)));
}

void additions_apply(struct application *a)
{
    if (is_hub(a->store)) {
        ticket_event_add(a, a->body.ticket, op_kind_word(OP_ADD_WORDS), a->body.note);
        db_run(a->store->db,
               "INSERT INTO request_addition(ticket, op, is_read) VALUES(?1, ?2, 0)"
               " ON CONFLICT DO NOTHING",
               "si", a->body.ticket, a->n);
    }
}

static void forget(struct store *store, int64_t op, const json_t *body)
{
    db_run(store->db, "DELETE FROM request_addition WHERE ticket = ?1 AND op = ?2", "si",
           row_text(body, "ticket"), op);
}

/* ---- the holder ---- */

/* Returns whether the request's envelope really holds personal data. A form with personal questions
 * has an envelope even if the resident answered none and agreed to nothing. */
static bool has_personal_data(struct store *store, const struct hub_keys *keys, const char *ticket)
{
    int64_t op = db_int(store->db, 0, "SELECT op FROM request WHERE ticket = ?1", "s", ticket);
    json_auto_t *person = envelope_open(store, keys, op, nullptr);
    return row_text(person, "name")[0] != '\0' || row_text(person, "phone")[0] != '\0' ||
           json_object_size(json_object_get(person, "fields")) > 0;
}

void additions_put_terms(struct store *store, const struct hub_keys *keys, const char *ticket,
                         bool is_discreet, struct buf *out)
{
    put_int(out, "additions", count_additions(store, ticket));
    put_int(
        out, "has_consent",
        has_personal_data(store, keys, ticket) ||
            db_int(store->db, 0,
                   "SELECT 1 FROM request_addition w JOIN op o ON o.n = w.op WHERE w.ticket = ?1"
                   " AND ((o.body ->> 'corrects') IS NULL OR (o.body ->> 'sealed') IS NOT NULL)"
                   " LIMIT 1",
                   "s", ticket) != 0);
    put_int(out, "has_phone",
            db_int(store->db, 0,
                   "SELECT count(e.contact) FROM request r JOIN envelope e ON e.op = r.op"
                   " WHERE r.ticket = ?1",
                   "s", ticket));
    if (!is_discreet) {
        put_int(out, "erase_days", request_notes_erase_days(store, ticket));
    }
}

/* ---- staff ---- */

static bool may_read(struct store *store, const struct member *member, const char *ticket)
{
    struct right_matter rights;
    return member_matter(store, member, ticket, &rights) &&
           member_may(member->role, RIGHT_OPEN_REQUEST, &rights);
}

const struct addition *additions_list(struct store *store, const struct hub_keys *keys,
                                      const struct member *member, const char *ticket,
                                      struct arena *arena)
{
    const struct addition *first = nullptr;
    if (keys == nullptr) {
        return nullptr;
    }
    struct query *row =
        db_query(store->db,
                 "SELECT w.ticket, w.op, o.judged_at, w.is_read, o.body ->> 'corrects',"
                 " CASE WHEN " ADDITION_WAITS " THEN 1 ELSE 0 END FROM request_addition w"
                 " CROSS JOIN op o ON o.n = w.op WHERE w.ticket IN (" REQUEST_GROUP_TICKETS
                 ") ORDER BY w.op",
                 "s", ticket);
    while (query_next(row)) {
        struct addition *one = arena_alloc(arena, sizeof *one);
        *one = (struct addition){.ticket = arena_strdup(arena, query_text(row, 0)),
                                 .op = query_int(row, 1),
                                 .at = query_int(row, 2),
                                 .is_read = query_int(row, 3) != 0,
                                 .is_correction = !query_is_null(row, 4),
                                 .waits = query_int(row, 5) != 0,
                                 .next = first};
        if (may_read(store, member, one->ticket)) {
            one->text = typed_read_op(store, keys, one->op, "note", arena).text;
            json_auto_t *envelope = envelope_open(store, keys, one->op, nullptr);
            one->draft = arena_strdup(arena, row_text(envelope, NOTE_DRAFT_MEMBER));
            /* An addition without text is skipped, because its recording may still be arriving. */
            first = one->text[0] != '\0' || one->is_correction ? one : first;
        }
    }
    return first;
}

const char *additions_join_unread(const struct addition *list, struct arena *arena)
{
    const char *all = "";
    for (; list != nullptr; list = list->next) {
        all = list->is_read || list->text[0] == '\0'
                  ? all
                  : arena_printf(arena, "%s%s\n", all, list->text);
    }
    return all;
}

static bool is_with_colleague(struct store *store, const struct member *member, const char *ticket)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM request r JOIN member m ON m.id = r.owner"
                  " WHERE r.ticket = ?1 AND r.owner <> ?2 AND " REQUEST_IS_AWAITED,
                  "ss", ticket, member->id) != 0;
}

/* Returns whether the member is only reading a request that somebody else will work on. Its
 * additions then stay unread. */
static bool is_only_reader(struct store *store, const struct member *member, const char *ticket)
{
    struct right_matter rights;
    return !member_matter(store, member, ticket, &rights) ||
           !charge_allows(member->role, RIGHT_OPEN_REQUEST, &rights) ||
           is_with_colleague(store, member, ticket);
}

void additions_note_reading(struct store *store, const struct member *member,
                            const struct addition *list, struct access *access)
{
    json_t *body = json_loads(access->body, 0, nullptr), *ids = json_array();
    for (; list != nullptr && json_array_size(ids) < READ_AT_ONCE_MAX; list = list->next) {
        if (!list->is_read && !is_only_reader(store, member, list->ticket)) {
            struct query *row =
                db_query(store->db, "SELECT lower(hex(id)) FROM op WHERE n = ?1", "i", list->op);
            while (query_next(row)) {
                json_array_append_new(ids, json_string(query_text(row, 0)));
            }
        }
    }
    if (json_array_size(ids) > 0 && json_object_set(body, "additions", ids) == 0 &&
        json_dumpb(body, nullptr, 0, JSON_COMPACT) < sizeof access->body) {
        access->body[json_dumpb(body, access->body, sizeof access->body, JSON_COMPACT)] = '\0';
    }
    json_decref(ids);
    json_decref(body);
}

static void mark_read(struct application *a)
{
    const json_t *ids = a->kind == OP_READ ? json_object_get(a->body.json, "additions") : nullptr;
    for (size_t i = 0; i < json_array_size(ids); i++) {
        const char *hex = json_string_value(json_array_get(ids, i));
        struct op_id id;
        if (hex != nullptr && hex_decode(hex, id.bytes, sizeof id.bytes)) {
            db_run(a->store->db,
                   "UPDATE request_addition SET is_read = 1"
                   " WHERE is_read = 0 AND op IN (SELECT n FROM op WHERE id = ?1)",
                   "b", id.bytes, sizeof id.bytes);
        }
    }
}

static const struct typed_row typed[] = {
    {.kind = OP_ADD_WORDS,
     .members = "note",
     .kept_until = request_words_find_end,
     .forget = forget},
    {0},
};
static const struct derived_row derived[] = {{"request_addition", "ticket, op, is_read"}, {0}};
const struct mechanism mechanism_request_additions = {
    .typed = typed, .derived = derived, .attend = mark_read};
