#include "features/sensors/device.h"

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/i18n/msg/households.h"
#include "core/i18n/phrase.h"
#include "core/i18n/say.h"
#include "core/pages/ledger.h"
#include "core/store/internal.h"
#include "features/care/move.h"
#include "features/sensors/content.h"
#include "features/sensors/gap.h"
#include "lib/db/columns.h"

#define DEVICE_COLUMNS(FIRST, NEXT)                                                                \
    FIRST(DEVICE_COLUMN_ID, "id")                                                                  \
    NEXT(DEVICE_COLUMN_SOURCE, "source")                                                           \
    NEXT(DEVICE_COLUMN_CODE, "code")                                                               \
    NEXT(DEVICE_COLUMN_TYPE, "type")                                                               \
    NEXT(DEVICE_COLUMN_STATION, "station")                                                         \
    NEXT(DEVICE_COLUMN_PERSON, "person")                                                           \
    NEXT(DEVICE_COLUMN_ESTATE, "coalesce(h.estate, d.estate)")                                     \
    NEXT(DEVICE_COLUMN_BUILDING, "coalesce(h.building, d.building)")                               \
    NEXT(DEVICE_COLUMN_ATTACHED_AT, "attached_at")                                                 \
    NEXT(DEVICE_COLUMN_DETACHED_AT, "detached_at")                                                 \
    NEXT(DEVICE_COLUMN_HEARD_AT, "coalesce(heard_at, 0)")                                          \
    NEXT(DEVICE_COLUMN_LIFE_AT, "coalesce(life_at, 0)")                                            \
    NEXT(DEVICE_COLUMN_ENTRY, "coalesce(h.entry, 0)")                                              \
    NEXT(DEVICE_COLUMN_HOUSEHOLD, "coalesce(h.household, '')")
enum { COLUMNS_NUMBERED(DEVICE_COLUMNS) };
#define SELECT_DEVICE_COLUMNS "SELECT " COLUMNS_SQL(DEVICE_COLUMNS)

#define SELECT_DEVICES                                                                             \
    SELECT_DEVICE_COLUMNS                                                                          \
    " FROM sensor_device d"                                                                        \
    " LEFT JOIN sensor_seen s ON s.device = id LEFT JOIN sensor_home h ON h.device = id"
#define COPY(to, text) (void)str_copy((to), sizeof(to), (text))

/* Notes whether the resident has a new address. A change of flat gives the resident another
 * household, so no envelope has to be decrypted. */
static void compare_address(struct store *store, const struct person *person, const char *household,
                            struct sensor_device *out)
{
    struct care_move move;
    bool is_same_building =
        str_equal(out->estate, person->estate) && out->building == person->building;
    out->has_new_address = !is_same_building || !str_equal(household, person->household);
    out->has_moved_away = person->state == PERSON_MOVED;
    if (!is_same_building) {
        COPY(out->other_estate, person->estate);
        out->other_building = person->building;
    } else if (out->has_moved_away && care_move_find(store, person->id, &move) &&
               move.state == MOVE_ACCEPTED) {
        COPY(out->other_estate, move.estate);
        out->other_building = (int32_t)db_int(
            store->db, 0,
            "SELECT r.building FROM care_move m JOIN resident r ON r.id = m.new_person"
            " WHERE m.op = ?1 AND r.estate = ?2",
            "is", move.op, move.estate);
    }
}

static bool read_next(struct store *store, struct query *query, struct sensor_device *out)
{
    struct person person;
    if (!query_next(query)) {
        return false;
    }
    *out = (struct sensor_device){.building = (int32_t)query_int(query, DEVICE_COLUMN_BUILDING),
                                  .attached_at = query_int(query, DEVICE_COLUMN_ATTACHED_AT),
                                  .detached_at = query_int(query, DEVICE_COLUMN_DETACHED_AT),
                                  .heard_at = query_int(query, DEVICE_COLUMN_HEARD_AT),
                                  .life_at = query_int(query, DEVICE_COLUMN_LIFE_AT),
                                  .entry = query_int(query, DEVICE_COLUMN_ENTRY)};
    COPY(out->id, query_text(query, DEVICE_COLUMN_ID));
    COPY(out->source, query_text(query, DEVICE_COLUMN_SOURCE));
    COPY(out->code, query_text(query, DEVICE_COLUMN_CODE));
    COPY(out->type, query_text(query, DEVICE_COLUMN_TYPE));
    COPY(out->station, query_text(query, DEVICE_COLUMN_STATION));
    COPY(out->person, query_text(query, DEVICE_COLUMN_PERSON));
    COPY(out->estate, query_text(query, DEVICE_COLUMN_ESTATE));
    if (out->person[0] != '\0' && people_find(store, out->person, &person)) {
        compare_address(store, &person, query_text(query, DEVICE_COLUMN_HOUSEHOLD), out);
    }
    return true;
}

