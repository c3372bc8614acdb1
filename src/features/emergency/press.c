#include "features/emergency/press.h"

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/ops/replica.h"
#include "features/emergency/alarm_row.h"

#define TAKE(to, text) (void)str_copy((to), sizeof(to), (text))
/* The open alarms that visitors have raised at the kiosk ?1. */
#define OPEN_OF_KIOSK                                                                              \
    " FROM alarm WHERE closed_at = 0 AND raised_at <> 0 AND kind = '' AND kiosk = ?1"

/* ---- rows ---- */

/* The order of PRESS_COLUMNS. */
enum { COLUMN_ID, COLUMN_ALARM, COLUMN_PRESSED_AT, COLUMN_IS_WITHDRAWN, COLUMN_OP };

static struct alarm_press read_press(struct query *query)
{
    struct alarm_press press = {.pressed_at = query_int(query, COLUMN_PRESSED_AT),
                                .is_withdrawn = query_int(query, COLUMN_IS_WITHDRAWN) != 0,
                                .op = query_int(query, COLUMN_OP)};
    TAKE(press.id, query_text(query, COLUMN_ID));
    TAKE(press.alarm, query_text(query, COLUMN_ALARM));
    return press;
}

/* Inserts or updates a press. An update never undoes a withdrawal, because the hub's version may
 * not include the withdrawal yet. */
static void write_press(struct store *store, const struct alarm_press *press)
{
    db_run(store->db,
           "INSERT INTO alarm_press(" PRESS_COLUMNS ") VALUES(?1, ?2, ?3, ?4, ?5)"
           " ON CONFLICT(id) DO UPDATE SET alarm = excluded.alarm,"
           " pressed_at = excluded.pressed_at, op = excluded.op, is_withdrawn ="
           " CASE WHEN alarm_press.is_withdrawn <> 0 THEN 1 ELSE excluded.is_withdrawn END",
           "ssiii", press->id, press->alarm, press->pressed_at, (int64_t)press->is_withdrawn,
           press->op);
}

static void delete_press(struct store *store, const char *id)
{
    db_run(store->db, "DELETE FROM alarm_press WHERE id = ?1", "s", id);
}

/* Reads the alarm's presses into `rows`, the earliest first. Returns how many. */
static size_t list_presses(struct store *store, const char *alarm, struct buf *rows,
                           struct alarm_press **out)
{
    struct query *query = db_query(store->db,
                                   "SELECT " PRESS_COLUMNS
                                   " FROM alarm_press WHERE alarm = ?1 ORDER BY pressed_at, id",
                                   "s", alarm);
    while (query_next(query)) {
        struct alarm_press press = read_press(query);
        buf_append(rows, &press, sizeof press);
    }
    *out = (struct alarm_press *)(void *)rows->data;
    return rows->len / sizeof **out;
}

bool press_find_joined(struct store *store, const char *id, struct alarm_press *out)
{
    struct query *query =
        db_query(store->db, "SELECT " PRESS_COLUMNS " FROM alarm_press WHERE id = ?1", "s", id);
    if (!query_next(query)) {
        return false;
    }
    *out = read_press(query);
    query_end(query);
    return true;
}

bool press_find_alarm(struct store *store, const char *id, struct alarm *out)
{
    struct alarm_press press;
    return alarm_find(store, id, out) ||
           (press_find_joined(store, id, &press) && alarm_find(store, press.alarm, out));
}

instant press_find_last(struct store *store, const struct alarm *alarm)
{
    if (alarm->kind[0] != '\0') {
        return 0;
    }
    return db_int(store->db, 0,
                  "SELECT pressed_at FROM alarm_press WHERE alarm = ?1 AND pressed_at >= ?2"
                  " AND is_withdrawn = 0 ORDER BY pressed_at DESC LIMIT 1",
                  "si", alarm->id, alarm->raised_at);
}

bool press_has_joined_by(struct store *store, const char *alarm, int64_t op)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM alarm_press WHERE alarm = ?1 AND op = ?2 AND is_withdrawn = 0"
                  " LIMIT 1",
                  "si", alarm, op) != 0;
}

static bool is_ringing(const struct alarm *alarm)
{
    return alarm->taken_at == 0 && alarm->closed_at == 0;
}

