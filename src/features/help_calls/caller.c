#include "features/help_calls/caller.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/store/body.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/help_calls/rules.h"

/* A value for `rank` in a check-in's verdict: the call for help ends as if staff had closed it. */
constexpr int ENDS_PLAINLY = 1;

/* Returns the row of the op that made this call for help, if the call is open and has an envelope
 * with a phone number. Otherwise returns 0. */
static int64_t find_envelope(struct store *store, const char *call, const char *station)
{
    struct op_id id;
    if (!hex_decode(call, id.bytes, sizeof id.bytes)) {
        return 0;
    }
    return db_int(store->db, 0,
                  "SELECT o.n FROM call c JOIN kiosk k ON k.id = c.kiosk JOIN op o ON o.id = c.id"
                  " JOIN envelope e ON e.op = o.n WHERE c.id = ?1 AND c.closed_at IS NULL"
                  " AND (?2 = '' OR k.station = ?2) AND e.box IS NOT NULL",
                  "bs", id.bytes, sizeof id.bytes, station);
}

bool caller_has_phone(struct store *store, const char *call, const char *station)
{
    return find_envelope(store, call, station) != 0;
}

bool caller_read_phone(struct store *store, const struct hub_keys *keys, const char *call,
                       const char *station, char out[PHONE_SIZE])
{
    int64_t op = find_envelope(store, call, station);
    json_auto_t *person = op != 0 ? envelope_open(store, keys, op, nullptr) : nullptr;
    return person != nullptr && str_copy(out, PHONE_SIZE, row_text(person, "phone"));
}

/* Notes in a check-in's verdict which call for help it ends. Anybody can call for help with
 * anybody's phone number, so checking in a confidential booking ends only a call that staff have
 * taken, and the kiosk does not learn why that call has ended. */
void caller_note_check_in(struct application *a)
{
    if (a->kind != OP_CHECK_IN || !a->context->by_staff || !is_hub(a->store) ||
        a->verdict.code != VERDICT_ACCEPTED) {
        return;
    }
    SCOPED_ARENA arena = {};
    struct query *query = db_query(
        a->store->db,
        "SELECT lower(hex(c.id)), b.programme, k.station, c.answered_at FROM booking b"
        " JOIN envelope v ON v.op = b.op JOIN envelope e ON e.contact = v.contact"
        " JOIN op o ON o.n = e.op JOIN call c ON c.id = o.id JOIN kiosk k ON k.id = c.kiosk"
        " WHERE b.ticket = ?1 AND c.closed_at IS NULL ORDER BY o.n",
        "s", a->body.ticket);
    while (query_next(query)) {
        const struct series *series = retired_find_bookable(a->store, query_text(query, 1), &arena);
        if (series != nullptr && catalogue_is_for(series->station, query_text(query, 2)) &&
            (!series->is_confidential || !query_is_null(query, 3))) {
            (void)str_copy(a->verdict.kin, sizeof a->verdict.kin, query_text(query, 0));
            a->verdict.rank = series->is_confidential ? ENDS_PLAINLY : 0;
        }
    }
}

void caller_end_call(struct application *a)
{
    struct op_id id;
    if (a->kind != OP_CHECK_IN || !hex_decode(a->verdict.kin, id.bytes, sizeof id.bytes)) {
        return;
    }
    struct query *query = db_query(
        a->store->db,
        "UPDATE call SET closed_at = ?2, screen = CASE WHEN ?3 <> 0 THEN screen"
        " ELSE '" CALL_CHECKED_IN "' END WHERE id = ?1 AND closed_at IS NULL RETURNING kiosk",
        "bii", id.bytes, sizeof id.bytes, a->judged_at, (int64_t)(a->verdict.rank == ENDS_PLAINLY));
    while (query_next(query)) {
        feed_mark(a->store, "call", query_text(query, 0));
    }
}
