/* The hub's record of imports, by which an import is resumed or undone.
 *
 * Ops:
 *   import_begin   station file total batch [resume] [by]   Hub only. `resume` names an unfinished
 *                                                           import of the same file.
 *   import_end     import                                   Hub only. All rows were tried.
 *   import_undo    station undo [by]                        Staff ask for the import `undo` to be
 *                                                           undone, and the hub then does it.
 *   import_revert  undo rows is_late                        Hub only. Undoes the next so many rows.
 * `import`, also in each op of a row, is the id of the import_begin under which it was written.
 *
 * Undoing removes the new residents and restores the changed residents and buildings. It keeps a
 * new resident about whom anything was recorded later, and whatever was corrected later. For this
 * the envelope that an import replaces stays for IMPORT_UNDO_DAYS. */
#ifndef FEATURES_RESIDENTS_IMPORT_LOG_H
#define FEATURES_RESIDENTS_IMPORT_LOG_H

#include "core/domain/member.h"
#include "core/store/store.h"
#include "features/residents/people.h"

enum { IMPORT_UNDO_DAYS = 30, IMPORT_ID_SIZE = 2 * OP_ID_SIZE + 1, IMPORT_BATCH_SIZE = 40 };
#define IMPORTS_PATH "imports"
#define IMPORT_UNDO_DUE "import_undo"

enum import_state {
    IMPORT_OPEN,    /* the import is being written, or was interrupted */
    IMPORT_PARTIAL, /* some rows were skipped */
    IMPORT_DONE,
    IMPORT_UNDOING,
    IMPORT_UNDONE,
    IMPORT_STATES
};

struct import_run {
    char id[IMPORT_ID_SIZE], station[KIOSK_ID_SIZE], batch[IMPORT_BATCH_SIZE];
    /* the members who made and undid the import; "" for the hub's operator */
    char by[CONTENT_ID_SIZE], undone_by[CONTENT_ID_SIZE];
    instant at, last_at;
    enum import_state state;
    int64_t total, done;
};

/* ---- import_log.c ---- */

bool import_run_find(struct store *store, const char *id, struct import_run *out);
/* The imports of a station, the latest first. Returns how many there are. */
size_t import_run_list(struct store *store, const char *station, struct arena *arena,
                       struct import_run **out);
/* Returns whether the import stopped before its end, or skipped rows. */
bool import_run_is_unfinished(const struct import_run *run, instant now);
/* Returns how many of the import's rows are in this state: "in", "reverted" or "kept". */
int64_t import_run_count(struct store *store, const struct import_run *run, const char *state);

/* Call it from an op's effect. If the op belongs to an import, records the row that it changed, so
 * that the import can be undone, and returns true. `was` is the previous value as JSON, or "". */
bool import_log_row(struct application *a, const char *kind, const char *subject, int64_t was_op,
                    const char *was);
/* Records the op as the import's latest. Call it from an op's effect. */
void import_log_touch(struct application *a, const char *id);

/* ---- import_undo.c ---- */

/* Returns why the import cannot be undone, or REASON_NONE. `member` is NULL for the hub's
 * operator. */
enum reason import_undo_why_not(struct store *store, const struct import_run *run,
                                const struct member *member, instant now);
/* Undoes the next rows of an import that is being undone, within the caller's batch. Returns
 * whether rows are left. A failure fails the batch. */
bool import_undo_step(struct store *store, const char *id);

void import_undo_judge(struct application *a);
void import_undo_effect(struct application *a);
void import_revert_effect(struct application *a);
struct due_row;
void import_undo_run_due(struct store *store, const struct due_row *due, instant now);

#endif
