/* Facts about how safely the hub's data is kept, for the health checks. Each query is cheap. */
#ifndef CORE_FLEET_SAFEKEEPING_H
#define CORE_FLEET_SAFEKEEPING_H

#include "core/fleet/offsite.h"
#include "core/store/journal/journal.h"

/* The key in the table meta whose value is a struct restore_loss, written as numbers with spaces
 * between them. */
#define META_RESTORE_LOSS "restore_loss"
#define META_JOURNAL_COPY "journal_copy"
/* The key in the table meta for the time of the last backup that lacked the hub's keys. This value
 * is also written to the hub's journal file, as "backed_up_at" is. */
#define META_KEYLESS_AT "keyless_backup_at"

/* ---- entries that a restore has lost ---- */

/* How long the warning about entries lost in a restore is shown. Residents turn up with lost
 * bookings for about a week. */
enum { RESTORE_LOSS_SHOWN_S = 7 * DAY_S };

/* The entries that a restore from a backup has lost. Only those made at the hub can be lost: by
 * phone, on the staff web page, through the API, by sensors or with yizhanctl. Kiosks resend their
 * own. */
struct restore_loss {
    instant restored_at;
    instant from, to; /* the period in which the lost entries were made */
    /* False if it cannot be known whether any entry was made in that period. The counts are then
     * 0. */
    bool is_counted;
    int64_t bookings, requests, others;
};

/* Reads the loss of a recent restore. Returns false if no restore of the last RESTORE_LOSS_SHOWN_S
 * may have lost anything. Staff should enter again what they did in the lost period, and expect
 * residents whose bookings are gone. */
bool restore_loss_read(struct store *store, instant now, struct restore_loss *out);
enum status restore_loss_write(struct store *store, const struct restore_loss *loss) MUST_CHECK;

/* ---- a damaged journal ---- */

/* Returns when the hub set a damaged journal aside and wrote a new one from the database, or 0.
 * Nothing was lost. The remedy is to have the disk checked, and then to delete the file with the
 * ending JOURNAL_DAMAGED_ENDING. The hub deletes it after eight days. */
instant journal_set_aside_at(const char *db_path);

/* ---- the journal's off-site copy ---- */

/* The journal's off-site copy counts as late after this time. yizhan-journal.timer sends it every
 * two minutes. */
enum { JOURNAL_COPY_LATE_S = 30 * MINUTE_S };

/* These read and write the last report on the journal's off-site copy. OFFSITE_PASSED: everything
 * up to `at` is off the machine. OFFSITE_LATE: that was too long ago. OFFSITE_FAILED: the attempt
 * at `at` failed, and `text` says why. The remedy for the last two is "systemctl start
 * yizhan-backup yizhan-journal.timer", and journalctl -u yizhan-journal. */
struct offsite_report journal_copy_read(struct store *store, instant now);
enum status journal_copy_write(struct store *store, const struct offsite_report *report) MUST_CHECK;

/* ---- backups ---- */

/* Whether the last backup was saved without the hub's keys, so that no other machine can use it.
 * The remedy is yizhanctl recovery, and then a new backup. */
bool backup_lacks_keys(struct store *store);
/* Records whether the backup made at `at` includes the hub's keys. Call it together with
 * gauges_note_backup, and with the same time. */
enum status backup_note_keys(struct store *store, instant at, bool has_keys) MUST_CHECK;

/* On PostgreSQL, where a standby hub may run beside the leading one, the leader locks the file
 * whose name is the database path with this ending. Only the leader's machine makes the nightly
 * backup, so a standby's backup folder may be empty. */
#define LEADING_ENDING ".leading"
bool leader_is_here(const char *db_path);

#endif
