/* The part of yizhanctl restore that replays the changes which the hub made after the backup, and
 * reports the changes that could not be recovered. */
#include <fnmatch.h>
#include <glob.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/later.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/domain/op.h"
#include "core/staff/unconfirmed.h"
#include "core/store/journal/journal_part.h"
#include "core/store/records/gauges.h"
#include "ctl/backups/offsite_steps.h"
#include "ctl/backups/restoring.h"
#include "features/backup_copies/copy.h"

/* Records how much of the hub's activity after the backup can be recovered during a restore. */
struct later {
    /* The restored database has every change that the hub made up to this time. */
    instant whole_until;
    /* The database being replaced has every change made after the backup, so lost changes can be
     * counted by comparing with it. */
    bool has_all_of_live;
    /* The journal (the log of changes) on this machine continues from the backup without a gap. */
    bool has_journal;
    /* Files of the journal's off-site copy were found next to the backup file. */
    bool has_parts;
    /* The backup contains every change that the previous restore reported as lost. */
    bool undoes_restore;
    /* The backup was made before an earlier restore that may have lost changes, so it lacks the
     * record of which staff accounts that restore marked as unconfirmed. */
    bool predates_loss;
};

/* ---- replaying ---- */

static int replay(struct restoring *r, struct store *store, const char *path, const char *name,
                  struct journal_replayed *out)
{
    char why[CTL_WHY_SIZE] = "";
    if (journal_replay(store, path, out, why, sizeof why) != OK) {
        return ctl_fail(r->place.program,
                        "%s; move %s away to restore without it, or add --no-journal", why, name);
    }
    buf_printf(&r->said, "%zu later changes were replayed from %s\n", out->added, name);
    if (out->parked > 0) {
        buf_printf(&r->said,
                   "%zu of them could not be applied and are listed for staff to review\n",
                   out->parked);
    }
    return EXIT_SUCCESS;
}

static int replay_journal(struct restoring *r, struct store *store, const struct later *later)
{
    struct journal_replayed replayed = {};
    int exit_status = replay(r, store, r->journal, r->journal, &replayed);
    if (replayed.has_gap && !later->undoes_restore) {
        buf_puts(&r->said,
                 "the journal starts after the copy was made: staff changes in between may be "
                 "missing\n");
    }
    return exit_status;
}

/* Finds the files whose paths are the first `len` bytes of `path`, taken literally, followed by a
 * match of the glob `ending_pattern`. */
static void find_files(const char *path, size_t len, const char *ending_pattern, glob_t *out)
{
    SCOPED_BUF pattern = {};
    for (const char *at = path; at < path + len; at++) {
        buf_puts(&pattern, strchr("\\*?[", *at) != nullptr ? "\\" : "");
        buf_putc(&pattern, *at);
    }
    buf_puts(&pattern, ending_pattern);
    (void)glob(pattern.data, 0, nullptr, out);
}

static void remove_joined(const char *path)
{
    static const char *const endings[] = {"-wal", "-shm", ""};
    char file[PATH_MAX];
    for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
        place_name_file(file, path, endings[i]);
        unlink(file);
    }
}

/* Returns the paths of the decrypted journal files to replay: first those embedded in the backup,
 * then those found next to it (`beside`). A file that cannot be decrypted gets the path "", so that
 * journal_join_parts() counts it as unusable. */
static char **open_parts(struct restoring *r, const glob_t *beside, struct arena *arena, size_t *n)
{
    char path[PATH_MAX];
    struct backup_head head;
    char **paths = arena_array(arena, r->unsealing.parts + beside->gl_pathc, sizeof *paths);
    for (*n = 0; *n < r->unsealing.parts; ++*n) {
        unseal_name_part(&r->unsealing, *n + 1, path);
        paths[*n] = arena_strdup(arena, path);
    }
    for (size_t i = 0; i < beside->gl_pathc; i++) {
        const char *part = beside->gl_pathv[i];
        if (r->is_sealed || unseal_read_head(part, &head)) {
            unseal_name_part(&r->unsealing, r->unsealing.parts + 1, path);
            part = unseal_part(&r->unsealing, part) == OK ? path : "";
        }
        paths[(*n)++] = arena_strdup(arena, part);
    }
    return paths;
}

