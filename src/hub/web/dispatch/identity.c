#include "hub/web/identity.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/staff/member.h"
#include "hub/form/form.h"
#include "hub/web/sessions/watch_cookie.h"

bool identity_take_cookie(const char *cookies, const char *name, char out[COOKIE_SIZE])
{
    size_t len = strlen(name);
    for (const char *at = cookies; at != nullptr && *at != '\0'; at += strspn(at, "; ")) {
        size_t whole = strcspn(at, ";");
        if (strncmp(at, name, len) == 0 && at[len] == '=' &&
            /* Check the cookie's length. COOKIE_SIZE counts a NUL after the value, which here
             * stands for the "=" before it. */
            whole == len + COOKIE_SIZE) {
            memcpy(out, at + len + 1, COOKIE_SIZE - 1);
            out[COOKIE_SIZE - 1] = '\0';
            if (session_cookie_is_good(out)) {
                return true;
            }
        }
        at += whole;
    }
    out[0] = '\0';
    return false;
}

bool identity_find_phone(const struct counter *counter, struct store *store, const char *cookies,
                         struct linked_phone *out)
{
    char cookie[COOKIE_SIZE], id[COOKIE_ID_SIZE];
    SCOPED_WIPE(cookie);
    if (!identity_take_cookie(cookies, PHONE_COOKIE, cookie)) {
        return false;
    }
    cookie_id(counter->keys, cookie, id);
    return linked_phone_find(store, id, out);
}

bool identity_find_offer(struct counter *counter, const char *path, char member[CONTENT_ID_SIZE],
                         char badge[BADGE_CODE_SIZE])
{
    if (!str_starts(path, COUNTER_LINK "/")) {
        return false;
    }
    pthread_mutex_lock(&counter->mutex);
    const struct session *session =
        session_find_offer(&counter->sessions, path + strlen(COUNTER_LINK "/"));
    bool is_for_warden = session != nullptr && session->offer.warden[0] != '\0';
    if (session != nullptr) {
        memcpy(member, is_for_warden ? session->offer.warden : session->member, CONTENT_ID_SIZE);
    }
    if (session != nullptr && badge != nullptr) {
        memcpy(badge, is_for_warden ? session->offer.badge : session->badge, BADGE_CODE_SIZE);
    }
    pthread_mutex_unlock(&counter->mutex);
    return session != nullptr;
}

/* ---- before a request is queued ---- */

bool counter_find_member(struct counter *counter, const char *cookies, char out[CONTENT_ID_SIZE])
{
    char cookie[COOKIE_SIZE];
    SCOPED_WIPE(cookie);
    struct session *session = nullptr;
    pthread_mutex_lock(&counter->mutex);
    bool is_in = identity_take_cookie(cookies, SESSION_COOKIE, cookie) &&
                 session_find(&counter->sessions, cookie, &session) == SESSION_IN;
    str_copy(out, CONTENT_ID_SIZE, is_in ? session->member : "");
    pthread_mutex_unlock(&counter->mutex);
    return is_in;
}

static bool find_by_badge(struct store *store, const struct counter_request *request,
                          struct member *out)
{
    char typed[128], code[BADGE_CODE_SIZE], hash[BADGE_HASH_SIZE];
    SCOPED_WIPE(typed);
    SCOPED_WIPE(code);
    bool is_badge = request->form != nullptr && str_equal(request->path, "/in") &&
                    form_take(request->form, "badge", typed, sizeof typed);
    if (is_badge) {
        utf8_tidy_typed(typed);
        is_badge = badge_parse(typed, code);
    }
    if (is_badge) {
        badge_hash(code, hash);
    }
    return is_badge && member_find_any_badge(store, hash, out) && out->is_active;
}

static bool find_by_watch_cookie(const struct counter *counter, struct store *store,
                                 const char *cookies, struct member *out)
{
    SCOPED_ARENA arena = {};
    const char *station = nullptr;
    struct html page = {
        .arena = &arena, .store = store, .now = counter->env->wall(counter->env->ctx)};
    return watch_cookie_read(&page, counter->keys, cookies, out, &station);
}

bool counter_find_colleague(struct counter *counter, struct store *store,
                            const struct counter_request *request, char out[CONTENT_ID_SIZE])
{
    struct member member;
    struct linked_phone phone;
    if (find_by_badge(store, request, &member)) {
        return str_copy(out, CONTENT_ID_SIZE, member.id);
    }
    if (identity_find_offer(counter, request->path, out, nullptr)) {
        return true;
    }
    if (identity_find_phone(counter, store, request->cookies, &phone)) {
        return str_copy(out, CONTENT_ID_SIZE, phone.member);
    }
    return find_by_watch_cookie(counter, store, request->cookies, &member) &&
           str_copy(out, CONTENT_ID_SIZE, member.id);
}

/* ---- while a request is handled ---- */

/* Returns whether this is a posted sign-in form whose CSRF token belongs to the guest (signed-out)
 * cookie. A link from another site, such as WeChat's warning page, is followed without the login
 * cookie, so its form gets a guest's token but is then posted with both cookies. */
