/* Tests that every WAL checkpoint holds the write lock, and that none waits for a reader. A VFS on
 * top of the system's watches the database file, and lets a writer commit at the moment when SQLite
 * before 3.51.3 would lose that commit. */
#include <sys/stat.h>

#include <sqlite3.h>

#include "core/store/envelopes/erasure.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/world.h"

constexpr int PATH_SIZE = FOLDER_SIZE + 32;

static struct {
    sqlite3_vfs vfs, *system;
    sqlite3_io_methods methods;
    const sqlite3_io_methods *system_methods;
    sqlite3_file *lock_holder;
    int writes, unlocked_writes, sleeps;
    struct db *waiting_writer; /* a connection that commits while the next checkpoint starts */
} watch;

static int watch_lock(sqlite3_file *file, int first, int count, int flags)
{
    int code = watch.system_methods->xShmLock(file, first, count, flags);
    if (code == SQLITE_OK && first == 0) {
        watch.lock_holder = (flags & SQLITE_SHM_LOCK) != 0 ? file : nullptr;
    }
    return code;
}

static int watch_write(sqlite3_file *file, const void *data, int len, sqlite3_int64 offset)
{
    watch.writes++;
    watch.unlocked_writes += watch.lock_holder != file;
    return watch.system_methods->xWrite(file, data, len, offset);
}

static void let_writer_commit(void)
{
    struct db *writer = watch.waiting_writer;
    watch.waiting_writer = nullptr;
    if (writer != nullptr) {
        db_script(writer, "INSERT INTO promise VALUES(1); COMMIT");
    }
}

/* The xUnfetch hook. A checkpoint calls it after reading the write-ahead log's header, which is
 * when the waiting writer is let commit. */
static int watch_unfetch(sqlite3_file *file, sqlite3_int64 offset, void *page)
{
    let_writer_commit();
    return watch.system_methods->xUnfetch(file, offset, page);
}

static int watch_sleep([[maybe_unused]] sqlite3_vfs *vfs, int microseconds)
{
    watch.sleeps++;
    return microseconds;
}

static int watch_open([[maybe_unused]] sqlite3_vfs *vfs, const char *name, sqlite3_file *file,
                      int flags, int *out)
{
    int code = watch.system->xOpen(watch.system, name, file, flags, out);
    if (code == SQLITE_OK && (flags & SQLITE_OPEN_MAIN_DB) != 0) {
        watch.system_methods = file->pMethods;
        watch.methods = *file->pMethods;
        watch.methods.xShmLock = watch_lock;
        watch.methods.xWrite = watch_write;
        watch.methods.xUnfetch = watch_unfetch;
        file->pMethods = &watch.methods;
    }
    return code;
}

static void watch_start(void)
{
    watch.system = sqlite3_vfs_find(nullptr);
    watch.vfs = *watch.system;
    watch.vfs.zName = "watch";
    watch.vfs.xOpen = watch_open;
    watch.vfs.xSleep = watch_sleep;
    CHECK_INT(sqlite3_vfs_register(&watch.vfs, 1), SQLITE_OK);
}

static void watch_reset(void)
{
    watch.writes = watch.unlocked_writes = watch.sleeps = 0;
}

static struct db *open_database(const char *path, bool has_checksums)
{
    char why[256] = "";
    struct db *db = nullptr;
    struct db_options options = {.path = path, .synchronous = 2, .has_checksums = has_checksums};
    CHECK_INT(db_open(&options, &db, why, sizeof why), OK);
    return db;
}

static void write_pages(struct db *db, int64_t pages)
{
    db_run(db, "INSERT INTO ballast VALUES(zeroblob(?1 * 4096))", "i", pages);
}

static void begin_reading(struct db *db)
{
    db_script(db, "BEGIN; SELECT count(*) FROM sqlite_schema");
}

static int64_t log_size(const char *path)
{
    char name[PATH_SIZE + 8];
    struct stat log = {};
    (void)snprintf(name, sizeof name, "%s-wal", path);
    CHECK_INT(stat(name, &log), 0);
    return log.st_size;
}

