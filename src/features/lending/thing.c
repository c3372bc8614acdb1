/* Lending: what is taken, brought back, counted and moved (features/lending/thing.h). */
#include "features/lending/thing.h"

#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/rules_version.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "features/lending/away.h"
#include "features/lending/content.h"
#include "features/lending/desk_loan.h"
#include "features/lending/due.h"
#include "features/lending/loan_item.h"

/* ---- what an op says ---- */

enum { MANY = 1000, COUNT_MAX = 100000 };

static bool is_plain(const char *text, const char *letters)
{
    return text[strspn(text, letters)] == '\0';
}

/* At the hub itself the op names the station; at a terminal it is the terminal's. */
static bool read_stations(struct application *a, struct thing_said *said)
{
    const struct chain_head *head = head_find(a->store, a->op->kiosk);
    return str_copy(said->station, sizeof said->station,
                    head != NULL ? head->station : a->body.station) &&
           str_copy(said->to, sizeof said->to, a->body.to) && said->station[0] != '\0' &&
           is_plain(said->to, "abcdefghijklmnopqrstuvwxyz0123456789-");
}

static bool read_act(struct application *a, struct thing_said *said)
{
    char how[16];
    if (!take_text(a->body.json, "how", how, sizeof how)) {
        return false;
    }
    switch (a->kind) {
    case OP_LEND:
        said->act = THING_LENT;
        return how[0] == '\0';
    case OP_COUNT:
        said->act = THING_COUNTED;
        return how[0] == '\0';
    case OP_MOVE:
        said->act = THING_MOVED;
        return how[0] == '\0' && said->to[0] != '\0' && !str_equal(said->to, said->station);
    default:
        said->act = str_equal(how, "broken") ? THING_BROKEN
                    : str_equal(how, "lost") ? THING_LOST
                                             : THING_BACK;
        return how[0] == '\0' || said->act != THING_BACK;
    }
}

static bool read_n(struct application *a, struct thing_said *said)
{
    const json_t *n = json_object_get(a->body.json, "n");
    bool is_counted = a->kind == OP_COUNT;
    int64_t value = n != NULL ? json_integer_value(n) : 1;
    said->n = (int32_t)value;
    return (n == NULL || json_is_integer(n)) &&
           (n != NULL || a->kind == OP_RETURN || !is_counted) && value >= (is_counted ? 0 : 1) &&
           value <= (is_counted || a->kind == OP_MOVE ? COUNT_MAX : MANY) &&
           (value == 1 || (said->thing[0] == '\0' && a->kind != OP_LEND));
}

