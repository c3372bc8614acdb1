#include "features/sensors/pages.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/households.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/pages/table.h"
#include "core/store/internal.h"
#include "features/care/alarm.h"
#include "features/care/file.h"
#include "features/emergency/alarm.h"
#include "features/requests/jot.h"
#include "features/sensors/home_page.h"
#include "features/sensors/stray.h"

enum { ARG_TYPE = 1, ARG_SOURCE, ARG_STEP, ARG_FIRST, ARG_SECOND };

static void add_link(struct ledger_call *call, enum outline_part_kind kind, const char *id,
                     const char *label, const char *go)
{
    ledger_add(call, (struct outline_part){.kind = kind, .id = id, .label = label, .go = go});
}

static const char *describe_time(struct ledger_call *call, instant at)
{
    return at != 0 ? text_moment(call->arena, call->lang, at, call->now)
                   : say(call, MSG_SENSOR_NEVER);
}

/* Returns whether the member may see the sensor pages. The first test admits the manager of a
 * station that has no estates. */
static bool may_see_pages(const struct ledger_call *call)
{
    return people_may(call, "") || people_may_any(call);
}

static bool may_manage(struct ledger_call *call, const struct sensor_device *device)
{
    return str_equal(device->station, call->station) &&
           sensor_device_is_managed_by(call->store, call->catalogue, device, call->member);
}

static void put_device(struct ledger_call *call, const struct sensor_device *device)
{
    struct person person;
    bool has_person = people_find(call->store, device->person, &person);
    ledger_fact(call, say(call, MSG_SENSOR_DEVICE),
                LP(call, "%s · %s", sensor_device_type_name(call->catalogue, device, call->lang),
                   device->code));
    ledger_fact(call, say(call, MSG_SENSOR_RESIDENT),
                has_person ? people_label(call, &person) : nullptr);
    ledger_fact(
        call, say(call, MSG_SENSOR_PLACE),
        people_may(call, has_person ? person.grid : sensor_device_grid(call->catalogue, device))
            ? sensor_device_address(call, device)
            : sensor_device_place(call->catalogue, device, call->lang, call->arena));
}

/* ---- devices that are not attached ---- */

static void put_types(struct ledger_call *call, enum outline_part_kind kind, const char *rest)
{
    bool has_type = false;
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_SENSOR); i++) {
        const struct sensor_type *type = &catalogue_sensor_types(call->catalogue)[i];
        if (catalogue_is_for(type->station, call->station)) {
            add_link(call, kind, LP(call, "type.%s", type->id),
                     say(call, MSG_SENSOR_ADD, text_in(type->name, call->lang)),
                     LP(call, "sensors/new/%s%s", type->id, rest));
            has_type = true;
        }
    }
    if (!has_type) {
        ledger_note(call, OUTLINE_WRONG, say(call, MSG_SENSOR_NO_TYPES),
                    say(call, MSG_SENSOR_NO_TYPES_HINT));
    }
}

static const char *describe_stray(struct ledger_call *call, const struct sensor_stray *stray)
{
    return LP(call, "%s · %s", stray->source,
              stray->alarm_at != 0
                  ? say(call, MSG_SENSOR_ALARM_AT, describe_time(call, stray->alarm_at))
                  : say(call, MSG_SENSOR_HEARD_AT, describe_time(call, stray->heard_at)));
}

/* Finds an unattached device (a stray), but only if the page's station is in charge of it. */
static bool find_stray(struct ledger_call *call, const char *id, struct sensor_stray *out)
{
    return sensor_stray_find(call->store, id, out) &&
           str_equal(sensor_source_find_station(call->store, call->catalogue, out->source),
                     call->station);
}

static size_t list_strays(struct ledger_call *call, struct sensor_stray **out)
{
    return sensor_stray_list(call->store, call->catalogue, call->station, call->arena, out);
}