static bool read_one(struct store *store, struct query *query, struct sensor_device *out)
{
    bool is_found = read_next(store, query, out);
    query_end(query);
    return is_found;
}

bool sensor_device_find(struct store *store, const char *id, struct sensor_device *out)
{
    return read_one(store, db_query(store->db, SELECT_DEVICES " WHERE id = ?1", "s", id), out);
}

bool sensor_device_find_attached(struct store *store, const char *source, const char *code,
                                 struct sensor_device *out)
{
    return read_one(store,
                    db_query(store->db,
                             SELECT_DEVICES " WHERE source = ?1 AND code = ?2 AND detached_at = 0",
                             "ss", source, code),
                    out);
}

bool sensor_device_find_by_task(struct store *store, const char *ticket, struct sensor_device *out)
{
    return read_one(store,
                    db_query(store->db,
                             SELECT_DEVICES
                             " WHERE detached_at = 0"
                             " AND id IN (SELECT t.device FROM sensor_task t WHERE t.ticket = ?1)",
                             "s", ticket),
                    out);
}

bool sensor_device_is_managed_by(struct store *store, const struct catalogue *catalogue,
                                 const struct sensor_device *device, const struct member *member)
{
    struct care_file file;
    struct right_matter matter = {
        .is_of_station = true,
        .is_of_own_grid = member_has_grid(member, sensor_device_grid(catalogue, device))};
    return care_file_find(store, device->person, &file)
               ? care_may(member, &file)
               : member_may(member->role, RIGHT_CARE, &matter);
}

size_t sensor_device_list(struct store *store, const char *station, struct arena *arena,
                          struct sensor_device **out)
{
    size_t n = 0;
    size_t room = (size_t)db_int(
        store->db, 0, "SELECT count(*) FROM sensor_device WHERE station = ?1 AND detached_at = 0",
        "s", station);
    *out = arena_array(arena, room, sizeof **out);
    struct query *query = db_query(
        store->db,
        SELECT_DEVICES " WHERE station = ?1 AND detached_at = 0 ORDER BY attached_at DESC, id", "s",
        station);
    while (n < room && read_next(store, query, &(*out)[n])) {
        n++;
    }
    query_end(query);
    return n;
}

size_t sensor_device_list_of(struct store *store, const char *person, struct arena *arena,
                             struct sensor_device **out)
{
    size_t n = 0;
    size_t room = (size_t)db_int(
        store->db, 0, "SELECT count(*) FROM sensor_device WHERE person = ?1 AND detached_at = 0",
        "s", person);
    *out = arena_array(arena, room, sizeof **out);
    if (room > 0) {
        struct query *query =
            db_query(store->db, SELECT_DEVICES " WHERE person = ?1 AND detached_at = 0 ORDER BY id",
                     "s", person);
        while (n < room && read_next(store, query, &(*out)[n])) {
            n++;
        }
        query_end(query);
    }
    return n;
}

bool sensor_device_follow_transfer(struct store *store, struct sensor_device *device)
{
    constexpr int TRANSFERS_MAX = 8;
    struct person person;
    int n = 0;
    for (; device->has_moved_away && n < TRANSFERS_MAX; n++) {
        struct query *query = db_query(
            store->db, "SELECT new_person FROM care_move WHERE person = ?1 AND state = 'accepted'",
            "s", device->person);
        bool is_found = query_next(query) && people_find(store, query_text(query, 0), &person);
        query_end(query);
        if (!is_found) {
            break;
        }
        if (n == 0) {
            COPY(device->other_estate, device->estate);
            device->other_building = device->building;
        }
        COPY(device->person, person.id);
        COPY(device->station, person.station);
        COPY(device->estate, person.estate);
        device->building = person.building;
        device->entry = person.op;
        device->has_new_address = false;
    }
    return n > 0;
}