static int replay_parts(struct restoring *r, struct store *store, const glob_t *beside,
                        struct later *later)
{
    char why[CTL_WHY_SIZE] = "", name[PATH_MAX];
    SCOPED_ARENA arena = {};
    struct journal_joined joined = {};
    struct journal_replayed replayed = {};
    size_t n = 0;
    char **parts = open_parts(r, beside, &arena, &n);
    place_name_file(name, r->copy, beside->gl_pathc > 0 ? JOURNAL_PART_INFIX "*" : "");
    remove_joined(r->joined);
    int exit_status = journal_join_parts(store, parts, n, r->joined, &joined, why, sizeof why) == OK
                          ? replay(r, store, r->joined, name, &replayed)
                          : ctl_fail(r->place.program, "%s; make room and try again", why);
    remove_joined(r->joined);
    if (joined.unusable > 0) {
        buf_printf(
            &r->said,
            "%zu of these %zu files were damaged, are another hub's, or need a later recovery code\n",
            joined.unusable, n);
    }
    if (joined.has_gap || joined.unusable > 0) {
        buf_puts(&r->said, "the journal's copy is incomplete: fetch its files again, and restore "
                           "again before you start the hub\n");
    }
    later->whole_until = later_of(later->whole_until, joined.whole_until);
    later->has_all_of_live &= replayed.added == 0 || r->earlier_loss.restored_at != 0;
    return exit_status;
}

/* Replays the changes made after the backup, from the local journal and from the journal's off-site
 * files. The local journal goes first if it continues directly from the backup, and otherwise last,
 * so that the changes are applied in their original order. */
static int replay_all(struct restoring *r, struct store *store, struct later *later)
{
    glob_t parts = {};
    bool uses_journal = !r->is_old && !r->is_stranger && access(r->journal, F_OK) == 0;
    int exit_status = EXIT_SUCCESS;
    later->has_journal = uses_journal && journal_continues(store, r->journal);
    if (later->has_journal) {
        exit_status = replay_journal(r, store, later);
    }
    if (!r->skips_parts) {
        find_files(r->copy, strlen(r->copy), RESTORING_PART_PATTERN, &parts);
    }
    later->has_parts = parts.gl_pathc > 0;
    if (exit_status == EXIT_SUCCESS && parts.gl_pathc + r->unsealing.parts > 0) {
        exit_status = replay_parts(r, store, &parts, later);
    } else if (!later->has_journal && !later->has_all_of_live && !r->skips_parts) {
        buf_printf(&r->said,
                   "there are no files %s" JOURNAL_PART_INFIX "*; if the off-site place has them, "
                   "fetch them, and restore again before you start the hub\n",
                   r->copy);
    }
    globfree(&parts);
    if (exit_status == EXIT_SUCCESS && uses_journal && !later->has_journal) {
        later->has_journal = journal_continues(store, r->journal);
        exit_status = replay_journal(r, store, later);
    }
    return exit_status;
}

/* ---- reporting the changes that are lost ---- */

struct counting {
    struct restore_loss loss;
    struct buf lines;
};

/* Returns whether the hub creates logged operations of this kind by itself. They are not reported
 * as lost after a restore, because the hub creates them again when they are due. */
static bool is_automatic(int kind)
{
    return kind == OP_GRANT || kind == OP_MISS || kind == OP_LAPSE || kind == OP_POSTING_LAPSE ||
           kind == OP_ALARM_LINK_LAPSE || kind == OP_EDIT_BEGIN || kind == OP_EDIT_END;
}

static const char *name_lost(const struct journal_lost *lost, int kind)
{
    if (kind == OP_BOOK) {
        return "bookings";
    }
    if (kind == OP_FILE) {
        return "requests";
    }
    return lost->kind;
}