static bool read_said(struct application *a, struct thing_said *out)
{
    struct thing_said said = {.n = 1};
    bool is_good = read_stations(a, &said) &&
                   take_text(a->body.json, "group", said.group, sizeof said.group) &&
                   take_text(a->body.json, "thing", said.thing, sizeof said.thing) &&
                   said.group[0] != '\0' &&
                   is_plain(said.group, "abcdefghijklmnopqrstuvwxyz0123456789") &&
                   is_plain(said.thing, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789") &&
                   read_act(a, &said) && read_n(a, &said);
    *out = said;
    return is_good;
}

/* ---- lending ---- */

/* By the content in force, else for a day. */
static instant due_of(struct application *a, const struct thing_said *said)
{
    static const struct loan_term a_day = {.hours = 24};
    const struct lendable *lendable =
        catalogue_find_group(store_catalogue_locked(a->store), said->station, said->group);
    return loan_find_due(store_catalogue_locked(a->store), said->station,
                         lendable != NULL ? &lendable->term : &a_day, a->judged_at);
}

/* What else who left this phone number has kept too long: the reminder, or the pause, that they are
 * told of. Nothing is taken out of anybody's hand. */
static void remind(struct application *a)
{
    const struct envelope *envelope = a->envelope;
    if (!is_hub(a->store) || a->store->is_rebuilding || envelope == NULL ||
        !envelope->has_contact) {
        return;
    }
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    struct query *query =
        db_query(a->store->db,
                 "SELECT l.station, l.grp, l.due_at, coalesce(l.returned_at, 0), l.is_lost"
                 " FROM envelope e JOIN loan l ON l.op = e.op WHERE e.contact = ?1"
                 " AND l.is_forgiven = 0 AND l.due_at < ?2 ORDER BY l.due_at DESC, l.op",
                 "bi", envelope->contact, sizeof envelope->contact, a->judged_at);
    while (query_next(query)) {
        const struct lendable *lendable =
            catalogue_find_group(catalogue, query_text(query, 0), query_text(query, 1));
        instant due_at = query_int(query, 2), returned_at = query_int(query, 3);
        instant end = lendable != NULL && query_int(query, 4) == 0
                          ? loan_pause_end(&lendable->term, due_at, returned_at, a->judged_at)
                          : 0;
        if (end > a->verdict.until) {
            a->verdict.reason = REASON_PAUSED;
            a->verdict.until = end;
        } else if (returned_at == 0 && query_int(query, 4) == 0 &&
                   a->verdict.reason == REASON_NONE) {
            a->verdict.reason = REASON_OVERDUE;
            a->verdict.until = due_at;
        }
    }
    query_end(query);
}

/* It is so. Only when it was, a terminal without a clock leaves to the hub. */
static void accept(struct application *a, const struct thing_said *said)
{
    bool is_at_pc = op_is_of_kiosks(a->store, a->kind) && desk_loan_is_its(a);
    enum reason reason = is_at_pc ? desk_loan_object(a, said) : REASON_NONE;
    if (reason != REASON_NONE) {
        verdict_set(a, VERDICT_REFUSED, reason);
    } else if (a->has_clock) {
        verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
    } else {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_NO_CLOCK);
    }
}

static void lend_judge(struct application *a)
{
    struct thing_said said;
    char item[CONTENT_ID_SIZE];
    if (!read_said(a, &said) || !take_text(a->body.json, "item", item, sizeof item)) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
        return;
    }
    accept(a, &said);
    instant until = desk_loan_is_its(a) ? row_int(a->body.json, "until") : 0;
    a->verdict.due_at = until != 0 ? until : due_of(a, &said);
}

/* ---- acts, in the order in which they happened ---- */

/* What is personal of a loan is erased some time after it ended. */
static void loan_ended(struct application *a, int64_t op)
{
    struct query *query =
        db_query(a->store->db, "SELECT ticket, station, grp FROM loan WHERE op = ?1", "i", op);
    if (query_next(query)) {
        feed_mark_ticket(a->store, query_text(query, 0));
        stock_mark(a->store, query_text(query, 1), query_text(query, 2));
        query_end(query);
    }
    db_run(a->store->db,
           "UPDATE envelope SET erase_at = (SELECT coalesce(l.returned_at, ?2) FROM loan l"
           " WHERE l.op = ?1) + erase_days * 86400 WHERE op = ?1 AND box IS NOT NULL",
           "ii", op, a->judged_at);
}

struct neighbour {
    int64_t op;
    int act; /* -1: there is none */
    char station[KIOSK_ID_SIZE];
    instant at;
};

static struct neighbour neighbour_of(struct application *a, const char *thing, instant at,
                                     int64_t op, bool is_next)
{
    struct neighbour found = {.act = -1};
    struct query *query =
        is_next ? db_query(a->store->db,
                           "SELECT op, act, station, at FROM thing_act"
                           " WHERE thing = ?1 AND thing <> ''"
                           " AND (at, op) > (?2, ?3) ORDER BY at, op LIMIT 1",
                           "sii", thing, at, op)
                : db_query(a->store->db,
                           "SELECT op, act, station, at FROM thing_act"
                           " WHERE thing = ?1 AND thing <> ''"
                           " AND (at, op) < (?2, ?3) ORDER BY at DESC, op DESC LIMIT 1",
                           "sii", thing, at, op);
    if (query_next(query)) {
        found = (struct neighbour){query_int(query, 0), thing_act_parse(query_text(query, 1)), "",
                                   query_int(query, 3)};
        (void)str_copy(found.station, sizeof found.station, query_text(query, 2));
        query_end(query);
    }
    return found;
}

