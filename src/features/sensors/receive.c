#include "features/sensors/receive.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/later.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/domain/number.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/households.h"
#include "core/i18n/phrase.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "features/care/standing.h"
#include "features/emergency/alarm.h"
#include "features/requests/jot.h"
#include "features/sensors/gap.h"
#include "features/sensors/repeat.h"
#include "features/sensors/stray.h"

enum {
    /* A device's last-heard time is written at most this often, however often it reports. */
    NOTED_EVERY_S = 10 * MINUTE_S,
    SILENT_AGAIN_S = 7 * DAY_S,
    UNFILED_KEPT_S = 7 * DAY_S,
    NUMBER_BITS = 30,
};

/* The prefix of a task's event for alarm reports that seem to have arrived late. */
#define LATE_EVENT "late:"

/* The context for handling one report of a device, or one periodic check of the device. */
struct report {
    struct store *store;
    const struct catalogue *catalogue;
    struct sensor_device device;
    const char *identity;
    instant at, now;
    /* When the platform sent the report. If the device's clock is slow, the report may have been
     * made as late as this. */
    instant pushed_at;
    bool is_undated;
    struct arena arena;
};

static const char *make_key(struct report *report, const char *event)
{
    return arena_printf(&report->arena, "%s/%s/%s", report->device.id, event, report->identity);
}

static bool is_submitted(struct report *report, enum op_kind kind, const char *event)
{
    struct op_id id;
    struct verdict verdict;
    bool is_final = false;
    op_id_of_due(report->store->env, op_kind_word(kind), make_key(report, event), 0, &id);
    return query_op_verdict(report->store, &id, &verdict, &is_final);
}

/* Submits an op for this report, and releases `body`. The op's id depends on the report, so the
 * same report never makes it twice. */
static void submit(struct report *report, enum op_kind kind, const char *event, json_t *body)
{
    struct store *store = report->store;
    json_object_set_new(body, "sensor", json_string(report->device.id));
    json_object_set_new(body, "event", json_string(event));
    json_object_set_new(body, "station", json_string(report->device.station));
    json_object_set_new(body, "via", json_string("sensor"));
    json_object_set_new(body, "at", json_integer(report->at));
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
    if (!is_submitted(report, kind, event)) {
        due_submit(store, kind, make_key(report, event), 0, text, report->now);
    }
    json_decref(body);
    report->catalogue = store_catalogue_locked(store);
}

static void note(struct report *report, const char *event)
{
    submit(report, OP_SENSOR_EVENT, event, json_pack("{ss}", "person", report->device.person));
}

/* ---- tasks ---- */

static const char *describe_task(struct report *report, const char *what)
{
    const struct sensor_device *device = &report->device;
    struct person person;
    const char *place = sensor_device_place(report->catalogue, device, LANG_ZH, &report->arena);
    if (people_find(report->store, device->person, &person)) {
        place = arena_printf(&report->arena, "%s · %s", place,
                             people_number_words(&person, LANG_ZH, &report->arena));
    }
    return arena_printf(&report->arena, "%s · %s %s · %s", what,
                        sensor_device_type_name(report->catalogue, device, LANG_ZH), device->code,
                        place);
}

static void make_ticket(struct store *store, char ticket[TICKET_SIZE])
{
    uint32_t random = 0;
    store->env->random(store->env->ctx, &random, sizeof random);
    do {
        number_make(NUMBER_OF_HUB, random++ & ((UINT32_C(1) << NUMBER_BITS) - 1), ticket);
    } while (ticket_is_known(store, ticket));
}

/* Files a task for staff, unless the device's last task for this event is open or was closed after
 * `since`. Returns false if a task is needed but cannot be filed for the station. */