bool sensor_device_find_by_alarm(struct store *store, const char *alarm, struct sensor_device *out)
{
    struct query *query = db_query(store->db,
                                   "SELECT s.device, s.event, a.station FROM sensor_alarm s"
                                   " JOIN alarm a ON a.id = s.alarm WHERE s.alarm = ?1",
                                   "s", alarm);
    bool is_found = query_next(query) && sensor_device_find(store, query_text(query, 0), out) &&
                    (!str_starts(query_text(query, 1), SENSOR_EVENT_MOVED) ||
                     (sensor_device_follow_transfer(store, out) &&
                      str_equal(out->station, query_text(query, 2))));
    query_end(query);
    return is_found;
}

bool sensor_device_is_in_doubt(const struct sensor_device *device)
{
    return device->detached_at == 0 && (device->has_new_address || device->has_moved_away);
}

const char *sensor_device_grid(const struct catalogue *catalogue,
                               const struct sensor_device *device)
{
    const struct estate *estate = catalogue_find_estate(catalogue, device->estate);
    return estate != nullptr ? estate->grid : "";
}

const char *sensor_device_place(const struct catalogue *catalogue,
                                const struct sensor_device *device, enum lang lang,
                                struct arena *arena)
{
    if (device->estate[0] != '\0') {
        const char *own =
            people_building_words(catalogue, lang, device->estate, device->building, arena);
        if (device->other_estate[0] == '\0') {
            return own;
        }
        /* An SMS or a call has little room, so if both possible buildings are in one estate, name
         * the estate only once. */
        const struct estate *estate = catalogue_find_estate(catalogue, device->estate);
        const char *other =
            estate != nullptr && str_equal(device->estate, device->other_estate) &&
                    device->other_building != 0
                ? building_name(estate, device->other_building, BUILDING_USUAL, lang, arena)
                : people_building_words(catalogue, lang, device->other_estate,
                                        device->other_building, arena);
        return phrase_fill(arena, lang, MSG_SENSOR_HOME_EITHER, own, other);
    }
    const struct station *station = catalogue_find_station(catalogue, device->station);
    return station != nullptr ? text_in(station->name, lang) : device->station;
}

static const char *say_address(struct ledger_call *call, const char *estate, int32_t building,
                               int64_t entry)
{
    json_auto_t *sealed = entry != 0 ? ledger_open(call, entry) : nullptr;
    struct person_details details = person_details_take(sealed, call->arena);
    const char *door = people_door_words(&details, call->lang, call->arena);
    return LP(call, "%s%s%s",
              people_building_words(call->catalogue, call->lang, estate, building, call->arena),
              door[0] != '\0' ? " " : "", door);
}

const char *sensor_device_address(struct ledger_call *call, const struct sensor_device *device)
{
    struct person person;
    if (device->estate[0] == '\0') {
        return sensor_device_place(call->catalogue, device, call->lang, call->arena);
    }
    const char *own = say_address(call, device->estate, device->building, device->entry),
               *other = own;
    if (device->has_new_address && people_find(call->store, device->person, &person)) {
        other = say_address(call, person.estate, person.building, person.op);
    } else if (device->other_estate[0] != '\0') {
        other = say_address(call, device->other_estate, device->other_building, 0);
    }
    return str_equal(own, other) ? own : say(call, MSG_SENSOR_HOME_EITHER, own, other);
}

const char *sensor_device_type_name(const struct catalogue *catalogue,
                                    const struct sensor_device *device, enum lang lang)
{
    const struct sensor_type *type = catalogue_find_sensor_type(catalogue, device->type);
    return type != nullptr ? text_in(type->name, lang) : device->type;
}

bool sensor_device_is_silent(struct store *store, const struct sensor_device *device,
                             const struct sensor_type *type, instant now)
{
    instant heard_at =
        device->heard_at > device->attached_at ? device->heard_at : device->attached_at;
    instant patience_s = type->silent_hours * (instant)HOUR_S;
    return patience_s > 0 && now >= heard_at + patience_s &&
           now >= sensor_gap_find_due(store, heard_at, patience_s);
}

bool sensor_station_is_deaf(struct store *store, const char *station)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM sensor_source s WHERE s.revoked_at <> 0 AND EXISTS (SELECT 1"
                  " FROM sensor_device d WHERE d.source = s.name AND d.station = ?1"
                  " AND d.detached_at = 0) LIMIT 1",
                  "s", station) != 0;
}
