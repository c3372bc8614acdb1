/* Handles the form with which a manager dismisses or restores one of the hub's health warnings. */
#include "base/str.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/staff.h"
#include "core/staff/administration.h"
#include "core/store/body.h"
#include "features/health/dismissal.h"
#include "hub/form/form.h"
#include "hub/web/health/findings.h"

constexpr int FORBIDDEN = 403;
constexpr int CONFLICT = 409;
constexpr int UNAVAILABLE = 503;

/* Submits the dismissal in the writer thread. job->said has the op's body as admin_submit takes
 * it. */
static void submit(struct counter_job *job, struct store *store)
{
    const struct member *by = &job->admin.by;
    if (!admin_may_now(store, by, by->station)) {
        job->status = ERR_AUTH;
        return;
    }
    struct buf body = {};
    buf_puts(&body, job->said.data);
    job->status = admin_submit(store, by, job->kind, &body);
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    if (is_stored && job->status == OK) {
        counter_redirect(answer, COUNTER_ROOT "?desk");
    } else {
        counter_answer_failure(arena, answer, UNAVAILABLE, job->lang, MSG_COUNTER_NOT_STORED);
    }
}

/* Finds the current warning with this key, so that a manager can dismiss only the warning that was
 * actually shown. */
static const struct health_finding *find_warning(const struct turn *turn, const char *key)
{
    const struct env *env = turn->counter->env;
    struct html html = {
        .arena = turn->arena, .store = turn->store, .lang = turn->lang, .now = env->wall(env->ctx)};
    struct health health = findings_judge(turn, &html, HEALTH_OF_ALL);
    for (size_t i = 0; i < health.n; i++) {
        const char *present = dismissal_make_key(&health.findings[i], turn->arena);
        if (present != nullptr && str_equal(present, key)) {
            return &health.findings[i];
        }
    }
    return nullptr;
}

enum counter_next findings_take_dismissal(struct turn *turn)
{
    static const struct job_steps steps = {.change = submit, .finish = finish};
    if (!admin_may(&turn->member, turn->member.station)) {
        counter_refuse(turn, FORBIDDEN, MSG_WARNING_ONLY_MANAGERS);
        return COUNTER_ANSWERS;
    }
    const char *key = form_take_pasted(turn->request->form, "warning", false, turn->arena);
    const char *move = form_take_pasted(turn->request->form, "move", false, turn->arena);
    const struct health_finding *warning = find_warning(turn, key);
    if (warning == nullptr || !(str_equal(move, "dismiss") || str_equal(move, "restore"))) {
        counter_refuse(turn, CONFLICT, MSG_WARNING_CHANGED);
        return COUNTER_ANSWERS;
    }
    struct counter_job *job = turn->job;
    job->steps = &steps;
    job->admin.by = turn->member;
    job->kind = str_equal(move, "dismiss") ? OP_WARNING_DISMISS : OP_WARNING_RESTORE;
    buf_puts(&job->said, "{\"warning\":");
    buf_put_json(&job->said, key);
    put_text(&job->said, "station", turn->member.station);
    put_text(&job->said, "says", warning->says.in[turn->lang]);
    return COUNTER_CHANGES;
}
