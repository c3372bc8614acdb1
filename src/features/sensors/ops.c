/* The ops of devices.
 *
 *   sensor_attach  [by] station source code type [person | estate building]
 *   sensor_attach  by station op fate version  After a change of address (home.h), the device has
 *                                              `moved` or `stayed`. `version` is the resident's.
 *                                              Envelope, if it stayed: {unit room}
 *   sensor_detach  by op [person]
 *   sensor_event   sensor event at [person]    The hub makes it. `event` is no_life, life or home.
 *
 * The op `life` only ends a silence, and `home` has staff asked whether a stay in hospital is over.
 * Other signs of life make no op, because ops are kept for good.
 * Kiosks receive only the table care_silence: the residents whose sign of life is overdue. They
 * never learn when somebody opens a door. */
#include <stdio.h>

#include "base/str.h"
#include "core/i18n/msg/content_checks.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/internal.h"
#include "core/store/records/reference.h"
#include "core/store/vault.h"
#include "features/care/standing.h"
#include "features/emergency/alarm.h"
#include "features/residents/merged.h"
#include "features/sensors/danger.h"
#include "features/sensors/home.h"
#include "features/sensors/pages.h"
#include "features/sensors/receive.h"
#include "features/sensors/stray.h"

constexpr int BUILDING_MAX = 9999;

static bool take_device(const struct json_t *body, struct sensor_device *out)
{
    int64_t building = row_int(body, "building");
    bool is_in_range = building >= 0 && building <= BUILDING_MAX;
    *out = (struct sensor_device){.building = is_in_range ? (int32_t)building : 0};
    return is_in_range && take_text(body, "source", out->source, sizeof out->source) &&
           take_text(body, "code", out->code, sizeof out->code) && out->code[0] != '\0' &&
           take_text(body, "type", out->type, sizeof out->type) &&
           take_text(body, "station", out->station, sizeof out->station) &&
           take_text(body, "person", out->person, sizeof out->person) &&
           take_text(body, "estate", out->estate, sizeof out->estate);
}

static bool signer_may(struct application *a, const struct sensor_device *device)
{
    struct care_file file;
    return care_file_find(a->store, device->person, &file)
               ? care_right_holds(a, &file)
               : people_right_holds(a, device->station,
                                    sensor_device_grid(store_catalogue_locked(a->store), device));
}

static enum reason check_attach(struct application *a)
{
    struct sensor_device device, other;
    struct care_file file;
    struct building building;
    if (!take_device(a->body.json, &device)) {
        return REASON_BAD_BODY;
    }
    if (!signer_may(a, &device)) {
        return REASON_NO_RIGHT;
    }
    const struct estate *estate =
        catalogue_find_estate(store_catalogue_locked(a->store), device.estate);
    bool has_place =
        device.person[0] != '\0'
            ? care_file_find(a->store, device.person, &file) && !file.is_over &&
                  str_equal(file.person.station, device.station)
            : device.estate[0] == '\0' ||
                  (estate != nullptr && str_equal(estate->station, device.station) &&
                   people_building(a->store, device.estate, device.building, &building));
    if (!has_place) {
        return REASON_NOT_ALLOWED_NOW;
    }
    return sensor_device_find_attached(a->store, device.source, device.code, &other) ? REASON_TAKEN
                                                                                     : REASON_NONE;
}

static bool find_named(struct application *a, struct sensor_device *out)
{
    char id[SENSOR_ID_SIZE];
    hex_encode(a->body.op.bytes, OP_ID_SIZE, id);
    return sensor_device_find(
               a->store, a->kind == OP_SENSOR_EVENT ? row_text(a->body.json, "sensor") : id, out) &&
           out->detached_at == 0;
}

static const char *read_fate(const struct application *a)
{
    return row_text(a->body.json, "fate");
}

static enum reason check_fate(struct application *a)
{
    struct sensor_device device;
    struct person person;
    bool has_moved = str_equal(read_fate(a), "moved");
    if (!has_moved && !str_equal(read_fate(a), "stayed")) {
        return REASON_BAD_BODY;
    }
    if (!is_hub(a->store)) {
        return REASON_NONE;
    }
    if (!find_named(a, &device) || !people_find(a->store, device.person, &person)) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (!signer_may(a, &device)) {
        return REASON_NO_RIGHT;
    }
    if (!sensor_device_is_in_doubt(&device) || (has_moved && !device.has_new_address)) {
        return REASON_NOT_ALLOWED_NOW;
    }
    return person.version == row_int(a->body.json, "version") ? REASON_NONE
                                                              : REASON_RESIDENT_CHANGED;
}

static void decide_attach(struct application *a)
{
    verdict_set_by_hub(a, read_fate(a)[0] != '\0' ? check_fate(a) : check_attach(a));
}