/* How the loan stands after all that is known: it ended with what was said of the thing next, but
 * for being lost, which ends when it turns up. */
void loan_settle(struct application *a, int64_t op)
{
    db_run(a->store->db,
           "UPDATE loan SET returned_at = (SELECT t.at FROM thing_act t WHERE t.thing = loan.thing"
           "  AND t.thing <> '' AND (t.at, t.op) > (loan.lent_at, loan.op) AND t.act <> 'lost'"
           "  ORDER BY t.at, t.op LIMIT 1),"
           " is_lost = coalesce((SELECT CAST(t.act = 'lost' AS INTEGER) FROM thing_act t"
           " WHERE t.thing = loan.thing"
           "  AND t.thing <> '' AND (t.at, t.op) > (loan.lent_at, loan.op)"
           "  ORDER BY t.at, t.op LIMIT 1), 0) WHERE op = ?1",
           "i", op);
    if (db_int(a->store->db, 0,
               "SELECT 1 FROM loan WHERE op = ?1 AND (returned_at IS NOT NULL OR is_lost <> 0)",
               "i", op) != 0) {
        loan_ended(a, op);
    }
}

/* The loan that was open when something else was said of the thing. */
static int64_t loan_before(struct application *a, const char *thing)
{
    return db_int(a->store->db, 0,
                  "SELECT op FROM thing_act WHERE thing = ?1 AND thing <> '' AND act = 'lent'"
                  " AND (at, op) < (?2, ?3) ORDER BY at DESC, op DESC LIMIT 1",
                  "sii", thing, a->judged_at, a->n);
}

static void tell_twice(struct application *a, const char *thing, int64_t loan)
{
    char ticket[TICKET_SIZE] = "";
    struct query *query =
        db_query(a->store->db, "SELECT ticket FROM loan WHERE op = ?1", "i", loan);
    if (query_next(query)) {
        str_copy(ticket, sizeof ticket, query_text(query, 0));
        query_end(query);
    }
    staff_add(a, "lent_twice", thing, ticket);
}

/* Records how many returned items were not on loan, and returns the recorded number. Only the hub
 * can tell, and a kiosk's verdict reaches it already decided. */
static int32_t record_not_lent(struct application *a, int32_t n)
{
    if (!a->store->is_rebuilding) {
        a->verdict.limit = n;
    }
    return a->verdict.limit;
}

/* A thing with a code, between what was said of it before and after. */
static void place_scanned(struct application *a, const struct thing_said *said)
{
    struct neighbour before = neighbour_of(a, said->thing, a->judged_at, a->n, false);
    struct neighbour after = neighbour_of(a, said->thing, a->judged_at, a->n, true);
    bool is_not_lent = said->act == THING_BACK && (before.act < 0 || before.act == THING_BACK);
    int32_t delta = record_not_lent(a, is_not_lent) > 0 ? 0 : thing_delta(said->act, before.act);
    stock_add_act(a, said, said->station, 0, 0);
    away_settle_stock(a, a->n, delta);
    if (before.act == THING_BROKEN) { /* Its station's row lists it as broken. */
        stock_mark(a->store, before.station, said->group);
    }
    if (after.act >= 0) {
        away_settle_stock(a, after.op, thing_delta((enum thing_act)after.act, (int)said->act));
    }
    /* Returns that followed no loan so far may have carried the item between stations. */
    for (struct neighbour next = after; next.act == THING_BACK;) {
        next = neighbour_of(a, said->thing, next.at, next.op, true);
        if (next.act >= 0) {
            away_settle_stock(a, next.op, thing_delta((enum thing_act)next.act, THING_BACK));
        }
    }
    int64_t loan = loan_before(a, said->thing);
    if (loan != 0) {
        loan_settle(a, loan);
    }
    if (said->act == THING_LENT) {
        loan_settle(a, a->n);
        if (before.act == THING_LENT) {
            tell_twice(a, said->thing, before.op);
        }
        if (after.act == THING_LENT) {
            tell_twice(a, said->thing, a->n);
        }
    }
}

