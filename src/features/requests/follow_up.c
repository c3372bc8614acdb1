#include "features/requests/follow_up.h"

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/domain/rules_version.h"
#include "core/store/internal.h"
#include "core/store/records/counted_changes.h"
#include "core/store/records/promised.h"
#include "core/store/records/retired.h"
#include "features/requests/work_order.h"

/* Returns the date that the resident chose in the request's form, such as the day of a show, or
 * 0. */
static day_number find_chosen_day(struct store *store, const char *ticket)
{
    struct query *row = db_query(store->db,
                                 "SELECT " REQUEST_FIRST_KIND ", " REQUEST_BODY
                                 " FROM request r JOIN op o ON o.n = r.op"
                                 " WHERE r.ticket = ?1",
                                 "s", ticket);
    if (!query_next(row)) {
        return 0;
    }
    SCOPED_ARENA arena = {};
    struct date date;
    day_number day = 0;
    const struct request_kind *kind = retired_find_request(store, query_text(row, 0), &arena);
    json_auto_t *body = json_loads(query_text(row, 1), 0, nullptr);
    query_end(row);
    /* A confidential request must get the same due time as the ordinary kind that shares its title,
     * or the due time would reveal it. */
    bool is_plain = kind != nullptr && !retired_is_discreet(store, true, kind->id);
    for (size_t i = 0; is_plain && day == 0 && i < kind->fields_len; i++) {
        const char *answer = row_text(json_object_get(body, "fields"), kind->fields[i].id);
        day =
            kind->fields[i].kind == FIELD_DATE && date_parse(answer, &date) ? day_of_date(date) : 0;
    }
    return day;
}

/* True if staff have contacted the resident since the last reopening, which renews the promise of a
 * contact. */
#define IS_CONTACTED                                                                               \
    "EXISTS (SELECT 1 FROM ticket_event e WHERE e.ticket IN " MERGED_TICKETS                       \
    " AND e.kind IN('contacted', 'agree') AND NOT EXISTS (SELECT 1 FROM ticket_event x"            \
    " WHERE x.ticket = r.ticket AND x.kind = 'reopen' AND x.turn > e.turn))"

bool follow_up_is_contacted(struct store *store, const char *ticket)
{
    return db_int(store->db, 0, "SELECT 1 FROM request r WHERE r.ticket = ?1 AND " IS_CONTACTED,
                  "s", ticket) != 0;
}

/* Returns the working days within which a request is to be resolved after staff have contacted the
 * resident. The three columns from `first` on are the request kind, the urgency's id, and the
 * urgency's terms as they were promised. */
static int32_t read_days(struct store *store, struct query *row, int first)
{
    SCOPED_ARENA arena = {};
    const struct request_kind *kind = retired_find_request(store, query_text(row, first), &arena);
    const struct urgency *urgency =
        promised_read(kind, query_text(row, first + 1), query_text(row, first + 2), &arena);
    return urgency != nullptr ? urgency->days_after_contact : 0;
}

/* Returns the working days allowed after staff contact the resident, or 0 if no contact is awaited.
 * A contact that was promised at the filing is still awaited after a change of the request's kind,
 * unless the new kind has set a time limit of its own. */
static int32_t find_days(struct store *store, const char *ticket)
{
    enum { DUE, PRESENT, IS_FIRST_LIMIT = PRESENT + 3, FILED };
    struct query *row = db_query(
        store->db,
        "SELECT r.due_at, r.kind, r.urgency, " PROMISED_URGENCY ", " PROMISED_IS_FIRST_LIMIT
        ", " PROMISED_FILED_FORM ", " PROMISED_FILED_ID ", " PROMISED_FILED_URGENCY
        " FROM request r JOIN request g ON g.op = r.op JOIN op fo ON fo.n = r.op WHERE r.ticket = ?1"
        " AND r.due_at <> 0 AND " REQUEST_IS_OPEN " AND NOT " REQUEST_IS_FINDING
        " AND NOT " IS_CONTACTED " AND NOT " PROMISED_BY_ORDER,
        "s", ticket);
    if (!query_next(row)) {
        return 0;
    }
    int32_t days = read_days(store, row, PRESENT);
    if (days == 0 && query_int(row, IS_FIRST_LIMIT) != 0 &&
        !str_equal(query_text(row, FILED), query_text(row, PRESENT))) {
        days = read_days(store, row, FILED);
    }
    day_number due = day_of_instant(query_int(row, DUE));
    query_end(row);
    /* A time limit that ends before the day that the resident chose can only be a promise of
     * contact. */
    return days == 0 && find_chosen_day(store, ticket) > due ? 1 : days;
}

