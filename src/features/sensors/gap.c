#include "features/sensors/gap.h"

#include "core/store/internal.h"
#include "features/notifications/notification.h"

/* Shorter outages are not gaps, so that a restart or an upgrade does not delay a true alert by a
 * whole day. */
constexpr int LATE_S = 2 * HOUR_S;

void sensor_gap_detect(struct store *store, instant planned_at, instant now)
{
    /* A gap that ends in the future was noted by a clock that has since been corrected. */
    db_run(store->db, "DELETE FROM sensor_gap WHERE ended_at > ?1", "i", now);
    instant last_at = db_int(store->db, 0, "SELECT coalesce(max(ended_at), 0) FROM sensor_gap", "");
    instant restored_at = notification_restored_at(store);
    bool is_restored = restored_at > last_at && restored_at <= now &&
                       restored_at >= planned_at - SENSOR_WATCH_EVERY_S;
    if (is_restored || (now - planned_at > LATE_S && last_at <= planned_at)) {
        /* After a restore the gap begins one interval earlier, because the backup may have been
         * made just after the last check. */
        instant began_at = is_restored ? planned_at - SENSOR_WATCH_EVERY_S : planned_at;
        db_run(store->db, "INSERT INTO sensor_gap(began_at, ended_at) VALUES(?1, ?2)", "ii",
               began_at, now);
    }
}

instant sensor_gap_find_due(struct store *store, instant heard_at, instant patience_s)
{
    instant due_at = heard_at + patience_s, latest_at = INT64_MAX;
    struct query *gaps =
        db_query(store->db,
                 "SELECT began_at, ended_at FROM sensor_gap WHERE ended_at > ?1 ORDER BY ended_at",
                 "i", heard_at);
    while (query_next(gaps) && query_int(gaps, 0) <= due_at) {
        instant began_at = query_int(gaps, 0), ended_at = query_int(gaps, 1);
        due_at += ended_at - (began_at > heard_at ? began_at : heard_at);
        latest_at = latest_at < INT64_MAX ? latest_at : ended_at + patience_s;
    }
    query_end(gaps);
    /* After a restore from backup the limit `latest_at` does not apply, because the backup does not
     * show whether the device or resident stayed silent. */
    bool is_restored = due_at > latest_at && notification_restored_at(store) > heard_at;
    return due_at < latest_at || is_restored ? due_at : latest_at;
}
