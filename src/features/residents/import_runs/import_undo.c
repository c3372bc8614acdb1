/* Undoes an import, a few rows (one "slice") at a time (features/residents/import_log.h). */
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/right.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/internal.h"
#include "features/residents/enter.h"
#include "features/residents/import_log.h"
#include "lib/db/columns.h"

constexpr int SLICE_ROWS = 300;

/* ---- asking for it ---- */

static bool may_undo(struct store *store, const struct import_run *run, const struct member *member)
{
    struct right_matter matter = {.is_of_station = member->station[0] == '\0' ||
                                                   str_equal(member->station, run->station)};
    if (member_may(member->role, RIGHT_CARE, &matter)) {
        return true;
    }
    bool may = str_equal(member->id, run->by) && member_may(member->role, RIGHT_EDIT, &matter);
    const struct catalogue *catalogue = store_catalogue_locked(store);
    struct query *query =
        db_query(store->db, "SELECT DISTINCT estate FROM import_row WHERE import = ?1", "s",
                 may ? run->id : "");
    while (query_next(query)) {
        const struct estate *estate = catalogue_find_estate(catalogue, query_text(query, 0));
        matter.is_of_own_grid = estate != nullptr && member_has_grid(member, estate->grid);
        may = may &&
              (query_text(query, 0)[0] == '\0' || member_may(member->role, RIGHT_CARE, &matter));
    }
    return may;
}

enum reason import_undo_why_not(struct store *store, const struct import_run *run,
                                const struct member *member, instant now)
{
    if (member != nullptr && !may_undo(store, run, member)) {
        return REASON_NO_RIGHT;
    }
    return run->state >= IMPORT_UNDOING || now - run->at >= IMPORT_UNDO_DAYS * (instant)DAY_S
               ? REASON_NOT_ALLOWED_NOW
               : REASON_NONE;
}

/* Decides on an op that undoes an import. A kiosk can check only the signature, because only the
 * hub has the record of imports. */
void import_undo_judge(struct application *a)
{
    struct member member;
    struct import_run run;
    bool is_signed = a->context->member != nullptr;
    enum reason reason = REASON_NONE;
    if (is_signed && !right_signer(a, &member)) {
        reason = REASON_NO_RIGHT;
    } else if (is_hub(a->store)) {
        bool is_known = import_run_find(a->store, row_text(a->body.json, "undo"), &run) &&
                        str_equal(run.station, a->body.station);
        const struct member *signer = is_signed ? &member : nullptr;
        reason = is_known ? import_undo_why_not(a->store, &run, signer, a->judged_at)
                          : REASON_NOT_ALLOWED_NOW;
    }
    verdict_set_by_hub(a, reason);
}

void import_undo_effect(struct application *a)
{
    struct import_run run;
    if (!is_hub(a->store) || !import_run_find(a->store, row_text(a->body.json, "undo"), &run) ||
        run.state >= IMPORT_UNDOING) {
        return;
    }
    db_run(a->store->db, "UPDATE import_run SET state = 'undoing', undone_by = ?2 WHERE id = ?1",
           "ss", run.id, a->body.by);
    import_log_touch(a, run.id);
    due_set(a->store, IMPORT_UNDO_DUE, run.id, a->judged_at);
}

/* ---- one slice ---- */

struct row {
    int64_t op, was_op;
    const char *kind, *subject, *was;
    bool is_used;
};

/* Erases the op's envelope. A rebuild does not touch envelopes, because an erased one cannot be
 * restored. */
static void erase(struct application *a, int64_t op)
{
    struct db *db = a->store->db;
    struct op_id id = {};
    if (a->store->is_rebuilding) {
        return;
    }
    struct query *query = db_query(db, "SELECT id FROM op WHERE n = ?1", "i", op);
    if (!query_next(query)) {
        return;
    }
    size_t len = 0;
    const void *bytes = query_blob(query, 0, &len);
    memcpy(id.bytes, bytes, len < sizeof id.bytes ? len : sizeof id.bytes);
    query_end(query);
    erasure_reach_copies(a->store, &id);
    db_run(db, "UPDATE envelope SET box = NULL, contact = NULL, erase_at = NULL WHERE op = ?1", "i",
           op);
    db_run(db, "DELETE FROM resident_copy WHERE op = ?1", "i", op);
}

static bool revert_resident(struct application *a, const struct import_run *run,
                            const struct row *row)
{
    struct person person;
    bool is_new = row->was_op == 0;
    if (!people_find(a->store, row->subject, &person) || person.op != row->op ||
        (is_new ? row->is_used : row_int(a->body.json, "is_late") != 0)) {
        erase(a, row->was_op);
        return false;
    }
    if (is_new) {
        people_remove(a, &person);
        db_run(a->store->db,
               "UPDATE import_run SET last_number = ?2 WHERE id = ?1 AND last_number < ?2", "si",
               run->id, (int64_t)person.number);
    } else {
        people_restore(a, &person, row->was_op, row->was);
    }
    erase(a, row->op);
    return true;
}

