#include "features/requests/attachments.h"

#include "lib/db/db.h"

void request_attachments_schedule(struct store *store, const char *ticket)
{
    struct db *db = store_db(store);
    instant closed_at = db_int(db, -1,
                               "SELECT coalesce(closed_at, 0) FROM request WHERE ticket = ?1 AND"
                               " (EXISTS(SELECT 1 FROM request_note WHERE ticket = ?1)"
                               " OR EXISTS(SELECT 1 FROM request_photo WHERE ticket = ?1))",
                               "s", ticket);
    if (closed_at < 0) {
        return;
    }
    /* The retention period of a note that was written after the request was closed counts from when
     * it was written. */
    db_run(db,
           "UPDATE envelope SET erase_at = erase_days * 86400 +"
           " (SELECT CASE WHEN n.at > r.closed_at THEN n.at ELSE r.closed_at END"
           "  FROM request_note n JOIN request r ON r.ticket = n.ticket"
           "  WHERE n.ticket = ?1 AND n.op = envelope.op)"
           " WHERE box IS NOT NULL AND op IN (SELECT op FROM request_note WHERE ticket = ?1)",
           "s", ticket);
    /* An update rewrites the whole photo, so rows whose time is already right are left alone. */
    db_run(db,
           "UPDATE envelope SET erase_at = nullif(?2, 0) + erase_days * 86400"
           " WHERE op IN (SELECT op FROM request_photo WHERE ticket = ?1) AND box IS NOT NULL"
           " AND coalesce(erase_at - erase_days * 86400, 0) <> ?2",
           "si", ticket, closed_at);
}
