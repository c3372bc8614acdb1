/* Runs a staff page's action (a deed) as a job: its op is signed and stored, and the next page
 * reports the result. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/tables.h"
#include "core/pages/ledger.h"
#include "core/staff/envelope.h"
#include "hub/web/ledger/ledger_private.h"
#include "hub/web/outline/ledger_answers.h"
#include "hub/web/page_studio.h"
#include "service/staff_api/desk.h"

/* The ops that follow the job's own op, if one button performs several actions. */
struct more_ops {
    struct job_addition addition;
    struct signed_op {
        enum op_kind kind;
        struct op_id id;
        struct buf said, personal;
        int32_t erase_days;
    } *ops;
    size_t n;
    int64_t done, refused;
};

/* The job's `store` hook does nothing, because ledger_change submits the further ops itself,
 * whether or not the first op is accepted. */
static void store_nothing([[maybe_unused]] struct counter_job *job,
                          [[maybe_unused]] struct store *store)
{
}

static void destroy_more(struct job_addition *addition)
{
    SCOPED_FREE struct more_ops *more = (struct more_ops *)addition;
    for (size_t i = 0; i < more->n; i++) {
        buf_wipe(&more->ops[i].said);
        buf_wipe(&more->ops[i].personal);
    }
    free(more->ops);
}

static struct more_ops *find_more(const struct counter_job *job)
{
    return job->is_deed ? (struct more_ops *)job->addition : nullptr;
}

static void sign(struct turn *turn, const struct ledger_deed *deed)
{
    struct counter_job *job = turn->job;
    job->erase_days = deed->erase_days;
    buf_puts(&job->personal, deed->personal != nullptr ? deed->personal : "");
    signed_whole(turn, deed->kind, deed->body);
}

/* Signs an op for `first` and for each action linked after it. Each op is signed in the job's own
 * fields, and then moved to the job's list of further ops. */
static void sign_more(struct turn *turn, const struct ledger_deed *first)
{
    struct counter_job *job = turn->job;
    struct more_ops *more = xalloc(sizeof *more);
    size_t n = 0;
    for (const struct ledger_deed *deed = first; deed != nullptr; deed = deed->next) {
        n++;
    }
    more->addition = (struct job_addition){.store = store_nothing, .destroy = destroy_more};
    more->ops = xalloc(n * sizeof *more->ops);
    job->addition = &more->addition;
    for (const struct ledger_deed *deed = first; deed != nullptr; deed = deed->next) {
        sign(turn, deed);
        more->ops[more->n++] =
            (struct signed_op){job->kind, job->op, job->said, job->personal, job->erase_days};
        job->said = job->personal = (struct buf){};
    }
}

/* Sets the page to show after the action. An action on a page that is open within a list returns to
 * that list, and so does an action whose next page `then` is the page that it is on. */
static void set_then(struct turn *turn, const struct ledger_sent *sent, const char *then)
{
    struct counter_job *job = turn->job;
    const struct ledger_page *page = &sent->page;
    bool is_amid = str_starts(then, LEDGER_AMID);
    const char *query = ledger_query(turn, page, is_amid);
    if (sent->is_inner || str_equal(then, page->path)) {
        struct ledger_address list = ledger_address_closed(&sent->address);
        if (sent->is_inner && is_amid && strstr(then, LEDGER_OP) == nullptr) {
            list.open = sent->address.open;
            list.inner = then + strlen(LEDGER_AMID);
        }
        then = list.list;
        query = ledger_address_query(turn->arena, &list, query);
    }
    (void)str_copy(job->then, sizeof job->then, then);
    (void)str_copy(job->then_query, sizeof job->then_query, query);
}

