#include "features/data_rights/fate.h"

#include <jansson.h>

#include "base/scope.h"
#include "core/domain/booking_sql.h"
#include "core/domain/booking_status.h"
#include "core/domain/request.h"
#include "core/domain/request_sql.h"
#include "core/store/records/retired.h"
#include "features/care/standing.h"
#include "lib/db/db.h"

const char *rights_fate_word(enum rights_fate fate)
{
    static const char *const words[FATE_COUNT] = {
        [FATE_CLOSED] = "closed",       [FATE_LEAVES] = "leaves",   [FATE_UNWATCHED] = "unwatched",
        [FATE_WITHDRAWN] = "withdrawn", [FATE_GOES_ON] = "goes_on", [FATE_CANCELLED] = "cancelled",
        [FATE_ENDED] = "ended",         [FATE_LENT] = "lent",       [FATE_PRESENT] = "present",
        [FATE_ALERT] = "alert"};
    return words[fate];
}

bool rights_fate_holds(enum rights_fate fate)
{
    return fate >= FATE_LENT;
}

/* Appends [kind, body] to `endings` unless that is NULL. Takes ownership of `body`. */
static void add_ending(json_t *endings, enum op_kind kind, json_t *body)
{
    if (endings != nullptr) {
        json_array_append_new(endings, json_pack("[sO]", op_kind_word(kind), body));
    }
    json_decref(body);
}

static enum rights_fate find_of_resident(struct store *store, const char *person, instant now,
                                         json_t *endings)
{
    struct care_file file;
    struct care_standing standing = {.alert = CARE_CALM};
    if (care_file_find(store, person, &file)) {
        care_stand(store, &file, now, &standing);
    }
    if (care_is_pressing(&standing) ||
        db_int(store_db(store), 0,
               "SELECT 1 FROM sensor_device d JOIN sensor_alarm s ON s.device = d.id"
               " JOIN alarm a ON a.id = s.alarm WHERE (d.person = ?1 OR d.person IN"
               " (SELECT person FROM care_move WHERE new_person = ?1))"
               " AND coalesce(a.closed_at, 0) = 0 LIMIT 1",
               "s", person) != 0) {
        return FATE_ALERT;
    }
    if (!file.is_over) {
        add_ending(endings, OP_CARE_CLOSE, json_pack("{ss}", "person", person));
    }
    if (person_has_ended(&file.person)) {
        return FATE_CLOSED;
    }
    add_ending(endings, OP_RESIDENT_STATE,
               json_pack("{ss ss}", "person", person, "state", person_state_word(PERSON_MOVED)));
    return file.is_over ? FATE_LEAVES : FATE_UNWATCHED;
}

/* Returns the effect of erasing a request. A request about a street hazard or a faulty sensor goes
 * on, because the problem remains whoever reported it. */
static enum rights_fate find_of_request(struct store *store, int64_t op, json_t *endings)
{
    struct query *query =
        db_query(store_db(store),
                 "SELECT r.ticket, r.state, EXISTS (SELECT 1 FROM sighting s WHERE s.op = r.op)"
                 " OR EXISTS (SELECT 1 FROM sensor_task t WHERE t.ticket = r.ticket)"
                 " FROM request r WHERE r.op = ?1 AND " REQUEST_IS_AWAITED,
                 "i", op);
    if (!query_next(query)) {
        return FATE_CLOSED;
    }
    bool is_withdrawn =
        query_int(query, 2) == 0 &&
        request_allows(request_state_of(query_text(query, 1)), false, OP_WITHDRAW, MOVER_VISITOR);
    if (is_withdrawn) {
        add_ending(endings, OP_WITHDRAW, json_pack("{ss}", "ticket", query_text(query, 0)));
    }
    query_end(query);
    return is_withdrawn ? FATE_WITHDRAWN : FATE_GOES_ON;
}

static enum rights_fate find_of_booking(struct store *store, int64_t op, instant now,
                                        json_t *endings)
{
    struct query *query = db_query(
        store_db(store),
        "SELECT b.ticket, b.state, b.programme FROM booking b WHERE b.op = ?1 AND b.ends_at > ?2"
        " AND " BOOKING_IS_CURRENT " AND NOT EXISTS"
        " (SELECT 1 FROM ticket_event e WHERE e.ticket = b.ticket AND e.kind = 'collect')",
        "ii", op, now);
    if (!query_next(query)) {
        return FATE_CLOSED;
    }
    SCOPED_ARENA arena = {};
    enum rights_fate fate = FATE_CANCELLED;
    if (booking_status_of(query_text(query, 1)) == BOOKING_STATUS_CHECKED_IN) {
        const struct series *series = retired_find_bookable(store, query_text(query, 2), &arena);
        fate = series != nullptr && series->is_collected ? FATE_PRESENT : FATE_CLOSED;
    } else {
        add_ending(endings, OP_CANCEL, json_pack("{ss}", "ticket", query_text(query, 0)));
    }
    query_end(query);
    return fate;
}

/* Returns FATE_ENDED if this op holds the contact details of an offer, volunteer entry or card, and
 * adds the ops that end those to `endings`. They would otherwise stay listed with nobody to
 * call. */
static enum rights_fate find_of_entry(struct store *store, int64_t op, instant now, json_t *endings)
{
    enum rights_fate fate = FATE_CLOSED;
    struct query *query =
        db_query(store_db(store),
                 "SELECT 'offer_end', 'op', id, station FROM offer"
                 " WHERE contact = ?1 AND is_ended <> 1 AND until > ?2"
                 " UNION ALL SELECT 'volunteer_end', 'op', id, station FROM volunteer WHERE op = ?1"
                 " UNION ALL SELECT 'card_end', 'card', id, '' FROM card"
                 " WHERE op = ?1 AND parts <> 0 AND ended_at IS NULL"
                 " UNION ALL SELECT 'roster_end', 'person', id, station FROM roster_card"
                 " WHERE sealed = ?1 AND ended_at = 0",
                 "ii", op, now);
    while (query_next(query)) {
        fate = FATE_ENDED;
        add_ending(endings, (enum op_kind)op_kind_parse(query_text(query, 0)),
                   json_pack("{ss ss}", query_text(query, 1), query_text(query, 2), "station",
                             query_text(query, 3)));
    }
    return fate;
}

enum rights_fate rights_fate_find(struct store *store, int64_t op, const char *person, instant now,
                                  json_t *endings)
{
    if (person[0] != '\0') {
        return find_of_resident(store, person, now, endings);
    }
    if (op == 0) {
        return FATE_CLOSED;
    }
    if (db_int(store_db(store), 0,
               "SELECT 1 FROM loan WHERE op = ?1 AND returned_at IS NULL AND is_lost = 0", "i",
               op) != 0) {
        return FATE_LENT;
    }
    if (db_int(store_db(store), 0,
               "SELECT 1 FROM alarm a JOIN request r ON r.ticket = a.ticket"
               " WHERE a.closed_at = 0 AND r.op = ?1 LIMIT 1",
               "i", op) != 0) {
        /* The record cannot be erased yet, because staff still need its address and phone
         * number. */
        return FATE_ALERT;
    }
    enum rights_fate fate = find_of_request(store, op, endings);
    fate = fate != FATE_CLOSED ? fate : find_of_booking(store, op, now, endings);
    enum rights_fate of_entry = find_of_entry(store, op, now, endings);
    return fate != FATE_CLOSED ? fate : of_entry;
}
