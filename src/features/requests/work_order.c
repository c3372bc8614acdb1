#include "features/requests/work_order.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/text.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "core/store/records/counted_changes.h"
#include "core/store/records/promised.h"

#define MEMBER "work_order"

const char *const work_order_sources[WORK_ORDER_SOURCES] = {"hotline", "street", "platform",
                                                            "other", WORK_ORDER_GROUP};

bool work_order_is_from_office(const struct work_order *order)
{
    return order->source[0] != '\0' && !str_equal(order->source, WORK_ORDER_GROUP);
}

const char *work_order_say_source(enum lang lang, const char *id)
{
    return text_word(lang, "work_order_source", id);
}

const char *work_order_say(const struct work_order *order, enum lang lang, struct arena *arena)
{
    const char *source = work_order_say_source(lang, order->source);
    if (source == nullptr) {
        return "";
    }
    return order->number[0] != '\0' ? arena_printf(arena, "%s %s", source, order->number) : source;
}

bool work_order_tidy_number(const char *typed, char out[WORK_ORDER_NUMBER_SIZE])
{
    SCOPED_ARENA arena = {};
    char *number = arena_strdup(&arena, typed), *end = number;
    utf8_strip_controls(number, false);
    utf8_tidy_typed(number);
    for (const char *at = number; *at != '\0'; at++) {
        if (*at != ' ') {
            *end++ = *at >= 'a' && *at <= 'z' ? (char)(*at - 'a' + 'A') : *at;
        }
    }
    *end = '\0';
    return utf8_count(number) <= WORK_ORDER_NUMBER_CHARACTERS &&
           str_copy(out, WORK_ORDER_NUMBER_SIZE, number);
}

bool work_order_is_in_reach(instant due_at, instant now)
{
    day_number today = day_of_instant(now);
    return due_at >= instant_of_day(today - WORK_ORDER_PAST_DAYS, 0) &&
           due_at < instant_of_day(today + WORK_ORDER_AHEAD_DAYS + 1, 0);
}

void work_order_add_to_body(const struct work_order *order, struct buf *body)
{
    if (order->source[0] == '\0') {
        return;
    }
    body->len--; /* Removes the body's closing brace. */
    buf_puts(body, ",\"" MEMBER "\":{\"source\":");
    buf_put_json(body, order->source);
    put_text(body, "number", order->number);
    put_int(body, "due", order->due_at);
    buf_puts(body, "}}");
}

/* ---- reading ---- */

struct work_order work_order_read(struct store *store, const char *ticket)
{
    struct work_order order = {};
    struct query *row = db_query(
        store->db, "SELECT order_source, order_number, order_due FROM request WHERE ticket = ?1",
        "s", ticket);
    while (query_next(row)) {
        (void)str_copy(order.source, sizeof order.source, query_text(row, 0));
        (void)str_copy(order.number, sizeof order.number, query_text(row, 1));
        order.due_at = query_int(row, 2);
    }
    return order;
}

bool work_order_find(struct store *store, const char *station, const struct work_order *order,
                     char ticket[TICKET_SIZE])
{
    if (order->number[0] == '\0') {
        return false;
    }
    struct query *row =
        db_query(store->db,
                 "SELECT r.ticket FROM request r CROSS JOIN kiosk k ON k.id = r.kiosk"
                 " WHERE r.order_source = ?1 AND r.order_source <> '' AND r.order_number = ?2"
                 " AND k.station = ?3 AND r.state <> 'withdrawn' ORDER BY r.op LIMIT 1",
                 "sss", order->source, order->number, station);
    bool is_found = query_next(row) && str_copy(ticket, TICKET_SIZE, query_text(row, 0));
    query_end(row);
    return is_found;
}

bool work_order_is_binding(struct store *store, const char *ticket)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM request r WHERE r.ticket = ?1 AND " PROMISED_BY_ORDER, "s",
                  ticket) != 0;
}

instant work_order_find_deadline(struct store *store, const char *ticket)
{
    return db_int(store->db, 0,
                  "SELECT min(order_due) FROM request WHERE order_due <> 0"
                  " AND ticket IN (" REQUEST_GROUP_TICKETS ")",
                  "s", ticket);
}

/* Returns whether the request's work order can be corrected or added. None can be added to a
 * request that is already late, because that could make it count as on time. */
bool work_order_may_correct(struct store *store, const char *ticket, instant now)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM request r JOIN request_promise p ON p.op = r.op"
                  " WHERE r.ticket = ?1 AND " REQUEST_IS_AWAITED " AND r.role = 'resident'"
                  " AND (r.order_source NOT IN('', '" WORK_ORDER_GROUP "') OR p.due_at >= ?2)",
                  "si", ticket, now) != 0;
}

/* ---- ops ---- */

bool work_order_is_in_op(const struct application *a)
{
    return json_object_get(a->body.json, MEMBER) != nullptr;
}

/* Reads the work order from the op's body. Returns false if there is none, or it is ill-formed. */
static bool take_order(const struct application *a, struct work_order *out)
{
    const json_t *member = json_object_get(a->body.json, MEMBER);
    const char *number = row_text(member, "number");
    *out = (struct work_order){.due_at = row_int(member, "due")};
    return member != nullptr && take_text(member, "source", out->source, sizeof out->source) &&
           work_order_say_source(LANG_ZH, out->source) != nullptr &&
           work_order_tidy_number(number, out->number) && str_equal(number, out->number);
}

