#include "features/teams/volunteer.h"

#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "features/teams/pages.h"
#include "features/teams/recap.h"

enum { ID_SIZE = 2 * OP_ID_SIZE + 1 };

static bool is_new(const struct application *a)
{
    return json_object_get(a->body.json, "op") == NULL;
}

static void id_of(const struct application *a, char out[ID_SIZE])
{
    hex_encode(is_new(a) ? a->op->id.bytes : a->body.op.bytes, OP_ID_SIZE, out);
}

/* ---- judging ---- */

static enum reason judge_listed(struct application *a)
{
    char id[ID_SIZE], station[KIOSK_ID_SIZE] = "";
    id_of(a, id);
    struct query *query =
        db_query(a->store->db,
                 "SELECT v.station FROM volunteer v JOIN envelope e ON e.op = v.op"
                 " WHERE v.id = ?1 AND e.box IS NOT NULL",
                 "s", id);
    if (!query_next(query)) {
        return REASON_VOLUNTEER_GONE;
    }
    (void)str_copy(station, sizeof station, query_text(query, 0));
    query_end(query);
    return recap_may(a, station) ? REASON_NONE : REASON_NO_RIGHT;
}

/* A terminal can tell no more than that it is in the form. */
static void settle(struct application *a, bool is_in_form,
                   enum reason (*at_hub)(struct application *))
{
    enum reason reason = !is_in_form ? REASON_BAD_BODY : is_hub(a->store) ? at_hub(a) : REASON_NONE;
    if (reason == REASON_NONE && !is_hub(a->store)) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    } else {
        verdict_set(a, reason == REASON_NONE ? VERDICT_ACCEPTED : VERDICT_REFUSED, reason);
    }
}

static enum reason judge_name(struct application *a)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    if (!is_new(a)) {
        return judge_listed(a);
    }
    if (catalogue == NULL || catalogue_find_station(catalogue, a->body.station) == NULL) {
        return REASON_BAD_BODY;
    }
    return recap_may(a, a->body.station) ? REASON_NONE : REASON_NO_RIGHT;
}

static void name_judge(struct application *a)
{
    settle(a, a->envelope != NULL && json_is_boolean(json_object_get(a->body.json, "student")),
           judge_name);
}

struct hours {
    char event[CONTENT_ID_SIZE];
    struct session_ref ref;
    int64_t minutes;
};

static bool take_hours(const struct application *a, struct hours *out)
{
    return take_text(a->body.json, "event", out->event, sizeof out->event) &&
           session_id_parse(out->event, &out->ref) &&
           recap_take_int(a, "minutes", 0, RECAP_MINUTES_MAX, &out->minutes);
}

/* At an event of their station that is noted, or by hand on a day that has been. */
static enum reason judge_hours(struct application *a)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    struct hours hours;
    struct recap_subject subject;
    char id[ID_SIZE];
    enum reason reason = judge_listed(a);
    if (reason != REASON_NONE || !take_hours(a, &hours) || hours.minutes == 0) {
        return reason;
    }
    id_of(a, id);
    bool is_known = hours.ref.start_s == 0
                        ? hours.ref.day <= day_of_instant(a->judged_at) && catalogue != NULL &&
                              recap_subject_find(catalogue, hours.event, &subject)
                        : db_int(a->store->db, 0,
                                 "SELECT 1 FROM recap r JOIN volunteer v ON v.station = r.station"
                                 " WHERE r.event = ?1 AND r.minutes > 0 AND v.id = ?2",
                                 "ss", hours.event, id) != 0;
    return is_known ? REASON_NONE : REASON_UNKNOWN_SESSION;
}

static void hours_judge(struct application *a)
{
    struct hours hours;
    settle(a, take_hours(a, &hours), judge_hours);
}

static void end_judge(struct application *a)
{
    settle(a, true, judge_listed);
}

/* ---- effects ---- */

static void erase_name(struct application *a, const char *id, instant at)
{
    if (!a->store->is_rebuilding) {
        db_run(a->store->db,
               "UPDATE envelope SET erase_at = ?2 WHERE box IS NOT NULL"
               " AND op = (SELECT op FROM volunteer WHERE id = ?1)",
               "si", id, at);
    }
}

static void name_effect(struct application *a)
{
    char id[ID_SIZE];
    if (!is_hub(a->store)) {
        return;
    }
    id_of(a, id);
    erase_name(a, id, a->judged_at);
    db_run(a->store->db,
           "INSERT INTO volunteer(id, station, op, is_student) VALUES(?1, ?2, ?3, ?4)"
           " ON CONFLICT(id) DO UPDATE SET op = excluded.op, is_student = excluded.is_student",
           "ssii", id, a->body.station, a->n,
           (int64_t)json_is_true(json_object_get(a->body.json, "student")));
}

