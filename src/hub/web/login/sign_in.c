/* The three ways to sign in: with badge and PIN, with a scanned linking code and PIN, which also
 * links the phone, and with the PIN alone on a linked phone. The last two only get the badge's code
 * from another place, so all three check the PIN in the same way. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/staff/member.h"
#include "hub/form/form.h"
#include "hub/web/login/login.h"

/* The longest time for which browsers keep a cookie. Each sign-in renews it. */
constexpr int PHONE_COOKIE_S = 400 * DAY_S;

/* ---- forms ---- */

static const struct job_steps sign_in_steps;

static void take_phone(struct turn *turn)
{
    struct counter_job *job = turn->job;
    struct login_job *login = &job->login;
    struct linked_phone phone;
    login->way = LOGIN_BY_PHONE;
    identity_take_cookie(turn->request->cookies, PHONE_COOKIE, login->phone_cookie);
    login->is_linked =
        identity_find_phone(turn->counter, turn->store, turn->request->cookies, &phone) &&
        cookie_decrypt(turn->counter->keys, login->phone_cookie, phone.box, job->code,
                       sizeof job->code);
    if (login->is_linked) {
        memcpy(login->phone, phone.id, sizeof login->phone);
    }
    identity_take_pin(turn,
                      login->is_linked && member_find_any(turn->store, phone.member, &job->member));
}

static void take_language(struct turn *turn)
{
    char lang[4];
    if (form_take(turn->request->form, "lang", lang, sizeof lang) && str_equal(lang, "en")) {
        turn->job->lang = LANG_EN;
    }
}

enum counter_next login_take_sign_in(struct turn *turn)
{
    struct counter_job *job = turn->job;
    const char *form = turn->request->form;
    char typed[NUMBER_SHOWN_SIZE];
    if (!form_take(form, "ticket", typed, sizeof typed) || !number_parse(typed, job->ticket)) {
        job->ticket[0] = '\0';
    }
    if (!form_take(form, "onward", job->onward, sizeof job->onward) ||
        !draft_link_is_good(job->onward)) {
        job->onward[0] = '\0';
    }
    take_language(turn);
    if (form_take(form, "by", typed, sizeof typed) && str_equal(typed, "phone")) {
        take_phone(turn);
    } else {
        struct linked_phone phone;
        job->login.way = LOGIN_BY_BADGE;
        job->login.has_phone =
            identity_find_phone(turn->counter, turn->store, turn->request->cookies, &phone);
        identity_take_badge(turn);
    }
    job->steps = &sign_in_steps;
    return COUNTER_UNLOCKS;
}

/* Returns the kind of phone for a User-Agent, as a key of the messages `phone_kind`. Staff tell
 * their phones apart by it. */
static const char *kind_of(const char *agent)
{
    bool is_wechat = strstr(agent, "MicroMessenger") != nullptr;
    if (strstr(agent, "iPhone") != nullptr) {
        return is_wechat ? "iphone_wechat" : "iphone";
    }
    if (strstr(agent, "Android") != nullptr) {
        return is_wechat ? "android_wechat" : "android";
    }
    return is_wechat ? "wechat" : "other";
}

enum counter_next login_take_link(struct turn *turn)
{
    struct counter_job *job = turn->job;
    const struct counter_request *request = turn->request;
    char member[CONTENT_ID_SIZE], hash[BADGE_HASH_SIZE];
    struct linked_phone former;
    if (!identity_find_offer(turn->counter, request->path, member, job->code)) {
        counter_go_to(turn->arena, turn->answer, "", "?why=link_over");
        return COUNTER_ANSWERS;
    }
    job->login.way = LOGIN_BY_LINK;
    job->login.kind = kind_of(request->agent != nullptr ? request->agent : "");
    str_copy(job->login.offer, sizeof job->login.offer, request->path + strlen(COUNTER_LINK "/"));
    if (identity_find_phone(turn->counter, turn->store, request->cookies, &former)) {
        memcpy(job->login.phone, former.id, sizeof former.id);
    }
    take_language(turn);
    /* Find the staff member by the badge, so that a linking code fails if the badge has been
     * renewed since the code was made. */
    badge_hash(job->code, hash);
    identity_take_pin(turn, member_find_any_badge(turn->store, hash, &job->member));
    job->steps = &sign_in_steps;
    return COUNTER_UNLOCKS;
}

