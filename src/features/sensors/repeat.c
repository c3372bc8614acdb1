#include "features/sensors/repeat.h"

#include "base/str.h"
#include "core/store/internal.h"
#include "features/sensors/stray.h"
#include "lib/db/columns.h"

/* By a device's own clock, a late report may be this much older than the one that overtook it. */
constexpr int OVERTAKEN_S = 15 * MINUTE_S;

/* This long after arriving at an alarm, staff may have left again without closing it. */
constexpr int STAY_S = 10 * MINUTE_S;

constexpr int PUSH_KEPT_S = 3 * DAY_S;

bool sensor_repeat_note_push(struct store *store, const char *id, instant now)
{
    db_run(store->db, "DELETE FROM sensor_push WHERE at < ?1", "i", now - PUSH_KEPT_S);
    bool is_new = db_int(store->db, 0, "SELECT 1 FROM sensor_push WHERE id = ?1", "s", id) == 0;
    if (is_new) {
        db_run(store->db, "INSERT INTO sensor_push(id, at) VALUES(?1, ?2)", "si", id, now);
    }
    return is_new;
}

struct earlier_alarm {
    instant reported_at, raised_at, arrived_at, closed_at;
    bool is_own_time;
    /* The alarm was raised before the device was attached where it is now. */
    bool is_of_former_place;
};

/* Returns when new reports stop joining an alarm that nobody closes. */
static instant find_lapse(const struct earlier_alarm *alarm)
{
    instant latest = alarm->raised_at + SENSOR_SAME_ALARM_S, gone_at = alarm->arrived_at + STAY_S;
    return alarm->arrived_at != 0 && gone_at < latest ? gone_at : latest;
}

/* Returns whether new reports still join the alarm. Only the hub's clock is used, and it may have
 * been set back since the alarm. */
static bool is_open(const struct earlier_alarm *alarm, instant now)
{
    return !alarm->is_of_former_place && alarm->closed_at == 0 && now < find_lapse(alarm) &&
           now > alarm->raised_at - SENSOR_SAME_ALARM_S;
}

static instant find_end(const struct earlier_alarm *alarm, const struct sensor_device *device)
{
    instant end = alarm->closed_at != 0 ? alarm->closed_at : find_lapse(alarm);
    return alarm->is_of_former_place && device->attached_at < end ? device->attached_at : end;
}

/* Returns whether the report was made before `end`. It allows for a clock that is slow by as much
 * as the alarm's first report seemed late. */
static bool is_made_before(const struct earlier_alarm *alarm, struct sensor_times times,
                           instant end)
{
    instant slow_s = alarm->raised_at - alarm->reported_at;
    bool by_platform = times.pushed_at + slow_s < end;
    bool by_device = alarm->is_own_time && times.at + slow_s < end &&
                     (times.at >= alarm->reported_at - OVERTAKEN_S || times.pushed_at < end);
    return end <= times.now && times.now < end + SENSOR_LATE_S &&
           times.at >= alarm->reported_at - SENSOR_LATE_S && (by_platform || by_device);
}

#define EARLIER_COLUMNS(FIRST, NEXT)                                                               \
    FIRST(EARLIER_COLUMN_DEVICE, "s.device")                                                       \
    NEXT(EARLIER_COLUMN_REPORTED_AT, "s.at")                                                       \
    NEXT(EARLIER_COLUMN_RAISED_AT, "a.raised_at")                                                  \
    NEXT(EARLIER_COLUMN_CLOSED_AT, "a.closed_at")                                                  \
    NEXT(EARLIER_COLUMN_IS_OWN_TIME, "s.is_own_time")                                              \
    NEXT(EARLIER_COLUMN_ARRIVED_AT, "a.arrived_at")
enum { COLUMNS_NUMBERED(EARLIER_COLUMNS) };
#define SELECT_EARLIER_COLUMNS "SELECT " COLUMNS_SQL(EARLIER_COLUMNS)

enum sensor_repeat sensor_repeat_find(struct store *store, const struct sensor_device *device,
                                      const char *event, struct sensor_times times)
{
    enum sensor_repeat found = SENSOR_NEW_ALARM;
    char stray[SENSOR_ID_SIZE];
    sensor_stray_make_id(store, device->source, device->code, stray);
    struct query *query = db_query(
        store->db,
        SELECT_EARLIER_COLUMNS
        " FROM sensor_alarm s JOIN alarm a ON a.id = s.alarm WHERE s.event = ?1 AND s.device IN"
        " (SELECT id FROM sensor_device WHERE source = ?2 AND code = ?3 UNION SELECT ?4)"
        " AND (a.closed_at = 0 OR a.closed_at > ?5)",
        "ssssi", event, device->source, device->code, stray, times.at);
    while (found != SENSOR_OF_OPEN_ALARM && query_next(query)) {
        struct earlier_alarm earlier = {
            .reported_at = query_int(query, EARLIER_COLUMN_REPORTED_AT),
            .raised_at = query_int(query, EARLIER_COLUMN_RAISED_AT),
            .arrived_at = query_int(query, EARLIER_COLUMN_ARRIVED_AT),
            .closed_at = query_int(query, EARLIER_COLUMN_CLOSED_AT),
            .is_own_time = query_int(query, EARLIER_COLUMN_IS_OWN_TIME) != 0,
            .is_of_former_place = !str_equal(query_text(query, EARLIER_COLUMN_DEVICE), device->id),
        };
        bool is_still_open = is_open(&earlier, times.now);
        if (is_still_open || is_made_before(&earlier, times, find_end(&earlier, device))) {
            found = is_still_open ? SENSOR_OF_OPEN_ALARM : SENSOR_OF_PAST_ALARM;
        }
    }
    query_end(query);
    return found;
}
