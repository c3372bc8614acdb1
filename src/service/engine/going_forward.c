/* For strverscmp. */
#define _GNU_SOURCE // NOLINT(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)
#include "service/engine/going_forward.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/version.h"
#include "core/store/database/feed_renewal.h"
#include "core/store/internal.h"
#include "core/store/ops/mending.h"
#include "features/notifications/notification.h"
#include "features/publishing/timers.h"
#include "service/staff_api/desk.h"
#include "service/staff_api/token.h"

#define LOG_MODULE "hub"
#include "base/log.h"

#define META_NEWEST "newest_release"       /* that has started on this database */
#define META_NEWEST_AT "newest_release_at" /* when it took over from another release */
#define META_PENDING "mend_since"          /* `since` of a mending that is not done, or 0 */

/* The copy from before an upgrade is kept this long, so a restore replays no older op. */
enum { REPLAYED_S = 30 * DAY_S };

/* ---- whether to mend ---- */

static instant earlier_of(instant a, instant b)
{
    return a == 0 || (b != 0 && b < a) ? b : a;
}

static instant find_first_unknown(struct store *store)
{
    instant first = 0;
    struct query *row = db_query(store->db,
                                 "SELECT kind, min(arrived_at) FROM op"
                                 " WHERE code = 'parked' AND reason = ?1 GROUP BY kind",
                                 "s", reason_word(REASON_UNKNOWN_OP));
    while (query_next(row)) {
        if (op_kind_parse(query_text(row, 0)) >= 0) {
            first = earlier_of(first, query_int(row, 1));
        }
    }
    return first;
}

/* Returns since when an older release may have applied a newer one's ops, or 0. A restored copy
 * from before the upgrade bears no trace of the newer release, so every restore counts. */
static instant find_since(struct store *store, const char *last, const char *newest)
{
    instant since = find_first_unknown(store), restored_at = notification_restored_at(store);
    instant newest_at = store_meta_int(store, META_NEWEST_AT, 0);
    if (strverscmp(last, newest) < 0) {
        since = earlier_of(since, newest_at);
    }
    if (restored_at != 0 && restored_at >= newest_at) {
        since = earlier_of(since, restored_at - REPLAYED_S);
    }
    return since;
}

/* Only a newer release than the last one can do better than it. */
static enum status note_release(struct store *store)
{
    char last[META_VALUE_MAX], newest[META_VALUE_MAX] = "";
    feed_renewal_read_last_version(store, last);
    (void)store_meta_get(store, META_NEWEST, newest, sizeof newest);
    if (strverscmp(version_text, last) <= 0) {
        return OK;
    }
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    store_meta_int_set(
        store, META_PENDING,
        earlier_of(store_meta_int(store, META_PENDING, 0), find_since(store, last, newest)));
    if (strverscmp(version_text, newest) >= 0) {
        store_meta_int_set(store, META_NEWEST_AT, store->env->wall(store->env->ctx));
        status = store_meta_set(store, META_NEWEST, version_text);
    }
    return batch_end(store, true, status);
}

/* ---- mending ---- */

static void prove(struct store *store, const struct op *op, instant made_at,
                  struct apply_context *context, char member[CONTENT_ID_SIZE])
{
    struct member signer;
    context->by_staff =
        desk_prove_op(store, op, made_at, &signer) && str_copy(member, CONTENT_ID_SIZE, signer.id);
    context->member = context->by_staff ? member : NULL;
    context->proof = context->by_staff ? PROOF_GENUINE : token_check_body(store, op->body);
}

/* A database that needs no mending stays exactly as it was. */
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

enum status going_forward_mend(struct store *store)
{
    enum status status = note_release(store);
    struct mending mending = {.since = store_meta_int(store, META_PENDING, 0), .prove = prove};
    if (status != OK || mending.since == 0) {
        return status;
    }
    LOG_INFO("an older release may have left changes out; checking all tables against the ops");
    mending.verdicts = json_object();
    do {
        mending.has_culprit = false;
        status = try_mending(store, &mending);
    } while (mending.has_culprit);
    json_decref(mending.verdicts);
    if (status != OK) {
        LOG_ERR("the changes that an older release left out could not be applied: %s; check the "
                "database's free space, and restart the hub",
                status_text(status));
        return OK;
    }
    return store_meta_set(store, META_PENDING, "0");
}

bool going_forward_is_pending(struct store *store)
{
    return store_meta_int(store, META_PENDING, 0) != 0;
}
