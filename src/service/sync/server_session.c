/* The table of sessions. A session's id says where it stands, so a request costs no search; only a
 * hello looks through the table.
 *
 * A hello can be sent again by whoever heard it on the line, so it ends nothing: the kiosk's
 * session goes on until the first request in the new one, which only the kiosk can make. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "service/sync/server_private.h"

/* A kiosk that is there is heard each 25 s, in trouble each 30 s. */
enum { IDLE_MS = 5 * 60 * 1000 };
_Static_assert(SESSIONS_MAX <= 1 << 16, "a slot's number is the first two bytes of the id");

void sync_server_set_lock(struct sync_server *server, const struct sync_lock *lock)
{
    server->lock = *lock;
}

void server_lock_take(const struct sync_server *server)
{
    if (server->lock.take != NULL) {
        server->lock.take(server->lock.ctx);
    }
}

void server_lock_release(const struct sync_server *server)
{
    if (server->lock.release != NULL) {
        server->lock.release(server->lock.ctx);
    }
}

static void put(struct sync_server *server, struct link_session *slot,
                const struct link_session *session)
{
    server_lock_take(server);
    *slot = *session;
    server_lock_release(server);
}

struct link_session *server_session_find(struct sync_server *server, const char *id)
{
    unsigned char bytes[SESSION_ID_SIZE];
    if (id == NULL || !hex_decode(id, bytes, sizeof bytes)) {
        return NULL;
    }
    size_t slot = (size_t)bytes[0] << 8 | bytes[1];
    bool is_there = slot < SESSIONS_MAX && str_equal(server->sessions[slot].id, id);
    return is_there ? &server->sessions[slot] : NULL;
}

/* The slot for a kiosk's hello: of its last one that nothing followed, a free one, or that of the
 * kiosk that is away longest. NULL: none. Questions are counted for a kiosk: saying hello again
 * gives it no more of them. */
static struct link_session *choose(const struct sync_server *server, struct link_session *session)
{
    struct link_session *own = NULL;
    struct link_session *free_one = NULL;
    struct link_session *oldest = &server->sessions[0];
    int64_t latest_ms = INT64_MIN;
    for (size_t i = 0; i < SESSIONS_MAX; i++) {
        struct link_session *slot = &server->sessions[i];
        if (slot->id[0] == '\0') {
            free_one = free_one == NULL ? slot : free_one;
            continue;
        }
        oldest = slot->used_ms < oldest->used_ms ? slot : oldest;
        if (str_equal(slot->kiosk, session->kiosk)) {
            own = slot->counter == 0 ? slot : own;
            if (slot->used_ms >= latest_ms) {
                latest_ms = slot->used_ms;
                session->ask_window_at = slot->ask_window_at;
                session->asks = slot->asks;
            }
        }
    }
    if (own != NULL || free_one != NULL) {
        return own != NULL ? own : free_one;
    }
    return session->used_ms - oldest->used_ms >= IDLE_MS ? oldest : NULL;
}

bool server_session_open(struct sync_server *server, struct link_session *session)
{
    unsigned char id[SESSION_ID_SIZE];
    session->used_ms = server->env->mono_ms(server->env->ctx);
    struct link_session *slot = choose(server, session);
    if (slot == NULL) {
        return false;
    }
    size_t place = (size_t)(slot - server->sessions);
    server->env->random(server->env->ctx, id, sizeof id);
    id[0] = (unsigned char)(place >> 8);
    id[1] = (unsigned char)place;
    hex_encode(id, sizeof id, session->id);
    put(server, slot, session);
    return true;
}

void server_session_use(struct sync_server *server, struct link_session *session, uint64_t counter)
{
    if (session->counter == 0) {
        for (size_t i = 0; i < SESSIONS_MAX; i++) {
            struct link_session *other = &server->sessions[i];
            if (other != session && str_equal(other->kiosk, session->kiosk)) {
                server_session_end(server, other);
            }
        }
    }
    session->counter = counter > session->counter ? counter : session->counter;
    session->used_ms = server->env->mono_ms(server->env->ctx);
}

void server_session_end(struct sync_server *server, struct link_session *session)
{
    static const struct link_session none;
    put(server, session, &none);
}
