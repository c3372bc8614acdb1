#include "features/contacts/amendment.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/charge.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/store/envelopes/search_block.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/requests/attachments.h"
#include "features/riders/concern.h"
#include "features/riders/sighting.h"

/* Returns what the staff member may correct in a request as the one who entered it. A member who
 * only helped a visitor at a kiosk does not count as having entered it. */
static enum amendment_right find_authors_right(struct store *store, const struct member *member,
                                               const char *ticket)
{
    struct query *row = db_query(store->db,
                                 "SELECT " REQUEST_FIRST_KIND ", o.kiosk = 'hub' FROM request r"
                                 " JOIN op o ON o.n = r.op WHERE r.ticket = ?1"
                                 " AND o.body ->> 'helper' = ?2",
                                 "ss", ticket, member->id);
    if (!query_next(row)) {
        return AMEND_NOTHING;
    }
    SCOPED_ARENA arena = {};
    const struct request_kind *form = retired_find_request(store, query_text(row, 0), &arena);
    enum amendment_right right = AMEND_NOTHING;
    if (form != nullptr && form->visitors == 0) {
        right = AMEND_ALL_ANSWERS;
    } else if (query_int(row, 1) != 0) {
        right = AMEND_OPEN_ANSWERS;
    }
    query_end(row);
    return right;
}

enum amendment_right amendment_find_right(struct store *store, const struct member *member,
                                          const char *ticket)
{
    struct right_matter request;
    if (!member_matter(store, member, ticket, &request) || request.is_booking) {
        return AMEND_NOTHING;
    }
    if (charge_allows(member->role, RIGHT_OPEN_REQUEST, &request)) {
        return AMEND_ALL_ANSWERS;
    }
    return !request.is_confidential && member_may(member->role, RIGHT_JOT, &request)
               ? find_authors_right(store, member, ticket)
               : AMEND_NOTHING;
}

void amendment_merge(json_t *part, const json_t *changes, const json_t *drops)
{
    static const char *const names[] = {"fields", "shown"};
    /* "shown" holds the form's answers as they were displayed. If it is missing, it is created only
     * while there are no answers yet: requests from the software's first version have answers but
     * no "shown", and a partial one would hide the others. */
    bool is_empty = json_object_size(json_object_get(part, "fields")) == 0;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        json_t *values = json_object_get(changes, names[i]);
        if (is_empty && values != nullptr && json_object_get(part, names[i]) == nullptr) {
            json_object_set_new(part, names[i], json_object());
        }
        json_t *answers = json_object_get(part, names[i]);
        for (size_t k = 0; k < json_array_size(drops); k++) {
            json_object_del(answers, json_string_value(json_array_get(drops, k)));
        }
        json_object_update(answers, values);
    }
}

void amendment_copy_headings(const json_t *from, bool has_spot, json_t *to)
{
    static const char *const names[] = {"grid", "listed", "picked", "spot", "what"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        bool is_of_board = str_equal(names[i], "spot") || str_equal(names[i], "what");
        if (json_object_get(from, names[i]) != nullptr && (has_spot || !is_of_board)) {
            json_object_set(to, names[i], json_object_get(from, names[i]));
        }
    }
}

bool amendment_hides(struct store *store, const char *ticket, const char *field)
{
    struct query *row = db_query(store->db,
                                 "SELECT o.body FROM request r JOIN op o ON o.n = r.op"
                                 " WHERE r.ticket = ?1 AND o.envelope_hash IS NOT NULL",
                                 "s", ticket);
    json_auto_t *filing = query_next(row) ? json_loads(query_text(row, 0), 0, nullptr) : nullptr;
    query_end(row);
    return filing != nullptr &&
           json_object_get(json_object_get(filing, "fields"), field) == nullptr;
}

static void merge_correction(struct store *store, const char *ticket, const char *body,
                             json_t *filing)
{
    json_auto_t *changes = json_loads(body, 0, nullptr);
    const char *corrected = row_text(changes, "corrects");
    amendment_merge(filing, changes, json_object_get(changes, "drops"));
    if (corrected[0] != '\0' && amendment_hides(store, ticket, corrected)) {
        json_auto_t *drops = json_pack("[s]", corrected);
        amendment_merge(filing, nullptr, drops);
    }
    amendment_copy_headings(changes, corrected[0] == '\0' || row_text(filing, "spot")[0] != '\0',
                            filing);
}

/* Returns the JSON with which a request was filed, with its corrections applied in the order in
 * which they were made, because a kiosk may deliver one late. `own` is the op that is being
 * applied, whose row has no verdict yet. */