static void count_lost(void *ctx, const struct journal_lost *lost)
{
    struct counting *counting = ctx;
    struct restore_loss *loss = &counting->loss;
    int kind = op_kind_parse(lost->kind);
    if (is_automatic(kind)) {
        return;
    }
    loss->bookings += kind == OP_BOOK ? lost->n : 0;
    loss->requests += kind == OP_FILE ? lost->n : 0;
    loss->others += kind != OP_BOOK && kind != OP_FILE ? lost->n : 0;
    loss->from = loss->from == 0 || lost->first < loss->from ? lost->first : loss->from;
    loss->to = later_of(loss->to, lost->last);
    buf_printf(&counting->lines, "  %6" PRId64 " %s%s%s\n", lost->n, name_lost(lost, kind),
               lost->via[0] != '\0' ? " by " : "", lost->via);
}

static void put_hours(struct buf *out, const char *words, const struct restore_loss *loss)
{
    char from[CTL_TIME_SIZE], to[CTL_TIME_SIZE];
    ctl_format_time(loss->from, from);
    ctl_format_time(loss->to, to);
    buf_printf(out, "%s between %s and %s:\n", words, loss->from != 0 ? from : "the start", to);
}

static void put_unknown(struct buf *out, const struct restore_loss *loss, bool has_journal,
                        bool is_alone)
{
    put_hours(out, "MAY BE LOST, if it was entered", loss);
    if (is_alone) {
        buf_puts(out, "  everything that visitors and staff did on this kiosk, which has no hub\n");
    } else {
        buf_puts(
            out,
            "  bookings, requests, reports, cancellations and ratings from residents' "
            "phones\n"
            "  everything that staff did on the web page, including calls that they "
            "took\n"
            "  alarms and reports from sensors, and changes through the API\n"
            "  changes made with yizhanctl, such as retired kiosks, replaced badges and revoked keys\n");
    }
    buf_puts(out, "nothing here can tell how many such entries there were, whose they were, or "
                  "when the hub stopped\n");
    if (has_journal) {
        buf_puts(out, "if the journal was being written until then, it lacks only the last half "
                      "minute, and nothing from phones, sensors or the API\n");
    }
}

/* Reports the period in which a previous restore lost changes, and merges it into `loss`, so that
 * staff are still warned of it. If the data restored this time is complete up to a moment within
 * that period (`whole_until`), only the remainder of the period counts. */
static void keep_earlier(struct restoring *r, instant whole_until, struct restore_loss *loss)
{
    struct restore_loss earlier = r->earlier_loss;
    if (whole_until < earlier.restored_at && whole_until > earlier.from) {
        earlier =
            (struct restore_loss){earlier.restored_at, whole_until, earlier.to, false, 0, 0, 0};
    }
    if (earlier.restored_at == 0 || earlier.from > earlier.to) {
        return;
    }
    put_hours(&r->said, "an earlier restore may have lost entries", &earlier);
    buf_puts(&r->said, "  this one does not bring them back\n");
    if (loss->restored_at == 0) {
        *loss = earlier;
        return;
    }
    loss->from = earlier.from < loss->from ? earlier.from : loss->from;
    loss->to = later_of(loss->to, earlier.to);
    /* The two periods of lost entries may overlap, so their counts are dropped: adding them could
     * count an entry twice. */
    loss->is_counted = false;
    loss->bookings = loss->requests = loss->others = 0;
}

static bool is_named_after_hour(const char *name, instant at)
{
    char when[CTL_TIME_SIZE], last[sizeof "hub-YYYY-MM-DD_HHMMSS.db"];
    ctl_format_time(at, when);
    snprintf(last, sizeof last, "hub-%.10s_%.2s5959.db", when, when + strlen("YYYY-MM-DDT"));
    return strcmp(name, last) > 0;
}

