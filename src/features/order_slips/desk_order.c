#include "features/order_slips/desk_order.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "features/requests/outside_ticket.h"

/* As long as a terminal keeps what is over. */
enum { KEPT_S = 45 * DAY_S };

void desk_order_of_day(const char *station, day_number day, char out[DESK_ORDER_REF_SIZE])
{
    struct date date = date_of_day(day);
    snprintf(out, DESK_ORDER_REF_SIZE, "%.10s/%04d-%02d-%02d", station,
             (int)((unsigned)date.year % 10000), (int)((unsigned)date.month % 100),
             (int)((unsigned)date.day % 100));
}

bool desk_order_is_out(struct store *store, const char *ref)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM desk_order WHERE ref = ?1 AND printed_at IS NOT NULL", "s",
                  ref) != 0;
}

int desk_order_rank(struct store *store)
{
    char own[META_VALUE_MAX] = "";
    store_meta_get(store, "kiosk", own, sizeof own);
    /* Who printed last has a printer in reach; that goes before any number. */
    return (int)db_int(store->db, 0,
                       "WITH own AS (SELECT id, station, number FROM kiosk WHERE id = ?1),"
                       " last AS (SELECT d.kiosk AS id FROM desk_order d, own"
                       "  WHERE d.station = own.station AND d.printed_at IS NOT NULL"
                       "  ORDER BY d.printed_at DESC LIMIT 1)"
                       " SELECT count(*) FROM kiosk k, own WHERE k.station = own.station"
                       " AND k.state = 'active' AND k.id <> own.id"
                       " AND own.id NOT IN (SELECT id FROM last)"
                       " AND (k.number < own.number OR k.id IN (SELECT id FROM last))",
                       "s", own);
}

enum status desk_order_settle(struct store *store, const char *ref)
{
    struct buf body = {0};
    struct verdict verdict;
    struct apply_context context = {.arrived_at = store->env->wall(store->env->ctx)};
    buf_puts(&body, "{\"slip\":");
    buf_put_json(&body, ref);
    buf_putc(&body, '}');
    enum status status = store_submit(store, OP_PRINTED, body.data, NULL, &context, NULL, &verdict);
    buf_fini(&body);
    return status;
}

enum status desk_order_settle_own(struct store *store, const char *ticket, enum op_kind event)
{
    char ref[DESK_ORDER_REF_SIZE];
    int len = snprintf(ref, sizeof ref, "%s/%s", ticket, op_kind_word(event));
    bool waits =
        len < DESK_ORDER_REF_SIZE &&
        db_int(store->db, 0, "SELECT 1 FROM desk_order WHERE ref = ?1 AND printed_at IS NULL", "s",
               ref) != 0;
    return waits ? desk_order_settle(store, ref) : OK;
}

/* ---- orders from elsewhere, at a terminal ---- */

static bool read_order(const char *ref, const char *says, struct desk_order *out)
{
    const char *slash = strchr(ref, '/');
    int event = slash != NULL ? op_kind_parse(slash + 1) : -1;
    json_t *json = json_loads(says, 0, NULL);
    *out = (struct desk_order){.event = event >= 0 ? (enum op_kind)event : OP_FILE,
                               .is_request = row_int(json, "is_request") != 0,
                               .made_at = row_int(json, "made_at"),
                               .starts_at = row_int(json, "starts_at"),
                               .due_at = row_int(json, "due_at"),
                               .seats = (int32_t)row_int(json, "seats")};
    bool is_good = event >= 0 && slash - ref == TICKET_SIZE - 1 &&
                   str_copy(out->ref, sizeof out->ref, ref) &&
                   str_copy(out->programme, sizeof out->programme, row_text(json, "programme")) &&
                   str_copy(out->grid, sizeof out->grid, row_text(json, "grid")) &&
                   str_copy(out->from, sizeof out->from, row_text(json, "from"));
    memcpy(out->ticket, ref, is_good ? TICKET_SIZE - 1 : 0);
    json_decref(json);
    return is_good;
}

size_t desk_orders_due(struct store *store, struct desk_order *out, size_t max, bool *has_more)
{
    char own[META_VALUE_MAX] = "";
    size_t n = 0;
    store_meta_get(store, "kiosk", own, sizeof own);
    instant now = store->env->wall(store->env->ctx);
    instant before = now - desk_order_rank(store) * (instant)DESK_ORDER_TURN_S;
    /* What waits here with its names comes out with them. What was heard in the future was so
     * before this clock was set back. */
    struct query *query = db_query(
        store->db,
        "SELECT d.ref, d.says, d.heard_at <= ?2 OR d.heard_at > ?3 FROM desk_order d JOIN kiosk k ON k.id = ?1"
        " WHERE d.printed_at IS NULL AND d.station = k.station AND NOT EXISTS"
        " (SELECT 1 FROM desk_slip s WHERE s.ticket || '/' || s.event = d.ref) ORDER BY d.at",
        "sii", own, before, now);
    *has_more = false;
    while (query_next(query)) {
        if (n == max || query_int(query, 2) == 0) {
            *has_more = true;
        } else {
            n += read_order(query_text(query, 0), query_text(query, 1), &out[n]);
        }
    }
    return n;
}

