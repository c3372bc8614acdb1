/* The table of drills. */
#include "features/alarm_chain/drill_row.h"

#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/text.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/emergency/alarm.h"
#include "features/notifications/notification.h"
#include "lib/db/columns.h"

#define DRILL_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(DRILL_COLUMN_ID, "id")                                                                   \
    NEXT(DRILL_COLUMN_STATION, "station")                                                          \
    NEXT(DRILL_COLUMN_PLANNED_BY, "planned_by")                                                    \
    NEXT(DRILL_COLUMN_TAKEN_BY, "taken_by")                                                        \
    NEXT(DRILL_COLUMN_STATE, "state")                                                              \
    NEXT(DRILL_COLUMN_PLANNED_AT, "planned_at")                                                    \
    NEXT(DRILL_COLUMN_STARTS_AT, "starts_at")                                                      \
    NEXT(DRILL_COLUMN_NEXT_AT, "next_at")                                                          \
    NEXT(DRILL_COLUMN_ENDED_AT, "ended_at")                                                        \
    NEXT(DRILL_COLUMN_ROUND, "round")                                                              \
    NEXT(DRILL_COLUMN_HAS_NEIGHBOURS, "has_neighbours")
enum { COLUMNS_NUMBERED(DRILL_COLUMNS) };
#define COLUMNS COLUMNS_SQL(DRILL_COLUMNS)

constexpr int RUNNING_MAX = 64;

static size_t read_rows(struct query *query, struct drill *out, size_t max)
{
    size_t n = 0;
    for (; n < max && query_next(query); n++) {
        struct drill *drill = &out[n];
        *drill =
            (struct drill){.state = (enum drill_state)query_int(query, DRILL_COLUMN_STATE),
                           .planned_at = query_int(query, DRILL_COLUMN_PLANNED_AT),
                           .starts_at = query_int(query, DRILL_COLUMN_STARTS_AT),
                           .next_at = query_int(query, DRILL_COLUMN_NEXT_AT),
                           .ended_at = query_int(query, DRILL_COLUMN_ENDED_AT),
                           .round = query_int(query, DRILL_COLUMN_ROUND),
                           .has_neighbours = query_int(query, DRILL_COLUMN_HAS_NEIGHBOURS) != 0};
        str_copy(drill->id, sizeof drill->id, query_text(query, DRILL_COLUMN_ID));
        str_copy(drill->station, sizeof drill->station, query_text(query, DRILL_COLUMN_STATION));
        str_copy(drill->planned_by, sizeof drill->planned_by,
                 query_text(query, DRILL_COLUMN_PLANNED_BY));
        str_copy(drill->taken_by, sizeof drill->taken_by, query_text(query, DRILL_COLUMN_TAKEN_BY));
    }
    query_end(query);
    return n;
}

bool drill_find(struct store *store, const char *id, struct drill *out)
{
    return read_rows(db_query(store->db, "SELECT " COLUMNS " FROM drill WHERE id = ?1", "s", id),
                     out, 1) == 1;
}

static size_t list(struct store *store, const char *station, enum drill_state first,
                   enum drill_state last, struct drill *out, size_t max)
{
    return read_rows(db_query(store->db,
                              "SELECT " COLUMNS " FROM drill WHERE station = ?1"
                              " AND state BETWEEN ?2 AND ?3 ORDER BY number DESC LIMIT ?4",
                              "siii", station, (int64_t)first, (int64_t)last, (int64_t)max),
                     out, max);
}

bool drill_find_open(struct store *store, const char *station, struct drill *out)
{
    return list(store, station, DRILL_PLANNED, DRILL_RUNNING, out, 1) == 1;
}

bool drill_find_calling(struct store *store, const char *station, struct drill *out)
{
    struct drill all[RUNNING_MAX];
    size_t n =
        read_rows(db_query(store->db,
                           "SELECT " COLUMNS " FROM drill WHERE state = ?2"
                           " AND (station = ?1 OR has_neighbours <> 0) ORDER BY station <> ?1, id",
                           "si", station, (int64_t)DRILL_RUNNING),
                  all, RUNNING_MAX);
    for (size_t i = 0; i < n; i++) {
        if (alarm_concerns(store, all[i].station, station)) {
            *out = all[i];
            return true;
        }
    }
    return false;
}

