/* A kiosk that was set back knows its earlier alarms only from the hub. If a restored hub has lost
 * them too, no op is left to offer again, and nobody could take or close them. */
#include "base/str.h"
#include "core/store/internal.h"
#include "features/emergency/alarm.h"

/* Older ops are in every backup that an operator would restore. */
constexpr int LOST_DAYS = 30;

/* A reopening may have to wait for a lost step, so the hub decides again whether it rings. */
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

/* Its own it offers again. Nobody could end one that the hub does not know. */
void alarm_drop_lost(struct store *store, const char *own)
{
    db_run(store->db,
           "DELETE FROM alarm WHERE kiosk <> ?1"
           " AND id NOT IN (SELECT substr(key, 1, 32) FROM stage WHERE tbl = 'alarm')",
           "s", own);
    drop_without_op(store);
    /* A restored hub may have lost what was done elsewhere. Then it rings here as it does there. */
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