/* ---- the same at the hub ---- */

static const struct station *station_of_ticket(struct application *a)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    char own[KIOSK_ID_SIZE];
    if (a->kind == OP_BOOK && station_of_op(a, own)) {
        return catalogue_find_station(catalogue, own);
    }
    struct query *query = db_query(a->store->db,
                                   "SELECT k.station FROM ticket t JOIN kiosk k ON k.id = t.kiosk"
                                   " WHERE t.number = ?1 LIMIT 1",
                                   "s", a->body.ticket);
    const struct station *found =
        query_next(query) ? catalogue_find_station(catalogue, query_text(query, 0))
                          : outside_ticket_find_station(a->store, catalogue, a->body.ticket);
    query_end(query);
    return found;
}

/* Where it is settled, if that station has a printer at its counter. */
static bool find_station(struct application *a, char station[KIOSK_ID_SIZE])
{
    const struct station *found = station_of_ticket(a);
    return found != NULL && found->desk_printer_uri[0] != '\0' &&
           str_copy(station, KIOSK_ID_SIZE, found->id);
}

/* False: nobody at the counter needs to hear of it now. */
static bool put_booking(struct application *a, struct buf *says)
{
    instant now = a->context->arrived_at;
    struct query *query = db_query(a->store->db,
                                   "SELECT programme, " BOOKING_OWN_TIME
                                   ", ends_at, seats FROM booking b WHERE ticket = ?1",
                                   "s", a->body.ticket);
    if (!query_next(query)) {
        return false;
    }
    instant starts_at = query_int(query, 1);
    bool is_news = query_int(query, 2) > now &&
                   (a->kind != OP_BOOK || day_of_instant(starts_at) == day_of_instant(now));
    put_text(says, "programme", query_text(query, 0));
    put_int(says, "starts_at", starts_at);
    put_int(says, "seats", query_int(query, 3));
    query_end(query);
    return is_news;
}

static bool put_request(struct application *a, struct buf *says)
{
    struct query *query =
        db_query(a->store->db, "SELECT kind, due_at, grid FROM request WHERE ticket = ?1", "s",
                 a->body.ticket);
    if (!query_next(query)) {
        return false;
    }
    put_text(says, "programme", query_text(query, 0));
    put_int(says, "due_at", query_int(query, 1));
    put_text(says, "grid", query_text(query, 2));
    query_end(query);
    return true;
}

static bool is_of_request(enum op_kind kind)
{
    return kind == OP_FILE || kind == OP_REOPEN || kind == OP_WITHDRAW;
}

/* An op that is known already, as to a hub that was restored, has been on paper long since. What
 * staff file at the hub was noted at the counter (features/requests/jot.h), where they know, as
 * they know whom they have let in. */
static bool is_from_elsewhere(struct application *a)
{
    char own[META_VALUE_MAX] = "";
    bool is_order = is_of_request(a->kind) || a->kind == OP_BOOK || a->kind == OP_CANCEL ||
                    a->kind == OP_REBOOK;
    bool is_noted = a->kind == OP_FILE && str_equal(a->op->kiosk, "hub") &&
                    row_text(a->body.json, "via")[0] == '\0';
    bool is_let_in = a->kind == OP_BOOK && row_int(a->body.json, "there") != 0;
    if (!is_order || is_noted || is_let_in || row_int(a->body.json, "on_paper") != 0 ||
        (a->context->recorded != NULL && a->judged_at < a->context->arrived_at - DAY_S)) {
        return false;
    }
    store_meta_get(a->store, "kiosk", own, sizeof own);
    return !str_equal(a->op->kiosk, own); /* one that is its own hub prints with names */
}

static void hear(struct application *a)
{
    char station[KIOSK_ID_SIZE], ref[DESK_ORDER_REF_SIZE];
    struct buf says = {0};
    if (!is_from_elsewhere(a) || !find_station(a, station)) {
        return;
    }
    buf_printf(&says, "{\"is_request\":%d", is_of_request(a->kind));
    put_int(&says, "made_at", a->judged_at);
    put_text(&says, "from", a->op->kiosk);
    if (is_of_request(a->kind) ? put_request(a, &says) : put_booking(a, &says)) {
        buf_putc(&says, '}');
        snprintf(ref, sizeof ref, "%.10s/%.20s", a->body.ticket, op_kind_word(a->kind));
        db_run(a->store->db,
               "INSERT INTO desk_order(ref, station, at, says) VALUES(?1, ?2, ?3, ?4)"
               " ON CONFLICT(ref) DO UPDATE SET at = excluded.at, says = excluded.says,"
               " printed_at = NULL",
               "ssis", ref, station, a->context->arrived_at, says.data);
        feed_mark(a->store, "desk_order", ref);
    }
    buf_fini(&says);
}