static bool try_task(struct report *report, const char *event, const char *text, instant since)
{
    char kiosk[KIOSK_ID_SIZE], ticket[TICKET_SIZE];
    const struct sensor_device *device = &report->device;
    if (db_int(report->store->db, 0,
               "SELECT 1 FROM sensor_task t JOIN request r ON r.ticket = t.ticket"
               " WHERE t.device = ?1 AND t.event = ?2"
               " AND " REQUEST_IS_OPEN_AT("?3"),
               "ssi", device->id, event, since) != 0) {
        return true;
    }
    const struct request_kind *kind = catalogue_find_jot(report->catalogue, device->station);
    const struct field *line = kind != nullptr ? jot_find_line(kind) : nullptr;
    if (line == nullptr || !jot_find_kiosk(report->store, device->station, kiosk)) {
        return false;
    }
    const struct urgency *urgency = strncmp(event, LATE_EVENT, strlen(LATE_EVENT)) == 0
                                        ? &kind->urgencies[0]
                                        : request_pick_urgency(kind, nullptr, 0);
    make_ticket(report->store, ticket);
    submit(report, OP_FILE, event,
           json_pack("{ss ss ss ss ss s{ss} s{s[ss]}}", "ticket", ticket, "request", kind->id,
                     "grid", sensor_device_grid(report->catalogue, device), "urgency", urgency->id,
                     "kiosk", kiosk, "fields", line->id, text, "shown", line->id,
                     text_in(line->label, LANG_ZH), text));
    return true;
}

/* Files a task for staff. A task that cannot be filed is stored in sensor_unfiled, which staff can
 * see, and tried again later. */
static void file_task(struct report *report, const char *event, const char *what, instant since)
{
    const struct sensor_device *device = &report->device;
    db_run(report->store->db, "DELETE FROM sensor_unfiled WHERE device = ?1 AND event = ?2", "ss",
           device->id, event);
    if (!try_task(report, event, describe_task(report, what), since)) {
        db_run(report->store->db,
               "INSERT INTO sensor_unfiled(device, event, station, what, at)"
               " VALUES(?1, ?2, ?3, ?4, ?5)",
               "ssssi", device->id, event, device->station, what, report->at);
    }
}

/* Tries again to file the device's waiting tasks. Those of the periodic check, whose events begin
 * with _, are dropped, because the check finds them again. */
static void retry_tasks(struct report *report)
{
    struct db *db = report->store->db;
    const char *events[SENSOR_EVENTS_MAX], *whats[SENSOR_EVENTS_MAX];
    size_t n = 0;
    db_run(
        db,
        "DELETE FROM sensor_unfiled WHERE device = ?1 AND (at < ?2 OR substr(event, 1, 1) = '_')",
        "si", report->device.id, report->now - UNFILED_KEPT_S);
    struct query *query =
        db_query(db, "SELECT event, what FROM sensor_unfiled WHERE device = ?1 ORDER BY event", "s",
                 report->device.id);
    for (; n < SENSOR_EVENTS_MAX && query_next(query); n++) {
        events[n] = arena_strdup(&report->arena, query_text(query, 0));
        whats[n] = arena_strdup(&report->arena, query_text(query, 1));
    }
    query_end(query);
    for (size_t i = 0; i < n; i++) {
        if (try_task(report, events[i], describe_task(report, whats[i]), report->now)) {
            db_run(db, "DELETE FROM sensor_unfiled WHERE device = ?1 AND event = ?2", "ss",
                   report->device.id, events[i]);
        }
    }
}

/* ---- alarms ---- */

static json_t *make_alarm(struct report *report, const struct sensor_event *event,
                          const char *where_zh, const char *where_en)
{
    const struct sensor_device *device = &report->device;
    return json_pack("{ss ss si ss ss ss ss si}", "by",
                     arena_printf(&report->arena, "%s (IoT)", device->source), "kind", device->type,
                     "minutes", ALARM_SOS_MINUTES, "what_zh", text_in(event->name, LANG_ZH),
                     "what_en", text_in(event->name, LANG_EN), "where_zh", where_zh, "where_en",
                     where_en, "own_time", !report->is_undated);
}

