/* Recovers the full verdicts of ops after a restore by an older software version, which keeps only
 * the parts of a verdict that it understands. The journal and the replaced database still have them
 * whole, and one query reads the table `op` of either. */
#include <dirent.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/disk/location.h"
#include "core/store/internal.h"
#include "core/store/ops/mending.h"
#include "lib/sqlite/db.h"

#define LOG_MODULE "store"
#include "base/log.h"

/* SQL for the earlier verdict ?2 with its member `next` taken from the op's present verdict. The
 * hub may since have set `next` to the grid (area of the community) of the address on a card. */
#define WITH_OWN_NEXT "json_patch(?2, json_object('next', data ->> 'next'))"

/* Recovers one op's verdict from before an older software version processed the op. The query row
 * `earlier` has the op's id, kind, body and verdict. */
static void take_verdict(struct store *store, struct mending *mending, struct query *earlier)
{
    char hex[2 * OP_ID_SIZE + 1];
    struct verdict verdict;
    size_t len = 0;
    const void *id = query_blob(earlier, 0, &len);
    const char *data = query_text(earlier, 3);
    struct query *row =
        db_query(store->db,
                 "SELECT n, code, judged_at FROM op"
                 " WHERE id = ?1 AND kind = ?2 AND body = ?3 AND data <> ?4",
                 "bsss", id, len, query_text(earlier, 1), query_text(earlier, 2), data);
    if (!query_next(row)) {
        return;
    }
    int64_t n = query_int(row, 0);
    int code = verdict_code_parse(query_text(row, 1));
    instant judged_at = query_int(row, 2);
    query_end(row);
    if (len != OP_ID_SIZE || verdict_from_json(data, &verdict) != OK) {
        return;
    }
    hex_encode(id, len, hex);
    if (code == VERDICT_PARKED && json_object_get(mending->verdicts, hex) == nullptr) {
        json_object_set_new(mending->verdicts, hex, json_string(data));
    } else if (code == (int)verdict.code && judged_at == verdict.judged_at) {
        /* The recovered verdict replaces the stored one only if it is longer, because it may itself
         * come from a database in which an older software version dropped parts of it. */
        db_run(store->db,
               "UPDATE op SET data = " WITH_OWN_NEXT ", reason = ?3"
               " WHERE n = ?1 AND length(data) < length(" WITH_OWN_NEXT ")",
               "iss", n, data, reason_word(verdict.reason));
    }
}

static void read_file(struct store *store, struct mending *mending, const char *path)
{
    char why[256] = "";
    struct db *other = nullptr;
    /* The file is opened for writing, because a read-only connection would leave SQLite's log file
     * beside it. */
    const struct db_options options = {.path = path, .synchronous = 2};
    if (db_open(&options, &other, why, sizeof why) != OK) {
        LOG_WARN("the verdicts in %s are not used: %s", path, why);
        return;
    }
    struct query *row = db_query(other,
                                 "SELECT id, kind, body, data FROM op"
                                 " WHERE arrived_at >= ?1 AND code NOT IN('parked', 'provisional')",
                                 "i", mending->since);
    while (query_next(row)) {
        take_verdict(store, mending, row);
    }
    db_close(other);
}

/* Returns whether the file is the database's journal, or a database that a restore has replaced.
 * The name of a replaced database ends with a time, while its companion files have a further
 * ending. */
static bool holds_ops(const char *file, const char *database)
{
    if (!str_starts(file, database)) {
        return false;
    }
    const char *ending = file + strlen(database);
    return str_equal(ending, ".journal") ||
           (str_starts(ending, STORE_REPLACED) &&
            strlen(ending) == strlen(STORE_REPLACED "YYYY-MM-DDThh:mm:ss"));
}

void mending_find_verdicts(struct store *store, struct mending *mending)
{
    if (store->vfs != nullptr || location_is_postgres(store->path)) {
        return;
    }
    SCOPED_ARENA arena = {};
    const char *slash = strrchr(store->path, '/'),
               *name = slash != nullptr ? slash + 1 : store->path;
    const char *folder = arena_printf(&arena, "%.*s.", (int)(name - store->path), store->path);
    DIR *dir = opendir(folder);
    for (struct dirent *file = dir != nullptr ? readdir(dir) : nullptr; file != nullptr;
         file = readdir(dir)) {
        if (holds_ops(file->d_name, name)) {
            read_file(store, mending, arena_printf(&arena, "%s/%s", folder, file->d_name));
        }
    }
    if (dir != nullptr) {
        closedir(dir);
    }
}
