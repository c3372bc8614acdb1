#include "features/emergency/care_link.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/care/alarm.h"
#include "features/care/entry.h"
#include "features/emergency/alarm.h"
#include "features/emergency/response.h"

static void submit(struct store *store, enum op_kind kind, const char *key, json_t *body,
                   instant now)
{
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
    due_submit(store, kind, key, now, text, now);
    json_decref(body);
}

/* The longest delay between a staff member taking a care case or its alarm, and the hub marking the
 * other as taken. The hub does so within a minute of the op's arrival, and the op may itself be a
 * minute late. */
constexpr int COPIED_WITHIN_S = 2 * MINUTE_S;

/* After a care entry is undone, schedules the release of the alarms that its staff member took
 * through that entry. Alarms taken separately, before the entry or after the undo, stay taken. An
 * undo that arrives late counts too, because it only makes the hub resume alerting staff. */
static void hear_undo(struct application *a, const char *entry)
{
    struct query *alarms = db_query(
        a->store->db,
        "SELECT a.id FROM care_entry e JOIN care_event w ON w.person = e.person"
        " JOIN alarm a ON a.id = w.ref WHERE e.id = ?1 AND e.result = 'going'"
        " AND w.kind = 'whistle' AND a.taken_by = e.member AND a.taken_at <= ?2 AND EXISTS"
        " (SELECT 1 FROM care_entry g WHERE g.person = e.person AND g.member = e.member"
        " AND g.result = 'going' AND g.undone <> '' AND g.at <= a.taken_at + ?3) ORDER BY a.id",
        "sii", entry, a->judged_at + COPIED_WITHIN_S, (int64_t)COPIED_WITHIN_S);
    while (query_next(alarms)) {
        due_set(a->store, CARE_LINK_UNDO_DUE, query_text(alarms, 0), a->context->arrived_at);
    }
}

/* When staff take a resident's care case or the alarm about that resident, schedules marking the
 * other as taken too. An op that arrives late is ignored, so that it does not pause the alerts to
 * staff again, and so is the op by which the hub made such a copy. */
void care_link_hear(struct application *a)
{
    char id[ALARM_ID_SIZE];
    instant now = a->context->arrived_at;
    bool is_going = a->kind == OP_CARE_ENTER &&
                    care_result_parse(row_text(a->body.json, "result")) == CARE_GOING;
    hex_encode(a->body.op.bytes, OP_ID_SIZE, id);
    if (a->kind == OP_CARE_UNDO) {
        hear_undo(a, id);
    } else if (a->kind == OP_CARE_RESTORE) {
        is_going =
            db_int(a->store->db, 0, "SELECT 1 FROM care_entry WHERE id = ?1 AND result = 'going'",
                   "s", id) != 0;
    }
    if ((!is_going && a->kind != OP_ALARM_TAKE) || a->judged_at < now - MINUTE_S ||
        json_object_get(a->body.json, "alarm") != nullptr) {
        return;
    }
    struct query *alarms = db_query(
        a->store->db,
        "SELECT id FROM alarm WHERE closed_at = 0 AND kind = 'care' AND (id = ?1 OR id IN"
        " (SELECT ref FROM care_event WHERE person = ?2 AND kind = 'whistle')) ORDER BY id",
        "ss", id, row_text(a->body.json, "person"));
    while (query_next(alarms)) {
        due_set(a->store, CARE_LINK_DUE, query_text(alarms, 0), now);
    }
}

/* Deletes the timer `due`, and finds its alarm and the resident's care file. Returns false if the
 * alarm or the file has been closed. */
static bool find_linked(struct store *store, const struct due_row *due, struct alarm *alarm,
                        struct care_file *file)
{
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    return care_alarm_find_file(store, due->key, file) && alarm_find(store, due->key, alarm);
}

void care_link_drop_taking(struct store *store, const struct due_row *due, instant now)
{
    struct alarm alarm;
    struct care_file file;
    struct care_standing standing;
    if (!find_linked(store, due, &alarm, &file) || alarm.taken_at == 0 || alarm.is_by_link ||
        alarm.arrived_at != 0) {
        return;
    }
    care_stand(store, &file, now, &standing);
    if (standing.taken_until != 0 && str_equal(standing.taker, alarm.taken_by)) {
        return;
    }
    alarm_drop_taking(store, &alarm, now);
    /* The id of the op that releases the alarm is derived from the time, so a second release in the
     * same second has no effect. If the alarm is still taken, try again a second later. */
    if (alarm_find(store, due->key, &alarm) && alarm.taken_at != 0) {
        due_set(store, due->kind, due->key, now + 1);
    } else {
        /* A colleague may have taken the case, and should then get the alarm too. */
        due_set(store, CARE_LINK_DUE, due->key, now);
    }
}

void care_link_share_taking(struct store *store, const struct due_row *due, instant now)
{
    struct alarm alarm;
    struct care_file file;
    struct care_standing standing;
    struct member taker;
    if (!find_linked(store, due, &alarm, &file) || now > due->at + MINUTE_S) {
        return;
    }
    care_stand(store, &file, now, &standing);
    bool is_taken = alarm.taken_at != 0 && !alarm.is_by_link;
    if (!is_taken && standing.taken_until != 0) {
        submit(store, OP_ALARM_TAKE, alarm.id,
               json_pack("{ss ss ss sI}", "alarm", alarm.id, "op", alarm.id, "by", standing.taker,
                         "after", (json_int_t)alarm.dropped_at),
               now);
    } else if (is_taken && standing.alert != CARE_CALM && standing.taken_until == 0 &&
               member_find(store, alarm.taken_by, &taker) && taker.is_active &&
               care_works_at(&taker, file.person.station)) {
        submit(store, OP_CARE_ENTER, alarm.id,
               json_pack("{ss ss ss ss si ss}", "person", file.person.id, "by", taker.id, "way",
                         "visit", "result", "going", "day", (int)day_of_instant(now), "alarm",
                         alarm.id),
               now);
    }
}

void care_link_adopt_checks(struct store *store, instant now)
{
    struct care_file file;
    json_auto_t *bodies = json_array();
    struct query *row =
        db_query(store->db,
                 "SELECT w.ref, w.station, w.member, w.at FROM response_word w"
                 " LEFT JOIN response_word r ON r.station = w.station AND r.topic = 'respond'"
                 " WHERE w.topic = 'reach' AND w.word = 'unreached' AND w.at <= ?1"
                 " AND (w.at > ?2 OR r.word <> '' AND w.at >= r.at - ?3) ORDER BY w.station, w.ref",
                 "iii", now, now - DAY_S, (int64_t)RESPONSE_REACHED_BEFORE_S);
    while (query_next(row)) {
        if (care_find_open_file(store, query_text(row, 0), &file) &&
            str_equal(file.person.station, query_text(row, 1)) &&
            db_int(
                store->db, 0,
                "SELECT 1 FROM care_entry WHERE person = ?1 AND result = 'unreached' AND at >= ?2 LIMIT 1",
                "si", file.person.id, query_int(row, 3)) == 0) {
            json_array_append_new(
                bodies, json_pack("{ss ss ss ss si sI}", "ref", query_text(row, 0), "station",
                                  query_text(row, 1), "by", query_text(row, 2), "word", "unreached",
                                  "case", 1, "said_at", (json_int_t)query_int(row, 3)));
        }
    }
    for (size_t i = 0; i < json_array_size(bodies); i++) {
        json_t *body = json_array_get(bodies, i);
        submit(store, OP_REACH, row_text(body, "ref"), json_incref(body), now);
    }
}
