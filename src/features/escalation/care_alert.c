#include "features/escalation/care_alert.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/care/standing.h"
#include "features/care/task.h"

enum care_alert_change care_alert_check(struct store *store, const char *person, instant now,
                                        char station[KIOSK_ID_SIZE])
{
    struct care_file file;
    struct care_standing standing = {.alert = CARE_CALM};
    if (care_file_find(store, person, &file)) {
        care_stand(store, &file, now, &standing);
    }
    instant knocked_at = standing.knocked_at;
    const char *taker = standing.taken_until != 0 ? standing.taker : "";
    instant next_at = standing.taken_until != 0 ? standing.taken_until : standing.rings_at;
    if (standing.watched_from > now && (next_at <= now || standing.watched_from < next_at)) {
        next_at = standing.watched_from;
    }
    if (standing.confirm_by > now && (next_at <= now || standing.confirm_by < next_at)) {
        next_at = standing.confirm_by;
    }
    if (next_at > now) {
        due_set(store, CARE_ALERT_DUE, person, next_at);
    }
    struct query *query =
        db_query(store->db,
                 "SELECT station, knocked_at, is_attended, taker FROM care_alert WHERE person = ?1",
                 "s", person);
    bool is_known = query_next(query);
    bool is_same_door = is_known && query_int(query, 1) == knocked_at &&
                        (query_int(query, 2) != 0) == (knocked_at != 0);
    bool is_same = is_same_door && str_equal(query_text(query, 3), taker);
    str_copy(station, KIOSK_ID_SIZE, is_known ? query_text(query, 0) : file.person.station);
    query_end(query);
    if (standing.alert == CARE_CALM ? !is_known : is_same) {
        return CARE_ALERT_SAME;
    }
    if (standing.alert == CARE_CALM) {
        db_run(store->db, "DELETE FROM care_alert WHERE person = ?1", "s", person);
        return CARE_ALERT_EASED;
    }
    db_run(store->db,
           "INSERT INTO care_alert(person, station, at, is_attended, knocked_at, taker, is_dropped)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7) ON CONFLICT(person) DO UPDATE"
           " SET is_attended = ?4, knocked_at = ?5, taker = ?6, is_dropped = ?7",
           "ssiiisi", person, station, now, (int64_t)(knocked_at != 0), knocked_at, taker,
           (int64_t)standing.is_dropped);
    if (taker[0] != '\0') {
        return CARE_ALERT_EASED;
    }
    return knocked_at != 0 ? CARE_ALERT_KNOCKED : CARE_ALERT_NEW;
}

/* Updates the alert of each resident whose id the query returns, and returns whether any alert is
 * new. The ids are read first, because the updates change the table. */
static bool check_each(struct store *store, struct query *query, instant now)
{
    SCOPED_BUF ids = {};
    char station[KIOSK_ID_SIZE];
    bool has_new = false;
    while (query_next(query)) {
        buf_puts(&ids, query_text(query, 0));
        buf_putc(&ids, '\0');
    }
    for (size_t at = 0; at < ids.len; at += strlen(ids.data + at) + 1) {
        enum care_alert_change change = care_alert_check(store, ids.data + at, now, station);
        has_new = has_new || change == CARE_ALERT_NEW || change == CARE_ALERT_KNOCKED;
    }
    return has_new;
}

bool care_alert_scan(struct store *store, const char *station, instant now)
{
    /* Deletes the alerts of earlier days, so that a resident who is still not heard of raises a new
     * alert today. */
    db_run(store->db, "DELETE FROM care_alert WHERE station = ?1 AND at < ?2", "si", station,
           instant_of_day(day_of_instant(now), 0));
    return check_each(
        store,
        db_query(
            store->db,
            "SELECT person FROM care_file WHERE station = ?1 AND closed_at = 0 ORDER BY person",
            "s", station),
        now);
}

bool care_alert_verify(struct store *store, const char *station, instant now)
{
    return check_each(store,
                      db_query(store->db,
                               "SELECT person FROM care_alert WHERE station = ?1 ORDER BY person",
                               "s", station),
                      now);
}

bool care_alert_covers_report(struct store *store, const char *ticket, bool has_rung, instant now)
{
    struct care_file file;
    struct care_standing standing;
    struct query *query = db_query(
        store->db,
        "SELECT w.person, " CARE_NEWS_AT " - r.filed_at"
        " FROM request r JOIN warden_report w ON w.op = r.op"
        " JOIN care_entry e ON e.person = w.person WHERE r.ticket = ?1 AND w.is_door = 1"
        " AND e.undone = '' AND (" CARE_NEWS_AT " >= r.filed_at OR e.result = 'going' AND ?2 <> 0)"
        " AND (e.result = 'going' OR e.result IN" CARE_NEWS_RESULTS ")"
        " ORDER BY 2 DESC LIMIT 1",
        "si", ticket, (int64_t)has_rung);
    bool has_entry = query_next(query) && care_file_find(store, query_text(query, 0), &file);
    bool is_newer = has_entry && query_int(query, 1) >= 0;
    query_end(query);
    if (!has_entry) {
        return false;
    }
    care_stand(store, &file, now, &standing);
    return standing.taken_until != 0 ||
           (is_newer && standing.alert == CARE_CALM && standing.failed_on == 0);
}

