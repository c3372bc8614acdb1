/* A copy in one step (a backup in pieces starts over with every foreign commit), then checked, then
 * given its name: what stands under that name is whole, whenever power goes. */
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/file.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/vault_private.h"
#include "lib/sqlite/db.h"

static enum status check_copy(const char *path, const char *vfs, char *why, size_t why_size)
{
    struct db_options options = {.path = path, .vfs = vfs, .is_read_only = true, .synchronous = 2};
    struct db *copy = NULL;
    enum status status = db_open(&options, &copy, why, why_size);
    if (status != OK) {
        return status;
    }
    struct query *query = db_query(copy, "PRAGMA integrity_check(1)", "");
    bool is_good = query_next(query) && str_equal(query_text(query, 0), "ok");
    query_end(query);
    db_close(copy);
    if (!is_good) {
        snprintf(why, why_size, "the copy %s is damaged", path);
        return ERR_DB;
    }
    return OK;
}

/* vfs NULL: the real disk. */
static enum status copy_into(struct db *db, const char *path, const char *vfs, char *why,
                             size_t why_size)
{
    db_clear(db);
    db_run(db, "VACUUM INTO ?1", "s", path);
    enum status status = db_status(db);
    db_clear(db);
    if (status != OK) {
        snprintf(why, why_size, "the copy %s cannot be written: %s%s", path, status_text(status),
                 status == ERR_FULL ? "; make room on that disk and try again" : "");
        return status;
    }
    return check_copy(path, vfs, why, why_size);
}

enum status store_copy(struct store *store, const char *path, char *why, size_t why_size)
{
    bool was_hidden = vault_unhide_tables(store);
    enum status status = copy_into(store->db, path, store->vfs, why, why_size);
    if (was_hidden) {
        vault_hide_tables(store);
    }
    return status;
}

enum status backup_write(struct db *db, const char *target, char *why, size_t why_size)
{
    char part[PATH_MAX];
    (void)snprintf(part, sizeof part, "%s.part", target);
    unlink(part); /* of a copy that was cut off */
    enum status status = copy_into(db, part, NULL, why, why_size);
    if (status == OK) {
        status = file_move(part, target);
        if (status != OK) {
            snprintf(why, why_size, "the copy %s cannot be written: %s", target,
                     status_text(status));
        }
    }
    if (status != OK) {
        unlink(part);
    }
    return status;
}

enum status store_backup(struct store *store, const char *target, char *why, size_t why_size)
{
    if (access(target, F_OK) == 0) {
        snprintf(why, why_size, "%s already exists; choose another name", target);
        return ERR_CONFLICT;
    }
    char folder[PATH_MAX];
    if (!str_copy(folder, sizeof folder, target) || access(dirname(folder), W_OK) != 0) {
        snprintf(why, why_size,
                 "the copy %s cannot be written; check that its folder exists and that this user "
                 "may write to it",
                 target);
        return ERR_IO;
    }
    bool was_hidden = vault_unhide_tables(store);
    enum status status = backup_write(store->db, target, why, why_size);
    if (was_hidden) {
        vault_hide_tables(store);
    }
    return status;
}