/* Returns the alarm that the press would have raised if it had not joined the alarm `joined`. */
static struct alarm make_alarm(const struct alarm_press *press, const struct alarm *joined)
{
    struct alarm alarm = {.raised_at = press->pressed_at,
                          .due_at = press->pressed_at + ALARM_SOS_MINUTES * (instant)MINUTE_S};
    TAKE(alarm.id, press->id);
    TAKE(alarm.station, joined->station);
    TAKE(alarm.kiosk, joined->kiosk);
    return alarm;
}

/* ---- at the kiosk ---- */

/* Sets the flag "again" if this kiosk has an open alarm at which nobody has arrived. A taken alarm
 * counts too, because an offline kiosk would not learn that the member has dropped it. */
const char *press_make_body(struct store *store)
{
    char kiosk[META_VALUE_MAX];
    bool is_again = store_meta_get(store, "kiosk", kiosk, sizeof kiosk) &&
                    db_int(store->db, 0, "SELECT 1" OPEN_OF_KIOSK " AND arrived_at = 0 LIMIT 1",
                           "s", kiosk) != 0;
    return is_again ? "{\"again\":1}" : "{}";
}

bool press_is_again(struct store *store, const struct alarm *alarm)
{
    struct op_id id;
    return alarm->kind[0] == '\0' && hex_decode(alarm->id, id.bytes, sizeof id.bytes) &&
           db_int(store->db, 0, "SELECT CAST(body ->> 'again' AS INTEGER) FROM op WHERE id = ?1",
                  "b", id.bytes, sizeof id.bytes) != 0;
}

size_t press_list_unplaced(struct store *store, struct alarm *out, size_t max)
{
    size_t n = 0;
    struct query *query =
        db_query(store->db,
                 "SELECT " PRESS_COLUMNS " FROM alarm_press WHERE op <> 0 AND is_withdrawn = 0"
                 " AND alarm IN (SELECT id FROM alarm WHERE closed_at = 0 AND taken_at = 0)"
                 " ORDER BY pressed_at DESC, id",
                 "");
    while (n < max && query_next(query)) {
        struct alarm_press press = read_press(query);
        struct alarm joined;
        if (alarm_find(store, press.alarm, &joined)) {
            out[n++] = make_alarm(&press, &joined);
        }
    }
    query_end(query);
    return n;
}

/* ---- placing ---- */

static void raise_own(struct store *store, const struct alarm *pressed)
{
    delete_press(store, pressed->id);
    alarm_row_add(store, pressed);
    alarm_row_mark(store, pressed->id);
}

static void place(struct store *store, const struct alarm *pressed, int64_t op)
{
    struct alarm_press press = {.pressed_at = pressed->raised_at, .op = op};
    struct query *untaken =
        db_query(store->db,
                 "SELECT id" OPEN_OF_KIOSK " AND taken_at = 0 ORDER BY raised_at DESC, id LIMIT 1",
                 "s", pressed->kiosk);
    if (!query_next(untaken)) {
        raise_own(store, pressed);
        return;
    }
    TAKE(press.id, pressed->id);
    TAKE(press.alarm, query_text(untaken, 0));
    query_end(untaken);
    write_press(store, &press);
    alarm_row_mark(store, press.alarm);
}

void press_place(struct application *a, const struct alarm *pressed)
{
    struct alarm_press press;
    /* The press may already have an alarm row: the row can arrive before the op, and a restored hub
     * may have received a later step first. */
    if (db_int(a->store->db, 0, "SELECT 1 FROM alarm WHERE id = ?1", "s", pressed->id) != 0) {
        raise_own(a->store, pressed);
    } else if (!press_find_joined(a->store, pressed->id, &press)) {
        place(a->store, pressed, a->n);
    }
}

void press_withdraw(struct store *store, const struct alarm_press *press)
{
    db_run(store->db, "UPDATE alarm_press SET is_withdrawn = 1 WHERE id = ?1", "s", press->id);
    alarm_row_mark(store, press->alarm);
}

void press_separate(struct store *store, const struct alarm_press *press)
{
    struct alarm joined;
    if (alarm_find(store, press->alarm, &joined)) {
        struct alarm own = make_alarm(press, &joined);
        raise_own(store, &own);
        alarm_row_mark(store, joined.id);
    }
}

void press_place_later(struct application *a, const char *alarm, instant after)
{
    struct alarm joined;
    if (!alarm_find(a->store, alarm, &joined) || joined.kind[0] != '\0' || is_ringing(&joined)) {
        return;
    }
    SCOPED_BUF rows = {};
    struct alarm_press *presses = nullptr;
    size_t n = list_presses(a->store, alarm, &rows, &presses);
    for (size_t i = 0; i < n; i++) {
        if (!presses[i].is_withdrawn && presses[i].pressed_at > after) {
            struct alarm pressed = make_alarm(&presses[i], &joined);
            place(a->store, &pressed, a->n);
        }
    }
}