static enum sensor_repeat find_repeat(struct report *report, const char *event)
{
    struct sensor_times times = {report->at, report->pushed_at, report->now};
    const char *push =
        arena_printf(&report->arena, "%s/%s/%s", report->device.source, event, report->identity);
    return sensor_repeat_note_push(report->store, push, report->now)
               ? sensor_repeat_find(report->store, &report->device, event, times)
               : SENSOR_SAME_PUSH;
}

/* Returns the place for an alarm, cut to fit, because an alarm with too long a place would be
 * refused. */
static const char *say_place(struct report *report, enum lang lang)
{
    const char *place =
        sensor_device_place(report->catalogue, &report->device, lang, &report->arena);
    size_t len = strnlen(place, ALARM_WORDS_SIZE - 1);
    while (utf8_is_continuation(place[len])) {
        len--;
    }
    return arena_strndup(&report->arena, place, len);
}

/* Raises an alarm for the report. A report that seems late becomes a task instead, because no clock
 * is trusted enough to drop it. */
static void raise_alarm(struct report *report, const struct sensor_event *event)
{
    struct arena *arena = &report->arena;
    enum sensor_repeat repeat = find_repeat(report, event->id);
    if (repeat == SENSOR_NEW_ALARM) {
        submit(report, OP_WHISTLE, event->id,
               make_alarm(report, event, say_place(report, LANG_ZH), say_place(report, LANG_EN)));
    } else if (repeat == SENSOR_OF_PAST_ALARM && !is_submitted(report, OP_WHISTLE, event->id)) {
        /* Each hour gets its own task, so that a task which staff forgot does not hide later
         * reports. */
        file_task(
            report,
            arena_printf(arena, LATE_EVENT "%s:%lld", event->id, (long long)(report->now / HOUR_S)),
            text_fmt(arena, LANG_ZH, MSG_SENSOR_LATE_REPORT, text_in(event->name, LANG_ZH)),
            report->now);
    }
    /* If the resident was transferred, the new home gets an alarm of its own, so that taking or
     * closing one does not silence both. */
    const struct sensor_device own = report->device;
    const char *moved = arena_printf(arena, SENSOR_EVENT_MOVED "%s", event->id);
    if (sensor_device_follow_transfer(report->store, &report->device) &&
        find_repeat(report, moved) == SENSOR_NEW_ALARM) {
        submit(report, OP_WHISTLE, moved,
               make_alarm(report, event, say_place(report, LANG_ZH), say_place(report, LANG_EN)));
    }
    report->device = own;
}

/* ---- devices without a type ---- */

struct guess {
    const struct sensor_type *type;
    const struct sensor_event *alarm; /* the alarm event that the push matches, or NULL */
};

/* For a device whose type is unknown: finds an alarm event of any sensor type that the push
 * matches. */
static struct guess guess_alarm(const struct catalogue *catalogue, const struct sensor_push *push)
{
    for (size_t i = 0; catalogue != nullptr && i < catalogue_len(catalogue, CONTENT_SENSOR); i++) {
        const struct sensor_type *type = &catalogue_sensor_types(catalogue)[i];
        for (size_t e = 0; e < type->events_len; e++) {
            if (type->events[e].meaning == SENSOR_ALARM &&
                sensor_push_matches(push, &type->events[e])) {
                return (struct guess){type, &type->events[e]};
            }
        }
    }
    return (struct guess){nullptr, nullptr};
}

/* Returns whether the source's unattached devices have reached their limit of alarms, as when an
 * installer sets off a whole box of detectors. Only alarms that still call staff count, and their
 * pages list the other devices, so no report is hidden. */
static bool has_enough_stray_alarms(const struct report *report)
{
    return db_int(report->store->db, 0,
                  "SELECT count(*) FROM sensor_alarm s JOIN alarm a ON a.id = s.alarm"
                  " WHERE s.source = ?1 AND a.closed_at = 0 AND a.taken_at = 0"
                  " AND a.raised_at > ?2",
                  "si", report->device.source,
                  report->now - SENSOR_SAME_ALARM_S) >= SENSOR_STRAY_ALARMS_MAX;
}

