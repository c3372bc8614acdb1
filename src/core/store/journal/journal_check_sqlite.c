/* Finds damage in a journal, and finds out what a restored store lacks. */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/str.h"
#include "core/store/disk/damage.h"
#include "core/store/disk/location.h"
#include "core/store/internal.h"
#include "core/store/journal/journal.h"
#include "lib/db/columns.h"
#include "lib/sqlite/db.h"

/* ---- damage ---- */

bool journal_shows_damage(struct db *journal)
{
    db_set_batch(journal, true);
    struct query *query = db_query(journal, "PRAGMA integrity_check(1)", "");
    bool is_damaged = query_next(query) && !str_equal(query_text(query, 0), "ok");
    query_end(query);
    if (!is_damaged && db_int(journal, 0, "SELECT 1 FROM sqlite_schema WHERE name = 'op'", "")) {
        is_damaged = db_int(journal, 0,
                            "SELECT 1 FROM op WHERE NOT json_valid(data)"
                            " OR (code <> 'parked' AND NOT json_valid(body))",
                            "") != 0;
    }
    enum status status = db_status(journal);
    return is_damaged || status == ERR_PARSE || status == ERR_DB;
}

static bool set_aside(const char *path, const char *aside)
{
    char log[PATH_MAX];
    /* The damaged journal's write-ahead log is deleted first, because SQLite would replay it into
     * the new journal. */
    location_name_file(log, path, "-wal");
    if ((unlink(log) != 0 && errno != ENOENT) || rename(path, aside) != 0) {
        return false;
    }
    location_name_file(log, path, "-shm");
    unlink(log);
    (void)utimensat(AT_FDCWD, aside, nullptr, 0);
    return true;
}

bool journal_set_aside_if_damaged(const char *path, const char *db_path)
{
    char why[256], aside[PATH_MAX];
    struct db *journal = nullptr;
    struct db_options options = {.path = path, .synchronous = 2};
    if (access(path, F_OK) != 0 || damage_is_noted(db_path)) {
        return false;
    }
    location_name_file(aside, db_path, JOURNAL_DAMAGED_ENDING);
    enum status status = db_open(&options, &journal, why, sizeof why);
    bool is_damaged = status == OK ? journal_shows_damage(journal) : status == ERR_PARSE;
    /* A damaged journal that was set aside is deleted once its replacement covers more than
     * JOURNAL_KEPT_DAYS days, because the old file has personal data that nothing else erases. */
    if (status == OK && !is_damaged && access(aside, F_OK) == 0 &&
        db_int(journal, 0, "SELECT max(n) FROM day", "") > JOURNAL_KEPT_DAYS) {
        unlink(aside);
    }
    db_close(journal);
    return is_damaged && set_aside(path, aside);
}

/* ---- what a store lacks ---- */

bool journal_continues(struct store *store, const char *path)
{
    char why[256];
    struct db *other = nullptr;
    /* The file is opened for writing, because a read-only connection would leave SQLite's log file
     * beside it. */
    struct db_options options = {.path = path, .synchronous = 2};
    if (access(path, F_OK) != 0 || db_open(&options, &other, why, sizeof why) != OK) {
        return false;
    }
    bool continues = true;
    struct query *query =
        db_query(store->db, "SELECT id FROM op WHERE n = (SELECT max(n) FROM op)", "");
    if (query_next(query)) {
        size_t len = 0;
        const void *id = query_blob(query, 0, &len);
        continues = db_int(other, 0, "SELECT 1 FROM op WHERE id = ?1", "b", id, len) != 0;
        query_end(query);
    }
    db_close(other);
    return continues;
}

#define LOST_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(LOST_COLUMN_KIND, "o.kind")                                                              \
    NEXT(LOST_COLUMN_VIA, "CASE WHEN json_valid(o.body) THEN o.body ->> 'via' END")                \
    NEXT(LOST_COLUMN_COUNT, "count(*)")                                                            \
    NEXT(LOST_COLUMN_FIRST_AT, "min(o.arrived_at)")                                                \
    NEXT(LOST_COLUMN_LAST_AT, "max(o.arrived_at)")
enum { COLUMNS_NUMBERED(LOST_COLUMNS) };
#define SELECT_LOST_COLUMNS "SELECT " COLUMNS_SQL(LOST_COLUMNS)

enum status journal_each_lost(struct store *store, const char *path, bool is_all,
                              void (*take)(void *ctx, const struct journal_lost *lost), void *ctx)
{
    struct db *db = store->db;
    db_run(db, "ATTACH ?1 AS other", "s", path);
    enum status status = db_status(db);
    if (status == OK) {
        struct query *query =
            db_query(db,
                     SELECT_LOST_COLUMNS
                     " FROM other.op o"
                     " WHERE (o.kiosk = 'hub' OR ?1) AND o.code NOT IN('refused', 'parked')"
                     " AND NOT EXISTS (SELECT 1 FROM main.op m WHERE m.id = o.id)"
                     " GROUP BY 1, 2 ORDER BY 1, 2",
                     "i", (int64_t)is_all);
        while (query_next(query)) {
            take(ctx, &(struct journal_lost){query_text(query, LOST_COLUMN_KIND),
                                             query_text(query, LOST_COLUMN_VIA),
                                             query_int(query, LOST_COLUMN_COUNT),
                                             query_int(query, LOST_COLUMN_FIRST_AT),
                                             query_int(query, LOST_COLUMN_LAST_AT)});
        }
        status = db_status(db);
        db_clear(db);
        db_script(db, "DETACH other");
    }
    db_clear(db);
    return status;
}
