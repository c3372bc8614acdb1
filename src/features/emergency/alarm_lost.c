/* The age in days beyond which an op is assumed to be in any backup that an operator would restore,
 * so that it cannot be lost. */
#include "base/str.h"
#include "core/store/internal.h"
#include "features/emergency/alarm.h"

/* Ops older than this are assumed to be in any backup that an operator would restore, so they
 * cannot be lost. */
constexpr int LOST_DAYS = 30;

/* Deletes the alarms that the hub did not send and that no op of this kiosk can raise again. An op
 * that reopens a request does not count: the hub may hold it until a lost earlier op arrives, and
 * then decides anew whether it raises an alarm. */
static void drop_without_op(struct store *store)
{
    struct query *query =
        db_query(store->db,
                 "SELECT id FROM alarm WHERE closed_at >= 0"
                 " AND id NOT IN (SELECT substr(key, 1, 32) FROM stage WHERE tbl = 'alarm')",
                 "");
    while (query_next(query)) {
        struct op_id id;
        char hex[ALARM_ID_SIZE];
        if (str_copy(hex, sizeof hex, query_text(query, 0)) &&
            hex_decode(hex, id.bytes, sizeof id.bytes) &&
            db_int(store->db, 0, "SELECT 1 FROM op WHERE id = ?1 AND kind NOT IN('reopen', 'redo')",
                   "b", id.bytes, sizeof id.bytes) == 0) {
            db_run(store->db, "DELETE FROM alarm WHERE id = ?1", "s", hex);
        }
    }
}

#define OWN_MOVE                                                                                   \
    "SELECT 1 FROM op WHERE code = 'accepted' AND body LIKE '%' || alarm.id || '%' AND kind"

/* Deletes other kiosks' alarms that the hub no longer knows, because nobody could end them. This
 * kiosk's own alarms stay, because it sends their ops again. */
void alarm_drop_lost(struct store *store, const char *own)
{
    db_run(store->db,
           "DELETE FROM alarm WHERE kiosk <> ?1"
           " AND id NOT IN (SELECT substr(key, 1, 32) FROM stage WHERE tbl = 'alarm')",
           "s", own);
    drop_without_op(store);
    /* A restored hub may have lost the record that staff took an alarm, or arrived at it, on
     * another device. Clear that here too, so that the alarm rings on this kiosk as it does at the
     * hub. */
    instant since = store->env->wall(store->env->ctx) - LOST_DAYS * (instant)DAY_S;
    db_run(store->db,
           "UPDATE alarm SET taken_at = 0, taken_by = '', arrived_at = 0, confirmed_by = '',"
           " is_by_link = 0 WHERE taken_at > ?1 AND (is_by_link = 1"
           " OR NOT EXISTS (" OWN_MOVE " IN('alarm_take', 'alarm_arrive')))",
           "i", since);
    db_run(store->db,
           "UPDATE alarm SET arrived_at = 0 WHERE arrived_at > ?1"
           " AND NOT EXISTS (" OWN_MOVE " = 'alarm_arrive')",
           "i", since);
    db_run(store->db,
           "UPDATE alarm SET link_at = 0, link_by = '', lapsed_at = 0 WHERE link_at > ?1", "i",
           since);
    db_run(store->db, "UPDATE alarm SET dropped_at = 0 WHERE dropped_at > ?1", "i", since);
    db_run(store->db,
           "UPDATE alarm SET closed_at = 0, closed_by = '', result = '' WHERE closed_at > ?1"
           " AND NOT EXISTS (" OWN_MOVE " IN('alarm_close', 'sos_off'))",
           "i", since);
}