/* ---- things that are only counted ---- */

static bool settles(const struct application *a)
{
    return json_object_get(a->body.json, "settles") != NULL;
}

/* Closes as lost the loans that were overdue at the last count, and returns their number. */
static int32_t close_missing(struct application *a, const struct thing_said *said)
{
    for (int32_t n = 0;; n++) {
        int64_t loan = db_int(
            a->store->db, 0,
            "SELECT l.op FROM stock s JOIN op o ON o.n = s.counted_op CROSS JOIN loan l"
            " ON l.station = s.station AND l.grp = s.grp WHERE s.station = ?1 AND s.grp = ?2"
            " AND " OP_SETTLES " AND l.thing = '' AND l.returned_at IS NULL AND l.is_lost = 0"
            " AND l.due_at <= s.counted_at ORDER BY l.lent_at, l.op LIMIT 1",
            "ss", said->station, said->group);
        if (loan == 0) {
            return n;
        }
        db_run(a->store->db, "UPDATE loan SET is_lost = 1 WHERE op = ?1", "i", loan);
        loan_ended(a, loan);
        if (db_status(a->store->db) != OK) {
            return n;
        }
    }
}

/* A return that reached the hub before this loan may have been taken for a lost item that turned
 * up. It ends this loan instead, unless staff named the lost one. The stock stays as it is. */
static void claim_return(struct application *a, const struct thing_said *said)
{
    struct db *db = a->store->db;
    int64_t lost = db_int(
        db, 0,
        "SELECT l.op FROM stock s CROSS JOIN thing_act t ON t.station = s.station AND t.grp = s.grp"
        " CROSS JOIN op o ON o.n = t.op CROSS JOIN loan l ON l.grp = t.grp AND l.returned_at = t.at"
        " WHERE s.grp = ?1 AND t.at > ?2 AND t.act IN('back','broken') AND o.kiosk <> 'hub'"
        " AND l.thing = '' AND l.is_lost = 1 AND NOT EXISTS (SELECT 1 FROM thing_act p"
        " WHERE p.grp = ?1 AND p.spare > 0 AND p.at >= l.lent_at) ORDER BY t.at, l.op LIMIT 1",
        "si", said->group, a->judged_at);
    if (lost != 0) {
        db_run(db,
               "UPDATE loan SET returned_at = (SELECT l.returned_at FROM loan l WHERE l.op = ?2)"
               " WHERE op = ?1",
               "ii", a->n, lost);
        db_run(db, "UPDATE loan SET returned_at = NULL WHERE op = ?1", "i", lost);
        loan_ended(a, lost);
        loan_ended(a, a->n);
    }
}

/* One that came back before its loan was heard of. */
static void lend_counted(struct application *a, const struct thing_said *said)
{
    int64_t back = 0, delta = 0;
    instant at = 0;
    struct query *query = db_query(a->store->db,
                                   "SELECT t.op, t.at, t.delta + CASE WHEN t.act = 'back'"
                                   " AND CAST(o.data ->> 'limit' AS INTEGER) > 0 THEN 1 ELSE 0 END"
                                   " FROM thing_act t JOIN op o ON o.n = t.op WHERE t.grp = ?1"
                                   " AND t.spare > 0 AND t.at >= ?2 ORDER BY t.at, t.op LIMIT 1",
                                   "si", said->group, a->judged_at);
    if (query_next(query)) {
        back = query_int(query, 0);
        at = query_int(query, 1);
        delta = query_int(query, 2);
        query_end(query);
    }
    if (back != 0) {
        stock_change_again(a, back, (int32_t)delta);
        db_run(a->store->db, "UPDATE thing_act SET spare = spare - 1 WHERE op = ?1", "i", back);
        db_run(a->store->db, "UPDATE loan SET returned_at = ?2 WHERE op = ?1", "ii", a->n, at);
        loan_ended(a, a->n);
    } else if (settles(a)) {
        claim_return(a, said);
    }
    stock_add_act(a, said, said->station, -1, 0);
    stock_change(a, said->station, said->group, -1);
    (void)close_missing(a, said); /* An offline kiosk's loan can arrive after the count. */
}