/* ---- the op ---- */

static bool take_ref(struct application *a, char ref[DESK_ORDER_REF_SIZE])
{
    return take_text(a->body.json, "slip", ref, DESK_ORDER_REF_SIZE) && ref[0] != '\0';
}

/* It is on paper, whatever anybody thinks of it. */
static void printed_judge(struct application *a)
{
    char ref[DESK_ORDER_REF_SIZE];
    bool is_good = take_ref(a, ref);
    verdict_set(a, is_good ? VERDICT_ACCEPTED : VERDICT_REFUSED,
                is_good ? REASON_NONE : REASON_BAD_BODY);
}

static void printed_effect(struct application *a)
{
    char ref[DESK_ORDER_REF_SIZE];
    struct kiosk_row kiosk;
    struct db *db = a->store->db;
    if (a->store->is_rebuilding || !take_ref(a, ref) ||
        !query_kiosk(a->store, a->op->kiosk, &kiosk)) {
        return;
    }
    db_run(db, "DELETE FROM desk_order WHERE at < ?1", "i", a->judged_at - KEPT_S);
    db_run(db,
           "INSERT INTO desk_order(ref, station, at, printed_at, kiosk) VALUES(?1, ?2, ?3, ?3, ?4)"
           " ON CONFLICT(ref) DO UPDATE SET printed_at = excluded.printed_at,"
           " kiosk = excluded.kiosk WHERE desk_order.station = excluded.station"
           " AND desk_order.printed_at IS NULL",
           "ssis", ref, kiosk.station, a->judged_at, a->op->kiosk);
    feed_mark(a->store, "desk_order", ref);
}

/* ---- replication ---- */

static void put_row(struct store *store, const char *ref)
{
    struct query *query = db_query(
        store->db,
        "SELECT station, at, coalesce(printed_at, 0), kiosk, says FROM desk_order WHERE ref = ?1",
        "s", ref);
    if (!query_next(query)) {
        return;
    }
    struct buf body = {0};
    char scope[48];
    snprintf(scope, sizeof scope, "station:%s", query_text(query, 0));
    buf_printf(&body, "{\"at\":%lld", (long long)query_int(query, 1));
    put_text(&body, "station", query_text(query, 0));
    put_int(&body, "printed_at", query_int(query, 2));
    put_text(&body, "kiosk", query_text(query, 3));
    buf_printf(&body, ",\"says\":%s}", query_text(query, 4));
    query_end(query);
    feed_put(store, "desk_order", ref, scope, body.data);
    buf_fini(&body);
}

/* What came out here stays so, though the hub has not heard; until the same happens again. */
static void merge_row(struct store *store, const char *ref, const char *text,
                      const struct json_t *body)
{
    (void)text;
    if (body == NULL) {
        return;
    }
    char *says = json_dumps(json_object_get(body, "says"), JSON_COMPACT);
    db_run(store->db,
           "INSERT INTO desk_order(ref, station, at, printed_at, kiosk, says, heard_at)"
           " VALUES(?1, ?2, ?3, nullif(?4, 0), ?5, ?6, ?7) ON CONFLICT(ref) DO UPDATE SET"
           " kiosk = CASE WHEN excluded.printed_at IS NULL THEN desk_order.kiosk"
           " ELSE excluded.kiosk END,"
           " printed_at = CASE WHEN excluded.at > desk_order.at THEN excluded.printed_at"
           "  ELSE coalesce(excluded.printed_at, desk_order.printed_at) END,"
           " heard_at = CASE WHEN excluded.at > desk_order.at THEN excluded.heard_at"
           " ELSE desk_order.heard_at END,"
           " at = excluded.at, says = excluded.says",
           "ssiissi", ref, row_text(body, "station"), row_int(body, "at"),
           row_int(body, "printed_at"), row_text(body, "kiosk"), says != NULL ? says : "{}",
           store->env->wall(store->env->ctx));
    free(says);
}

static void drop_rows(struct store *store, const char *own)
{
    db_run(store->db,
           "DELETE FROM desk_order WHERE kiosk <> ?1"
           " AND ref NOT IN (SELECT key FROM stage WHERE tbl = 'desk_order')",
           "s", own);
}

static bool is_over(struct store *store, const char *ref, instant before)
{
    return db_int(store->db, 0, "SELECT 1 FROM desk_order WHERE ref = ?1 AND at >= ?2", "si", ref,
                  before) == 0;
}

static void forget(struct store *store, instant before)
{
    db_run(store->db, "DELETE FROM desk_order WHERE at < ?1", "i", before);
}

/* ---- the mechanism ---- */

static const struct op_row ops[] = {
    {OP_PRINTED, BY_KIOSK, "slip", printed_judge, printed_effect},
    {0},
};
static const struct replica_row rows[] = {
    {"desk_order", PHASE_LAST, put_row, merge_row, drop_rows, is_over, forget},
    {0},
};
const struct mechanism mechanism_desk_order = {.ops = ops, .rows = rows, .heard = hear};
