/* What takes time: signing in, and changes. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/counter.h"
#include "core/staff/stead.h"
#include "core/store/body.h"
#include "features/publishing/unpublished.h"
#include "features/studio/objects.h"
#include "hub/web/counter_private.h"
#include "hub/web/import/import_job.h"
#include "hub/web/page_studio.h"
#include "service/staff_api/desk.h"

/* ---- checking a PIN ---- */

void counter_unlock(struct counter_job *job)
{
    job->steps->unlock(job);
}

/* ---- changes ---- */

static void open_matter(struct counter_job *job, struct store *store)
{
    const struct counter *counter = job->counter;
    struct desk desk = {.store = store,
                        .env = counter->env,
                        .now = counter->env->wall(counter->env->ctx),
                        .keys = counter->keys};
    if (!desk_prove(store, COUNTER_ASKS_AS, job->said.data, desk.now, &desk.member)) {
        buf_puts(&job->heard, "{\"refused\":\"not_proven\"}");
        return;
    }
    json_t *question = json_loads(job->said.data, 0, NULL);
    desk_answer(&desk, question, &job->heard);
    json_decref(question);
}

/* On the page of a slip. */
static bool is_for_holder(const struct counter_job *job)
{
    return job->kind == OP_CANCEL || job->kind == OP_WITHDRAW || job->kind == OP_REBOOK;
}

/* The draft first: an op that is taken ends it. */
static void change_content(struct counter_job *job, struct store *store)
{
    if (job->draft.len > 0) {
        job->draft_status = unpublished_keep(store, job->draft.data);
        job->uses_kept = job->uses_kept && job->draft_status == OK;
    }
    if (job->said.len > 0) {
        job->status = desk_submit(store, job->counter->env, job->kind, &job->op, job->said.data,
                                  NULL, &job->verdict);
    }
}

static void apply_change(struct counter_job *job, struct store *store)
{
    if (job->steps != NULL) {
        job->steps->change(job, store);
    } else if (job->is_deed) {
        ledger_change(job, store);
    } else if (job->is_import) {
        import_job_change(job, store);
    } else if (job->sitting != 0) {
        change_content(job, store);
    } else if (job->kind == OP_OPEN) {
        open_matter(job, store);
    } else if (job->kind == OP_BOOK || is_for_holder(job)) {
        job->status = stead_submit(store, job->counter->env, job->kind, &job->op,
                                   op_makes_ticket(job->kind) ? job->ticket : "", job->said.data,
                                   NULL, &job->verdict);
    } else {
        ledger_change(job, store); /* Its typed texts need an envelope too. */
    }
}

void counter_change(struct counter_job *job, struct store *store)
{
    if (job->later.status == 0) {
        apply_change(job, store);
    } else {
        job->status = access_record(store, &job->access);
    }
    enum verdict_code code = job->verdict.code;
    bool is_accepted = job->kind == OP_OPEN ? job->heard.len > 0
                                            : code == VERDICT_ACCEPTED || code == VERDICT_WAITING;
    if (job->addition != NULL && job->addition->store != NULL && job->status == OK &&
        job->later.status == 0 && is_accepted) {
        job->addition->store(job, store);
    }
    drafts_store(store, &job->kept, job->uses_kept && job->status == OK && is_accepted);
}

static void tell(struct session *session, enum outcome outcome, const char *word)
{
    session->outcome = outcome;
    str_copy(session->outcome_word, sizeof session->outcome_word, word);
}

static void finish_opening(struct counter_job *job, struct session *session)
{
    json_t *answer = json_loadb(job->heard.data, job->heard.len, 0, NULL);
    if (json_object_get(answer, "person") != NULL) {
        session_forget_person(session);
        session->person = job->heard;
        job->heard = (struct buf){0};
        str_copy(session->opened, sizeof session->opened, job->ticket);
    } else {
        tell(session, OUTCOME_REFUSED, row_text(answer, "refused"));
    }
    json_decref(answer);
}

/* Of its own, or NULL: that of the matter. */
static const char *page_after(const struct counter_job *job, struct arena *arena)
{
    if (is_for_holder(job)) {
        return arena_printf(arena, "/slip/%s%s", job->ticket, job->page != NULL ? job->page : "");
    }
    return job->kind == OP_CHECK_IN || job->kind == OP_COLLECT ? "/guests" : job->page;
}