/* Finds the loan that a return most likely ends. A loan that was overdue at a count before the
 * return comes last, but a count that followed the return says nothing about it. */
static int64_t find_returned(struct application *a, const struct thing_said *said)
{
    const char *ticket = desk_loan_is_its(a) ? a->body.ticket : "";
    int64_t may_be_lost = said->act != THING_LOST;
    if (!settles(a) || ticket[0] != '\0') {
        return db_int(a->store->db, 0,
                      "SELECT op FROM loan WHERE grp = ?1 AND thing = ''"
                      " AND returned_at IS NULL AND is_lost <= ?2"
                      " AND (?3 = '' OR ticket = ?3) ORDER BY is_lost, lent_at, op LIMIT 1",
                      "sis", said->group, may_be_lost, ticket);
    }
    return db_int(
        a->store->db, 0,
        "SELECT l.op FROM loan l JOIN stock s ON s.station = l.station AND s.grp = l.grp"
        " WHERE l.grp = ?1 AND l.thing = '' AND l.returned_at IS NULL AND l.is_lost <= ?2"
        " ORDER BY l.lent_at > ?3, CASE WHEN l.due_at > s.counted_at THEN l.is_lost <> 0"
        " ELSE s.counted_at <= ?3 OR EXISTS (SELECT 1 FROM thing_act c WHERE c.station = l.station"
        "  AND c.grp = l.grp AND c.at BETWEEN l.due_at AND ?3 AND c.act = 'counted') END,"
        " l.station <> ?4, l.lent_at, l.op LIMIT 1",
        "siis", said->group, may_be_lost, a->judged_at, said->station);
}

/* Closes so many loans, the oldest first unless the PC names one; returns how many there were. */
static int32_t close_oldest(struct application *a, const struct thing_said *said)
{
    bool is_lost = said->act == THING_LOST;
    for (int32_t i = 0; i < said->n; i++) {
        int64_t loan = find_returned(a, said);
        if (loan == 0) {
            return i;
        }
        if (is_lost) {
            db_run(a->store->db, "UPDATE loan SET is_lost = 1 WHERE op = ?1", "i", loan);
        } else {
            db_run(a->store->db,
                   "UPDATE loan SET returned_at = CASE WHEN lent_at > ?2 THEN lent_at ELSE ?2 END"
                   " WHERE op = ?1",
                   "ii", loan, a->judged_at);
        }
        loan_ended(a, loan);
    }
    return said->n;
}

static void return_counted(struct application *a, const struct thing_said *said)
{
    int32_t closed = close_oldest(a, said);
    int32_t not_lent = record_not_lent(a, said->act == THING_BACK ? said->n - closed : 0);
    int32_t delta = thing_delta_counted(said->act) * (said->n - not_lent);
    stock_add_act(a, said, said->station, delta, said->act == THING_LOST ? 0 : said->n - closed);
    stock_change(a, said->station, said->group, delta);
}

/* ---- effects ---- */

static void lend_effect(struct application *a)
{
    struct thing_said said;
    char item[CONTENT_ID_SIZE];
    if (!read_said(a, &said) || !take_text(a->body.json, "item", item, sizeof item)) {
        return;
    }
    db_run(a->store->db,
           "INSERT INTO loan(op, ticket, kiosk, station, item, grp, thing, lent_at, due_at)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)",
           "issssssii", a->n, a->body.ticket, a->op->kiosk, said.station,
           item[0] != '\0' ? item : said.group, said.group, said.thing, a->judged_at,
           a->verdict.due_at);
    if (!is_hub(a->store)) {
        stock_add_act(a, &said, said.station, loan_item_expected_delta(a->store, &said), 0);
    } else if (said.thing[0] != '\0') {
        place_scanned(a, &said);
    } else {
        lend_counted(a, &said);
    }
    a->over_at = db_int(a->store->db, 0, "SELECT coalesce(returned_at, 0) FROM loan WHERE op = ?1",
                        "i", a->n);
    a->stays_open = a->over_at == 0;
    remind(a);
    feed_mark_ticket(a->store, a->body.ticket);
}