/* Inserts the device into sensor_device, and returns it with its new id, which is the op's. */
static struct sensor_device insert_device(struct application *a, struct sensor_device device)
{
    hex_encode(a->op->id.bytes, OP_ID_SIZE, device.id);
    db_run(a->store->db,
           "INSERT INTO sensor_device(id, source, code, type, station, person, estate, building,"
           " attached_at, detached_at)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, 0)",
           "sssssssii", device.id, device.source, device.code, device.type, device.station,
           device.person, device.estate, (int64_t)device.building, a->judged_at);
    if (!a->store->is_rebuilding) {
        due_set(a->store, SENSOR_DUE, device.id, a->context->arrived_at);
        sensor_stray_remove(a->store, device.source, device.code);
    }
    return device;
}

static enum reason object_to_named(struct application *a)
{
    struct sensor_device device;
    if (!is_hub(a->store)) {
        return REASON_NONE;
    }
    if (!find_named(a, &device)) {
        return REASON_NOT_ALLOWED_NOW;
    }
    return signer_may(a, &device) ? REASON_NONE : REASON_NO_RIGHT;
}

static void decide_named(struct application *a)
{
    verdict_set_by_hub(a, object_to_named(a));
}

/* Schedules the device's periodic check at once, which withdraws the task that asked where the
 * device is. */
static void watch_at_once(struct application *a, const struct sensor_device *device)
{
    if (device->has_new_address && !a->store->is_rebuilding) {
        due_set(a->store, SENSOR_DUE, device->id, a->context->arrived_at);
    }
}

/* Detaches a device. A care alert that it raised is not ended, because somebody must still find out
 * how the resident is. */
static void apply_detach(struct application *a)
{
    struct sensor_device device;
    if (find_named(a, &device)) {
        db_run(a->store->db, "UPDATE sensor_device SET detached_at = ?2 WHERE id = ?1", "si",
               device.id, a->judged_at);
        db_run(a->store->db, "DELETE FROM sensor_seen WHERE device = ?1", "s", device.id);
        db_run(a->store->db, "DELETE FROM sensor_unfiled WHERE device = ?1", "s", device.id);
        sensor_home_release(a, device.entry);
        watch_at_once(a, &device);
    }
}

/* Creates a new device record without a resident, for a device that stays behind when its resident
 * moves. The old record keeps the history, which is the resident's data. */
static void leave_behind(struct application *a, const struct sensor_device *old)
{
    struct sensor_device device = *old;
    device.person[0] = '\0';
    device = insert_device(a, device);
    sensor_home_set_door(a, &device);
    db_run(a->store->db,
           "UPDATE sensor_alarm SET device = ?2 WHERE device = ?1"
           " AND alarm IN (SELECT id FROM alarm WHERE closed_at = 0)",
           "ss", old->id, device.id);
    db_run(a->store->db, "UPDATE sensor_seen SET device = ?2, life_at = 0 WHERE device = ?1", "ss",
           old->id, device.id);
    apply_detach(a);
}

static void apply_attach(struct application *a)
{
    struct sensor_device device;
    bool is_new = read_fate(a)[0] == '\0';
    if (!is_hub(a->store) ||
        !(is_new ? take_device(a->body.json, &device) : find_named(a, &device))) {
        return;
    }
    if (is_new) {
        device = insert_device(a, device);
        sensor_home_set(a, device.id);
    } else if (str_equal(read_fate(a), "stayed")) {
        leave_behind(a, &device);
    } else {
        db_run(a->store->db,
               "UPDATE sensor_device SET attached_at = ?2, estate = '', building = 0 WHERE id = ?1",
               "si", device.id, a->judged_at);
        sensor_home_set(a, device.id);
        sensor_home_release(a, device.entry);
        watch_at_once(a, &device);
    }
}

/* Records since when a resident has given no sign of life. An `at` of 0 ends the silence. */
static void set_silence(struct store *store, const char *person, instant at)
{
    db_run(store->db, "DELETE FROM care_silence WHERE person = ?1", "s", person);
    if (at != 0) {
        db_run(store->db, "INSERT INTO care_silence(person, at) VALUES(?1, ?2)", "si", person, at);
    }
}

static instant find_silence(struct store *store, const char *person)
{
    return db_int(store->db, 0, "SELECT at FROM care_silence WHERE person = ?1", "s", person);
}

static void apply_event(struct application *a)
{
    struct sensor_device device;
    if (!find_named(a, &device)) {
        return;
    }
    if (str_equal(row_text(a->body.json, "event"), SENSOR_EVENT_HOME)) {
        care_event_add(a, device.person, OP_SENSOR_EVENT, "");
    } else {
        bool is_silent = str_equal(row_text(a->body.json, "event"), "no_life");
        set_silence(a->store, device.person, is_silent ? row_int(a->body.json, "at") : 0);
        feed_mark(a->store, "silence", device.person);
    }
}

