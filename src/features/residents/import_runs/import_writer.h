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
    char id[IMPORT_ID_SIZE]; /* of the import, once a slice was written */
    size_t slices;           /* that were prepared */
    size_t skipped;
    bool is_finished;
    /* private */
    struct import_request request;
    const struct import_plan *plan;
    const struct env *env;
    struct copy_key key;
    char file[12], attempt[IMPORT_ID_SIZE];
    const struct import_step *next;
    const struct op_id *ids; /* of the next step and those after it */
    int64_t seen;            /* the last op that the plan or this writer knows of */
    struct buf edited;       /* the subjects that staff have entered since the plan was made */
    struct arena arena, slice_arena;
    struct envelope envelopes[IMPORT_SLICE_ROWS];
};

/* The plan and the request's keys, member and station outlive the writer. */
void import_writer_init(struct import_writer *writer, const struct import_request *request,
                        const struct import_plan *plan);
void import_writer_fini(struct import_writer *writer);
void import_writer_prepare(struct import_writer *writer);
/* ERR_CONFLICT: another import or an undo has come in between. After a failure, also of the commit,
 * the writer can only be ended. */
enum status import_writer_write(struct import_writer *writer, struct store *store) MUST_CHECK;

/* Writes all slices within the caller's batch. ERR_CONFLICT also if a row was skipped. */
enum status import_carry_out(const struct import_request *request,
                             const struct import_plan *plan) MUST_CHECK;

#endif