/* Warns if the folder has a newer nightly backup than the one being restored, since a second backup
 * of the same day is easily overlooked. File names contain the date, so they are compared as text.
 * A name dated in the future points to a wrong clock, and gets a separate warning. */
static void name_newer_backup(struct restoring *r, instant now)
{
    static const char nightly[] = "hub-[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]*.db";
    const char *slash = strrchr(r->copy, '/');
    const char *name = slash != nullptr ? slash + 1 : r->copy, *newest = r->copy, *ahead = nullptr;
    glob_t backups = {};
    if (fnmatch(nightly, name, 0) != 0) {
        return;
    }
    find_files(r->copy, (size_t)(name - r->copy), nightly, &backups);
    for (size_t i = 0; i < backups.gl_pathc; i++) {
        const char *path = backups.gl_pathv[i];
        if (is_named_after_hour(path + (name - r->copy), now + MINUTE_S)) {
            ahead = path;
        } else if (strcmp(path, newest) > 0) {
            newest = path;
        }
    }
    if (ahead != nullptr) {
        buf_printf(&r->said,
                   "%s is dated in the FUTURE; check this machine's clock before you start the "
                   "hub. If it is right, such a backup may be old: use the last one that is dated "
                   "in the past, unless the hub's clock was wrong to the end\n",
                   ahead);
    }
    if (newest != r->copy) {
        buf_printf(&r->said,
                   "%s is a NEWER backup, and may have these entries; unless you chose the older "
                   "one on purpose, restore that one before you start the hub\n",
                   newest);
    }
    globfree(&backups);
}

/* Marks staff accounts as unconfirmed, which bars them from reading records, and lists them for the
 * operator. An account may have been closed during the hours that the restore lost, and the restore
 * would otherwise give that person access again. */
static enum status doubt_accounts(struct restoring *r, struct store *store)
{
    SCOPED_ARENA arena = {};
    struct member *all = nullptr;
    size_t n = unconfirmed_list_accounts(store, &arena, &all);
    enum status status = OK;
    if (n > 0) {
        buf_puts(&r->said,
                 "an account may have been ended in those hours, so these can take alarms "
                 "but read NO RECORDS until you confirm them:\n");
    }
    for (size_t i = 0; i < n && status == OK; i++) {
        buf_printf(&r->said, "    %s %s (%s)\n", all[i].id, all[i].name,
                   member_role_word(all[i].role));
        status = unconfirmed_set(store, &all[i], true);
    }
    if (n > 0) {
        buf_puts(&r->said, "ask the manager who has left or lost a badge, run yizhanctl staff end "
                           "or renew for each, and then: yizhanctl staff confirm\n");
    }
    return status;
}

static enum status note_loss(struct restoring *r, struct store *store, const char *live,
                             const struct later *later, instant now)
{
    struct counting counting = {.loss.is_counted = true};
    struct restore_loss loss = {};
    bool is_alone = !store_meta_is_absent(store, "kiosk");
    if (!later->has_all_of_live ||
        journal_each_lost(store, live, is_alone, count_lost, &counting) != OK) {
        instant from = later->has_journal ? later_of(later->whole_until, journal_last_at(store))
                                          : later->whole_until;
        loss = (struct restore_loss){.restored_at = now, .from = from, .to = later_of(from, now)};
        put_unknown(&r->said, &loss, later->has_journal, is_alone);
    } else if (counting.lines.len > 0) {
        loss = counting.loss;
        loss.restored_at = now;
        put_hours(&r->said, "LOST: these changes were made", &loss);
        buf_puts(&r->said, counting.lines.data);
    }
    buf_fini(&counting.lines);
    if (loss.restored_at != 0) {
        name_newer_backup(r, now);
    }
    bool has_new_loss = loss.restored_at != 0;
    keep_earlier(r, later->whole_until, &loss);
    if (loss.restored_at != 0 && !is_alone) {
        buf_puts(&r->said, "staff see these hours on their start page for a week; a resident whose "
                           "ticket is gone is asked to book or report again when she opens it\n");
    }
    enum status status = restore_loss_write(store, &loss);
    bool may_lack_changes = has_new_loss || (loss.restored_at != 0 && later->predates_loss);
    return status == OK && may_lack_changes ? doubt_accounts(r, store) : status;
}