static void test_commit_while_the_log_is_emptied(const char *path, bool has_checksums)
{
    struct db *keeper = open_database(path, has_checksums);
    db_script(keeper, "CREATE TABLE promise(x); CREATE TABLE ballast(x)");
    struct db *writer = open_database(path, has_checksums);
    struct db *reader = open_database(path, has_checksums);
    watch_reset();
    write_pages(writer, 50);
    begin_reading(reader);
    /* The database file now has the whole log's content, but the log cannot be truncated. */
    CHECK(!db_empty_log(keeper));
    db_script(reader, "COMMIT");

    db_script(writer, "BEGIN IMMEDIATE");
    watch.waiting_writer = writer;
    CHECK(!db_empty_log(keeper));
    let_writer_commit();
    db_script(writer, "INSERT INTO promise VALUES(2)");
    write_pages(writer, 100);
    CHECK(db_empty_log(keeper));

    CHECK_INT(log_size(path), 0);
    CHECK_INT(db_status(writer), OK);
    CHECK_INT(db_int(reader, 0, "SELECT count(*) FROM promise", ""), 2);
    CHECK_INT(db_int(reader, 0, "SELECT integrity_check = 'ok' FROM pragma_integrity_check", ""),
              1);
    CHECK(watch.writes > 150);
    CHECK_INT(watch.unlocked_writes, 0);
    CHECK_INT(watch.sleeps, 0);
    db_close(reader);
    db_close(writer);
    db_close(keeper);
}

static void test_checkpoint_after_a_commit(const char *path, bool has_checksums)
{
    struct db *keeper = open_database(path, has_checksums);
    struct db *reader = open_database(path, has_checksums);
    watch_reset();
    write_pages(keeper, 900);
    CHECK_INT(watch.writes, 0);
    begin_reading(reader);
    write_pages(keeper, 200);
    /* the checkpoint copies only the pages that were written before the reader's transaction
     * began */
    CHECK(watch.writes >= 800 && watch.writes < 1000);
    db_script(reader, "COMMIT");
    write_pages(keeper, 1);
    CHECK(watch.writes > 1100);
    CHECK_INT(db_status(keeper), OK);
    CHECK_INT(watch.unlocked_writes, 0);
    CHECK_INT(watch.sleeps, 0);
    db_close(reader);
    db_close(keeper);
}

static void test_sos_beside_a_long_reader_and_an_erasure(void)
{
    struct world world;
    struct verdict verdict;
    world_start(&world, 1);
    const char *path = store_path(world.hub.store);
    struct db *reader = open_database(path, false);
    begin_reading(reader);
    erasure_plan_to_empty_log(world.hub.store);
    world.clock.wall += ERASURE_LOG_DELAY_S;
    watch_reset();
    world_hub_time(&world);

    struct apply_context context = {.arrived_at = world.clock.wall};
    CHECK_INT(
        store_submit(world.kiosks[0].store, OP_SOS, "{}", nullptr, &context, nullptr, &verdict),
        OK);
    world_settle(&world);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM alarm"), 1);
    CHECK_INT(watch.sleeps, 0);
    CHECK(log_size(path) > 0);

    db_script(reader, "COMMIT");
    world.clock.wall += MINUTE_S;
    instant next_at = 0;
    erasure_empty_log(world.hub.store, &next_at);
    CHECK_INT(next_at, 0);
    /* the log holds only the record that it was emptied */
    CHECK(log_size(path) <= 5 * INT64_C(4096));
    db_close(reader);
    world_stop(&world);
}

int main(void)
{
    char folder[FOLDER_SIZE], path[PATH_SIZE];
    fixture_insist_on_sqlite(true);
    watch_start();
    for (int has_checksums = 0; has_checksums <= 1; has_checksums++) {
        folder_make(folder);
        (void)snprintf(path, sizeof path, "%s/test.db", folder);
        test_commit_while_the_log_is_emptied(path, has_checksums);
        test_checkpoint_after_a_commit(path, has_checksums);
        fixture_remove(folder);
    }
    test_sos_beside_a_long_reader_and_an_erasure();
    return check_done();
}