/* Hours were taken away, so the name is kept only as long as the remaining entries require. */
static void shorten_keeping(struct application *a, const char *id)
{
    struct db *db = a->store->db;
    if (a->store->is_rebuilding) {
        return;
    }
    instant at = db_int(db, a->judged_at,
                        "SELECT o.judged_at + e.erase_days * 86400 FROM volunteer v, op o,"
                        " envelope e WHERE v.id = ?1 AND o.n = v.op AND e.op = v.op",
                        "s", id);
    /* This reads the ops backwards, and stops at the latest hours that remain. */
    if (db_int(db, 0, "SELECT 1 FROM volunteer_hours WHERE volunteer = ?1", "s", id) != 0) {
        at = db_int(db, at,
                    "SELECT arrived_at + ?2 FROM op WHERE kind = 'volunteer_hours'"
                    " AND n > (SELECT op FROM volunteer WHERE id = ?1) AND code = 'accepted'"
                    " AND body ->> 'op' = ?1 AND body ->> 'event' IN"
                    "  (SELECT event FROM volunteer_hours WHERE volunteer = ?1)"
                    " ORDER BY n DESC LIMIT 1",
                    "si", id, VOLUNTEER_KEPT_DAYS * (int64_t)DAY_S);
    }
    erase_name(a, id, at);
}

static void hours_effect(struct application *a)
{
    struct db *db = a->store->db;
    struct hours hours;
    char id[ID_SIZE];
    if (!is_hub(a->store) || !take_hours(a, &hours)) {
        return;
    }
    id_of(a, id);
    db_run(db, "DELETE FROM volunteer_hours WHERE volunteer = ?1 AND event = ?2", "ss", id,
           hours.event);
    if (hours.minutes == 0) {
        if (db_changes(db) > 0) {
            shorten_keeping(a, id);
        }
        return;
    }
    int64_t day =
        db_int(db, hours.ref.day, "SELECT day FROM recap WHERE event = ?1", "s", hours.event);
    /* For the releases, hours by hand and at that day's event of the same kind replaced each other.
     */
    if (row_int(a->body.json, "alone") == 0) {
        db_run(
            db,
            "DELETE FROM volunteer_hours WHERE volunteer = ?1 AND day = ?2 AND event LIKE ?3 || '.%'"
            " AND (?4 = 0 OR event LIKE '%.0000')",
            "sisi", id, day, hours.ref.bookable, (int64_t)hours.ref.start_s);
    }
    db_run(db, "INSERT INTO volunteer_hours(volunteer, event, day, minutes) VALUES(?1, ?2, ?3, ?4)",
           "ssii", id, hours.event, day, hours.minutes);
    erase_name(a, id, a->context->arrived_at + VOLUNTEER_KEPT_DAYS * (instant)DAY_S);
}

static void end_effect(struct application *a)
{
    char id[ID_SIZE];
    id_of(a, id);
    erase_name(a, id, a->judged_at);
    db_run(a->store->db, "UPDATE volunteer SET op = 0 WHERE id = ?1", "s", id);
}

static bool find_volunteer_of(struct store *store, const char *event, char id[ID_SIZE])
{
    struct query *query = db_query(
        store->db,
        "SELECT volunteer FROM volunteer_hours WHERE event = ?1 ORDER BY volunteer LIMIT 1", "s",
        event);
    bool is_found = query_next(query) && str_copy(id, ID_SIZE, query_text(query, 0));
    query_end(query);
    return is_found;
}

void volunteers_follow_event(struct application *a, const char *event, int64_t was, int64_t minutes)
{
    struct db *db = a->store->db;
    char id[ID_SIZE];
    if (minutes != 0) {
        db_run(db, "UPDATE volunteer_hours SET minutes = ?3 WHERE event = ?1 AND minutes = ?2",
               "sii", event, was, minutes);
        return;
    }
    while (db_status(db) == OK && find_volunteer_of(a->store, event, id)) {
        db_run(db, "DELETE FROM volunteer_hours WHERE volunteer = ?1 AND event = ?2", "ss", id,
               event);
        shorten_keeping(a, id);
    }
}

/* ---- the mechanism ---- */

static const struct op_row ops[] = {
    {OP_VOLUNTEER, BY_STAFF, "station by", name_judge, name_effect},
    {OP_VOLUNTEER_HOURS, BY_STAFF, "op by", hours_judge, hours_effect},
    {OP_VOLUNTEER_END, BY_STAFF, "op by", end_judge, end_effect},
    {0},
};
static const struct derived_row derived[] = {
    {"volunteer", "id, station, op, is_student"},
    {"volunteer_hours", "volunteer, event, day, minutes"},
    {0},
};
const struct mechanism mechanism_volunteer = {
    .ops = ops, .derived = derived, .ledger = &volunteer_ledger};
