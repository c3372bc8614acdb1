/* For strverscmp. */
#define _GNU_SOURCE // NOLINT(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)
#include "service/engine/going_forward.h"

#include <string.h>

#include <jansson.h>

#include "base/file.h"
#include "base/scope.h"
#include "base/service.h"
#include "base/str.h"
#include "base/version.h"
#include "core/store/database/feed.h"
#include "core/store/database/feed_renewal.h"
#include "core/store/disk/location.h"
#include "core/store/internal.h"
#include "core/store/ops/mending.h"
#include "features/notifications/notification.h"
#include "features/publishing/timers.h"
#include "service/staff_api/desk.h"
#include "service/staff_api/token.h"

#define LOG_MODULE "hub"
#include "base/log.h"

/* the newest release that has started on this database */
#define META_NEWEST "newest_release"
/* the time at which the newest release took over from another one */
#define META_NEWEST_AT "newest_release_at"
#define META_CHECKED "checked_restore" /* the time of the last restore that was checked */
/* the time from which a pending repair must start, or 0 */
#define META_PENDING "mend_since"
#define META_RUNNING "mend_running" /* 1 while a repair attempt is running */

/* Each upgrade writes its version into a file with this ending, which a restore leaves alone. A
 * backup from before the upgrade has no trace of the newer release. */
#define RELEASE_ENDING ".release"

enum {
    /* The backup from before an upgrade is kept this long, so a restore never replays an op that is
     * older. */
    REPLAYED_S = 30 * DAY_S,
    /* systemd ends a repair attempt after this time, and the hub then starts without the repair. */
    ATTEMPT_MAX_S = HOUR_S,
};

/* ---- the file of the newest release ---- */

/* Reads the version in the release file. It is "" if the hub has not been upgraded on this
 * machine. */
static void read_release_file(const char *db, char out[META_VALUE_MAX])
{
    SCOPED_ARENA arena = {};
    char path[PATH_MAX], *text = nullptr;
    size_t len = 0;
    location_name_file(path, db, RELEASE_ENDING);
    if (file_read(&arena, path, META_VALUE_MAX - 1, &text, &len) != OK ||
        !str_copy(out, META_VALUE_MAX, text)) {
        out[0] = '\0';
    }
}

/* Records this release's version. A failure is only logged, because a full disk must not keep the
 * hub from starting. */
static void write_release_file(const char *db)
{
    char path[PATH_MAX];
    location_name_file(path, db, RELEASE_ENDING);
    enum status status = file_replace(path, version_text, strlen(version_text), 0600);
    if (status != OK) {
        LOG_WARN("%s cannot be written: %s", path, status_text(status));
    }
}

/* ---- whether to mend ---- */

static instant earlier_of(instant a, instant b)
{
    return a == 0 || (b != 0 && b < a) ? b : a;
}

static bool can_read(struct store *store, const char *kind_word, const char *text)
{
    struct op_body body;
    int kind = op_kind_parse(kind_word);
    if (kind < 0 || body_parse(op_row_of(store, (enum op_kind)kind)->members, text, &body) != OK) {
        return false;
    }
    body_fini(&body);
    return true;
}

/* Returns the arrival time of the first op that an older release parked (stored without effect) as
 * unreadable and that this release can read, or 0. */
static instant find_first_parked(struct store *store)
{
    instant first = 0;
    struct query *row = db_query(
        store->db,
        "SELECT kind, body, arrived_at FROM op WHERE code = 'parked' AND reason IN(?1, ?2)", "ss",
        reason_word(REASON_UNKNOWN_OP), reason_word(REASON_BAD_BODY));
    while (query_next(row)) {
        if (can_read(store, query_text(row, 0), query_text(row, 1))) {
            first = earlier_of(first, query_int(row, 2));
        }
    }
    return first;
}

/* Returns whether a publication that was accepted between `from` and `to` is missing from the
 * content, or applied only in part. */
static bool lacks_publication(struct store *store, instant from, instant to)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM op o WHERE kind = 'edit' AND code = 'accepted'"
                  " AND arrived_at >= ?1 AND arrived_at <= ?2 AND NOT EXISTS (SELECT 1"
                  "  FROM publication p WHERE p.op = lower(hex(o.id)) AND p.left_out = 0) LIMIT 1",
                  "ii", from, to) != 0;
}

/* Returns the time from which the last restore may have replayed ops that only a newer release
 * understands, or 0 if there is no such risk. On a new machine, the only sign of that is a content
 * publication which the restore could not apply. */
static instant find_replayed(struct store *store, bool was_upgraded)
{
    instant restored_at = notification_restored_at(store), since = restored_at - REPLAYED_S;
    bool is_suspect = restored_at != store_meta_int(store, META_CHECKED, 0) &&
                      (was_upgraded || lacks_publication(store, since, restored_at));
    return is_suspect ? since : 0;
}

static void plan_mending(struct store *store, instant since)
{
    if (since != 0) {
        store_meta_int_set(store, META_PENDING,
                           earlier_of(store_meta_int(store, META_PENDING, 0), since));
    }
}