/* Handles a report from a device that staff have not attached. Nobody knows where it is, so an
 * alarm is raised at the station in charge of its source. */
static void receive_stray(struct report *report, const char *source, const struct sensor_push *push)
{
    struct sensor_device *device = &report->device;
    struct guess guess = guess_alarm(report->catalogue, push);
    sensor_stray_note(report->store, source, push->device, guess.alarm != nullptr, report->now);
    if (guess.alarm == nullptr) {
        return;
    }
    *device = (struct sensor_device){.building = 0};
    sensor_stray_make_id(report->store, source, push->device, device->id);
    (void)str_copy(device->source, sizeof device->source, source);
    (void)str_copy(device->type, sizeof device->type, guess.type->id);
    (void)str_copy(device->station, sizeof device->station,
                   sensor_source_find_station(report->store, report->catalogue, source));
    (void)str_copy(device->code, sizeof device->code, push->device);
    /* A report that seems late rings too, because a task for an unattached device would name no
     * place to check. */
    enum sensor_repeat repeat = find_repeat(report, guess.alarm->id);
    if (repeat == SENSOR_SAME_PUSH || repeat == SENSOR_OF_OPEN_ALARM ||
        has_enough_stray_alarms(report)) {
        return;
    }
    json_t *body =
        make_alarm(report, guess.alarm,
                   phrase_fill(&report->arena, LANG_ZH, MSG_SENSOR_PLACE_UNKNOWN, source, ""),
                   phrase_fill(&report->arena, LANG_EN, MSG_SENSOR_PLACE_UNKNOWN, source, ""));
    json_object_set_new(body, "source", json_string(source));
    json_object_set_new(body, "code", json_string(push->device));
    submit(report, OP_WHISTLE, guess.alarm->id, body);
}

/* ---- reports ---- */

/* Raises the event's alarm or files its task. Returns whether the event is a sign of life. */
static bool act_on(struct report *report, const struct sensor_event *event)
{
    if (event->meaning == SENSOR_ALARM) {
        raise_alarm(report, event);
    } else if (event->meaning != SENSOR_LIFE) {
        file_task(report, event->id, text_in(event->name, LANG_ZH),
                  report->pushed_at - (event->meaning == SENSOR_BATTERY ? DAY_S : 0));
    }
    return event->meaning == SENSOR_LIFE;
}

static bool has_open_file(struct store *store, const struct sensor_device *device)
{
    struct care_file file;
    return care_file_find(store, device->person, &file) && !file.is_over;
}

/* Returns whether the stored time is recent enough to skip writing `at`. A stored time in the
 * future does not count, because it came from a clock that has since been corrected. */
static bool is_noted(instant noted_at, instant at, instant now)
{
    return at < noted_at + NOTED_EVERY_S && noted_at <= now;
}

static void store_times(struct report *report)
{
    const struct sensor_device *device = &report->device;
    db_run(
        report->store->db,
        "INSERT INTO sensor_seen(device, heard_at, life_at) VALUES(?1, ?2, ?3) ON CONFLICT(device)"
        " DO UPDATE SET heard_at = excluded.heard_at, life_at = excluded.life_at",
        "sii", device->id, device->heard_at, device->life_at);
}

static instant find_silence(const struct report *report)
{
    return db_int(report->store->db, 0, "SELECT at FROM care_silence WHERE person = ?1", "s",
                  report->device.person);
}

/* Returns how long the resident may give no sign of life, by the strictest of their devices, which
 * is stored in `*device`. Returns 0 if no device watches for signs of life. */
static instant find_patience(struct report *report, const char *person,
                             struct sensor_device *device)
{
    instant patience_s = 0;
    const char *id = "";
    struct query *query = db_query(
        report->store->db,
        "SELECT id, type FROM sensor_device WHERE person = ?1 AND detached_at = 0 ORDER BY id", "s",
        person);
    while (query_next(query)) {
        const struct sensor_type *type =
            catalogue_find_sensor_type(report->catalogue, query_text(query, 1));
        instant own_s = type != nullptr ? type->life_hours * (instant)HOUR_S : 0;
        if (own_s != 0 && (patience_s == 0 || own_s < patience_s)) {
            patience_s = own_s;
            id = arena_strdup(&report->arena, query_text(query, 0));
        }
    }
    return sensor_device_find(report->store, id, device) ? patience_s : 0;
}

