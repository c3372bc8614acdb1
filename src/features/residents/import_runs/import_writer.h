/* Carries out the plan of an import in slices, each of which holds the write lock for some
 * milliseconds. Call import_writer_prepare without the lock, then import_writer_write within a
 * batch, and repeat until `is_finished`.
 *
 * A row that staff changed or entered after the plan was made is skipped. Rows written before
 * an interruption are kept. Importing the same file again finishes that import, and undoing it
 * removes all of it (features/residents/import_log.h). */
#ifndef FEATURES_RESIDENTS_IMPORT_RUNS_IMPORT_WRITER_H
#define FEATURES_RESIDENTS_IMPORT_RUNS_IMPORT_WRITER_H

#include "base/buf.h"
#include "core/crypto/copy_key.h"
#include "features/residents/import/import.h"
#include "features/residents/import_log.h"

enum { IMPORT_SLICE_ROWS = 20 };

struct import_writer {
    char id[IMPORT_ID_SIZE]; /* the import's id, once a slice was written */
    size_t slices;           /* how many slices were prepared */
    size_t skipped;
    bool is_finished;
    /* The remaining fields are private to the writer. */
    struct import_request request;
    const struct import_plan *plan;
    const struct env *env;
    struct copy_key key;
    char file[12], attempt[IMPORT_ID_SIZE];
    const struct import_step *next;
    const struct op_id *ids; /* the op ids for `next` and the planned steps after it */
    int64_t seen;            /* the row of the last op that the plan or this writer knows of */
    /* the `subject` of each record that staff have entered since the import was planned */
    struct buf edited;
    struct arena arena, slice_arena;
    struct envelope envelopes[IMPORT_SLICE_ROWS];
};

/* The plan and the request's keys, member and station must outlive the writer. */
void import_writer_init(struct import_writer *writer, const struct import_request *request,
                        const struct import_plan *plan);
void import_writer_fini(struct import_writer *writer);
void import_writer_prepare(struct import_writer *writer);
/* Writes the prepared slice of at most IMPORT_SLICE_ROWS rows. Returns ERR_CONFLICT if another
 * import or an undo has come in between. After a failure, including one of the commit, only
 * import_writer_fini may be called. */
enum status import_writer_write(struct import_writer *writer, struct store *store) MUST_CHECK;

/* Writes the whole import within the caller's transaction. Returns ERR_CONFLICT if another import
 * or an undo has come in between, or a row was skipped. */
enum status import_carry_out(const struct import_request *request,
                             const struct import_plan *plan) MUST_CHECK;

#endif