static bool show_strays(struct ledger_call *call)
{
    struct sensor_stray one, *strays = nullptr;
    if (find_stray(call, call->args[1], &one)) {
        ledger_title(call, say(call, MSG_SENSOR_WHICH_TYPE),
                     LP(call, "%s · %s", one.code, describe_stray(call, &one)));
        put_types(call, OUTLINE_ROW, LP(call, "/%s/where", one.id));
        return true;
    }
    if (call->args[1][0] != '\0') {
        return false;
    }
    size_t n = list_strays(call, &strays);
    ledger_title(call, say(call, MSG_SENSOR_STRAYS),
                 say(call, n > 0 ? MSG_SENSOR_STRAYS_LINE : MSG_SENSOR_NO_STRAYS));
    for (size_t i = 0; i < n; i++) {
        struct outline_part row = {.kind = OUTLINE_ROW,
                                   .id = LP(call, "stray.%s", strays[i].id),
                                   .icon = "bell",
                                   .label = strays[i].code,
                                   .line = describe_stray(call, &strays[i]),
                                   .go = LP(call, "sensors/strays/%s", strays[i].id)};
        if (strays[i].alarm_at != 0) {
            row.tone = OUTLINE_WRONG;
        }
        ledger_add(call, row);
    }
    return true;
}

/* Adds a row and returns true if an unattached device has reported an alarm within a day. */
static bool put_stray_alarms(struct ledger_call *call)
{
    struct sensor_stray *strays = nullptr;
    size_t len = list_strays(call, &strays);
    int64_t n = 0;
    for (size_t i = 0; i < len; i++) {
        n += strays[i].alarm_at > call->now - DAY_S;
    }
    if (n > 0) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "sensor.stray_alarms",
                                               .icon = "bell",
                                               .tone = OUTLINE_WRONG,
                                               .label = say(call, MSG_SENSOR_STRAY_ALARMS, n),
                                               .go = "sensors/strays"});
    }
    return n > 0;
}

/* ---- an alarm's page ---- */

static const char *say_other_station(struct ledger_call *call, const struct sensor_device *device)
{
    const struct estate *estate = catalogue_find_estate(call->catalogue, device->other_estate);
    const struct station *other =
        estate != nullptr ? catalogue_find_station(call->catalogue, estate->station) : nullptr;
    if (other == nullptr || str_equal(other->id, device->station)) {
        return nullptr;
    }
    const char *phone = presence_find(call->catalogue, other, call->now).phone.number;
    return LP(call, "%s %s",
              say(call, MSG_SENSOR_HOME_OTHER_STATION, text_in(other->name, call->lang)),
              phone[0] != '\0' ? say(call, MSG_ESCALATION_PHONE, phone) : "");
}

/* Adds the device's address to an alarm's page. All staff who may respond to an open alarm see it,
 * and the hub logs that access. */
static void put_door(struct ledger_call *call, const struct sensor_device *device, bool is_open)
{
    struct person person;
    bool has_person = people_find(call->store, device->person, &person);
    /* put_device follows the register's rights, which would hide the address from a resident's
     * community worker who works in another area (grid). */
    if (may_manage(call, device) && (!is_open || !has_person || people_may(call, person.grid))) {
        put_device(call, device);
    } else if (is_open && device->entry != 0) {
        ledger_fact(call, say(call, MSG_SENSOR_PLACE), sensor_device_address(call, device));
    }
    if (is_open && has_person && call->keys != nullptr) {
        care_alarm_put_whereabouts(call, person.id);
    }
    if (is_open && sensor_device_is_in_doubt(device)) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_SENSOR_HOME_CHECK_BOTH),
                    say_other_station(call, device));
    }
}

/* Shows the ID of the unattached device that raised the alarm to all staff who may respond to it.
 * It also lists the unattached devices whose alarms were suppressed by SENSOR_STRAY_ALARMS_MAX
 * while this one was open. */
static void put_stray(struct ledger_call *call, const struct alarm *alarm, const char *source,
                      const char *code)
{
    struct sensor_stray *strays = nullptr;
    const char *others = "";
    bool is_open = alarm->closed_at == 0;
    if (is_open || (str_equal(alarm->station, call->station) && may_see_pages(call))) {
        ledger_fact(call, say(call, MSG_SENSOR_DEVICE), LP(call, "%s · %s", source, code));
    }
    if (!is_open) {
        return;
    }
    size_t n =
        sensor_stray_list(call->store, call->catalogue, alarm->station, call->arena, &strays);
    for (size_t i = 0; i < n && strays[i].alarm_at >= alarm->raised_at; i++) {
        if (str_equal(strays[i].source, source) && !str_equal(strays[i].code, code)) {
            others = LP(call, "%s%s%s", others, others[0] != '\0' ? " · " : "", strays[i].code);
        }
    }
    ledger_fact(call, say(call, MSG_SENSOR_OTHER_STRAYS), others);
    struct sensor_device device; /* Staff may have attached the device since the alarm. */
    if (sensor_device_find_attached(call->store, source, code, &device) &&
        str_equal(device.station, alarm->station)) {
        put_door(call, &device, true);
    } else {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_SENSOR_LOOK_UP), nullptr);
    }
}