/* Records a sign of life at the home of a resident who is in hospital. One such record is enough to
 * have the community worker asked whether the resident is back. */
static void note_sign_of_return(struct report *report)
{
    struct care_file file;
    struct care_standing standing;
    if (care_file_find(report->store, report->device.person, &file) &&
        file.person.state == PERSON_IN_HOSPITAL) {
        care_stand(report->store, &file, report->now, &standing);
        if (standing.stay.sign == CARE_SIGN_NONE && report->at > standing.stay.told_at) {
            note(report, SENSOR_EVENT_HOME);
        }
    }
}

static void note_heard(struct report *report, bool is_alive)
{
    struct sensor_device *device = &report->device;
    device->heard_at = later_of(device->heard_at, report->at);
    if (is_alive && has_open_file(report->store, device)) {
        struct sensor_device strictest;
        instant silent_at = find_silence(report);
        device->life_at = later_of(device->life_at, report->at);
        /* A sign of life from before the alert ends it only if the next sign is not overdue as
         * well. */
        if (silent_at != 0 &&
            (report->at >= silent_at ||
             report->at + find_patience(report, device->person, &strictest) > report->now)) {
            note(report, "life");
        }
        note_sign_of_return(report);
    }
    store_times(report);
}

static void receive_attached(struct report *report, const struct sensor_push *push)
{
    const struct sensor_device *device = &report->device;
    const struct sensor_type *type = catalogue_find_sensor_type(report->catalogue, device->type);
    bool is_alive = false;
    /* A report that may be from the device's former place raises its alarm, but is no sign of
     * life. */
    bool is_dated_before =
        report->at < device->attached_at - MINUTE_S && device->attached_at <= report->now;
    bool is_pushed_before = is_dated_before && report->pushed_at < device->attached_at - MINUTE_S;
    const struct sensor_event *guess =
        type == nullptr ? guess_alarm(report->catalogue, push).alarm : nullptr;
    if (guess != nullptr) {
        raise_alarm(report, guess);
    }
    for (size_t i = 0; type != nullptr && i < type->events_len; i++) {
        if (sensor_push_matches(push, &type->events[i]) &&
            (!is_pushed_before || type->events[i].meaning == SENSOR_ALARM)) {
            is_alive = act_on(report, &type->events[i]) || is_alive;
        }
    }
    /* A device that may have stayed at the resident's former address gives no sign of life, because
     * somebody else may live there. */
    note_heard(report, is_alive && !is_dated_before && device->other_estate[0] == '\0');
}

bool sensor_receive(struct store *store, const char *source, const struct sensor_push *push,
                    instant now)
{
    struct report report = {.store = store,
                            .catalogue = store_catalogue_locked(store),
                            .at = push->at < now ? push->at : now,
                            .now = now};
    unsigned char hash[HASH_SIZE];
    char hex[2 * HASH_SIZE + 1];
    bool is_attached = sensor_device_find_attached(store, source, push->device, &report.device);
    if (push->is_offline) {
        return is_attached;
    }
    report.pushed_at = later_of(push->pushed_at < now ? push->pushed_at : now, report.at);
    report.is_undated = push->is_undated;
    store->env->hash(store->env->ctx, push->identity, strlen(push->identity), hash);
    hex_encode(hash, OP_ID_SIZE, hex);
    report.identity = hex;
    if (is_attached) {
        receive_attached(&report, push);
    } else {
        receive_stray(&report, source, push);
    }
    arena_fini(&report.arena);
    return is_attached;
}