/* Links an alarm or a task to the device that caused it. Only the hub's own ops can do that. */
static void link_to_device(struct application *a)
{
    char id[SENSOR_ID_SIZE];
    if ((a->kind != OP_WHISTLE && a->kind != OP_FILE) || !str_equal(a->op->kiosk, "hub") ||
        row_text(a->body.json, "sensor")[0] == '\0') {
        return;
    }
    const char *device = row_text(a->body.json, "sensor"), *event = row_text(a->body.json, "event");
    if (a->kind == OP_WHISTLE) {
        hex_encode(a->op->id.bytes, OP_ID_SIZE, id);
        db_run(a->store->db,
               "INSERT INTO sensor_alarm(alarm, device, event, at, source, code, is_own_time)"
               " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7)",
               "sssissi", id, device, event, row_int(a->body.json, "at"),
               row_text(a->body.json, "source"), row_text(a->body.json, "code"),
               row_int(a->body.json, "own_time"));
        return;
    }
    db_run(a->store->db, "UPDATE request SET role = 'sensor' WHERE op = ?1", "i", a->n);
    db_run(a->store->db, "DELETE FROM sensor_task WHERE device = ?1 AND event = ?2", "ss", device,
           event);
    db_run(a->store->db, "INSERT INTO sensor_task(device, event, ticket) VALUES(?1, ?2, ?3)", "sss",
           device, event, a->body.ticket);
}

/* Schedules a check when an op with a resident's sign of life arrives after a no-sign-of-life alert
 * but is dated before it, because deciding on that needs the content. A sign dated after the alert
 * ends it by itself. */
static void notice_late_sign(struct application *a)
{
    char id[SENSOR_ID_SIZE];
    if ((a->kind != OP_CARE_ENTER && a->kind != OP_RESIDENT_STATE && a->kind != OP_CARE_RESTORE) ||
        !is_hub(a->store) || a->store->is_rebuilding) {
        return;
    }
    const char *person = row_text(a->body.json, "person");
    hex_encode(a->op->id.bytes, OP_ID_SIZE, id);
    instant made_at = a->kind == OP_CARE_RESTORE ? 0 : a->judged_at;
    if (a->kind == OP_CARE_ENTER) {
        made_at = db_int(a->store->db, INT64_MAX,
                         "SELECT " CARE_NEWS_AT " FROM care_entry e"
                         " WHERE id = ?1 AND result IN" CARE_NEWS_RESULTS,
                         "s", id);
    }
    if (made_at < find_silence(a->store, person)) {
        due_set(a->store, SENSOR_LATE_SIGN_DUE, person, a->context->arrived_at);
    }
}

static void follow_erasure(struct application *a)
{
    struct person person;
    if (!people_find_erased(a, &person)) {
        return;
    }
    db_run(a->store->db,
           "UPDATE sensor_seen SET life_at = 0"
           " WHERE device IN (SELECT id FROM sensor_device WHERE person = ?1)",
           "s", person.id);
    sensor_home_forget(a, person.id);
    if (find_silence(a->store, person.id) != 0) {
        set_silence(a->store, person.id, 0);
        feed_mark(a->store, "silence", person.id);
    }
}

static void follow_merge(struct application *a)
{
    const char *duplicate = merged_find_duplicate(a);
    if (duplicate == nullptr) {
        return;
    }
    const char *person = row_text(a->body.json, "person");
    instant silent_at = find_silence(a->store, duplicate);
    db_run(a->store->db, "UPDATE sensor_device SET person = ?2 WHERE person = ?1", "ss", duplicate,
           person);
    set_silence(a->store, duplicate, 0);
    merged_recall(a, "silence");
    if (silent_at > find_silence(a->store, person)) {
        set_silence(a->store, person, silent_at);
        feed_mark(a->store, "silence", person);
    }
}

/* Closing a care file ends the resident's silence, so that a reopened file does not begin with an
 * old alert. */
static void attend(struct application *a)
{
    const char *person = a->kind == OP_CARE_CLOSE ? row_text(a->body.json, "person") : "";
    if (person[0] != '\0' && find_silence(a->store, person) != 0) {
        set_silence(a->store, person, 0);
        feed_mark(a->store, "silence", person);
    }
    notice_late_sign(a);
    link_to_device(a);
    follow_erasure(a);
    follow_merge(a);
    sensor_home_follow(a);
}

/* ---- replication ---- */

static void put_silence(struct store *store, const char *id)
{
    char scope[sizeof "station:" + KIOSK_ID_SIZE], body[40];
    struct person person;
    if (people_find(store, id, &person)) {
        snprintf(scope, sizeof scope, "station:%s", person.station);
        snprintf(body, sizeof body, "{\"at\":%lld}", (long long)find_silence(store, id));
        feed_put(store, "silence", id, scope, body);
    }
}