void sensor_describe_alarm(struct ledger_call *call, const char *alarm)
{
    struct sensor_device device;
    struct alarm state;
    struct query *query = db_query(
        call->store->db, "SELECT at, source, code FROM sensor_alarm WHERE alarm = ?1", "s", alarm);
    if (!query_next(query)) {
        return;
    }
    const char *source = LP(call, "%s", query_text(query, 1));
    const char *code = LP(call, "%s", query_text(query, 2));
    instant at = query_int(query, 0);
    query_end(query);
    if (!alarm_find(call->store, alarm, &state)) {
        return;
    }
    ledger_fact(call, say(call, MSG_SENSOR_REPORTED), describe_time(call, at));
    if (sensor_device_find_by_alarm(call->store, alarm, &device)) {
        put_door(call, &device, state.closed_at == 0);
    } else if (code[0] != '\0') {
        put_stray(call, &state, source, code);
    }
}

/* ---- the list, and one device ---- */

static void put_obstacles(struct ledger_call *call)
{
    char kiosk[KIOSK_ID_SIZE];
    const struct request_kind *kind = catalogue_find_jot(call->catalogue, call->station);
    if (sensor_station_is_deaf(call->store, call->station)) {
        ledger_note(call, OUTLINE_WRONG, say(call, MSG_SENSOR_DEAF), nullptr);
    }
    if (kind == nullptr || jot_find_line(kind) == nullptr) {
        ledger_note(call, OUTLINE_WRONG, say(call, MSG_SENSOR_NO_FORM), nullptr);
    } else if (!jot_find_kiosk(call->store, call->station, kiosk)) {
        ledger_note(call, OUTLINE_WRONG, say(call, MSG_SENSOR_NO_KIOSK), nullptr);
    }
}

/* Returns the texts of the device's tasks for staff that could not be filed as requests, or "" if
 * there are none. */
static const char *describe_unfiled(struct ledger_call *call, const struct sensor_device *device)
{
    const char *text = "";
    struct query *query = db_query(
        call->store->db,
        "SELECT what FROM sensor_unfiled WHERE device = ?1 AND event <> '_home' ORDER BY event",
        "s", device->id);
    while (query_next(query)) {
        text = LP(call, "%s%s%s", text, text[0] != '\0' ? " · " : "", query_text(query, 0));
    }
    return text;
}

static void put_row(struct ledger_call *call, const struct sensor_device *device,
                    const char *unfiled)
{
    struct person person;
    const char *place = sensor_device_place(call->catalogue, device, call->lang, call->arena);
    if (people_find(call->store, device->person, &person)) {
        place = LP(call, "%s · %s", place, people_number_words(&person, call->lang, call->arena));
    }
    struct outline_part row = {
        .kind = OUTLINE_ROW,
        .id = LP(call, "sensor.%s", device->id),
        .icon = "bell",
        .label = LP(call, "%s · %s", sensor_device_type_name(call->catalogue, device, call->lang),
                    place),
        .line = LP(call, "%s · %s", device->code,
                   say(call, MSG_SENSOR_HEARD_AT, describe_time(call, device->heard_at))),
        .go = LP(call, "sensors/one/%s", device->id),
        .is_personal = true};
    if (unfiled[0] != '\0') {
        row.tone = OUTLINE_CAUTION;
        row.line = LP(call, "%s · %s", device->code, unfiled);
    }
    ledger_add(call, row);
    ledger_value(call, device->code);
    ledger_value(call, describe_time(call, device->heard_at));
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_VALUE, .tone = OUTLINE_CAUTION, .label = unfiled});
}

