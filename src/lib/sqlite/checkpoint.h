/* Moves SQLite's log into the database file, always under the write lock.
 *
 * SQLite before 3.51.3 loses commits if another connection begins the log anew while a checkpoint
 * starts (sqlite.org/wal.html#walresetbug). Beginning it anew needs the write lock. But a passive
 * checkpoint never takes that lock, and the other modes carry on without it if it is busy. */
#ifndef LIB_SQLITE_CHECKPOINT_H
#define LIB_SQLITE_CHECKPOINT_H

struct sqlite3;

/* How long a statement waits for another connection's lock. */
enum { BUSY_TIMEOUT_MS = 5000 };

/* Checkpoints the write-ahead log, without waiting for any other connection. `mode` is
 * SQLITE_CHECKPOINT_FULL or SQLITE_CHECKPOINT_TRUNCATE. Returns SQLite's result code: SQLITE_LOCKED
 * if it did nothing because another connection is writing, and SQLITE_BUSY if a reader still needs
 * a part of the log. */
int checkpoint_run(struct sqlite3 *handle, const char *schema, int mode);

/* Replaces SQLite's automatic checkpoint, so that checkpoint_run runs after each commit that leaves
 * the write-ahead log long. */
void checkpoint_run_after_commits(struct sqlite3 *handle);

#endif
