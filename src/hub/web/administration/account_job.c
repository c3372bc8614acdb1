/* The jobs that change a staff account. A new badge and PIN are made on the thread that checks
 * PINs, because that takes as long as checking one. Their secrets wait in the manager's login
 * session until badge.c has shown them. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/former_post.h"
#include "core/staff/member.h"
#include "features/roster/mentions.h"
#include "hub/form/form.h"
#include "hub/web/administration/parts.h"
#include "hub/web/identity.h"

void admin_make_version(const struct env *env, enum account_action action,
                        const struct member *account, char out[ADMIN_VERSION_SIZE])
{
    unsigned char hash[HASH_SIZE];
    SCOPED_BUF text = {};
    out[0] = '\0';
    if (account == nullptr || action == ACCOUNT_END) {
        return;
    }
    if (action == ACCOUNT_CHANGE) {
        buf_printf(&text, "%s\n%d\n%s\n%s\n%d", account->name, (int)account->role, account->station,
                   account->grids, (int)account->editing);
    } else {
        buf_printf(&text, "%s %d", account->badge, account->is_active);
    }
    env->hash(env->ctx, text.data, text.len, hash);
    hex_encode(hash, (ADMIN_VERSION_SIZE - 1) / 2, out);
}

void admin_put_version(const struct turn *turn, struct html *html, enum account_action action,
                       const struct member *account)
{
    char version[ADMIN_VERSION_SIZE];
    admin_make_version(turn->counter->env, action, account, version);
    html_hidden(html, "version", version);
}

/* ---- steps ---- */

static bool is_own_renewal(const struct counter_job *job)
{
    return job->admin.action == ACCOUNT_RENEW && str_equal(job->member.id, job->admin.by.id);
}

/* Makes a new badge and PIN. A manager's own new badge is not stored yet, because losing the page
 * that shows it would lock the manager out, and there may be no other manager. */
static void make_badge(struct counter_job *job)
{
    job->status = account_make_badge(job->counter->env, job->counter->costs->pin, &job->member,
                                     job->code, job->pin);
    if (job->status == OK && !is_own_renewal(job)) {
        job->next = COUNTER_CHANGES;
    }
}

static void check_proof(struct counter_job *job)
{
    job->status =
        member_unlock(&job->member, job->code, job->pin, job->counter->costs->pin, &job->keys);
    if (job->status == OK) {
        job->next = COUNTER_CHANGES;
    }
}

static void store_account(struct counter_job *job, struct store *store)
{
    struct admin_job *admin = &job->admin;
    struct member now;
    char version[ADMIN_VERSION_SIZE], wanted[ADMIN_VERSION_SIZE];
    bool is_known = member_find_any(store, job->member.id, &now);
    admin_make_version(job->counter->env, admin->action, is_known ? &now : nullptr, version);
    admin_make_version(job->counter->env, admin->action, &job->member, wanted);
    if (admin->action == ACCOUNT_CHANGE && str_equal(version, wanted)) {
        return; /* Nothing was changed, or the form was sent twice. */
    }
    if (!str_equal(version, admin->version)) {
        admin->refusal = ADMIN_CHANGED_MEANWHILE;
        return;
    }
    /* The version check above does not cover the account's name, role or station, which may have
     * changed meanwhile. So copy only the badge and its keys into the account as it is now
     * stored. */
    if (is_known && admin->action != ACCOUNT_CHANGE) {
        account_copy_badge(&now, &job->member);
        job->member = now;
    }
    struct account_change change = {admin->action, &admin->by, &job->member};
    job->status = account_submit(store, &change, &admin->refusal);
}

static void finish_plainly(struct counter_job *job, bool is_stored, struct arena *arena,
                           struct counter_answer *answer)
{
    (void)admin_answer_job(job, is_stored, arena, answer);
}

static void finish_badge(struct counter_job *job, bool is_stored, struct arena *arena,
                         struct counter_answer *answer)
{
    struct session *session = nullptr;
    if (job->admin.refusal == ADMIN_CHANGED_MEANWHILE) {
        /* The form was sent twice. Go to the badge's page, which shows the badge that the first
         * submission made, or says that it can no longer be shown. */
        counter_redirect(answer, arena_printf(arena, COUNTER_ROOT "%s", job->onward));
    } else if (admin_answer_job(job, is_stored || is_own_renewal(job), arena, answer) &&
               session_find(&job->counter->sessions, job->cookie, &session) == SESSION_IN) {
        struct new_badge *badge = &session->new_badge;
        *badge = (struct new_badge){.member = job->member, .awaits_proof = is_own_renewal(job)};
        memcpy(badge->code, job->code, sizeof badge->code);
        memcpy(badge->pin, job->pin, sizeof badge->pin);
    }
}

/* ---- starting ---- */

/* Returns the page on which the manager reviews a colleague's duties after a change of station,
 * role or areas. Returns NULL if none of these changes, or if nothing refers to the account. */
static const char *find_review(const struct turn *turn, const struct member *wanted)
{
    const struct env *env = turn->counter->env;
    struct member before;
    if (store_catalogue(turn->store) == nullptr ||
        !member_find_any(turn->store, wanted->id, &before) ||
        !former_post_differs(&before, wanted)) {
        return nullptr;
    }
    struct mention_search search = {turn->store, turn->arena, turn->lang, env->wall(env->ctx),
                                    before.station};
    return mentions_list(&search, before.id) != nullptr ? admin_review_link(turn, &before, "/saved")
                                                        : nullptr;
}

enum counter_next admin_start_account_job(struct turn *turn, enum account_action action,
                                          const struct member *wanted)
{
    static const struct job_steps plain = {nullptr, store_account, finish_plainly};
    static const struct job_steps with_badge = {make_badge, store_account, finish_badge};
    struct counter_job *job = turn->job;
    job->member = *wanted;
    job->admin.action = action;
    form_take(turn->request->form, "version", job->admin.version, sizeof job->admin.version);
    if (action == ACCOUNT_ADD || action == ACCOUNT_RENEW) {
        admin_prepare_job(turn, &with_badge,
                          arena_printf(turn->arena, ADMIN_ROOT "/badge/%s", wanted->id));
        /* Without this flag, the thread that checks PINs would refuse the job like an unknown
         * badge. */
        job->is_known = true;
        return COUNTER_UNLOCKS;
    }
    const char *overview =
        action == ACCOUNT_END ? ADMIN_ROOT "?done=ended" : ADMIN_ROOT "?done=saved";
    const char *review = action == ACCOUNT_CHANGE ? find_review(turn, wanted) : nullptr;
    admin_prepare_job(turn, &plain,
                      review != nullptr ? review : admin_link(turn, overview, wanted->station));
    return COUNTER_CHANGES;
}

enum counter_next admin_start_proof_job(struct turn *turn)
{
    static const struct job_steps steps = {check_proof, store_account, finish_plainly};
    struct counter_job *job = turn->job;
    identity_take_badge(turn);
    job->member = turn->session->new_badge.member;
    job->is_known = true;
    job->admin.action = ACCOUNT_RENEW;
    admin_make_version(turn->counter->env, ACCOUNT_RENEW, &turn->member, job->admin.version);
    admin_prepare_job(turn, &steps, "?why=renewed");
    return COUNTER_UNLOCKS;
}
