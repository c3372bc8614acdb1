#include "features/residents/import_log.h"

#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

/* An import that has written nothing for this long has stopped, because a running one writes many
 * times a second. */
constexpr int SILENT_S = 10;

/* ---- reading ---- */

#define RUN_COLUMNS(FIRST, NEXT)                                                                   \
    FIRST(RUN_COLUMN_ID, "id")                                                                     \
    NEXT(RUN_COLUMN_STATION, "station")                                                            \
    NEXT(RUN_COLUMN_BATCH, "batch")                                                                \
    NEXT(RUN_COLUMN_BY, "by")                                                                      \
    NEXT(RUN_COLUMN_UNDONE_BY, "undone_by")                                                        \
    NEXT(RUN_COLUMN_AT, "at")                                                                      \
    NEXT(RUN_COLUMN_LAST_AT, "last_at")                                                            \
    NEXT(RUN_COLUMN_STATE, "state")                                                                \
    NEXT(RUN_COLUMN_TOTAL, "total")                                                                \
    NEXT(RUN_COLUMN_DONE, "done")
enum { COLUMNS_NUMBERED(RUN_COLUMNS) };

#define SELECT_RUNS "SELECT " COLUMNS_SQL(RUN_COLUMNS) " FROM import_run "

static struct import_run read_run(struct query *query)
{
    static const char *const states[IMPORT_STATES] = {"open", "partial", "done", "undoing",
                                                      "undone"};
    struct import_run run = {.at = query_int(query, RUN_COLUMN_AT),
                             .last_at = query_int(query, RUN_COLUMN_LAST_AT),
                             .total = query_int(query, RUN_COLUMN_TOTAL),
                             .done = query_int(query, RUN_COLUMN_DONE)};
    str_copy(run.id, sizeof run.id, query_text(query, RUN_COLUMN_ID));
    str_copy(run.station, sizeof run.station, query_text(query, RUN_COLUMN_STATION));
    str_copy(run.batch, sizeof run.batch, query_text(query, RUN_COLUMN_BATCH));
    str_copy(run.by, sizeof run.by, query_text(query, RUN_COLUMN_BY));
    str_copy(run.undone_by, sizeof run.undone_by, query_text(query, RUN_COLUMN_UNDONE_BY));
    for (int state = 0; state < IMPORT_STATES; state++) {
        if (str_equal(states[state], query_text(query, RUN_COLUMN_STATE))) {
            run.state = (enum import_state)state;
        }
    }
    return run;
}

bool import_run_find(struct store *store, const char *id, struct import_run *out)
{
    struct query *query = db_query(store->db, SELECT_RUNS "WHERE id = ?1", "s", id);
    if (!query_next(query)) {
        return false;
    }
    *out = read_run(query);
    query_end(query);
    return true;
}

size_t import_run_list(struct store *store, const char *station, struct arena *arena,
                       struct import_run **out)
{
    size_t most = (size_t)db_int(store->db, 0, "SELECT count(*) FROM import_run WHERE station = ?1",
                                 "s", station);
    size_t n = 0;
    *out = arena_array(arena, most, sizeof **out);
    struct query *query = db_query(
        store->db, SELECT_RUNS "WHERE station = ?1 ORDER BY at DESC, last_op DESC", "s", station);
    while (n < most && query_next(query)) {
        (*out)[n++] = read_run(query);
    }
    query_end(query);
    return n;
}

bool import_run_is_unfinished(const struct import_run *run, instant now)
{
    return run->state == IMPORT_PARTIAL ||
           (run->state == IMPORT_OPEN && (now - run->last_at > SILENT_S || now < run->last_at));
}

int64_t import_run_count(struct store *store, const struct import_run *run, const char *state)
{
    return db_int(store->db, 0, "SELECT count(*) FROM import_row WHERE import = ?1 AND state = ?2",
                  "ss", run->id, state);
}

/* ---- recording ---- */

void import_log_touch(struct application *a, const char *id)
{
    db_run(a->store->db, "UPDATE import_run SET last_op = ?2, last_at = ?3 WHERE id = ?1", "sii",
           id, a->n, a->judged_at);
}

bool import_log_row(struct application *a, const char *kind, const char *subject, int64_t was_op,
                    const char *was)
{
    struct db *db = a->store->db;
    const char *attempt = row_text(a->body.json, "import");
    if (attempt[0] == '\0' || !str_equal(a->op->kiosk, "hub")) {
        return false;
    }
    db_run(db,
           "INSERT INTO import_row(op, import, kind, subject, estate, was_op, was, is_used, state)"
           " SELECT ?2, id, ?3, ?4, ?5, ?6, ?7, 0, 'in' FROM import_run WHERE attempt = ?1",
           "sisssis", attempt, a->n, kind, subject, row_text(a->body.json, "estate"), was_op, was);
    db_run(db,
           "UPDATE import_run SET done = done + 1, last_op = ?2, last_at = ?3 WHERE attempt = ?1",
           "sii", attempt, a->n, a->judged_at);
    return db_changes(db) > 0;
}
