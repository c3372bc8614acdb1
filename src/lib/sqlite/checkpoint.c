#include "lib/sqlite/checkpoint.h"

#include <assert.h>
#include <stddef.h>

#include <sqlite3.h>

#include "lib/sqlite/checksum.h"

/* The index of the write lock among the locks of the shared memory (sqlite.org/walformat.html). */
constexpr int WRITE_LOCK = 0;
/* SQLite's default for wal_autocheckpoint. */
constexpr int LONG_LOG_PAGES = 1000;

/* Takes a shared-memory lock, but reports a busy write lock as SQLITE_LOCKED. SQLite's checkpoint
 * carries on after SQLITE_BUSY from that lock, and gives up after any other error. */
static int lock_strictly(sqlite3_file *file, int first, int count, int flags)
{
    int code = file_layer_of(file)->base->xShmLock(file, first, count, flags);
    return code == SQLITE_BUSY && first == WRITE_LOCK ? SQLITE_LOCKED : code;
}

int checkpoint_run(sqlite3 *handle, const char *schema, int mode)
{
    assert(mode == SQLITE_CHECKPOINT_FULL || mode == SQLITE_CHECKPOINT_TRUNCATE);
    sqlite3_file *file = nullptr;
    int code = sqlite3_file_control(handle, schema, SQLITE_FCNTL_FILE_POINTER, &file);
    if (code != SQLITE_OK || file->pMethods == nullptr || file->pMethods->iVersion < 2) {
        return code; /* A database in memory has no log. */
    }
    const sqlite3_io_methods *usual = file->pMethods;
    struct file_layer strict = checksum_copy_layer(file);
    strict.methods.xShmLock = lock_strictly;
    file->pMethods = &strict.methods;
    /* Waiting for a reader would hold up every writer. */
    sqlite3_busy_timeout(handle, 0);
    code = sqlite3_wal_checkpoint_v2(handle, schema, mode, nullptr, nullptr);
    sqlite3_busy_timeout(handle, BUSY_TIMEOUT_MS);
    file->pMethods = usual;
    return code;
}

/* Runs a checkpoint if the log is long. A failure is ignored, because the commit has already
 * succeeded and the next commit tries again. */
static int after_commit([[maybe_unused]] void *ctx, sqlite3 *handle, const char *schema, int pages)
{
    if (pages >= LONG_LOG_PAGES) {
        (void)checkpoint_run(handle, schema, SQLITE_CHECKPOINT_FULL);
    }
    return SQLITE_OK;
}

void checkpoint_run_after_commits(sqlite3 *handle)
{
    sqlite3_wal_hook(handle, after_commit, nullptr);
}