/* Finds another request of the same station that has this order. */
static bool find_other(struct application *a, const struct work_order *order,
                       char ticket[TICKET_SIZE])
{
    char station[KIOSK_ID_SIZE] = "";
    struct query *row = db_query(a->store->db,
                                 "SELECT k.station FROM request r JOIN kiosk k ON k.id = r.kiosk"
                                 " WHERE r.ticket = ?1",
                                 "s", a->body.ticket);
    while (query_next(row)) {
        (void)str_copy(station, sizeof station, query_text(row, 0));
    }
    return work_order_find(a->store, station, order, ticket) && !str_equal(ticket, a->body.ticket);
}

static bool is_danger(const struct request_kind *kind, const char *id)
{
    const struct urgency *urgency = kind != nullptr ? request_find_urgency(kind, id) : nullptr;
    return urgency != nullptr && urgency->is_danger;
}

void work_order_judge(struct application *a, const struct request_kind *kind, const char *station)
{
    struct work_order order;
    char first[TICKET_SIZE];
    if (!work_order_is_in_op(a) || a->verdict.code == VERDICT_REFUSED) {
        return;
    }
    if (!take_order(a, &order) ||
        (order.due_at != 0 && !work_order_is_in_reach(order.due_at, a->judged_at))) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
    } else if (str_equal(a->op->kiosk, "hub") &&
               work_order_find(a->store, station, &order, first)) {
        verdict_set(a, VERDICT_REFUSED, REASON_ALREADY_HERE);
        (void)str_copy(a->verdict.next, sizeof a->verdict.next, first);
    } else if (order.due_at != 0 && !is_danger(kind, a->body.urgency)) {
        a->verdict.due_at = order.due_at;
    }
}

static void store_order(struct application *a, const struct work_order *order)
{
    db_run(a->store->db,
           "UPDATE request SET order_source = ?2, order_number = ?3, order_due = ?4"
           " WHERE ticket = ?1",
           "sssi", a->body.ticket, order->source, order->number, order->due_at);
}

void work_order_write(struct application *a)
{
    struct work_order order;
    char first[TICKET_SIZE];
    if (take_order(a, &order) && !find_other(a, &order, first)) {
        store_order(a, &order);
    }
}

bool work_order_find_repeated(struct application *a, char ticket[TICKET_SIZE])
{
    struct work_order order;
    return take_order(a, &order) && find_other(a, &order, ticket);
}

/* Returns whether the work order's deadline becomes the request's due time. A danger keeps its own
 * limit, and a merged group keeps the earliest promise of its requests. */
static bool takes_deadline(struct application *a)
{
    struct query *row =
        db_query(a->store->db,
                 "SELECT r.kind, r.urgency FROM request r WHERE r.ticket = ?1"
                 " AND (SELECT count(*) FROM request g WHERE g.ticket IN " MERGED_TICKETS ") = 1",
                 "s", a->body.ticket);
    bool takes =
        query_next(row) &&
        !is_danger(catalogue_find_request(store_catalogue_locked(a->store), query_text(row, 0)),
                   query_text(row, 1));
    query_end(row);
    return takes;
}

enum reason work_order_judge_correction(struct application *a)
{
    struct work_order order;
    char other[TICKET_SIZE];
    instant before = work_order_read(a->store, a->body.ticket).due_at;
    if (!right_holds(a, RIGHT_PASS, a->body.ticket)) {
        return REASON_NO_RIGHT;
    }
    if (!take_order(a, &order) ||
        (order.due_at != before && !work_order_is_in_reach(order.due_at, a->judged_at))) {
        return REASON_BAD_BODY;
    }
    if (!work_order_may_correct(a->store, a->body.ticket, a->judged_at)) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (find_other(a, &order, other)) {
        return REASON_ALREADY_HERE;
    }
    a->verdict.due_at = order.due_at != before && takes_deadline(a) ? order.due_at : 0;
    return REASON_NONE;
}

/* Stores a corrected or added work order. If staff have postponed the request to a later day, that
 * due time stays. */
void work_order_write_correction(struct application *a)
{
    struct work_order order;
    const char *ticket = a->body.ticket;
    if (!take_order(a, &order)) {
        return;
    }
    store_order(a, &order);
    counted_changes_mark_request(a->store, ticket);
    if (a->verdict.due_at == 0) {
        return;
    }
    db_run(a->store->db,
           "UPDATE request AS r SET due_at = ?2 WHERE r.ticket = ?1 AND (due_at < ?2"
           " OR " PROMISED_IS_FIRST_LIMIT ")",
           "si", ticket, a->verdict.due_at);
    db_run(a->store->db,
           "UPDATE request_promise SET due_at = ?2"
           " WHERE op = (SELECT op FROM request WHERE ticket = ?1)",
           "si", ticket, a->verdict.due_at);
    counted_changes_mark_request(a->store, ticket);
    feed_mark_ticket(a->store, ticket);
}