/* ---- replication ---- */

void press_put(struct store *store, const char *alarm, struct buf *out)
{
    SCOPED_BUF rows = {};
    struct alarm_press *presses = nullptr;
    size_t n = list_presses(store, alarm, &rows, &presses);
    for (size_t i = 0; i < n; i++) {
        buf_printf(out, "%s{\"op\":\"%s\"", i == 0 ? ",\"presses\":[" : ",", presses[i].id);
        put_int(out, "at", presses[i].pressed_at);
        put_int(out, "withdrawn", presses[i].is_withdrawn);
        buf_puts(out, i + 1 == n ? "}]" : "}");
    }
}

/* Returns the time after which help-button presses no longer belong to the alarm. `here` is this
 * kiosk's version of the alarm and `told` is the hub's. The hub may not know yet that the alarm was
 * taken or ended at this kiosk, and will reassign the later presses once it does. */
static instant find_answered_until(const struct alarm *here, const struct alarm *told)
{
    if (told->closed_at != 0) {
        return INT64_MAX;
    }
    if (here->closed_at != 0 && here->closed_by[0] == '\0') {
        return 0; /* The first visitor has called the alarm off. */
    }
    if (here->taken_at != 0 && !here->is_by_link && told->taken_at == 0) {
        return here->taken_at;
    }
    return here->closed_at != 0 ? here->closed_at : INT64_MAX;
}

static void merge_joined(struct store *store, const struct alarm *here, instant answered_until,
                         const json_t *row)
{
    struct alarm own;
    struct alarm_press press = {.pressed_at = row_int(row, "at"),
                                .is_withdrawn = row_int(row, "withdrawn") != 0};
    TAKE(press.alarm, here->id);
    if (!take_text(row, "op", press.id, sizeof press.id)) {
        return;
    }
    bool is_unanswered = !press.is_withdrawn && press.pressed_at > answered_until;
    if (is_unanswered && alarm_find(store, press.id, &own)) {
        return;
    }
    /* This kiosk may have stored the press as an alarm of its own. Delete that alarm, and move the
     * presses that joined it. */
    db_run(store->db, "DELETE FROM alarm WHERE id = ?1", "s", press.id);
    db_run(store->db, "UPDATE alarm_press SET alarm = ?2 WHERE alarm = ?1", "ss", press.id,
           here->id);
    write_press(store, &press);
    if (is_unanswered && press_find_joined(store, press.id, &press) && !press.is_withdrawn) {
        own = make_alarm(&press, here);
        place(store, &own, 0);
    }
}

/* Reassigns presses that the hub has not received yet. The hub will find their alarm taken or
 * ended, so they must keep ringing at this kiosk meanwhile. */
static void place_unheard(struct store *store, const struct alarm *joined)
{
    SCOPED_BUF rows = {};
    struct alarm_press *presses = nullptr;
    size_t n = list_presses(store, joined->id, &rows, &presses);
    for (size_t i = 0; i < n; i++) {
        if (!presses[i].is_withdrawn && presses[i].op != 0) {
            struct alarm pressed = make_alarm(&presses[i], joined);
            place(store, &pressed, presses[i].op);
        }
    }
}

void press_merge(struct store *store, const struct alarm *told, const json_t *body)
{
    struct alarm here;
    if (told->kind[0] != '\0' || !alarm_find(store, told->id, &here)) {
        return;
    }
    delete_press(store, told->id);
    const json_t *presses = json_object_get(body, "presses");
    for (size_t i = 0; i < json_array_size(presses); i++) {
        merge_joined(store, &here, find_answered_until(&here, told), json_array_get(presses, i));
    }
    bool is_taken_by_link = told->link_at > told->dropped_at && told->lapsed_at == 0;
    if (!is_ringing(&here) && (!is_ringing(told) || is_taken_by_link)) {
        place_unheard(store, &here);
    }
}

void press_forget(struct store *store, instant before)
{
    db_run(store->db,
           "DELETE FROM alarm_press WHERE alarm IN"
           " (SELECT id FROM alarm WHERE closed_at > 0 AND closed_at < ?1)",
           "i", before);
}