static void show_list(struct ledger_call *call)
{
    struct sensor_device *devices = nullptr;
    struct sensor_stray *strays = nullptr;
    ledger_title(call, say(call, MSG_SENSOR_TITLE), say(call, MSG_SENSOR_LINE));
    if (call->keys == nullptr) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_SENSOR_NEEDS_HUB), nullptr);
        return;
    }
    put_obstacles(call);
    put_types(call, OUTLINE_TOOL, "");
    int64_t strays_len = (int64_t)list_strays(call, &strays);
    if (!put_stray_alarms(call) && strays_len > 0) {
        add_link(call, OUTLINE_ROW, "sensor.strays", say(call, MSG_SENSOR_STRAYS_N, strays_len),
                 "sensors/strays");
    }
    size_t n = sensor_device_list(call->store, call->station, call->arena, &devices);
    const char **unfiled = arena_array(call->arena, n, sizeof *unfiled);
    ledger_column(call, say(call, MSG_TABLE_WHERE));
    ledger_column(call, say(call, MSG_SENSOR_DEVICE));
    ledger_column(call, say(call, MSG_SENSOR_HEARD));
    ledger_column(call, say(call, MSG_SENSOR_UNFILED));
    for (size_t i = 0; i < n; i++) {
        unfiled[i] = may_manage(call, &devices[i]) ? describe_unfiled(call, &devices[i]) : nullptr;
        if (unfiled[i] != nullptr && sensor_device_is_in_doubt(&devices[i])) {
            unfiled[i] = say(call, MSG_SENSOR_HOME_TASK);
        }
        if (unfiled[i] != nullptr && unfiled[i][0] != '\0') {
            put_row(call, &devices[i], unfiled[i]);
        }
    }
    for (size_t i = 0; i < n; i++) {
        if (unfiled[i] != nullptr && unfiled[i][0] == '\0') {
            put_row(call, &devices[i], "");
        }
    }
}

static bool show_one(struct ledger_call *call)
{
    struct sensor_device *device = arena_alloc(call->arena, sizeof *device);
    struct sensor_source source;
    if (!sensor_device_find(call->store, call->args[1], device) || device->detached_at != 0 ||
        !may_manage(call, device)) {
        return false;
    }
    ledger_title(call, sensor_device_type_name(call->catalogue, device, call->lang), nullptr);
    put_device(call, device);
    if (str_equal(call->args[2], "detach")) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_SENSOR_DETACH_NOTE), nullptr);
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_MAIN,
                             .id = "sensor.detach",
                             .label = say(call, MSG_SENSOR_DETACH),
                             .deed = ledger_deed(call, OP_SENSOR_DETACH,
                                                 json_pack("{ss}", "op", device->id), nullptr,
                                                 "sensors", say(call, MSG_SENSOR_DETACHED))});
        return true;
    }
    call->page.up = "sensors";
    ledger_fact(call, say(call, MSG_SENSOR_SOURCE), device->source);
    ledger_fact(call, say(call, MSG_SENSOR_HEARD), describe_time(call, device->heard_at));
    ledger_fact(call, say(call, MSG_SENSOR_LIFE),
                device->life_at != 0 ? describe_time(call, device->life_at) : nullptr);
    ledger_fact(call, say(call, MSG_SENSOR_UNFILED), describe_unfiled(call, device));
    if (!sensor_source_find(call->store, device->source, &source) || source.revoked_at != 0) {
        ledger_note(call, OUTLINE_WRONG, say(call, MSG_SENSOR_REVOKED), nullptr);
    }
    sensor_home_ask(call, device);
    add_link(call, OUTLINE_TOOL, "sensor.ask_detach", say(call, MSG_SENSOR_DETACH),
             LP(call, "sensors/one/%s/detach", device->id));
    return true;
}

/* ---- attaching ---- */

static void show_sources(struct ledger_call *call, const struct sensor_type *type)
{
    struct sensor_source *sources = nullptr;
    size_t n = sensor_source_list(call->store, call->arena, &sources), shown = 0;
    call->page.up = "sensors";
    ledger_title(call, say(call, MSG_SENSOR_WHICH_SOURCE), text_in(type->name, call->lang));
    for (size_t i = 0; i < n; i++) {
        if (sources[i].revoked_at == 0) {
            shown++;
            add_link(call, OUTLINE_ROW, LP(call, "source.%s", sources[i].name), sources[i].name,
                     LP(call, "sensors/new/%s/%s", type->id, sources[i].name));
        }
    }
    if (shown == 0) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_SENSOR_NO_SOURCE), nullptr);
    }
}