enum sensor_news sensor_weigh(struct store *store, const char *source,
                              const struct sensor_push *push, instant now, bool *is_attached)
{
    const struct catalogue *catalogue = store_catalogue(store);
    struct sensor_device device;
    struct sensor_stray stray;
    instant at = push->at < now ? push->at : now;
    *is_attached = sensor_device_find_attached(store, source, push->device, &device);
    if (push->is_offline) {
        return SENSOR_NO_NEWS;
    }
    if (guess_alarm(catalogue, push).alarm != nullptr) {
        return SENSOR_HAS_EVENT;
    }
    if (!*is_attached) {
        char id[SENSOR_ID_SIZE];
        sensor_stray_make_id(store, source, push->device, id);
        return sensor_stray_find(store, id, &stray) && is_noted(stray.heard_at, now, now)
                   ? SENSOR_NO_NEWS
                   : SENSOR_ONLY_HEARD;
    }
    const struct sensor_type *type = catalogue_find_sensor_type(catalogue, device.type);
    for (size_t i = 0; type != nullptr && i < type->events_len; i++) {
        if (sensor_push_matches(push, &type->events[i]) &&
            (type->events[i].meaning != SENSOR_LIFE ||
             (!is_noted(device.life_at, at, now) && device.other_estate[0] == '\0' &&
              has_open_file(store, &device)))) {
            return SENSOR_HAS_EVENT;
        }
    }
    return is_noted(device.heard_at, at, now) ? SENSOR_NO_NEWS : SENSOR_ONLY_HEARD;
}

/* ---- silence ---- */

/* Returns the time of the resident's last sign of life. Any of their devices counts, and so does a
 * visit or a call that reached them. */
static instant find_last_sign(struct store *store, const struct care_file *file)
{
    const char *person = file->person.id;
    instant by_device =
        db_int(store->db, 0,
               "SELECT coalesce(max(life_at), 0) FROM sensor_device JOIN sensor_seen ON device = id"
               " WHERE person = ?1",
               "s", person);
    instant by_staff = db_int(store->db, 0,
                              "SELECT coalesce(max(" CARE_NEWS_AT "), 0) FROM care_entry e"
                              " WHERE person = ?1 AND undone = '' AND result IN" CARE_NEWS_RESULTS,
                              "s", person);
    instant opened_at = db_int(
        store->db, 0,
        "SELECT coalesce(max(at), 0) FROM care_event WHERE person = ?1 AND kind = 'care_open'", "s",
        person);
    return later_of(later_of(by_device, by_staff), later_of(opened_at, file->person.state_at));
}

/* Raises an alert if the resident has given no sign of life for `hours`. Returns when the next sign
 * is due. */
static instant watch_life(struct report *report, int32_t hours)
{
    struct care_file file;
    if (hours == 0 || !care_file_find(report->store, report->device.person, &file) ||
        file.is_over) {
        return 0;
    }
    if (file.person.state == PERSON_IN_HOSPITAL) {
        struct care_standing standing;
        care_stand(report->store, &file, report->now, &standing);
        if (!care_needs_signs(&standing, report->now)) {
            return standing.confirm_by;
        }
    }
    instant last = later_of(find_last_sign(report->store, &file), report->device.attached_at);
    instant silent_at = find_silence(report);
    /* The alert is recorded again daily, because it alerts no staff while the resident is recorded
     * as away. */
    instant due_at = silent_at > last
                         ? later_of(last + hours * (instant)HOUR_S, silent_at + DAY_S)
                         : sensor_gap_find_due(report->store, last, hours * (instant)HOUR_S);
    if (report->now >= due_at) {
        note(report, "no_life");
    }
    return due_at;
}

/* Clears the device's last sign of life if the resident has no open care file, and corrects stored
 * times that came from a clock that was ahead. */
static void tidy_times(struct report *report)
{
    struct sensor_device *device = &report->device;
    instant life_at = device->life_at < report->now ? device->life_at : report->now;
    life_at = has_open_file(report->store, device) ? life_at : 0;
    if (life_at != device->life_at || device->heard_at > report->now) {
        device->life_at = life_at;
        device->heard_at = device->heard_at < report->now ? device->heard_at : report->now;
        store_times(report);
    }
}

