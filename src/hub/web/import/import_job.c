#include "hub/web/import/import_job.h"

#include <inttypes.h>
#include <stdlib.h>

#include "base/str.h"
#include "core/i18n/msg/import_choices.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "features/residents/import_runs/import_writer.h"
#include "hub/web/counter_private.h"
#include "hub/web/page_studio.h"

struct import_job {
    struct arena arena;
    struct import_plan plan;
    struct import_writer writer;
};

/* The import job's step on a reader thread. Its first call plans the import again and compares the
 * plan with the preview, so that only what was previewed is imported. */
enum counter_next import_job_read(struct counter_job *job, struct store *reader)
{
    if (job->import == nullptr) {
        struct import_job *import = job->import = xalloc(sizeof *import);
        struct import_request request = {
            reader,    job->counter->keys, &job->member,      job->origin,
            job->lang, job->personal.data, job->personal.len, job->heard.data};
        import->plan = import_plan(&request, &import->arena);
        const char *digest = arena_printf(&import->arena, "%" PRIx64, import->plan.digest);
        if (job->said.len == 0 || !import_is_due(&import->plan) ||
            !str_equal(job->said.data, digest)) {
            job->status = ERR_CONFLICT;
            return COUNTER_ANSWERS;
        }
        import_writer_init(&import->writer, &request, &import->plan);
    }
    import_writer_prepare(&job->import->writer);
    return COUNTER_CHANGES;
}

void import_job_change(struct counter_job *job, struct store *store)
{
    job->status = import_writer_write(&job->import->writer, store);
    if (job->status == OK && !job->import->writer.is_finished) {
        job->next = COUNTER_READS;
    }
}

static struct ledger_outcome outcome_of(const struct counter_job *job, bool is_stored)
{
    bool is_outdated = job->status == ERR_CONFLICT;
    struct ledger_outcome outcome = {.is_there = true,
                                     .status = is_outdated ? OK : job->status,
                                     .verdict = {.code = VERDICT_ACCEPTED},
                                     .is_partial = is_outdated};
    if (!is_outdated && !is_stored) {
        outcome.status = ERR_BUSY;
    }
    (void)str_copy(outcome.said, sizeof outcome.said,
                   say(job, is_outdated ? MSG_IMPORT_CHOICE_OUTDATED : MSG_IMPORT_DONE));
    return outcome;
}

/* Sets the HTTP response after the import. An incomplete import redirects to its own page, which
 * says how to finish or undo it. */
void import_job_finish(struct counter_job *job, bool is_stored, struct arena *arena,
                       struct counter_answer *answer)
{
    struct import_job *import = job->import != nullptr ? job->import : xalloc(sizeof *import);
    const struct import_writer *writer = &import->writer;
    bool has_ended = is_stored && job->status == OK && writer->is_finished;
    struct session *session = nullptr;
    if (has_ended ? writer->skipped > 0 : writer->slices > 1) {
        counter_redirect(answer,
                         ledger_link(arena, arena_printf(arena, IMPORTS_PATH "/%s", writer->id)));
    } else {
        if (session_find(&job->counter->sessions, job->cookie, &session) == SESSION_IN) {
            session->deed = outcome_of(job, has_ended);
        }
        counter_redirect(answer, ledger_link(arena, has_ended ? import->plan.then : "people"));
    }
    import_writer_fini(&import->writer);
    arena_wipe(&import->arena);
    arena_fini(&import->arena);
    free(import);
    job->import = nullptr;
}
