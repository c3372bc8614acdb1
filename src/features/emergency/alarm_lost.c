/* A kiosk that was set back knows its earlier alarms only from the hub. If a restored hub has lost
 * them too, no op is left to offer again, and nobody could take or close them. */
#include "base/str.h"
#include "core/store/internal.h"
#include "features/emergency/alarm.h"

void alarm_drop_lost(struct store *store)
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
            db_int(store->db, 0, "SELECT 1 FROM op WHERE id = ?1", "b", id.bytes,
                   sizeof id.bytes) == 0) {
            db_run(store->db, "DELETE FROM alarm WHERE id = ?1", "s", hex);
        }
    }
}
