/* The feature that records imports (features/residents/import_log.h). */
#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "features/residents/import/sheet.h"
#include "features/residents/import_log.h"
#include "features/residents/import_runs/import_pages.h"
#include "features/residents/quick_copy.h"

static void accept_own(struct application *a)
{
    verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
}

static void begin_effect(struct application *a)
{
    const json_t *body = a->body.json;
    char attempt[IMPORT_ID_SIZE];
    hex_encode(a->op->id.bytes, sizeof a->op->id.bytes, attempt);
    const char *id = row_text(body, "resume")[0] != '\0' ? row_text(body, "resume") : attempt;
    db_run(
        a->store->db,
        "INSERT INTO import_run(id, station, file, batch, attempt, by, at, state, total,"
        " last_op, last_at) VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, 'open', ?8, ?9, ?7)"
        " ON CONFLICT(id) DO UPDATE SET attempt = ?5, state = 'open', total = import_run.done + ?8,"
        " batch = CASE WHEN import_run.batch > ?4 THEN import_run.batch ELSE ?4 END,"
        " last_op = ?9, last_at = ?7",
        "ssssssiii", id, a->body.station, row_text(body, "file"), row_text(body, "batch"), attempt,
        a->body.by, a->judged_at, row_int(body, "total"), a->n);
}

static void end_effect(struct application *a)
{
    db_run(a->store->db,
           "UPDATE import_run SET state = CASE WHEN done < total THEN 'partial' ELSE 'done' END,"
           " last_op = ?2, last_at = ?3 WHERE attempt = ?1 AND state = 'open'",
           "sii", row_text(a->body.json, "import"), a->n, a->judged_at);
}

static void mark_used(struct application *a, const char *subject)
{
    if (subject[0] != '\0') {
        db_run(a->store->db,
               "UPDATE import_row SET is_used = 1 WHERE subject = ?1 AND op <> ?2 AND state = 'in'",
               "si", subject, a->n);
    }
}

/* Records the rows that imports create, and marks such a row as used when a later op names it in
 * `person` or `event`, so that undoing the import keeps it. A correction of a resident is not
 * marked: it shows in the resident's row, and is reverted if its own import is undone. */
static void attend(struct application *a)
{
    const json_t *body = a->body.json;
    if (a->kind == OP_RECAP) {
        import_log_row(a, "event", row_text(body, "event"), 0, "");
    } else if (a->kind == OP_SUPPLEMENT || a->kind == OP_SUPPLEMENT_DROP) {
        import_log_row(a, "amount", "", 0, "");
    } else if (a->kind == OP_BUILDING) {
        char key[PEOPLE_BUILDING_KEY_SIZE];
        people_building_key(body, key);
        mark_used(a, key);
    }
    if (a->kind != OP_RESIDENT) {
        mark_used(a, row_text(body, "person"));
    }
    /* Replacing an event by a later import does not mark it as used, because it comes back
     * unchanged if that import is undone. */
    if (a->kind != OP_RESIDENT &&
        !(a->kind == OP_RECAP && json_object_get(body, "was") != nullptr)) {
        mark_used(a, row_text(body, "event"));
    }
}

static void reset_marks(struct store *store, const char *kind, instant now)
{
    due_run_by(store, kind, now + QUICK_COPY_MARK_DAYS * (instant)DAY_S);
}

static const struct op_row ops[] = {
    {OP_IMPORT_BEGIN, BY_HUB, "station", accept_own, begin_effect},
    {OP_IMPORT_END, BY_HUB, "import", accept_own, end_effect},
    {OP_IMPORT_UNDO, BY_STAFF | RIGHT_ALWAYS, "station undo", import_undo_judge,
     import_undo_effect},
    {OP_IMPORT_REVERT, BY_HUB, "undo", accept_own, import_revert_effect},
    {0},
};
static const struct derived_row derived[] = {
    {"import_run", "id, station, file, batch, attempt, by, at, state, total, done, last_op,"
                   " last_at, last_number, undone_by"},
    {"import_row", "op, import, kind, subject, estate, was_op, was, is_used, state"},
    {0},
};
static const struct due_kind due[] = {{IMPORT_UNDO_DUE, import_undo_run_due, due_run_by},
                                      {QUICK_COPY_DUE, quick_copy_forget_marks, reset_marks},
                                      {0}};
static const struct sheet_kind *const sheets[] = {&sheet_of_people, &sheet_of_buildings, nullptr};
const struct mechanism mechanism_import = {.ops = ops,
                                           .sheets = sheets,
                                           .derived = derived,
                                           .due = due,
                                           .ledger = &import_ledger,
                                           .attend = attend,
                                           .heard = quick_copy_hear};