bool thing_may_handle(struct application *a, const char *station)
{
    struct member member;
    struct right_matter matter = {0};
    if (a->context->member == NULL) {
        return true;
    }
    if (!right_signer(a, &member)) {
        return false;
    }
    matter.is_of_station = member.station[0] == '\0' || str_equal(member.station, station);
    return member_may(member.role, RIGHT_THINGS, &matter);
}

/* A station may fetch its items from one that does not lend them. */
static bool may_fetch(struct application *a, const struct thing_said *said)
{
    return a->kind == OP_MOVE && is_hub(a->store) &&
           catalogue_find_article(store_catalogue_locked(a->store), said->station, said->group) ==
               NULL &&
           stock_left(a->store, said->station, said->group, 0) >= said->n &&
           thing_may_handle(a, said->to);
}

static void said_judge(struct application *a)
{
    struct thing_said said;
    bool is_of_staff = !op_is_of_kiosks(a->store, a->kind);
    if (!read_said(a, &said)) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
    } else if (is_of_staff && !thing_may_handle(a, said.station) && !may_fetch(a, &said)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
    } else if (is_of_staff && !is_hub(a->store)) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    } else {
        accept(a, &said);
        a->verdict.rules = is_of_staff ? RULES_LATEST : RULES_UNRECORDED;
    }
}

static void return_effect(struct application *a)
{
    struct thing_said said;
    if (!read_said(a, &said)) {
        return;
    }
    if (!is_hub(a->store)) {
        stock_add_act(a, &said, said.station, loan_item_expected_delta(a->store, &said), 0);
    } else if (said.thing[0] != '\0') {
        place_scanned(a, &said);
    } else {
        return_counted(a, &said);
    }
    if (said.act != THING_BACK) {
        staff_add(a, thing_act_word(said.act), said.thing[0] != '\0' ? said.thing : said.group,
                  a->op->kiosk);
    }
}

static void count_effect(struct application *a)
{
    struct thing_said said;
    if (read_said(a, &said)) {
        stock_add_act(a, &said, said.station, said.n, 0);
        stock_count(a, &said);
        away_settle_later(a, said.station, said.group);
        if (is_hub(a->store)) {
            a->verdict.limit = close_missing(a, &said);
        }
    }
}

static void move_effect(struct application *a)
{
    struct thing_said said;
    if (read_said(a, &said)) {
        stock_add_act(a, &said, said.station, -said.n, 0);
        stock_add_act(a, &said, said.to, said.n, 0);
        stock_change(a, said.station, said.group, -said.n);
        stock_change(a, said.to, said.group, said.n);
        away_settle_later(a, said.to, said.group);
    }
}

static void forgive_judge(struct application *a)
{
    char station[KIOSK_ID_SIZE] = "";
    struct query *query =
        db_query(a->store->db, "SELECT station FROM loan WHERE ticket = ?1", "s", a->body.ticket);
    bool is_known = query_next(query);
    if (is_known) {
        str_copy(station, sizeof station, query_text(query, 0));
        query_end(query);
    }
    if (is_known && !thing_may_handle(a, station)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
    } else if (!is_hub(a->store)) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    } else {
        verdict_set(a, is_known ? VERDICT_ACCEPTED : VERDICT_REFUSED,
                    is_known ? REASON_NONE : REASON_UNKNOWN_TICKET);
    }
}

static void forgive_effect(struct application *a)
{
    if (is_hub(a->store)) {
        db_run(a->store->db, "UPDATE loan SET is_forgiven = 1 WHERE ticket = ?1", "s",
               a->body.ticket);
        feed_mark_ticket(a->store, a->body.ticket);
    }
}

/* ---- its tickets ---- */