void ledger_begin_deed(struct turn *turn, const struct ledger_sent *sent,
                       const struct ledger_deed *deed)
{
    struct counter_job *job = turn->job;
    const struct ledger_page *page = &sent->page;
    const char *then = deed->then != nullptr ? deed->then : page->path;
    /* A button beside a form does not post the form's answers, so their draft must be left as it
     * is. */
    bool is_beside =
        answers_are_asked(&page->outline) && strstr(turn->request->form, "-was=") == nullptr;
    if (page->keeps_typed && !answers_have_secret(&page->outline) && !is_beside) {
        struct web_draft draft = ledger_draft(turn, page);
        counter_keep_draft(turn, &draft);
    }
    /* Erase the form's draft after the action, unless the action is only a step within a longer
     * form. If the form is about a specific record (`form_subject`), its draft is erased even
     * then. */
    job->uses_kept = !str_starts(then, LEDGER_AMID) || page->form_subject != nullptr;
    job->is_deed = true;
    set_then(turn, sent, then);
    (void)str_copy(job->onward, sizeof job->onward, ledger_lead_on(turn, sent, page->path, ""));
    (void)str_copy(turn->session->deed.said, sizeof turn->session->deed.said, deed->said);
    if (deed->next != nullptr) {
        sign_more(turn, deed->next);
    }
    sign(turn, deed);
}

static enum status submit_op(const struct counter *counter, struct store *store,
                             const struct signed_op *op, struct verdict *verdict)
{
    struct envelope envelope;
    SCOPED_FREE unsigned char *box = nullptr;
    enum status status = OK;
    bool has_envelope = op->personal.len > 0;
    if (has_envelope) {
        char phone[PHONE_SIZE];
        SCOPED_WIPE(phone);
        ledger_deed_find_phone(op->kind, op->personal.data, phone);
        status = envelope_seal(store, counter->env, counter->costs->phone, &op->personal, phone,
                               &box, &envelope);
        envelope.erase_days = op->erase_days;
    }
    if (status == OK) {
        status = desk_submit(store, counter->env, op->kind, &op->id, op->said.data,
                             has_envelope ? &envelope : nullptr, verdict);
    }
    return status;
}

/* Stores the job's ops. If there are several, the job gets the verdict of the last one that was
 * accepted, if any was. */
void ledger_change(struct counter_job *job, struct store *store)
{
    struct more_ops *more = find_more(job);
    struct signed_op first = {job->kind, job->op, job->said, job->personal, job->erase_days};
    job->status = submit_op(job->counter, store, &first, &job->verdict);
    if (more == nullptr || job->status != OK) {
        return;
    }
    more->done = job->verdict.code == VERDICT_ACCEPTED;
    for (size_t i = 0; i < more->n; i++) {
        struct verdict verdict;
        if (submit_op(job->counter, store, &more->ops[i], &verdict) == OK &&
            verdict.code == VERDICT_ACCEPTED) {
            more->done++;
            job->verdict = verdict;
        }
    }
    more->refused = (int64_t)more->n + 1 - more->done;
}

void ledger_finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    const struct more_ops *more = find_more(job);
    struct session *session = nullptr;
    if (session_find(&job->counter->sessions, job->cookie, &session) != SESSION_IN) {
        counter_go_to(arena, answer, "", "");
        return;
    }
    session->deed.is_there = true;
    session->deed.status = is_stored ? job->status : ERR_BUSY;
    session->deed.verdict = job->verdict;
    session->deed.is_partial = more != nullptr && more->refused > 0;
    if (session->deed.is_partial) {
        (void)str_copy(session->deed.said, sizeof session->deed.said,
                       text_fmt(arena, job->lang, MSG_TABLE_SOME_REFUSED,
                                text_number(arena, more->done), text_number(arena, more->refused)));
    }
    const char *link = arena_strdup(arena, job->onward);
    if (session->deed.status == OK && job->verdict.code == VERDICT_ACCEPTED) {
        char path[LEDGER_PATH_SIZE];
        ledger_path_after(job->then, &job->op, path);
        link = ledger_link_with(arena, path, job->then_query);
        /* The front desk's pages show `session->outcome` rather than `session->deed`, so move the
         * result there. */
        if (str_equal(path, LEDGER_TO_GUESTS) || str_starts(path, LEDGER_TO_WEB "/slip/")) {
            session->deed.is_there = false;
            session->outcome = OUTCOME_DONE;
            (void)str_copy(session->outcome_word, sizeof session->outcome_word,
                           op_kind_word(job->kind));
        }
        session->deed.form = job->form;
        (void)str_copy(session->deed.link, sizeof session->deed.link, link);
    }
    counter_redirect(answer, link);
}
