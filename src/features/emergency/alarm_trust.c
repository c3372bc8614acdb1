/* Decides whom an alarm concerns, and whether it is overdue although somebody may have taken it. */
#include "features/emergency/alarm_trust.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/phrase.h"
#include "core/staff/former_post.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "features/care/standing.h"
#include "features/emergency/alarm.h"
#include "features/emergency/alarm_row.h"
#include "features/emergency/content.h"

bool alarm_is_told(struct store *store, const struct alarm *alarm)
{
    struct op_id id;
    return !hex_decode(alarm->id, id.bytes, sizeof id.bytes) ||
           db_int(store->db, 1, "SELECT acked FROM op WHERE id = ?1", "b", id.bytes,
                  sizeof id.bytes) != 0;
}

bool alarm_may_have_request(struct store *store, const struct alarm *alarm,
                            const struct member *member)
{
    struct right_matter request;
    return member_matter(store, member, alarm->ticket, &request) &&
           right_to_have(store, alarm->ticket, member) == REASON_NONE &&
           (request.is_own || member_may(member->role, right_of_move(OP_TAKE), &request));
}

bool alarm_has_place(const struct alarm *alarm, const struct catalogue *catalogue)
{
    const char *where = alarm->where[LANG_ZH];
    if (alarm->ticket[0] == '\0') {
        return !phrase_is(where, MSG_ALARM_ASK_PLACE) &&
               !phrase_begins(where, MSG_SENSOR_PLACE_UNKNOWN);
    }
    bool is_vague = phrase_is(where, MSG_DANGER_SEE_PLACE);
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        is_vague = is_vague || str_equal(where, text_in(catalogue->grids[i].name, LANG_ZH));
    }
    return !is_vague;
}

instant alarm_arrive_by(const struct alarm *alarm)
{
    instant soonest = alarm->taken_at + ALARM_WAY_MINUTES * (instant)MINUTE_S;
    return alarm->due_at > soonest ? alarm->due_at : soonest;
}

bool alarm_concerns(struct store *store, const char *origin, const char *station)
{
    /* Reads the station's emergency settings from the content version that the caller already
     * holds, without reloading it. A kiosk keeps one version for a whole visit. */
    const struct emergency *emergency =
        catalogue_find_emergency(store_catalogue_locked(store), origin);
    /* A kiosk receives only the alarms that concern it. */
    bool is_so = !is_hub(store) || str_equal(origin, station);
    for (size_t i = 0; emergency != nullptr && i < emergency->neighbours_len; i++) {
        is_so = is_so || str_equal(emergency->neighbours[i], station);
    }
    return is_so;
}

bool alarm_is_taker_gone(struct store *store, const struct alarm *alarm)
{
    struct member taker;
    return member_find(store, alarm->taken_by, &taker) &&
           (!taker.is_active || (former_post_has_moved(store, &taker, alarm->station) &&
                                 !alarm_concerns(store, alarm->station, taker.station)));
}

bool alarm_is_overdue_at(const struct alarm *alarm, bool is_taker_gone, instant now)
{
    return alarm->taken_at != 0 && !alarm->is_by_link && alarm->arrived_at == 0 &&
           alarm->closed_at == 0 && (is_taker_gone || now >= alarm_arrive_by(alarm));
}

instant alarm_find_arrival(struct store *store, const struct alarm *alarm)
{
    if (alarm->arrived_at != 0 || alarm->taken_at == 0 || alarm->is_by_link ||
        !str_equal(alarm->kind, "care")) {
        return alarm->arrived_at;
    }
    return db_int(
        store->db, 0,
        "SELECT coalesce(min(e.at), 0) FROM care_file f JOIN care_event w ON w.person = f.person"
        " JOIN care_entry e ON e.person = f.person WHERE f.station = ?4 AND w.kind = 'whistle'"
        " AND w.ref = ?1 AND e.result = 'seen' AND e.member = ?2 AND e.undone = ''"
        " AND e.turn > w.turn AND " CARE_NEWS_AT " >= ?3",
        "ssis", alarm->id, alarm->taken_by, alarm->raised_at, alarm->station);
}

/* Returns whether the alarm is overdue and nobody has arrived. The account of the staff member who
 * took the alarm is read only if the result depends on it. */
bool alarm_is_overdue(struct store *store, const struct alarm *alarm, instant now)
{
    return (alarm_is_overdue_at(alarm, false, now) ||
            (alarm_is_overdue_at(alarm, true, now) && alarm_is_taker_gone(store, alarm))) &&
           alarm_find_arrival(store, alarm) == 0;
}

instant alarm_find_next_deadline(struct store *store, instant now)
{
    instant next = 0;
    struct query *query = db_query(store->db,
                                   "SELECT " ALARM_COLUMNS " FROM alarm WHERE closed_at = 0"
                                   " AND arrived_at = 0 AND (due_at >= ?1 OR taken_at > ?2)",
                                   "ii", now, now - ALARM_WAY_MINUTES * (instant)MINUTE_S);
    while (query_next(query)) {
        struct alarm alarm;
        alarm_row_read(query, &alarm);
        const instant deadlines[] = {alarm.due_at + 1,
                                     alarm.taken_at != 0 ? alarm_arrive_by(&alarm) : 0};
        for (size_t i = 0; i < sizeof deadlines / sizeof deadlines[0]; i++) {
            if (deadlines[i] > now && (next == 0 || deadlines[i] < next)) {
                next = deadlines[i];
            }
        }
    }
    return next;
}

instant alarm_last_taking(const struct alarm *alarm)
{
    return alarm->taken_at > alarm->link_at ? alarm->taken_at : alarm->link_at;
}

void alarm_drop_taking(struct store *store, const struct alarm *alarm, instant now)
{
    char key[2 * ALARM_ID_SIZE], body[3 * ALARM_ID_SIZE];
    snprintf(key, sizeof key, "%s/taken", alarm->id);
    snprintf(body, sizeof body, "{\"op\":\"%s\",\"after\":%" PRId64 "}", alarm->id,
             alarm_last_taking(alarm));
    due_submit(store, OP_ALARM_LINK_LAPSE, key, now, body, now);
}

bool alarm_signer_may(struct application *a, enum right right, const char *station)
{
    struct member member;
    if (a->context->member == nullptr) {
        return true;
    }
    return right_signer(a, &member) &&
           (member.station[0] == '\0' || str_equal(member.station, station)) &&
           member_may(member.role, right,
                      &(struct right_matter){.is_of_station = true, .is_of_own_grid = true});
}