static void show_places(struct ledger_call *call, const char *base)
{
    call->page.up = base;
    add_link(call, OUTLINE_ROW, "place.person", say(call, MSG_SENSOR_AT_RESIDENT),
             LP(call, "%s/pick", base));
    if (people_may(call, "")) {
        add_link(call, OUTLINE_ROW, "place.here", say(call, MSG_ALARM_HERE),
                 LP(call, "%s/here", base));
    }
    for (size_t i = 0; i < call->catalogue->estates_len; i++) {
        const struct estate *estate = &call->catalogue->estates[i];
        if (str_equal(estate->station, call->station) && people_may(call, estate->grid)) {
            add_link(call, OUTLINE_ROW, LP(call, "place.e.%s", estate->id),
                     text_in(estate->name, call->lang), LP(call, "%s/in/%s", base, estate->id));
        }
    }
}

static void show_buildings(struct ledger_call *call, const struct estate *estate, const char *base)
{
    for (size_t i = 0; i < estate->buildings_len; i++) {
        for (int32_t n = estate->buildings[i].first; n <= estate->buildings[i].last; n++) {
            add_link(call, OUTLINE_TOOL, LP(call, "building.%d", (int)n),
                     building_name(estate, n, BUILDING_ALARM, call->lang, call->arena),
                     LP(call, "%s/in/%s/%d", base, estate->id, (int)n));
        }
    }
}

static bool show_review(struct ledger_call *call, const struct sensor_device *device)
{
    struct care_file file;
    struct sensor_device other;
    bool has_person = device->person[0] != '\0';
    if (!may_manage(call, device)) {
        return false;
    }
    ledger_title(call, say(call, MSG_SENSOR_REVIEW), nullptr);
    put_device(call, device);
    if (has_person && (!care_file_find(call->store, device->person, &file) || file.is_over)) {
        ledger_note(call, OUTLINE_WRONG, say(call, MSG_SENSOR_NO_FILE), nullptr);
        return true;
    }
    if (sensor_device_find_attached(call->store, device->source, device->code, &other)) {
        ledger_note(call, OUTLINE_WRONG, say(call, MSG_SENSOR_IN_USE), nullptr);
        return true;
    }
    ledger_note(call, OUTLINE_INFO, say(call, MSG_SENSOR_TRY),
                has_person ? say(call, MSG_SENSOR_CONSENT) : nullptr);
    json_t *body =
        json_pack("{ss ss ss ss ss ss si}", "station", device->station, "source", device->source,
                  "code", device->code, "type", device->type, "person", device->person, "estate",
                  device->estate, "building", (int)device->building);
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "sensor.attach",
                                           .icon = "check",
                                           .label = say(call, MSG_SENSOR_ATTACH),
                                           .deed = ledger_deed(call, OP_SENSOR_ATTACH, body,
                                                               nullptr, "sensors/one/" LEDGER_OP,
                                                               say(call, MSG_SENSOR_ATTACHED))});
    return true;
}

static bool show_step(struct ledger_call *call, struct sensor_device *device, const char *base)
{
    const char *step = call->args[ARG_STEP], *first = call->args[ARG_FIRST];
    const struct estate *estate = catalogue_find_estate(call->catalogue, first);
    struct person person;
    int64_t building = 0;
    ledger_keep(call);
    call->page.up = LP(call, "%s/where", base);
    ledger_title(call, say(call, MSG_SENSOR_WHERE), nullptr);
    if (str_equal(step, "where")) {
        show_places(call, base);
        return true;
    }
    if (str_equal(step, "pick")) {
        return people_pick(call, LP(call, "%s/pick", base), ARG_FIRST, LP(call, "%s/person", base));
    }
    if (str_equal(step, "person") && people_find_for(call, first, &person)) {
        (void)str_copy(device->person, sizeof device->person, person.id);
        (void)str_copy(device->estate, sizeof device->estate, person.estate);
        device->building = person.building;
        device->entry = person.op;
        return show_review(call, device);
    }
    if (!str_equal(step, "in") || estate == nullptr) {
        return str_equal(step, "here") && show_review(call, device);
    }
    if (!str_to_int(call->args[ARG_SECOND], 1, INT16_MAX, &building)) {
        show_buildings(call, estate, base);
        return true;
    }
    (void)str_copy(device->estate, sizeof device->estate, estate->id);
    device->building = (int32_t)building;
    return show_review(call, device);
}

