#include "features/notifications/failover.h"

#include "features/notifications/rows.h"

void notification_note_failover(struct store *store, instant now)
{
    /* The loop goes from the highest id down. Ending a row can add new rows, which nobody can have
     * sent, and their higher ids keep them out. */
    int64_t row = INT64_MAX;
    while ((row = db_int(store->db, 0,
                         "SELECT coalesce(max(id), 0) FROM notification WHERE state = 'queued'"
                         " AND way <> 'post' AND priority IN(?1, ?2) AND next_at <= ?3 AND id < ?4",
                         "iiii", (int64_t)NOTIFICATION_ROUTINE, (int64_t)NOTIFICATION_RESIDENT, now,
                         row)) != 0) {
        rows_finish(store, row, NOTIFICATION_UNKNOWN, "interrupted", now);
    }
}
