#include "features/order_slips/desk_slip.h"

#include <string.h>

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "features/order_slips/desk_order.h"

/* As long as a terminal keeps what is over. */
enum { KEPT_S = 45 * DAY_S };

struct desk_slip desk_slip_of(enum op_kind kind, const char *ticket, const struct op_id *op)
{
    struct desk_slip slip = {.event = kind};
    if (kind == OP_CALL || kind == OP_SOS) {
        hex_encode(op->bytes, sizeof op->bytes, slip.ticket);
    } else {
        (void)str_copy(slip.ticket, sizeof slip.ticket, ticket);
    }
    return slip;
}

/* ---- what has to come out ---- */

static bool has_desk_printer(struct store *store, const char *kiosk)
{
    struct kiosk_row row;
    const struct station *station =
        query_kiosk(store, kiosk, &row)
            ? catalogue_find_station(store_catalogue_locked(store), row.station)
            : NULL;
    return station != NULL && station->desk_printer_uri[0] != '\0';
}

static bool is_today(struct store *store, const char *ticket, instant now)
{
    instant starts_at =
        db_int(store->db, 0, "SELECT starts_at FROM booking WHERE ticket = ?1", "s", ticket);
    return starts_at != 0 && day_of_instant(starts_at) == day_of_instant(now);
}

static bool is_for_desk(struct store *store, enum op_kind kind, const char *ticket, instant now)
{
    switch (kind) {
    case OP_FILE:
    case OP_REOPEN:
    case OP_CANCEL:
    case OP_REBOOK:
    case OP_WITHDRAW:
    case OP_CALL:
    case OP_SOS:
        return true;
    case OP_BOOK: /* the day's list has the others */
        return is_today(store, ticket, now);
    default:
        return false;
    }
}

static void read_ticket(struct store *store, const struct op *op, char ticket[TICKET_SIZE])
{
    struct query *query = db_query(store->db, "SELECT coalesce(ticket, '') FROM op WHERE id = ?1",
                                   "b", op->id.bytes, sizeof op->id.bytes);
    ticket[0] = '\0';
    if (query_next(query)) {
        (void)str_copy(ticket, TICKET_SIZE, query_text(query, 0));
        query_end(query);
    }
}

/* Staff let in who stands there: they know. */
static bool is_let_in(struct store *store, const struct op *op)
{
    return db_int(store->db, 0, "SELECT CAST(?1 ->> 'there' AS INTEGER)", "s", op->body) != 0;
}

static void expect(struct store *store, const struct op *op, enum op_kind kind,
                   const struct verdict *verdict)
{
    char ticket[TICKET_SIZE];
    bool is_nothing = verdict->code == VERDICT_REFUSED || verdict->code == VERDICT_PARKED;
    if (is_nothing || !has_desk_printer(store, op->kiosk)) {
        return;
    }
    if (kind == OP_CALL_OFF || kind == OP_SOS_OFF) { /* nobody is sent to who does not wait */
        db_run(store->db, "DELETE FROM desk_slip WHERE ticket = ?1 ->> 'op' AND printed_at IS NULL",
               "s", op->body);
        return;
    }
    read_ticket(store, op, ticket);
    if (!is_for_desk(store, kind, ticket, verdict->judged_at) ||
        (kind == OP_BOOK && is_let_in(store, op))) {
        return;
    }
    struct desk_slip slip = desk_slip_of(kind, ticket, &op->id);
    db_run(store->db, "DELETE FROM desk_slip WHERE printed_at < ?1", "i",
           verdict->judged_at - KEPT_S);
    db_run(store->db,
           "INSERT INTO desk_slip(ticket, event, n) VALUES(?1, ?2,"
           " (SELECT coalesce(max(n), 0) + 1 FROM desk_slip))"
           " ON CONFLICT(ticket, event) DO UPDATE SET printed_at = NULL, is_sent = 0",
           "ss", slip.ticket, op_kind_word(kind));
}

/* ---- what has come out ---- */

bool desk_slip_waits(struct store *store, const struct desk_slip *slip)
{
    if (slip->event == OP_PRINTED) {
        return !desk_order_is_out(store, slip->ticket);
    }
    return db_int(store->db, 0,
                  "SELECT 1 FROM desk_slip WHERE ticket = ?1 AND event = ?2 AND printed_at IS NULL",
                  "ss", slip->ticket, op_kind_word(slip->event)) != 0;
}

size_t desk_slips_waiting(struct store *store, struct desk_slip *out, size_t max)
{
    size_t n = 0;
    struct query *query = db_query(
        store->db,
        "SELECT ticket, event, is_sent FROM desk_slip WHERE printed_at IS NULL ORDER BY n", "");
    while (n < max && query_next(query)) {
        int kind = op_kind_parse(query_text(query, 1));
        if (kind >= 0 && str_copy(out[n].ticket, sizeof out[n].ticket, query_text(query, 0))) {
            out[n].is_sent = query_int(query, 2) != 0;
            out[n++].event = (enum op_kind)kind;
        }
    }
    query_end(query);
    return n;
}

size_t desk_slips_count(struct store *store)
{
    return (size_t)db_int(store->db, 0, "SELECT count(*) FROM desk_slip WHERE printed_at IS NULL",
                          "");
}

enum status desk_slip_settle(struct store *store, const struct desk_slip *slip, instant at)
{
    if (slip->event == OP_PRINTED) {
        return at > 0 ? desk_order_settle(store, slip->ticket) : OK;
    }
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    if (at == DESK_SLIP_SENT) {
        db_run(store->db, "UPDATE desk_slip SET is_sent = 1 WHERE ticket = ?1 AND event = ?2", "ss",
               slip->ticket, op_kind_word(slip->event));
    } else if (at != 0) {
        db_run(store->db, "UPDATE desk_slip SET printed_at = ?3 WHERE ticket = ?1 AND event = ?2",
               "ssi", slip->ticket, op_kind_word(slip->event), at);
    } else {
        db_run(store->db, "DELETE FROM desk_slip WHERE ticket = ?1 AND event = ?2", "ss",
               slip->ticket, op_kind_word(slip->event));
    }
    status = store_commit(store);
    return status == OK && at > 0 ? desk_order_settle_own(store, slip->ticket, slip->event)
                                  : status;
}

const struct mechanism mechanism_desk_slip = {.made = expect};