static bool show_new(struct ledger_call *call)
{
    struct sensor_source source;
    struct sensor_stray stray;
    const struct sensor_type *type =
        catalogue_find_sensor_type(call->catalogue, call->args[ARG_TYPE]);
    if (type == nullptr || !catalogue_is_for(type->station, call->station)) {
        return false;
    }
    bool is_stray = find_stray(call, call->args[ARG_SOURCE], &stray);
    if (!sensor_source_find(call->store, is_stray ? stray.source : call->args[ARG_SOURCE],
                            &source)) {
        show_sources(call, type);
        return true;
    }
    const char *base = LP(call, "sensors/new/%s/%s", type->id, call->args[ARG_SOURCE]);
    struct sensor_device *device = arena_alloc(call->arena, sizeof *device);
    *device = (struct sensor_device){.building = 0};
    ledger_form(call, MSG_SENSOR_ATTACH, nullptr);
    (void)str_copy(device->code, sizeof device->code,
                   is_stray ? stray.code : ledger_typed(call, "code"));
    (void)str_copy(device->source, sizeof device->source, source.name);
    (void)str_copy(device->type, sizeof device->type, type->id);
    (void)str_copy(device->station, sizeof device->station, call->station);
    if (call->args[ARG_STEP][0] != '\0' && device->code[0] != '\0') {
        bool is_shown = show_step(call, device, base);
        if (is_stray && str_equal(call->args[ARG_STEP], "where")) {
            call->page.up = LP(call, "sensors/strays/%s", stray.id);
        }
        return is_shown;
    }
    if (is_stray) {
        return false;
    }
    ledger_title(call, say(call, MSG_SENSOR_CODE), say(call, MSG_SENSOR_CODE_LINE));
    ledger_ask(call, (struct ledger_input){LEDGER_TEXT, "code", nullptr, SENSOR_CODE_SIZE - 1,
                                           false, LP(call, "%s/where", base)});
    return true;
}

static bool show(struct ledger_call *call)
{
    if (!may_see_pages(call)) {
        return false;
    }
    if (call->args[0][0] == '\0') {
        show_list(call);
        return true;
    }
    if (call->keys != nullptr && str_equal(call->args[0], "strays")) {
        return show_strays(call);
    }
    return call->keys != nullptr &&
           (str_equal(call->args[0], "one") ? show_one(call)
                                            : str_equal(call->args[0], "new") && show_new(call));
}

/* Adds the menu entry, once the operator has added a source of sensor reports. */
static void offer(struct ledger_call *call)
{
    if (may_see_pages(call) &&
        db_int(call->store->db, 0, "SELECT 1 FROM sensor_source LIMIT 1", "") != 0) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "ledger.sensors",
                                               .icon = "bell",
                                               .label = say(call, MSG_SENSOR_TITLE),
                                               .line = say(call, MSG_SENSOR_LINE),
                                               .go = "sensors"});
    }
}

static void put_reminder(struct ledger_call *call, const char *id, const char *label)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = id,
                                           .icon = "bell",
                                           .tone = OUTLINE_CAUTION,
                                           .label = label,
                                           .go = "sensors"});
}

static void remind(struct ledger_call *call)
{
    if (call->keys == nullptr || !may_see_pages(call)) {
        return;
    }
    (void)put_stray_alarms(call);
    sensor_home_remind(call);
    if (!people_may(call, "")) {
        return;
    }
    if (sensor_station_is_deaf(call->store, call->station)) {
        put_reminder(call, "sensor.deaf", say(call, MSG_SENSOR_DEAF));
    }
    int64_t n = db_int(call->store->db, 0, "SELECT count(*) FROM sensor_unfiled WHERE station = ?1",
                       "s", call->station);
    if (n > 0) {
        put_reminder(call, "sensor.unfiled", say(call, MSG_SENSOR_UNFILED_N, n));
    }
}

const struct ledger sensor_ledger = {"sensors", offer, remind, show};