size_t care_alert_list_stewards(struct store *store, const char *station, struct arena *arena,
                                const char ***out)
{
    size_t n = 0,
           most = (size_t)db_int(store->db, 0, "SELECT count(*) FROM care_alert WHERE station = ?1",
                                 "s", station);
    struct query *query = db_query(
        store->db,
        "SELECT DISTINCT f.steward FROM care_alert a JOIN care_file f ON f.person = a.person"
        " WHERE a.station = ?1 AND a.taker = '' AND f.steward <> '' ORDER BY f.steward",
        "s", station);
    *out = arena_array(arena, most + 1, sizeof **out);
    while (n < most && query_next(query)) {
        (*out)[n++] = arena_strdup(arena, query_text(query, 0));
    }
    query_end(query);
    return n;
}

/* Returns whether the staff member who took the care case should be alerted again. One who knocked
 * in vain is left alone for CARE_DOOR_MINUTES, because they need their phone to reach the
 * family. */
static bool is_taker_overdue(struct store *store, const struct care_file *file,
                             const struct care_standing *standing, instant now)
{
    struct member taker;
    bool is_door_overdue = standing->knocked_at != 0 &&
                           now >= standing->knocked_at + CARE_DOOR_MINUTES * (instant)MINUTE_S;
    return (standing->is_dropped || is_door_overdue) &&
           member_find(store, standing->taker, &taker) &&
           care_works_at(&taker, file->person.station);
}

/* Writes to `out` the staff members who took one of the station's care alerts and are overdue with
 * a result. Returns how many. */
static size_t list_overdue_takers(struct store *store, const char *station, instant now,
                                  struct arena *arena, const char **out)
{
    size_t n = 0;
    struct query *query = db_query(store->db,
                                   "SELECT person FROM care_alert WHERE station = ?1 AND taker = ''"
                                   " AND (is_dropped <> 0 OR knocked_at <> 0) ORDER BY person",
                                   "s", station);
    while (query_next(query)) {
        struct care_file file;
        struct care_standing standing;
        if (!care_file_find(store, query_text(query, 0), &file)) {
            continue;
        }
        care_stand(store, &file, now, &standing);
        if (is_taker_overdue(store, &file, &standing, now)) {
            out[n++] = arena_strdup(arena, standing.taker);
        }
    }
    return n;
}

size_t care_alert_list_callers(struct store *store, const char *station, instant now,
                               struct arena *arena, const char ***out)
{
    size_t n = 0,
           most = (size_t)db_int(store->db, 0, "SELECT count(*) FROM care_alert WHERE station = ?1",
                                 "s", station);
    const struct care_plan *plan = catalogue_find_care(store_catalogue_locked(store), station);
    struct query *query = db_query(
        store->db,
        "SELECT a.person, r.kind FROM care_alert a JOIN care_rhythm r ON r.person = a.person"
        " WHERE a.station = ?1 AND a.taker = '' ORDER BY a.person, r.kind",
        "s", station);
    *out = arena_array(arena, 2 * most + 1, sizeof **out);
    while (n < most && query_next(query)) {
        struct care_file file;
        const struct care_kind *kind = care_find_kind(plan, query_text(query, 1));
        if (kind == nullptr || kind->way != CARE_BY_CALL ||
            !care_file_find(store, query_text(query, 0), &file)) {
            continue;
        }
        struct care_owed owed = care_find_owed(store, &file, kind, day_of_instant(now), now);
        if (owed.as != CARE_AS_STEWARD && (n == 0 || !str_equal((*out)[n - 1], owed.member))) {
            (*out)[n++] = arena_strdup(arena, owed.member);
        }
    }
    query_end(query);
    return n + list_overdue_takers(store, station, now, arena, *out + n);
}

/* Counts the residents who have given no sign of life since a failed contact attempt that staff
 * have undone. An open curtain or a later change in the register counts as such a sign. */
int64_t care_alert_count_mistakes(struct store *store, const char *station, instant now)
{
    return db_int(
        store->db, 0,
        "SELECT count(DISTINCT f.person) FROM care_file f JOIN resident p ON p.id = f.person"
        " JOIN care_event u ON u.person = f.person JOIN care_entry e ON e.id = u.ref"
        " WHERE f.station = ?1 AND f.closed_at = 0 AND u.kind = 'care_undo' AND u.at > ?2"
        " AND e.result IN('unanswered', 'shut', 'unreached') AND e.undone <> ''"
        " AND p.state_at <= e.at AND NOT EXISTS (SELECT 1 FROM care_entry n"
        "  WHERE n.person = f.person AND n.day >= e.day AND n.undone = ''"
        "  AND (n.result = 'open' OR n.result IN" CARE_NEWS_RESULTS "))",
        "si", station, now - DAY_S);
}

bool care_alert_has_later_news(struct store *store, const char *station, instant now)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM care_file f JOIN care_entry n ON n.person = f.person"
                  " WHERE f.station = ?1 AND n.undone = ''"
                  " AND (n.result = 'open' OR n.result IN" CARE_NEWS_RESULTS ")"
                  " AND n.at > (SELECT max(u.at) FROM care_file g"
                  "  JOIN care_event u ON u.person = g.person"
                  "  WHERE g.station = ?1 AND u.kind = 'care_undo' AND u.at > ?2) LIMIT 1",
                  "si", station, now - DAY_S) != 0;
}
