/* Open work does not stay with a colleague who has left, or with a system that has lost its keys.
 *
 * Ending a staff account frees the work that is open at that moment (core/staff/owner.h). Work can
 * still reach that person later: a settled request is reopened, an offline kiosk delivers an op
 * late, or content retires somebody. The hub then makes the op `release`. It is an op of its own,
 * and not part of the other op's effect, so that ops of earlier releases replay as they were
 * applied. */
#include <stdio.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/member_sql.h"
#include "core/domain/passed.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/staff/owner.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "features/api_keys/api_key.h"
#include "features/riders/concern.h"
#include "features/riders/sighting.h"

/* The timer that releases work whose owner has left. Its key is a ticket, or "" for all open
 * work. */
#define DUE_RELEASE "release"

static bool has_left(struct store *store, const char *id)
{
    struct member member;
    if (id[0] == '\0') {
        return false;
    }
    if (member_find(store, id, &member)) {
        return !member.is_active;
    }
    const struct staff *staff = catalogue_find_staff(store_catalogue_locked(store), id);
    return staff != nullptr && staff->is_retired;
}

/* Returns whether the request's owner is an outside system whose last API key for updating it has
 * been revoked. */
static bool is_locked_out(struct store *store, const char *ticket, const char *owner)
{
    if (passed_measure_system(owner) == 0) {
        return false;
    }
    SCOPED_ARENA arena = {};
    struct query *row = db_query(
        store->db,
        "SELECT k.station FROM request r JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1"
        " AND ?2 IN (SELECT name || '" PASSED_SYSTEM_ENDING "' FROM api_key WHERE revoked_at <> 0)",
        "ss", ticket, owner);
    bool is_out = query_next(row);
    const char **handlers = nullptr;
    size_t n = is_out ? api_key_list_handlers(store, query_text(row, 0), &arena, &handlers) : 0;
    query_end(row);
    for (size_t i = 0; i < n; i++) {
        is_out = is_out && !str_equal(handlers[i], owner);
    }
    return is_out;
}

/* Whether the request is open and its owner has left, works elsewhere now, or may not read it. */
static bool is_stranded(struct store *store, const char *ticket, char owner[CONTENT_ID_SIZE])
{
    struct member member;
    struct query *query =
        db_query(store->db, "SELECT owner FROM request r WHERE ticket = ?1 AND " REQUEST_IS_AWAITED,
                 "s", ticket);
    str_copy(owner, CONTENT_ID_SIZE, query_next(query) ? query_text(query, 0) : "");
    query_end(query);
    return has_left(store, owner) || is_locked_out(store, ticket, owner) ||
           (member_find(store, owner, &member) &&
            right_to_have(store, ticket, &member) != REASON_NONE);
}

/* Finds the first open request after row *op whose owner has left. */
static bool find_abandoned(struct store *store, int64_t *op, char ticket[TICKET_SIZE],
                           char owner[CONTENT_ID_SIZE])
{
    bool is_found = false;
    struct query *query = db_query(store->db,
                                   "SELECT op, ticket, owner FROM request r WHERE " REQUEST_IS_OPEN
                                   " AND owner <> '' AND +op > ?1 ORDER BY +op",
                                   "i", *op);
    while (!is_found && query_next(query)) {
        *op = query_int(query, 0);
        str_copy(ticket, TICKET_SIZE, query_text(query, 1));
        str_copy(owner, CONTENT_ID_SIZE, query_text(query, 2));
        is_found = has_left(store, owner) || is_locked_out(store, ticket, owner);
    }
    query_end(query);
    return is_found;
}

/* ---- the job ---- */

/* Submits the op that takes a request away from its owner. If `ticket` is "", it releases the
 * owner's other work, such as care files. */
static void submit(struct store *store, const char *owner, const char *ticket,
                   const struct due_row *due, instant now)
{
    char key[CONTENT_ID_SIZE + TICKET_SIZE];
    SCOPED_BUF body = {};
    snprintf(key, sizeof key, "%s/%s", owner, ticket);
    buf_puts(&body, "{\"member\":");
    buf_put_json(&body, owner);
    if (ticket[0] != '\0') {
        put_text(&body, "ticket", ticket);
    }
    buf_putc(&body, '}');
    due_submit(store, OP_RELEASE, key, due->at, body.data, now);
}