bool follow_up_awaits_contact(struct store *store, const char *ticket)
{
    return find_days(store, ticket) > 0;
}

bool follow_up_takes_order_contact(struct store *store, const char *ticket)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM request r WHERE r.ticket = ?1 AND " REQUEST_IS_OPEN
                  " AND " PROMISED_BY_ORDER " AND NOT " IS_CONTACTED,
                  "s", ticket) != 0;
}

static void judge_contact(struct application *a, const struct station *station)
{
    struct term term = {.unit = TERM_WORKING_DAYS, .n = find_days(a->store, a->body.ticket)};
    if (term.n == 0 || station == nullptr) {
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW);
        return;
    }
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    day_number day = find_chosen_day(a->store, a->body.ticket);
    a->verdict.due_at = catalogue_due(catalogue, station, &term, a->judged_at);
    if (day >= day_of_instant(a->verdict.due_at)) {
        term.n = 1;
        a->verdict.due_at =
            catalogue_due(catalogue, station, &term, instant_of_day(day, DAY_S / 2));
    }
    instant deadline = work_order_find_deadline(a->store, a->body.ticket);
    if (deadline > a->judged_at && deadline < a->verdict.due_at) {
        a->verdict.due_at = deadline;
    }
}

void follow_up_judge_visit(struct application *a, const struct station *station)
{
    if (is_hub(a->store) && station != nullptr &&
        follow_up_awaits_contact(a->store, a->body.ticket)) {
        judge_contact(a, station);
    }
}

void follow_up_judge(struct application *a, enum request_state state, const struct station *station)
{
    bool is_satisfied = str_equal(a->body.note, "satisfied");
    bool is_contact = str_equal(a->body.note, "reached");
    if (!is_satisfied && !is_contact && !str_equal(a->body.note, "unreached")) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
    } else if (is_satisfied && state != REQUEST_DONE) {
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW);
    } else if (is_contact && is_hub(a->store) &&
               !follow_up_takes_order_contact(a->store, a->body.ticket)) {
        judge_contact(a, station);
    } else if (is_satisfied && is_hub(a->store)) {
        a->verdict.rules = RULES_LATEST;
    }
}

/* Extends the request's due time after staff have contacted the resident. The statistics use the
 * new time only if this first contact was on time. If the request was postponed to a later day,
 * that day stays but does not count for the statistics. */
void follow_up_write_contact(struct application *a, int64_t op)
{
    db_run(a->store->db, "UPDATE request SET due_at = ?2 WHERE op = ?1 AND due_at < ?2", "ii", op,
           a->verdict.due_at);
    counted_changes_mark_request(a->store, a->body.ticket);
    db_run(
        a->store->db,
        "UPDATE request_promise SET due_at = ?2 WHERE due_at >= ?3 AND due_at < ?2 AND NOT EXISTS"
        " (SELECT 1 FROM ticket_event e WHERE e.ticket = ?1 AND e.kind = 'contacted')"
        " AND op IN (SELECT op FROM request WHERE ticket = ?1 UNION ALL"
        " SELECT op FROM request WHERE merged_into = ?1 AND merged_into <> '')",
        "sii", a->body.ticket, a->verdict.due_at, a->judged_at);
}

void follow_up_write(struct application *a, int64_t op)
{
    if (str_equal(a->body.note, "reached")) {
        follow_up_write_contact(a, op);
        ticket_event_add(a, a->body.ticket, EVENT_CONTACTED, "");
        return;
    }
    bool is_satisfied = str_equal(a->body.note, "satisfied");
    db_run(a->store->db,
           "UPDATE request SET rings = CASE ?2 WHEN 0 THEN rings + 1 ELSE ?2 END, rung_at = ?3"
           " WHERE op = ?1",
           "iii", op, (int64_t)(is_satisfied ? FOLLOW_UP_TRIES_MAX : 0), a->judged_at);
    ticket_event_add(a, a->body.ticket, is_satisfied ? op_kind_word(OP_FOLLOW_UP) : "unreached",
                     "");
}