/* ---- the PIN ---- */

/* Uses up the linking code. Returns false if another phone has used it first, or it has expired. */
static bool use_offer(struct counter_job *job)
{
    pthread_mutex_lock(&job->counter->mutex);
    struct session *session = session_find_offer(&job->counter->sessions, job->login.offer);
    if (session != nullptr) {
        keys_wipe(&session->offer, sizeof session->offer);
    }
    pthread_mutex_unlock(&job->counter->mutex);
    return session != nullptr;
}

/* Checks the PIN. A linked phone has its own count of wrong PINs, so that somebody who has found
 * the badge cannot lock the phone out. */
static void unlock(struct counter_job *job)
{
    if (job->login.way == LOGIN_BY_PHONE && job->is_known) {
        job->status =
            member_unlock(&job->member, job->code, job->pin, job->counter->costs->pin, &job->keys);
        job->next = job->status != ERR_LIMIT ? COUNTER_CHANGES : job->next;
        return;
    }
    identity_check_pin(job);
    if (job->status == OK && job->login.way == LOGIN_BY_LINK) {
        job->login.is_linked = use_offer(job);
        job->next = job->login.is_linked ? COUNTER_CHANGES : job->next;
    }
}

/* ---- what is stored ---- */

static void link_phone(struct counter_job *job, struct store *store, instant now)
{
    const struct counter *counter = job->counter;
    struct login_job *login = &job->login;
    struct linked_phone phone = {.linked_at = now};
    linked_phone_remove(store, login->phone);
    session_make_cookie(&counter->sessions, false, login->phone_cookie);
    cookie_id(counter->keys, login->phone_cookie, login->phone);
    cookie_encrypt(counter->env, counter->keys, login->phone_cookie, job->code, sizeof job->code,
                   phone.box);
    memcpy(phone.id, login->phone, sizeof phone.id);
    str_copy(phone.kind, sizeof phone.kind, login->kind);
    linked_phone_add(store, &job->member, &phone);
}

static void store_phone(struct counter_job *job, struct store *store)
{
    struct login_job *login = &job->login;
    instant now = job->counter->env->wall(job->counter->env->ctx);
    int64_t failures = store_failures(store);
    if (login->way == LOGIN_BY_PHONE) {
        login->is_linked = linked_phone_note_try(store, login->phone, job->status == OK, now);
    } else {
        link_phone(job, store, now);
    }
    if (store_failures(store) != failures) {
        job->status = ERR_DB;
    }
}

/* ---- the answer ---- */

/* Returns the keyword of the error to show on the sign-in page, or NULL if the staff member is let
 * in. A phone learns whether its PIN was right only once the attempt is counted on disk. */
static const char *why_not(const struct counter_job *job, bool is_stored)
{
    enum login_way way = job->login.way;
    if ((job->next == COUNTER_CHANGES && !is_stored) ||
        (job->status != OK && job->status != ERR_AUTH)) {
        return "busy";
    }
    if (way == LOGIN_BY_PHONE && !job->login.is_linked) {
        return "unlinked";
    }
    if (job->status == ERR_AUTH) {
        return "wrong";
    }
    if (way == LOGIN_BY_LINK && !job->login.is_linked) {
        return "link_over";
    }
    return job->has_page ? nullptr : "station";
}

