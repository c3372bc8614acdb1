#include "hub/web/session.h"

#include <string.h>

#include "base/str.h"

enum { RUN_BYTES = 4, ID_BYTES = 16, RUN_LEN = 2 * RUN_BYTES, COOKIE_LEN = COOKIE_SIZE - 1 };

static const char marks[] = "ps"; /* at a cookie's end: whether somebody signed in with it */

static int64_t now_of(const struct sessions *sessions)
{
    return sessions->env->mono_ms(sessions->env->ctx);
}

void sessions_init(struct sessions *sessions, const struct env *env)
{
    unsigned char run[RUN_BYTES];
    sessions->env = env;
    env->random(env->ctx, run, sizeof run);
    hex_encode(run, sizeof run, sessions->run);
}

static void wipe(struct session *session)
{
    session_forget_person(session);
    sitting_close(&session->sittings, NULL);
    buf_wipe(&session->table);
    keys_wipe(session, sizeof *session);
}

void sessions_fini(struct sessions *sessions)
{
    for (size_t i = 0; i < SESSIONS_MAX; i++) {
        wipe(&sessions->all[i]);
    }
}

void session_forget_person(struct session *session)
{
    if (session->person.data != NULL) {
        keys_wipe(session->person.data, session->person.len);
    }
    buf_fini(&session->person);
    session->opened[0] = '\0';
}

void sessions_tidy(struct sessions *sessions)
{
    int64_t now = now_of(sessions);
    for (size_t i = 0; i < SESSIONS_MAX; i++) {
        struct session *session = &sessions->all[i];
        int64_t idle = now - session->seen_ms;
        if (session->is_in && !session->is_in_use &&
            (idle >= SESSION_IDLE_MS || now - session->began_ms >= SESSION_SHIFT_MS)) {
            wipe(session);
        }
    }
}

void session_make_cookie(const struct sessions *sessions, bool is_in, char out[COOKIE_SIZE])
{
    unsigned char id[ID_BYTES];
    sessions->env->random(sessions->env->ctx, id, sizeof id);
    memcpy(out, sessions->run, RUN_LEN);
    hex_encode(id, sizeof id, out + RUN_LEN);
    out[COOKIE_LEN - 1] = marks[is_in];
    out[COOKIE_LEN] = '\0';
    keys_wipe(id, sizeof id);
}

bool session_cookie_is_good(const char *cookie)
{
    return strlen(cookie) == COOKIE_LEN && strspn(cookie, "0123456789abcdef") == COOKIE_LEN - 1 &&
           strchr(marks, cookie[COOKIE_LEN - 1]) != NULL;
}

/* By its hash, so that how long it takes tells nothing of a cookie. */
static struct session *look_up(struct sessions *sessions, const char *cookie)
{
    unsigned char key[HASH_SIZE];
    sessions->env->hash(sessions->env->ctx, cookie, strlen(cookie), key);
    for (size_t i = 0; i < SESSIONS_MAX; i++) {
        if (sessions->all[i].is_in && memcmp(sessions->all[i].key, key, sizeof key) == 0) {
            return &sessions->all[i];
        }
    }
    return NULL;
}

enum session_found session_find(struct sessions *sessions, const char *cookie, struct session **out)
{
    sessions_tidy(sessions);
    struct session *session = look_up(sessions, cookie);
    if (session != NULL && session->is_in) {
        *out = session;
        return SESSION_IN;
    }
    if (cookie[0] == '\0' || cookie[COOKIE_LEN - 1] != marks[true]) {
        return SESSION_NONE;
    }
    return memcmp(cookie, sessions->run, RUN_LEN) == 0 ? SESSION_OVER : SESSION_RESTARTED;
}

/* Those who are signed in make room last. */
static struct session *make_room(struct sessions *sessions, const char *cookie)
{
    struct session *best = &sessions->all[0];
    for (size_t i = 0; i < SESSIONS_MAX; i++) {
        struct session *session = &sessions->all[i];
        int rank = session->is_in + session->is_in_use;
        int best_rank = best->is_in + best->is_in_use;
        if (rank < best_rank || (rank == best_rank && session->seen_ms < best->seen_ms)) {
            best = session;
        }
    }
    wipe(best);
    best->seen_ms = now_of(sessions);
    sessions->env->hash(sessions->env->ctx, cookie, strlen(cookie), best->key);
    return best;
}

struct session *session_begin(struct sessions *sessions, const char *before, const char *cookie,
                              const struct member *member, const struct member_keys *keys)
{
    struct session *old = look_up(sessions, before);
    if (old != NULL) {
        old->seen_ms = now_of(sessions) - SESSION_IDLE_MS; /* it ends once no page is being made */
        sessions_tidy(sessions);
    }
    struct session *session = make_room(sessions, cookie);
    session->is_in = true;
    session->began_ms = session->seen_ms;
    session->keys = *keys;
    str_copy(session->member, sizeof session->member, member->id);
    memcpy(session->sign_public, member->sign_public, sizeof session->sign_public);
    return session;
}

void session_end(struct session *session)
{
    wipe(session);
}