bool drill_find_decided(struct store *store, const char *station, struct drill *out)
{
    return list(store, station, DRILL_PASSED, DRILL_UNSENT, out, 1) == 1;
}

size_t drill_list(struct store *store, const char *station, struct drill *out, size_t max)
{
    return list(store, station, DRILL_PLANNED, DRILL_INTERRUPTED, out, max);
}

void drill_write(struct store *store, const struct drill *drill)
{
    db_run(store->db,
           "INSERT INTO drill(" COLUMNS ", number) VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10,"
           " ?11, (SELECT coalesce(max(number), 0) + 1 FROM drill WHERE station = ?2))"
           " ON CONFLICT(id) DO UPDATE SET taken_by = excluded.taken_by, state = excluded.state,"
           " starts_at = excluded.starts_at, next_at = excluded.next_at,"
           " ended_at = excluded.ended_at, round = excluded.round,"
           " has_neighbours = excluded.has_neighbours",
           "ssssiiiiiii", drill->id, drill->station, drill->planned_by, drill->taken_by,
           (int64_t)drill->state, drill->planned_at, drill->starts_at, drill->next_at,
           drill->ended_at, drill->round, (int64_t)drill->has_neighbours);
}

bool drill_is_unrung(struct store *store, const struct drill *drill)
{
    return (drill->state == DRILL_PASSED || drill->state == DRILL_UNANSWERED) &&
           db_int(
               store->db, 0,
               "SELECT 1 FROM notification WHERE topic = ?1 AND ref = ?2 AND way = 'call'"
               " AND NOT EXISTS (SELECT 1 FROM notification c WHERE c.topic = ?1 AND c.ref = ?2"
               " AND c.way = 'call' AND (c.state IN('sending', 'sent', 'unknown') OR c.code = ?3))"
               " LIMIT 1",
               "sss", DRILL_TOPIC, drill->id, NOTIFICATION_UNANSWERED) != 0;
}

static const char *say_end(struct store *store, const struct drill *drill, enum lang lang,
                           struct arena *arena)
{
    static const enum msg others[] = {[DRILL_PLANNED] = MSG_DRILL_IS_PLANNED,
                                      [DRILL_RUNNING] = MSG_DRILL_IS_RUNNING,
                                      [DRILL_UNSENT] = MSG_DRILL_WAS_UNSENT,
                                      [DRILL_GAVE_WAY] = MSG_DRILL_GAVE_WAY,
                                      [DRILL_CALLED_OFF] = MSG_DRILL_WAS_CALLED_OFF,
                                      [DRILL_INTERRUPTED] = MSG_DRILL_WAS_INTERRUPTED};
    struct member member;
    instant seconds = drill->ended_at > drill->starts_at ? drill->ended_at - drill->starts_at : 0;
    if (drill->state == DRILL_UNANSWERED) {
        return text_fmt(arena, lang, MSG_DRILL_WAS_UNANSWERED,
                        text_number(arena, seconds / MINUTE_S));
    }
    if (drill->state != DRILL_PASSED) {
        return text_get(lang, others[drill->state]);
    }
    bool is_short = seconds < 2 * (instant)MINUTE_S;
    return text_fmt(arena, lang, is_short ? MSG_DRILL_TAKEN_SECONDS : MSG_DRILL_TAKEN_MINUTES,
                    member_find(store, drill->taken_by, &member) ? member.name : drill->taken_by,
                    text_number(arena, is_short ? seconds : seconds / MINUTE_S));
}

const char *drill_say_outcome(struct store *store, const struct drill *drill, enum lang lang,
                              struct arena *arena)
{
    const char *end = say_end(store, drill, lang, arena);
    return drill_is_unrung(store, drill) ? text_fmt(arena, lang, MSG_DRILL_WITHOUT_CALLS, end)
                                         : end;
}