static bool has_lost_resident(const struct report *report)
{
    struct person person;
    return report->device.person[0] != '\0' &&
           (!people_find(report->store, report->device.person, &person) ||
            person_has_ended(&person));
}

/* Withdraws the task that asks where the device is. The hub tries once, and leaves a task on which
 * work has begun for staff to finish. */
static void withdraw_home_task(struct report *report)
{
    struct query *query =
        db_query(report->store->db,
                 "SELECT t.ticket FROM sensor_task t JOIN request r ON r.ticket = t.ticket"
                 " WHERE t.device = ?1 AND t.event = '_home' AND " REQUEST_IS_OPEN,
                 "s", report->device.id);
    if (query_next(query)) {
        report->identity = arena_strdup(&report->arena, query_text(query, 0));
        query_end(query);
        submit(report, OP_WITHDRAW, "_home",
               json_pack("{ss ss}", "ticket", report->identity, "note",
                         phrase_get(LANG_ZH, MSG_SENSOR_HOME_SETTLED)));
    }
}

void sensor_watch(struct store *store, const struct due_row *due, instant now)
{
    struct report report = {
        .store = store, .catalogue = store_catalogue_locked(store), .at = now, .now = now};
    const struct sensor_device *device = &report.device;
    if (!sensor_device_find(store, due->key, &report.device) || device->detached_at != 0) {
        db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", SENSOR_DUE,
               due->key);
        withdraw_home_task(&report);
        arena_fini(&report.arena);
        return;
    }
    report.identity = arena_printf(&report.arena, "%lld", (long long)now);
    sensor_gap_detect(store, due->at, now);
    tidy_times(&report);
    retry_tasks(&report);
    const struct sensor_type *type = catalogue_find_sensor_type(report.catalogue, device->type);
    instant heard_at = later_of(device->heard_at, device->attached_at);
    if (has_lost_resident(&report)) {
        file_task(&report, "_resident", text_get(LANG_ZH, MSG_SENSOR_RESIDENT_GONE),
                  now - SILENT_AGAIN_S);
    } else if (type == nullptr) {
        file_task(&report, "_type", text_get(LANG_ZH, MSG_SENSOR_TYPE_LOST), now - DAY_S);
    } else if (sensor_device_is_silent(store, device, type, now)) {
        /* A silence that began after the last task was closed gets a new task. */
        file_task(&report, "_silent", text_get(LANG_ZH, MSG_SENSOR_SILENT),
                  later_of(heard_at, now - SILENT_AGAIN_S));
    }
    /* File a task that asks where the device is, because staff may not have seen that question on a
     * page, as when an import changed the resident's address. */
    if (device->has_new_address && !has_lost_resident(&report)) {
        file_task(&report, "_home", text_get(LANG_ZH, MSG_SENSOR_HOME_TASK), now - DAY_S);
    }
    instant due_at = watch_life(&report, type != nullptr ? type->life_hours : 0);
    if (!device->has_new_address) {
        withdraw_home_task(&report);
    }
    instant next_at = now + SENSOR_WATCH_EVERY_S;
    due_set(store, SENSOR_DUE, device->id, due_at > now && due_at < next_at ? due_at : next_at);
    arena_fini(&report.arena);
}

void sensor_weigh_late_sign(struct store *store, const struct due_row *due, instant now)
{
    struct report report = {
        .store = store, .catalogue = store_catalogue_locked(store), .at = now, .now = now};
    struct care_file file;
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    instant patience_s = find_patience(&report, due->key, &report.device);
    if (patience_s != 0 && care_file_find(store, due->key, &file)) {
        instant last = find_last_sign(store, &file);
        report.identity = arena_printf(&report.arena, "%lld", (long long)now);
        if (last < find_silence(&report) && last + patience_s > now) {
            note(&report, "life");
        }
    }
    arena_fini(&report.arena);
}