static void merge_silence(struct store *store, const char *person,
                          [[maybe_unused]] const char *text, const struct json_t *body)
{
    set_silence(store, person, body != nullptr ? row_int(body, "at") : 0);
}

#define OF_DEVICES "raised_by LIKE '% (IoT)'"
#define NO_PLACE "—"

/* At a kiosk: stores an alarm's building, after the alarm itself was merged. The building is needed
 * only while the alarm is open, and a restored hub may open one again. */
static void merge_alarm_place(struct store *store, const char *key,
                              [[maybe_unused]] const char *text, const struct json_t *body)
{
    char id[ALARM_ID_SIZE];
    snprintf(id, sizeof id, "%.*s", ALARM_ID_SIZE - 1, key);
    db_run(store->db,
           "UPDATE alarm SET where_zh = CASE WHEN closed_at = 0 THEN ?2 ELSE '" NO_PLACE "' END,"
           " where_en = CASE WHEN closed_at = 0 THEN ?3 ELSE '" NO_PLACE "' END"
           " WHERE id = ?1 AND ?2 <> '' AND " OF_DEVICES,
           "sss", id, row_text(body, "where_zh"), row_text(body, "where_en"));
    if (db_changes(store->db) > 0 && row_int(body, "closed_at") != 0) {
        erasure_plan_to_empty_log(store);
    }
}

static const char *find_type(const struct reference_target *target)
{
    const struct sensor_type *type = catalogue_find_sensor_type(target->catalogue, target->id);
    return type != nullptr ? text_in(type->name, target->lang) : nullptr;
}

static void reset_strays(struct store *store, const char *kind, instant now)
{
    db_run(store->db, "UPDATE sensor_stray SET heard_at = ?1 WHERE heard_at > ?1", "i", now);
    due_run_by(store, kind, now);
}

static const struct reference_row references[] = {
    {KIND(SENSOR),
     "SELECT station, type, count(*), '' FROM sensor_device WHERE detached_at = 0 GROUP BY 1, 2",
     find_type, MSG_DANGLING_SENSORS},
    {KIND(ESTATE),
     "SELECT station, building || ' ' || estate, count(*), '' FROM sensor_device"
     " WHERE detached_at = 0 AND estate <> '' GROUP BY station, estate, building",
     reference_find_building, MSG_DANGLING_DEVICES},
    {0},
};
static const struct op_row ops[] = {
    {OP_SENSOR_ATTACH, BY_STAFF, "station", decide_attach, apply_attach},
    {OP_SENSOR_DETACH, BY_STAFF, "by op", decide_named, apply_detach},
    {OP_SENSOR_EVENT, BY_HUB, "sensor event", decide_named, apply_event},
    {0},
};
static const struct replica_row rows[] = {
    {"silence", PHASE_LAST, put_silence, merge_silence, nullptr, nullptr, nullptr},
    {"alarm", PHASE_LAST, nullptr, merge_alarm_place, nullptr, nullptr, nullptr},
    {0},
};
static const enum op_kind vault_ops[] = {OP_SENSOR_ATTACH, OP_SENSOR_DETACH, OP_KIND_COUNT};
static const struct vault_table vault_tables[] = {
    {"silence", {"care_silence"}, "SELECT person FROM care_silence", nullptr},
    {0},
};
static const struct vault_part vault = {vault_ops, vault_tables,
                                        "UPDATE alarm SET where_zh = '" NO_PLACE
                                        "', where_en = '" NO_PLACE "'"
                                        " WHERE closed_at <> 0 AND " OF_DEVICES};
static const struct derived_row derived[] = {
    {"sensor_device", "id, source, code, type, station, person, estate, building, attached_at,"
                      " detached_at"},
    {"sensor_home", "device, estate, building, household, entry"},
    {"sensor_alarm", "alarm, device, event, at, source, code, is_own_time"},
    {"sensor_task", "device, event, ticket"},
    {"care_silence", "person, at"},
    {0},
};
static const struct due_kind due[] = {{SENSOR_DUE, sensor_watch, due_run_by},
                                      {SENSOR_LATE_SIGN_DUE, sensor_weigh_late_sign, due_run_by},
                                      {SENSOR_STRAY_DUE, sensor_stray_expire, reset_strays},
                                      {0}};
const struct mechanism mechanism_sensors = {.schema = &sensor_schema,
                                            .catalogue = &sensor_catalogue,
                                            .ops = ops,
                                            .rows = rows,
                                            .derived = derived,
                                            .vault = &vault,
                                            .due = due,
                                            .references = references,
                                            .ledger = &sensor_ledger,
                                            .vet = sensor_home_record_rules,
                                            .attend = attend,
                                            .judge_load = sensor_judge_load,
                                            .describe_alarm = sensor_describe_alarm};