static json_t *read_filing(struct store *store, const char *ticket, int64_t turn, int64_t own,
                           instant own_at)
{
    struct query *row = db_query(
        store->db, "SELECT o.body FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1", "s",
        ticket);
    json_t *filing = query_next(row) ? json_loads(query_text(row, 0), 0, nullptr) : nullptr;
    query_end(row);
    if (filing == nullptr) {
        return nullptr;
    }
    row = db_query(store->db,
                   "SELECT o.body, n.at AS made_at, o.n AS made FROM request_note n"
                   " JOIN op o ON o.n = n.op WHERE n.ticket = ?1 AND o.kind = 'contact'"
                   " AND n.turn < ?2 AND n.op <> ?3"
                   " UNION ALL SELECT o.body, o.judged_at, o.n FROM request r"
                   " JOIN typed_text x ON x.record = r.op JOIN op o ON o.n = x.op"
                   " WHERE r.ticket = ?1 AND o.kind = 'add_words' AND o.code = 'accepted'"
                   " AND (o.data ->> 'others') IS NULL AND o.turn < ?2 AND o.n <> ?3"
                   " UNION ALL SELECT body, CAST(?4 AS BIGINT), n FROM op WHERE n = ?3"
                   " ORDER BY 2, 3",
                   "siii", ticket, turn, own, own_at);
    while (query_next(row)) {
        merge_correction(store, ticket, query_text(row, 0), filing);
    }
    return filing;
}

json_t *amendment_read_filing(struct store *store, const char *ticket, int64_t turn)
{
    return read_filing(store, ticket, turn, 0, 0);
}

static void store_filing(struct application *a, int64_t record, const json_t *filing)
{
    struct db *db = a->store->db;
    SCOPED_FREE char *text = json_dumps(filing, JSON_COMPACT);
    db_run(db, "UPDATE request SET corrected_body = ?2 WHERE op = ?1", "is", record, text);
    if (json_object_get(a->body.json, "grid") != nullptr) {
        db_run(db, "UPDATE request SET grid = ?2 WHERE op = ?1", "is", record,
               row_text(filing, "grid"));
    }
    if (row_text(filing, "spot")[0] != '\0') {
        db_run(db, "UPDATE sighting SET spot = ?2, what = ?3 WHERE ticket = ?1", "sss",
               a->body.ticket, row_text(filing, "spot"), row_text(filing, "what"));
        sighting_mark_boards(a->store, a->body.ticket);
    }
    if (json_object_get(filing, "listed") != nullptr && concern_mark_board(a->store, record)) {
        db_run(db, "UPDATE concern SET what = ?2 WHERE op = ?1", "is", record,
               row_text(filing, "listed"));
    }
}

void amendment_update_filing(struct application *a)
{
    const char *ticket = a->body.ticket;
    struct query *row = db_query(a->store->db,
                                 "SELECT r.op, " REQUEST_BODY " ->> 'picked' FROM request r"
                                 " JOIN op o ON o.n = r.op WHERE r.ticket = ?1",
                                 "s", ticket);
    if (!query_next(row)) {
        return;
    }
    int64_t record = query_int(row, 0);
    /* The member "picked", by which staff confirm that the request's place may be public, is kept
     * when the request's JSON is rebuilt from its corrections, because a change of the request's
     * kind can set it too. */
    bool was_picked = !query_is_null(row, 1);
    query_end(row);
    json_auto_t *filing = read_filing(a->store, ticket, a->turn, a->n, a->judged_at);
    if (filing != nullptr) {
        if (was_picked) {
            json_object_set_new(filing, "picked", json_integer(1));
        }
        store_filing(a, record, filing);
    }
    search_block_drop_texts(a->store, record);
    feed_mark(a->store, "amended", ticket);
}

void amendment_apply(struct application *a)
{
    constexpr int UNKNOWN = -1;
    const char *ticket = a->body.ticket;
    int64_t is_open =
        db_int(a->store->db, UNKNOWN,
               "SELECT " REQUEST_IS_AWAITED " FROM request r WHERE r.ticket = ?1", "s", ticket);
    if (is_open == UNKNOWN) {
        return;
    }
    a->stays_open = is_open != 0;
    db_run(a->store->db,
           "INSERT INTO request_note(ticket, op, turn, at) VALUES(?1, ?2, ?3, ?4)"
           " ON CONFLICT DO NOTHING",
           "siii", ticket, a->n, a->turn, a->judged_at);
    request_attachments_schedule(a->store, ticket);
    amendment_update_filing(a);
    ticket_event_add(a, ticket, op_kind_word(OP_CONTACT), "");
}

void amendment_put_row(struct store *store, const char *ticket)
{
    struct query *row = db_query(store->db,
                                 "SELECT 'kiosk:' || o.kiosk, " REQUEST_BODY
                                 " FROM request r JOIN op o ON o.n = r.op"
                                 " WHERE r.ticket = ?1 AND o.kiosk <> 'hub'",
                                 "s", ticket);
    while (query_next(row)) {
        feed_put(store, "amended", ticket, query_text(row, 0), query_text(row, 1));
    }
}

void amendment_merge_row(struct store *store, const char *ticket, const char *text,
                         const json_t *body)
{
    db_run(store->db, "UPDATE request SET corrected_body = ?2 WHERE ticket = ?1", "ss", ticket,
           body != nullptr ? text : "");
}
