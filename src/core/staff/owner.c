#include "core/staff/owner.h"

#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/store/internal.h"

int64_t owner_count_charges(struct store *store, const char *member)
{
    int64_t n = 0;
    for (const struct mechanism *const *one = store->mechanisms; *one != NULL; one++) {
        n += (*one)->charges != NULL ? (*one)->charges->count(store, member) : 0;
    }
    return n;
}

bool owner_may_pass_charges(struct store *store, const char *from, const struct member *to)
{
    for (const struct mechanism *const *one = store->mechanisms; *one != NULL; one++) {
        if ((*one)->charges != NULL && !(*one)->charges->may_pass(store, from, to)) {
            return false;
        }
    }
    return true;
}

void owner_hand_over(struct application *a, const char *from, const char *to)
{
    struct member taker;
    bool is_free = to[0] == '\0';
    if (!is_hub(a->store)) {
        return;
    }
    const char *name = !is_free && member_find(a->store, to, &taker) ? taker.name : "";
    struct query *query =
        db_query(a->store->db,
                 "SELECT ticket FROM request r WHERE " REQUEST_IS_WITH("?1") " ORDER BY due_at, op",
                 "s", from);
    while (query_next(query)) {
        feed_mark_ticket(a->store, query_text(query, 0));
        ticket_event_add(a, query_text(query, 0),
                         op_kind_word(is_free ? OP_TRANSFER : OP_HAND_OVER), name);
    }
    query_end(query);
    db_run(a->store->db,
           "UPDATE request AS r SET owner = ?2, state = CASE WHEN ?3 <> 0 AND " REQUEST_IS_IN_HAND
           " THEN 'filed' ELSE state END WHERE " REQUEST_IS_WITH("?1"),
           "ssi", from, to, (int64_t)is_free);
    for (const struct mechanism *const *one = a->store->mechanisms; *one != NULL; one++) {
        if ((*one)->charges != NULL) {
            (*one)->charges->pass(a, from, to);
        }
    }
}

void owner_narrow(struct application *a, const struct member *before, const struct member *now)
{
    for (const struct mechanism *const *one = a->store->mechanisms; *one != NULL; one++) {
        if ((*one)->charges != NULL) {
            (*one)->charges->narrow(a, before, now);
        }
    }
}