/* ---- the records of backups ---- */

/* Records that the restored hub has no current off-site backup, and stops the upload of journal
 * files until the next one. The restored database still describes the backup before this one, which
 * must not be shown as current. The very first off-site backup has no such record, so journal files
 * next to it (`has_parts`) are taken as proof that off-site backups are in use. */
static enum status end_copying(struct restoring *r, struct store *store, bool has_parts,
                               instant now)
{
    struct offsite_report report = {.state = OFFSITE_FAILED,
                                    .at = now,
                                    .text =
                                        "the hub was restored, and has no off-site backup since"};
    enum status status = has_parts ? journal_copy_write(store, &report) : OK;
    status = status == OK ? offsite_end_parts(store, now, report.text) : status;
    if (status == OK &&
        ((r->has_offsite && !r->is_stranger) || offsite_read(store, now).state != OFFSITE_UNUSED ||
         journal_copy_read(store, now).state != OFFSITE_UNUSED)) {
        report.state = OFFSITE_RESTORED;
        status = offsite_write(store, &report);
        buf_puts(&r->said, "no change is copied off site until the next backup; when the hub runs, "
                           "make one: systemctl start yizhan-backup\n");
    }
    return status;
}

/* Clears the stored time of the last backup, unless the local journal was replayed. A backup file
 * holds only the time of the backup before it; the true time can come only from that journal. */
static enum status forget_last_backup(const struct restoring *r, struct store *store)
{
    bool has_journal = !r->is_old && !r->is_stranger && access(r->journal, F_OK) == 0;
    return has_journal || gauges_backed_up_at(store) == 0 ? OK : gauges_note_backup(store, 0);
}

/* Clears the record of the backup copy that the hub sends to kiosks, because that copy no longer
 * matches the restored database; kiosks keep their files until the next backup. If a recovery code
 * opened this backup, also records that the code was typed, so staff are not asked to verify it. */
static enum status end_kiosks_copy(const struct restoring *r, struct store *store)
{
    enum status status = backup_copy_write(store, &(struct backup_copy){});
    return status == OK && r->sealed.lock[0] != '\0'
               ? store_meta_set(store, META_CODE_TYPED, r->sealed.lock)
               : status;
}

int restoring_replay_later(struct restoring *r, struct store *store, const char *live, instant now)
{
    struct later later = {.whole_until = journal_last_at(store),
                          .has_all_of_live = live != nullptr && journal_continues(store, live)};
    /* Detects a backup that was made after the changes which the previous restore lost, but before
     * that restore. It has those changes, and the database being replaced has all later ones, so
     * the loss can be counted exactly. */
    later.undoes_restore = live != nullptr && !later.has_all_of_live &&
                           r->earlier_loss.is_counted && later.whole_until >= r->earlier_loss.to &&
                           later.whole_until <= r->earlier_loss.restored_at;
    later.has_all_of_live |= later.undoes_restore;
    struct restore_loss own;
    if (!restore_loss_read(store, now, &own)) {
        own = (struct restore_loss){};
    }
    if (r->is_stranger || r->earlier_loss.restored_at == 0 || later.undoes_restore) {
        r->earlier_loss = own;
    }
    later.predates_loss = r->earlier_loss.restored_at != own.restored_at;
    int exit_status = replay_all(r, store, &later);
    if (exit_status == EXIT_SUCCESS &&
        (note_loss(r, store, live, &later, now) != OK || forget_last_backup(r, store) != OK ||
         end_kiosks_copy(r, store) != OK || end_copying(r, store, later.has_parts, now) != OK)) {
        return ctl_fail(r->place.program, "%s cannot be written: make room for it", r->fresh);
    }
    return exit_status;
}