static bool is_guests_form(struct turn *turn)
{
    const struct counter_request *request = turn->request;
    char token[COUNTER_TOKEN_SIZE], expected[COUNTER_TOKEN_SIZE];
    bool signs_in = str_equal(request->path, "/in") || str_starts(request->path, COUNTER_LINK "/");
    if (request->form == nullptr || !signs_in ||
        !identity_take_cookie(request->cookies, GUEST_COOKIE, turn->cookie)) {
        return false;
    }
    counter_make_token(turn, expected);
    return form_take(request->form, "token", token, sizeof token) && str_equal(token, expected);
}

/* Returns why this request's login must end, or WHY_NOTHING. It also loads turn->member. */
static enum sign_in_why check_login(struct turn *turn)
{
    const struct session *session = turn->session;
    struct linked_phone phone;
    bool is_known = member_find_any(turn->store, session->member, &turn->member);
    if (is_known && !turn->member.is_active) {
        return WHY_CLOSED;
    }
    if (!is_known || memcmp(turn->member.sign_public, session->sign_public, HASH_SIZE) != 0) {
        return WHY_CHANGED;
    }
    return session->phone[0] == '\0' || linked_phone_find(turn->store, session->phone, &phone)
               ? WHY_NOTHING
               : WHY_UNLINKED;
}

void identity_find(struct turn *turn)
{
    const struct counter_request *request = turn->request;
    struct sessions *sessions = &turn->counter->sessions;
    if (!is_guests_form(turn) &&
        !identity_take_cookie(request->cookies, SESSION_COOKIE, turn->cookie) &&
        !identity_take_cookie(request->cookies, GUEST_COOKIE, turn->cookie)) {
        session_make_cookie(sessions, false, turn->cookie);
        turn->answer->cookie =
            counter_set_cookie(turn->arena, GUEST_COOKIE, turn->cookie, request->is_secure);
    }
    int64_t failures = store_failures(turn->store);
    turn->found = session_find(sessions, turn->cookie, &turn->session);
    if (turn->found == SESSION_IN) {
        turn->why = check_login(turn);
    } else if (turn->found == SESSION_OVER) {
        int revoked = session_find_revocation(sessions, turn->cookie);
        turn->why = revoked != 0 ? (enum sign_in_why)revoked : WHY_OVER;
    } else {
        turn->why = WHY_NOTHING;
    }
    if (turn->found == SESSION_IN && turn->why != WHY_NOTHING) {
        /* Revoke the login only if the database was read without failure. */
        if (store_failures(turn->store) == failures) {
            session_revoke(sessions, turn->session, (int)turn->why);
        }
        turn->session = nullptr;
        turn->found = SESSION_OVER;
    }
    turn->lang = turn->found == SESSION_IN ? turn->session->lang : LANG_ZH;
    if (turn_query(turn, "lang") != nullptr) {
        turn->lang = str_equal(turn_query(turn, "lang"), "en") ? LANG_EN : LANG_ZH;
    }
    if (turn->found == SESSION_IN && !request->is_by_itself) {
        turn->session->lang = turn->lang;
        session_note_click(sessions, turn->session);
    }
}

/* ---- badge and PIN ---- */

void identity_take_pin(struct turn *turn, bool is_found)
{
    struct counter_job *job = turn->job;
    char typed[128];
    SCOPED_WIPE(typed);
    bool is_pin = counter_take_typed(turn, "pin", typed, sizeof typed) &&
                  strlen(typed) == PIN_SIZE - 1 && str_copy(job->pin, sizeof job->pin, typed);
    job->is_known = is_found && is_pin && job->member.is_active;
    job->has_page = is_found && (turn->request->is_for_all ||
                                 counter_is_in_content(turn->store, job->member.station));
    job->status = ERR_AUTH;
}

void identity_take_badge(struct turn *turn)
{
    struct counter_job *job = turn->job;
    char typed[128], hash[BADGE_HASH_SIZE];
    SCOPED_WIPE(typed);
    bool is_badge =
        counter_take_typed(turn, "badge", typed, sizeof typed) && badge_parse(typed, job->code);
    if (is_badge) {
        badge_hash(job->code, hash);
    }
    identity_take_pin(turn, is_badge && member_find_any_badge(turn->store, hash, &job->member));
}

void identity_check_pin(struct counter_job *job)
{
    struct counter *counter = job->counter;
    const struct env *env = counter->env;
    pthread_mutex_lock(&counter->mutex);
    bool is_allowed =
        job->is_known && attempts_allow(&counter->attempts, job->member.id, env->mono_ms(env->ctx));
    pthread_mutex_unlock(&counter->mutex);
    if (!is_allowed) {
        job->status = ERR_AUTH;
        return;
    }
    job->status = member_unlock(&job->member, job->code, job->pin, counter->costs->pin, &job->keys);
    pthread_mutex_lock(&counter->mutex);
    if (job->status == OK) {
        attempts_note_success(&counter->attempts, job->member.id);
    } else if (job->status == ERR_AUTH) {
        attempts_note_failure(&counter->attempts, job->member.id, env->mono_ms(env->ctx));
    }
    pthread_mutex_unlock(&counter->mutex);
}
