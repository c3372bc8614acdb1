#include "core/staff/standing.h"

#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"

/* Whose it is by a move of staff's. */
static void follow_owner(enum op_kind kind, const char *text, struct request_standing *out)
{
    json_t *body = json_loads(text, 0, NULL);
    const char *by = row_text(body, "by"), *to = row_text(body, "to");
    if (kind != OP_HAND_OVER || str_equal(out->owner, by)) {
        out->is_pending = true;
        str_copy(out->owner, sizeof out->owner, kind == OP_TAKE ? by : to);
    }
    json_decref(body);
}

static bool says_referred(const char *text)
{
    json_t *body = json_loads(text, 0, NULL);
    bool is_referred = row_int(body, "referred") == 1;
    json_decref(body);
    return is_referred;
}

void request_stands(struct store *store, const char *ticket, const char *state, const char *owner,
                    struct request_standing *out)
{
    int parsed = request_state_parse(state);
    *out = (struct request_standing){.state =
                                         parsed >= 0 ? (enum request_state)parsed : REQUEST_FILED};
    str_copy(out->owner, sizeof out->owner, owner);
    out->is_referred =
        out->state == REQUEST_REFUSED &&
        db_int(store->db, 0, "SELECT is_referred FROM request WHERE ticket = ?1", "s", ticket) != 0;
    struct query *query =
        db_query(store->db,
                 "SELECT kind, body FROM op WHERE (ticket = ?1 OR kind = 'hand_over') AND acked = 0"
                 " AND code = 'provisional' AND n NOT IN (SELECT op FROM ticket) ORDER BY n",
                 "s", ticket);
    while (query_next(query)) {
        int kind = op_kind_parse(query_text(query, 0));
        if (kind == OP_TAKE || kind == OP_TRANSFER || kind == OP_HAND_OVER) {
            follow_owner((enum op_kind)kind, query_text(query, 1), out);
        }
        if (kind == OP_HAND_OVER) {
            continue; /* it is about no one matter */
        }
        struct request_facts facts = {.is_known = true,
                                      .is_proven = true,
                                      .by_staff = true,
                                      .has_right = true,
                                      .has_note = true,
                                      .rating = 1,
                                      .state = out->state};
        enum request_state to = out->state;
        if (kind >= 0 &&
            request_judge_move(&facts, (enum op_kind)kind, 0, &to).code == VERDICT_ACCEPTED) {
            out->is_referred = kind == OP_REFUSE ? says_referred(query_text(query, 1))
                                                 : out->is_referred && to == REQUEST_REFUSED;
            out->state = to;
            out->is_pending = true;
        }
    }
    query_end(query);
}
