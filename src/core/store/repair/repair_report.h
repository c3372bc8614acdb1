/* The report that a kiosk sends after repairing its database, and that the hub keeps for staff. The
 * kiosk repeats the report in each sync session for 30 days, so that it also reaches a hub that was
 * restored from a backup. */
#ifndef CORE_STORE_REPAIR_REPAIR_REPORT_H
#define CORE_STORE_REPAIR_REPAIR_REPORT_H

#include "base/buf.h"
#include "core/store/store.h"

struct json_t;

/* ---- on the kiosk ---- */

/* Starts a report after a repair. The keys of `tickets` are the ticket numbers whose ops may be
 * lost, and `has_gaps` says that other changes may be lost too. An earlier report that is still
 * being sent is merged into this one. */
enum status repair_report_begin(struct store *store, struct json_t *tickets,
                                bool has_gaps) MUST_CHECK;
/* Returns true from a repair until the hub has all of the kiosk's ops and the kiosk has all of the
 * hub's rows. Until then the kiosk does not know how many of its reserved booking places are
 * left. */
bool repair_is_pending(struct store *store);
/* Drops the repair report unless something may be lost. This is for a repair after a rolled-back
 * update, where the disk is not at fault. */
void repair_report_drop_if_harmless(struct store *store);
/* Records that a repaired kiosk has caught up, so that repair_is_pending becomes false, and drops
 * the repair report once it is old enough. Call this whenever kiosk and hub have all of each
 * other's changes. */
enum status repair_note_synced(struct store *store, instant hub_now) MUST_CHECK;
/* Appends ,"repair":{…} to a sync request, if there is a report. */
void repair_report_put(struct store *store, struct buf *out);

/* ---- on the hub ---- */

/* Stores the repair report that a kiosk has sent, within the caller's batch. `report` may be
 * NULL. */
void repair_report_take(struct store *store, const char *kiosk, const struct json_t *report,
                        instant now);

enum { REPAIR_TICKETS_PER_LINE = 4 };
enum { REPAIR_TICKETS_SIZE = REPAIR_TICKETS_PER_LINE * (NUMBER_SHOWN_SIZE + 1) };

/* Calls `each` with the name of each fault (core/fleet/trouble.h) that the kiosk's recent database
 * repairs have caused. For "lost_tickets", `tickets` has a few of the ticket numbers, formatted as
 * on slips. */
void repair_each_trouble(struct store *store, const char *kiosk, instant now,
                         void (*each)(void *ctx, const char *name, const char *tickets), void *ctx);

#endif