static bool next_former_member(struct store *store, char id[CONTENT_ID_SIZE])
{
    struct query *query =
        db_query(store->db,
                 "SELECT id FROM member WHERE is_active = 0 AND " MEMBER_IS_STAFF_SQL
                 " AND id > ?1 ORDER BY id LIMIT 1",
                 "s", id);
    bool is_found = query_next(query) && str_copy(id, CONTENT_ID_SIZE, query_text(query, 0));
    query_end(query);
    return is_found;
}

static void run_release(struct store *store, const struct due_row *due, instant now)
{
    char ticket[TICKET_SIZE], owner[CONTENT_ID_SIZE], former[CONTENT_ID_SIZE] = "";
    int64_t op = 0;
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    if (due->key[0] != '\0') {
        if (is_stranded(store, due->key, owner)) {
            submit(store, owner, due->key, due, now);
        }
        return;
    }
    while (find_abandoned(store, &op, ticket, owner)) {
        submit(store, owner, ticket, due, now);
    }
    while (next_former_member(store, former)) {
        if (owner_count_charges(store, former) > 0) {
            submit(store, former, "", due, now);
        }
    }
}

/* Refreshes the public boards, because a request that loses its owner is waiting again and they
 * must say so. */
static void mark_boards(struct store *store)
{
    struct query *query = db_query(
        store->db,
        "SELECT op, ticket FROM request r WHERE " REQUEST_IS_WITH("''") " ORDER BY due_at, op", "");
    while (query_next(query)) {
        (void)concern_mark_board(store, query_int(query, 0));
        sighting_mark_boards(store, query_text(query, 1));
    }
}

static void after_live_apply(struct application *a)
{
    char ticket[TICKET_SIZE], owner[CONTENT_ID_SIZE];
    int64_t op = 0;
    if (a->kind == OP_MEMBER || a->kind == OP_MEMBER_END || a->kind == OP_HAND_OVER ||
        a->kind == OP_RELEASE) {
        mark_boards(a->store);
    }
    /* After an API key is revoked, its system's requests are released only an hour later, because
     * the operator may be about to add a new key. */
    while (a->kind == OP_API_KEY_REVOKE && find_abandoned(a->store, &op, ticket, owner)) {
        due_set(a->store, DUE_RELEASE, ticket, a->context->arrived_at + HOUR_S);
    }
    bool is_to_system = a->kind == OP_TRANSFER && passed_measure_system(a->body.to) > 0;
    if ((a->kind == OP_REOPEN || a->kind == OP_REDO || a->kind == OP_RECLASSIFY || is_to_system) &&
        is_stranded(a->store, a->body.ticket, owner)) {
        due_set(a->store, DUE_RELEASE, a->body.ticket, a->context->arrived_at);
    } else if (has_left(a->store, a->body.by) || has_left(a->store, a->body.to) ||
               (a->kind == OP_PUBLISH && find_abandoned(a->store, &op, ticket, owner))) {
        due_set(a->store, DUE_RELEASE, "", a->context->arrived_at);
    }
}

/* ---- the op ---- */

static void decide(struct application *a)
{
    verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
}

static void apply(struct application *a)
{
    if (a->body.ticket[0] == '\0') {
        owner_hand_over(a, a->body.member, "");
        return;
    }
    db_run(a->store->db,
           "UPDATE request AS r SET owner = '', state = CASE WHEN " REQUEST_IS_IN_HAND
           " THEN 'filed' ELSE state END WHERE ticket = ?1 AND owner = ?2 AND " REQUEST_IS_AWAITED,
           "ss", a->body.ticket, a->body.member);
    ticket_event_add(a, a->body.ticket, op_kind_word(OP_TRANSFER), "");
}

static const struct op_row ops[] = {{OP_RELEASE, BY_HUB, "member", decide, apply}, {0}};
static const struct due_kind due[] = {{DUE_RELEASE, run_release, due_run_by}, {0}};
const struct mechanism mechanism_release = {.ops = ops, .due = due, .heard = after_live_apply};
