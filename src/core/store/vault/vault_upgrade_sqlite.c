/* Lets an upgraded kiosk encrypt the data that an older software version has stored in clear. It
 * needs no hub for that. */
#include <limits.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/str.h"
#include "core/store/database/schema.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/internal.h"
#include "core/store/vault_private.h"
#include "lib/sqlite/db.h"

#define LOG_MODULE "store"
#include "base/log.h"

#define FORGET_CURSOR "UPDATE meta SET value = '' WHERE key = 'cursor_run'"

/* The first schema version (format) whose database holds residents. */
constexpr int FIRST_FORMAT = 10;

/* Deletes all rows of a table, and returns their number. A database copy with an old schema may
 * lack the table. */
static int64_t empty_table(struct db *db, const char *name)
{
    char sql[64];
    if (db_int(db, 0, "SELECT 1 FROM main.sqlite_schema WHERE name = ?1", "s", name) == 0) {
        return 0;
    }
    (void)snprintf(sql, sizeof sql, "DELETE FROM main.%s", name);
    db_script(db, sql);
    return db_changes(db);
}

/* Removes the plain household rows from `db`, and encrypts its plain op bodies. Returns how many of
 * both there were. */
static int64_t purge(struct store *store, struct db *db)
{
    int64_t n = vault_box_stored(store, db);
    for (const struct mechanism *const *one = store->mechanisms; *one != nullptr; one++) {
        const struct vault_part *part = (*one)->vault;
        for (size_t i = 0; part != nullptr && part->tables[i].feed != nullptr; i++) {
            for (const char *const *name = part->tables[i].sql_tables; *name != nullptr; name++) {
                n += empty_table(db, *name);
            }
        }
        if (part != nullptr && part->purge_sql != nullptr) {
            db_script(db, part->purge_sql);
        }
    }
    db_script(db, "DELETE FROM stage");
    return n;
}

/* Removes the unencrypted household data from a database copy that was made before an upgrade. Its
 * feed cursor is reset, so that a kiosk which rolls back to this copy fetches the removed rows from
 * the hub again. */
static enum status purge_copy(struct store *store, const char *path)
{
    char why[256];
    struct db *db = nullptr;
    enum status status =
        db_open(&(struct db_options){.path = path, .synchronous = 2}, &db, why, sizeof why);
    if (status != OK) {
        return status;
    }
    db_set_batch(db, true);
    db_script(db, "BEGIN IMMEDIATE");
    if (purge(store, db) > 0) {
        db_script(db, FORGET_CURSOR);
    }
    db_script(db, "COMMIT; PRAGMA journal_mode = DELETE");
    status = db_status(db);
    db_close(db);
    return status;
}

void vault_purge_copies(struct store *store)
{
    static const char *const endings[] = {"", "-wal", "-shm"};
    char path[PATH_MAX];
    struct stat info;
    for (int format = FIRST_FORMAT; store->vfs == nullptr && format < schema_version_latest();
         format++) {
        (void)snprintf(path, sizeof path, "%s.v%d", store->path, format);
        if (stat(path, &info) != 0) {
            continue;
        }
        if (purge_copy(store, path) == OK) {
            copy_date(path, info.st_mtime);
            continue;
        }
        LOG_WARN("%s is deleted, because the residents cannot be removed from it", path);
        for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
            (void)snprintf(path, sizeof path, "%s.v%d%s", store->path, format, endings[i]);
            unlink(path);
        }
    }
}

/* Moves a table's plain rows into the vault. The feature's `put` hook rebuilds each row as the hub
 * had sent it. */
static void convert_rows(struct store *store, const struct replica_row *row)
{
    const struct vault_table *table = vault_find_table(store, row->table);
    if (table == nullptr) {
        return;
    }
    struct query *query = db_query(store->db, table->keys_sql, "");
    while (query_next(query)) {
        row->put(store, query_text(query, 0));
    }
}

/* Returns whether the hub has yet to acknowledge an op that writes to the vault. The unencrypted
 * rows then include that op's effect, which only a snapshot from the hub can undo. */
static bool has_unanswered_op(struct store *store)
{
    bool has_any = false;
    struct query *query = db_query(store->db, "SELECT kind FROM op WHERE acked = 0", "");
    while (query_next(query)) {
        has_any = has_any || vault_has_kind(store, query_text(query, 0));
    }
    return has_any;
}

static enum status convert(struct store *store)
{
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    store->vault->convert = vault_convert_row;
    for (const struct mechanism *const *one = store->mechanisms; *one != nullptr; one++) {
        for (const struct replica_row *row = (*one)->rows; row != nullptr && row->table != nullptr;
             row++) {
            convert_rows(store, row);
        }
    }
    store->vault->convert = nullptr;
    vault_key_store(store);
    if (has_unanswered_op(store)) {
        db_script(store->db, FORGET_CURSOR);
    }
    (void)purge(store, store->db);
    db_run(store->db, "DELETE FROM meta WHERE key = '" META_PLAIN_ROWS "'", "");
    status = store_commit(store);
    if (status == OK && !db_empty_log(store->db)) {
        erasure_plan_to_empty_log(store);
    }
    return status;
}

void vault_take_over(struct store *store)
{
    if (store_meta_int(store, META_PLAIN_ROWS, 0) == 0) {
        return;
    }
    vault_purge_copies(store);
    (void)vault_unhide_tables(store);
    enum status status = convert(store);
    if (status != OK) {
        LOG_ERR("the residents in %s stay unencrypted until the next start: %s", store->path,
                status_text(status));
    }
    vault_hide_tables(store);
}
