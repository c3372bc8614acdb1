/* Facts about how safely the hub's data is kept, for the health checks. Each query is cheap. */
#ifndef CORE_FLEET_SAFEKEEPING_H
#define CORE_FLEET_SAFEKEEPING_H

#include "core/fleet/offsite.h"
#include "core/store/journal/journal.h"

/* Its value is the members of struct restore_loss, as numbers with spaces between them. */
#define META_RESTORE_LOSS "restore_loss"
#define META_JOURNAL_COPY "journal_copy"
/* The time of the last backup without keys. The journal carries it, as it does "backed_up_at". */
#define META_KEYLESS_AT "keyless_backup_at"

/* ---- a restore's loss ---- */

/* Residents come with lost bookings for about this long. */
enum { RESTORE_LOSS_SHOWN_S = 7 * DAY_S };

/* Entries that were made at the hub: by phone, on the staff web page, through the API, by sensors
 * or with yizhanctl. Kiosks resend their own. */
struct restore_loss {
    instant restored_at;
    instant from, to; /* the hours in which the entries were made */
    /* False: nobody can know whether any entry was made in these hours, and the counts are 0. */
    bool is_counted;
    int64_t bookings, requests, others;
};

/* False if no restore of the last RESTORE_LOSS_SHOWN_S may have lost anything. Staff should enter
 * again what they did in these hours, and expect residents whose bookings are gone. */
bool restore_loss_read(struct store *store, instant now, struct restore_loss *out);
enum status restore_loss_write(struct store *store, const struct restore_loss *loss) MUST_CHECK;

/* ---- a damaged journal ---- */

/* When the hub set a damaged journal aside and wrote a new one from the database, or 0. Nothing was
 * lost. The remedy is to have the disk checked, and then to delete the file with the ending
 * JOURNAL_DAMAGED_ENDING. The hub deletes it after eight days. */
instant journal_set_aside_at(const char *db_path);

/* ---- the journal's off-site copy ---- */

/* yizhan-journal.timer sends it every two minutes. */
enum { JOURNAL_COPY_LATE_S = 30 * MINUTE_S };

/* OFFSITE_PASSED: everything up to `at` is off the machine. OFFSITE_LATE: that was too long ago.
 * OFFSITE_FAILED: the try at `at` failed, and `text` says why. The remedy for both is
 * "systemctl start yizhan-backup yizhan-journal.timer", and journalctl -u yizhan-journal. */
struct offsite_report journal_copy_read(struct store *store, instant now);
enum status journal_copy_write(struct store *store, const struct offsite_report *report) MUST_CHECK;

/* ---- backups ---- */

/* Whether the last backup was saved without the hub's keys, so that no other machine can use it.
 * The remedy is yizhanctl recovery, and then a new backup. */
bool backup_lacks_keys(struct store *store);
/* Call it with gauges_note_backup, and with the same time. */
enum status backup_note_keys(struct store *store, instant at, bool has_keys) MUST_CHECK;

/* On PostgreSQL, the hub that leads locks the file with this ending. Only its machine makes the
 * nightly backup, so the backup folder of a standby may be empty. */
#define LEADING_ENDING ".leading"
bool leader_is_here(const char *db_path);

#endif