static void finish_change(struct counter_job *job, bool is_stored, struct arena *arena,
                          struct counter_answer *answer)
{
    struct session *session = NULL;
    const char *page = page_after(job, arena);
    counter_go_to(arena, answer, page != NULL ? "" : job->ticket, page != NULL ? page : "");
    if (job->link[0] != '\0') {
        bool is_taken = is_stored && job->status == OK && job->verdict.code == VERDICT_ACCEPTED;
        counter_redirect(answer, arena_printf(arena, COUNTER_ROOT "%s#here",
                                              is_taken ? job->link : job->onward));
    }
    if (session_find(&job->counter->sessions, job->cookie, &session) != SESSION_IN) {
        return;
    }
    if (!is_stored || job->status != OK) {
        tell(session, OUTCOME_FAILED, "");
    } else if (job->kind == OP_OPEN) {
        finish_opening(job, session);
    } else if (job->lacks_name) {
        tell(session, OUTCOME_REFUSED, "child_not_stored");
    } else if (job->verdict.code == VERDICT_ACCEPTED) {
        tell(session, OUTCOME_DONE, op_kind_word(job->kind));
    } else {
        /* What is another booking by now, or none, does not stand. */
        bool stands = job->kind == OP_REBOOK && job->verdict.reason != REASON_NOT_ALLOWED_NOW;
        tell(session, stands ? OUTCOME_STANDS : OUTCOME_REFUSED, reason_word(job->verdict.reason));
    }
}

/* Session or studio may have ended meanwhile. */
static void finish_editing(struct counter_job *job, bool is_stored, struct arena *arena,
                           struct counter_answer *answer)
{
    struct session *session = NULL;
    bool is_in = session_find(&job->counter->sessions, job->cookie, &session) == SESSION_IN;
    struct sitting *sitting = is_in ? session->sittings : NULL;
    while (sitting != NULL && sitting->serial != job->sitting) {
        sitting = sitting->next;
    }
    bool is_lost = job->draft.len > 0 && (!is_stored || job->draft_status != OK);
    bool returns_to_form = is_lost && job->onward[0] != '\0';
    counter_redirect(answer, returns_to_form ? arena_printf(arena, COUNTER_ROOT "%s", job->onward)
                                             : arena_strdup(arena, job->link));
    if (sitting != NULL && returns_to_form) {
        objects_undo(sitting->studio);
        sitting->form = 0; /* The same form may be sent again. */
    } else if (sitting != NULL && is_lost) {
        studio_lost_draft(sitting->studio, job->lang);
    }
    if (sitting != NULL && job->said.len > 0) {
        sitting->is_answered = true;
        sitting->status = is_stored ? job->status : ERR_BUSY;
        sitting->verdict = job->verdict;
        sitting->op = job->op;
    }
}

/* ---- their end ---- */

void counter_job_wipe(struct counter_job *job)
{
    struct buf *texts[] = {&job->said,     &job->heard,      &job->draft,
                           &job->personal, &job->later.body, &job->kept.box};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        if (texts[i]->data != NULL) {
            keys_wipe(texts[i]->data, texts[i]->len);
        }
        buf_fini(texts[i]);
    }
    if (job->addition != NULL) {
        job->addition->destroy(job->addition);
    }
    jot_fini(&job->jot);
    keys_wipe(job, sizeof *job);
}

void counter_finish(struct counter_job *job, bool is_stored, struct arena *arena,
                    struct counter_answer *answer)
{
    struct counter *counter = job->counter;
    *answer = (struct counter_answer){.status = 0};
    pthread_mutex_lock(&counter->mutex);
    if (job->access.body[0] != '\0' && (!is_stored || job->status != OK)) {
        counter_answer_failure(arena, answer, 503, job->lang, MSG_COUNTER_NOT_RECORDED);
    } else if (job->later.status != 0) {
        counter_answer_later(job, is_stored, arena, answer);
    } else if (job->steps != NULL) {
        job->steps->finish(job, is_stored, arena, answer);
    } else if (job->is_deed) {
        ledger_finish(job, is_stored, arena, answer);
    } else if (job->is_import) {
        import_job_finish(job, is_stored, arena, answer);
    } else if (job->sitting != 0) {
        finish_editing(job, is_stored, arena, answer);
    } else {
        finish_change(job, is_stored, arena, answer);
    }
    pthread_mutex_unlock(&counter->mutex);
    drafts_finish(&counter->drafts, &job->kept, is_stored);
    counter_job_wipe(job);
}

void counter_drop(struct counter_job *job, struct arena *arena, struct counter_answer *answer)
{
    job->status = ERR_BUSY;
    counter_finish(job, false, arena, answer);
}