/* Plans the repair that a restore may need. An older release skips this, so the restore stays
 * unchecked until the newest release runs again. Call it inside a batch. */
static void check_restore(struct store *store, const char *on_file, instant restored_at)
{
    if (strverscmp(version_text, on_file) >= 0) {
        plan_mending(store, find_replayed(store, on_file[0] != '\0'));
        store_meta_int_set(store, META_CHECKED, restored_at);
    }
}

enum status going_forward_note_restore(struct store *store, const char *db, instant now)
{
    char on_file[META_VALUE_MAX];
    read_release_file(db, on_file);
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    check_restore(store, on_file, now);
    return store_commit(store);
}

/* Plans a repair of what the previous release could not apply, and records the newest release. Call
 * it inside a batch, if this release is newer than the one that ran last. */
static enum status check_upgrade(struct store *store, const char *last)
{
    char newest[META_VALUE_MAX] = "";
    (void)store_meta_get(store, META_NEWEST, newest, sizeof newest);
    plan_mending(store, find_first_parked(store));
    if (strverscmp(last, newest) < 0) {
        plan_mending(store, store_meta_int(store, META_NEWEST_AT, 0));
    }
    if (strverscmp(version_text, newest) < 0) {
        return OK;
    }
    store_meta_int_set(store, META_NEWEST_AT, store->env->wall(store->env->ctx));
    return store_meta_set(store, META_NEWEST, version_text);
}

static enum status note_release(struct store *store)
{
    char last[META_VALUE_MAX], on_file[META_VALUE_MAX] = "";
    bool has_files = store->vfs == nullptr;
    instant restored_at = notification_restored_at(store);
    feed_renewal_read_last_version(store, last);
    if (has_files) {
        read_release_file(store->path, on_file);
    }
    bool is_newer = strverscmp(version_text, last) > 0;
    bool is_unchecked =
        (is_newer || on_file[0] != '\0') && restored_at != store_meta_int(store, META_CHECKED, 0);
    if (!is_newer && !is_unchecked) {
        return OK;
    }
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    if (is_unchecked) {
        check_restore(store, on_file, restored_at);
    }
    status = batch_end(store, true, is_newer ? check_upgrade(store, last) : OK);
    if (status == OK && has_files && feed_starts(store) > 0 &&
        strverscmp(version_text, on_file) > 0) {
        write_release_file(store->path);
    }
    return status;
}

/* ---- mending ---- */

static void prove(struct store *store, const struct op *op, instant made_at,
                  struct apply_context *context, char member[CONTENT_ID_SIZE])
{
    struct member signer;
    context->by_staff =
        desk_prove_op(store, op, made_at, &signer) && str_copy(member, CONTENT_ID_SIZE, signer.id);
    context->member = context->by_staff ? member : nullptr;
    context->proof = context->by_staff ? PROOF_GENUINE : token_check_body(store, op->body);
}

/* Makes one attempt to rebuild the tables from the ops, in one transaction. A database that needs
 * no repair stays exactly as it was. */
static enum status try_mending(struct store *store, struct mending *mending)
{
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    mending->revived = 0;
    mending_find_verdicts(store, mending);
    bool has_changed = mending_rebuild(store, mending);
    status = db_status(store->db);
    if (status != OK || !has_changed) {
        store_rollback(store);
        return status;
    }
    publication_timers_set(store);
    status = store_commit(store);
    if (status == OK) {
        LOG_INFO("rebuilt the tables that an older release had written; %zu parked changes were "
                 "applied",
                 mending->revived);
    }
    return status;
}

/* Repairs the tables by checking them against the ops, and returns whether that succeeded. The
 * older release has applied no op that arrived before `since`. */
static bool mend(struct store *store, instant since)
{
    struct mending mending = {.since = since, .verdicts = json_object(), .prove = prove};
    enum status status;
    LOG_INFO("an older release may have left changes out; checking all tables against the ops");
    service_ask_for_time(ATTEMPT_MAX_S);
    do {
        mending.has_failed_op = false;
        status = try_mending(store, &mending);
    } while (mending.has_failed_op);
    json_decref(mending.verdicts);
    if (status != OK) {
        LOG_ERR("the changes that an older release left out could not be applied: %s; check the "
                "database's free space, and restart the hub",
                status_text(status));
    }
    return status == OK;
}

enum status going_forward_mend(struct store *store)
{
    enum status status = note_release(store);
    instant since = store_meta_int(store, META_PENDING, 0);
    if (status != OK || since == 0) {
        return status;
    }
    if (store_meta_int(store, META_RUNNING, 0) != 0) {
        LOG_ERR("the hub ended while it applied the changes that an older release left out, so it "
                "serves without them; restart it to try again");
    } else {
        status = store_meta_set(store, META_RUNNING, "1");
        if (status == OK && mend(store, since)) {
            status = store_meta_set(store, META_PENDING, "0");
        }
    }
    return status == OK ? store_meta_set(store, META_RUNNING, "0") : status;
}

bool going_forward_is_pending(struct store *store)
{
    return store_meta_int(store, META_PENDING, 0) != 0;
}