/* Undoes one imported row. Returns false if the row is kept. Imported past events and statistical
 * figures need no work here, because they are removed with their import batch. */
static bool revert_row(struct application *a, const struct import_run *run, const struct row *row)
{
    if (str_equal(row->kind, "new") || str_equal(row->kind, "changed")) {
        return revert_resident(a, run, row);
    }
    if (str_equal(row->kind, "building") && !row->is_used) {
        json_auto_t *was = json_loads(row->was, 0, nullptr);
        people_put_building(a, was);
    }
    return !row->is_used;
}

#define ROW_COLUMNS(FIRST, NEXT)                                                                   \
    FIRST(ROW_COLUMN_OP, "op")                                                                     \
    NEXT(ROW_COLUMN_WAS_OP, "was_op")                                                              \
    NEXT(ROW_COLUMN_KIND, "kind")                                                                  \
    NEXT(ROW_COLUMN_SUBJECT, "subject")                                                            \
    NEXT(ROW_COLUMN_WAS, "was")                                                                    \
    NEXT(ROW_COLUMN_IS_USED, "is_used")
enum { COLUMNS_NUMBERED(ROW_COLUMNS) };
#define SELECT_ROW_COLUMNS "SELECT " COLUMNS_SQL(ROW_COLUMNS)

static bool next_row(struct store *store, const char *id, struct arena *arena, struct row *out)
{
    struct query *query =
        db_query(store->db,
                 SELECT_ROW_COLUMNS " FROM import_row"
                                    " WHERE import = ?1 AND state = 'in' ORDER BY op DESC LIMIT 1",
                 "s", id);
    if (!query_next(query)) {
        return false;
    }
    *out = (struct row){.op = query_int(query, ROW_COLUMN_OP),
                        .was_op = query_int(query, ROW_COLUMN_WAS_OP),
                        .kind = arena_strdup(arena, query_text(query, ROW_COLUMN_KIND)),
                        .subject = arena_strdup(arena, query_text(query, ROW_COLUMN_SUBJECT)),
                        .was = arena_strdup(arena, query_text(query, ROW_COLUMN_WAS)),
                        .is_used = query_int(query, ROW_COLUMN_IS_USED) != 0};
    query_end(query);
    return true;
}

void import_revert_effect(struct application *a)
{
    SCOPED_ARENA arena = {};
    struct import_run run;
    struct row row;
    if (!import_run_find(a->store, row_text(a->body.json, "undo"), &run)) {
        return;
    }
    for (int64_t left = row_int(a->body.json, "rows");
         left > 0 && next_row(a->store, run.id, &arena, &row); left--) {
        const char *state = revert_row(a, &run, &row) ? "reverted" : "kept";
        db_run(a->store->db, "UPDATE import_row SET state = ?2 WHERE op = ?1", "is", row.op, state);
    }
    if (!next_row(a->store, run.id, &arena, &row)) {
        db_run(a->store->db, "UPDATE import_run SET state = 'undone' WHERE id = ?1", "s", run.id);
    }
    import_log_touch(a, run.id);
}

/* Returns whether an envelope that the next slice of the undo would restore is erased already,
 * because the hub was off when the time for undoing ran out. The op records this, because a rebuild
 * cannot tell when an envelope was erased. */
static bool is_late(struct store *store, const char *id)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM (SELECT was_op FROM import_row WHERE import = ?1 AND state = 'in'"
                  " ORDER BY op DESC LIMIT ?2) r LEFT JOIN envelope e ON e.op = r.was_op"
                  " WHERE r.was_op <> 0 AND e.box IS NULL LIMIT 1",
                  "si", id, (int64_t)SLICE_ROWS) != 0;
}

static bool is_undoing(struct store *store, const char *id, struct import_run *run)
{
    return import_run_find(store, id, run) && run->state == IMPORT_UNDOING;
}

bool import_undo_step(struct store *store, const char *id)
{
    struct import_run run;
    struct verdict verdict;
    if (!is_undoing(store, id, &run)) {
        return false;
    }
    json_t *body =
        json_pack("{ss si si}", "undo", id, "rows", SLICE_ROWS, "is_late", (int)is_late(store, id));
    if (people_enter(store, nullptr, OP_IMPORT_REVERT, body, nullptr, nullptr, &verdict) != OK ||
        is_undoing(store, id, &run)) {
        return true;
    }
    return run.batch[0] != '\0' &&
           people_enter(store, nullptr, OP_SUPPLEMENT_DROP,
                        json_pack("{ss ss ss ss si}", "station", run.station, "batch", run.batch,
                                  "undo", id, "by", run.undone_by, "restores", 1),
                        nullptr, nullptr, &verdict) != OK;
}

void import_undo_run_due(struct store *store, const struct due_row *due, instant now)
{
    if (import_undo_step(store, due->key)) {
        due_set(store, due->kind, due->key, now + 1);
    } else {
        db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind,
               due->key);
    }
}