static void begin_login(struct counter_job *job, struct arena *arena, struct counter_answer *answer)
{
    char cookie[COOKIE_SIZE];
    SCOPED_WIPE(cookie);
    struct sessions *sessions = &job->counter->sessions;
    struct login_secrets secrets = {.keys = job->keys};
    SCOPED_WIPE(secrets);
    memcpy(secrets.sign_public, job->member.sign_public, sizeof secrets.sign_public);
    if (job->login.way == LOGIN_BY_BADGE) {
        memcpy(secrets.badge, job->code, sizeof secrets.badge);
    } else {
        memcpy(secrets.phone, job->login.phone, sizeof secrets.phone);
        /* The linked phone's cookie is SameSite=Lax, because staff arrive by links in chats.
         * Without the PIN the cookie allows nothing. */
        answer->phone_cookie = arena_printf(
            arena, PHONE_COOKIE "=%s; Path=" COUNTER_ROOT "; HttpOnly; SameSite=Lax; Max-Age=%d%s",
            job->login.phone_cookie, PHONE_COOKIE_S, job->is_secure ? "; Secure" : "");
    }
    session_make_cookie(sessions, true, cookie);
    session_begin(sessions, job->cookie, cookie, job->member.id, &secrets)->lang = job->lang;
    answer->cookie = counter_set_cookie(arena, SESSION_COOKIE, cookie, job->is_secure);
}

static void redirect_with(const struct counter_job *job, const char *page, const char *why,
                          struct arena *arena, struct counter_answer *answer)
{
    const char *query =
        arena_printf(arena, "why=%s%s", why, job->lang == LANG_EN ? "&lang=en" : "");
    counter_redirect(answer, counter_add_query(arena, page, query));
}

static void finish_sign_in(struct counter_job *job, bool is_stored, struct arena *arena,
                           struct counter_answer *answer)
{
    const char *why = why_not(job, is_stored);
    const char *page = job->ticket[0] != '\0'
                           ? arena_printf(arena, COUNTER_ROOT "/matter/%s", job->ticket)
                           : arena_printf(arena, COUNTER_ROOT "%s", job->onward);
    if (why == nullptr) {
        begin_login(job, arena, answer);
        page = job->login.way == LOGIN_BY_LINK ? COUNTER_ROOT COUNTER_LINK : page;
        counter_redirect(answer, member_role_is_staff(job->member.role) ? page : COUNTER_ROOT);
        return;
    }
    if (job->login.way == LOGIN_BY_LINK && job->status == ERR_AUTH) {
        page = arena_printf(arena, COUNTER_ROOT COUNTER_LINK "/%s", job->login.offer);
    } else if (job->login.way == LOGIN_BY_BADGE && job->login.has_phone) {
        page = counter_add_query(arena, page, "by=badge");
    }
    redirect_with(job, page, why, arena, answer);
}

static const struct job_steps sign_in_steps = {unlock, store_phone, finish_sign_in};

/* ---- signing out ---- */

static void store_sign_out(struct counter_job *job, struct store *store)
{
    counter_save_logins(job->counter, store);
}

static void finish_sign_out(struct counter_job *job, bool is_stored, struct arena *arena,
                            struct counter_answer *answer)
{
    if (!is_stored) {
        job->counter->sessions.unsaved = UNSAVED_LOGINS;
    }
    redirect_with(job, COUNTER_ROOT, "out", arena, answer);
    answer->cookie = counter_set_cookie(arena, SESSION_COOKIE, "", job->is_secure);
}

/* Signs out. The HTTP response waits until the stored login is deleted, so that a restart cannot
 * bring it back. */
enum counter_next login_take_sign_out(struct turn *turn)
{
    static const struct job_steps steps = {nullptr, store_sign_out, finish_sign_out};
    if (turn->found != SESSION_IN) {
        finish_sign_out(turn->job, true, turn->arena, turn->answer);
        return COUNTER_ANSWERS;
    }
    pthread_mutex_lock(&turn->counter->mutex);
    session_end(&turn->counter->sessions, turn->session);
    turn->session = nullptr;
    pthread_mutex_unlock(&turn->counter->mutex);
    turn->job->steps = &steps;
    return COUNTER_CHANGES;
}