static bool put_loan(struct store *store, const struct hub_keys *keys, const char *ticket,
                     struct buf *out)
{
    (void)keys;
    struct query *query = db_query(store->db,
                                   "SELECT item, lent_at, due_at, coalesce(returned_at, 0),"
                                   " is_lost, is_forgiven, thing FROM loan WHERE ticket = ?1",
                                   "s", ticket);
    if (!query_next(query)) {
        return false;
    }
    put_text(out, "programme", query_text(query, 0));
    put_text(out, "state",
             query_int(query, 3) != 0   ? "returned"
             : query_int(query, 4) != 0 ? "lost"
                                        : "lent");
    put_int(out, "created_at", query_int(query, 1));
    put_int(out, "due_at", query_int(query, 2));
    put_int(out, "closed_at", query_int(query, 3));
    put_int(out, "is_lost", query_int(query, 4));
    put_int(out, "is_forgiven", query_int(query, 5));
    query_end(query);
    return true;
}

static void merge_loan(struct store *store, const char *ticket, const struct json_t *body)
{
    db_run(store->db,
           "UPDATE loan SET due_at = ?2, returned_at = nullif(?3, 0), is_lost = ?4,"
           " is_forgiven = ?5, lent_at = ?6 WHERE ticket = ?1",
           "siiiii", ticket, row_int(body, "due_at"), row_int(body, "closed_at"),
           row_int(body, "is_lost"), row_int(body, "is_forgiven"), row_int(body, "created_at"));
}

static void reset_loan(struct store *store, int64_t op)
{
    db_run(store->db,
           "UPDATE loan SET returned_at = NULL, is_lost = 0, is_forgiven = 0 WHERE op = ?1", "i",
           op);
}

/* Until when it may be kept is the hub's to say. */
static void follow_verdict(struct store *store, int64_t op, const struct verdict *verdict)
{
    if (verdict->due_at != 0) {
        db_run(store->db, "UPDATE loan SET due_at = ?2 WHERE op = ?1", "ii", op, verdict->due_at);
    }
}

/* An umbrella that has been gone for so long is missed by nobody's name. */
static void forget_loans(struct store *store, instant before)
{
    db_run(store->db, "DELETE FROM thing_act WHERE op IN " OLD_OPS, "i", before);
    db_run(store->db, "DELETE FROM hand_out WHERE op IN " OLD_OPS, "i", before);
    db_run(
        store->db,
        "DELETE FROM loan WHERE (returned_at < ?1 OR is_lost = 1 OR thing = '') AND op IN " OLD_OPS,
        "i", before);
    db_run(store->db,
           "DELETE FROM ticket WHERE kind = 'loan' AND op IN " OLD_OPS
           " AND op NOT IN (SELECT op FROM loan)",
           "i", before);
}

static bool loan_is_over(struct store *store, const char *ticket, instant before)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM loan WHERE ticket = ?1"
                  " AND (returned_at < ?2 OR (thing = '' AND lent_at < ?2))",
                  "si", ticket, before) != 0;
}

/* ---- the mechanism ---- */

static const struct op_row ops[] = {
    {OP_LEND, BY_KIOSK, "ticket group", lend_judge, lend_effect},
    {OP_RETURN, BY_KIOSK, "group", said_judge, return_effect},
    {OP_COUNT, BY_STAFF, "group by", said_judge, count_effect},
    {OP_MOVE, BY_STAFF, "group to by", said_judge, move_effect},
    {OP_FORGIVE, BY_STAFF, "ticket by", forgive_judge, forgive_effect},
    {0},
};
static const struct derived_row derived[] = {
    {"loan", "op, ticket, kiosk, station, item, grp, thing, lent_at, due_at, returned_at, is_lost,"
             " is_forgiven"},
    {"thing_act", "op, station, grp, thing, act, at, delta, spare"},
    {0},
};
static const struct ticket_row ticket = {
    "loan", put_loan, merge_loan, reset_loan, forget_loans, loan_is_over,
};
const struct mechanism mechanism_thing = {.schema = &lending_schema,
                                          .catalogue = &lending_catalogue,
                                          .ops = ops,
                                          .derived = derived,
                                          .ticket = &ticket,
                                          .follow = follow_verdict};
