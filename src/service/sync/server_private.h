/* What the files of the hub's side share; nobody else includes this. */
#ifndef SERVICE_SYNC_SERVER_PRIVATE_H
#define SERVICE_SYNC_SERVER_PRIVATE_H

#include "core/crypto/session.h"
#include "core/domain/op.h"
#include "core/staff/access.h"
#include "core/store/database/feed.h"
#include "core/store/records/query.h"
#include "service/sync/own_question.h"
#include "service/sync/server.h"
#include "service/sync/wire.h"

/* Two for each of 2,048 kiosks: the session that stands, and the hello that may follow it. */
enum { SESSIONS_MAX = 4096 };

/* One kiosk's session, from its hello until the kiosk uses a newer one or the hub stops. */
struct link_session {
    char id[2 * SESSION_ID_SIZE + 1]; /* "": free; begins with the number of its slot */
    char kiosk[KIOSK_ID_SIZE];
    char station[KIOSK_ID_SIZE];
    unsigned char kiosk_key[KEY_SIZE];
    struct session_keys keys;
    uint64_t counter;   /* the highest one seen; 0: only the hello came yet */
    int64_t used_ms;    /* when it was last heard, by env's mono clock */
    instant contact_at; /* when it last had nothing to send */
    instant written_at; /* which of these the database has */
    instant ask_window_at;
    int asks;
    bool is_noted;             /* the kiosk's level is stored */
    char scanned[TICKET_SIZE]; /* the last slip whose code this kiosk has shown */
    instant scanned_at;
};

struct sync_server {
    struct store *store;
    const struct hub_keys *keys;
    const struct env *env;
    struct link_session *sessions; /* SESSIONS_MAX, by slot */
    struct own_setup own;          /* zeroed: its questions are not answered */
    struct sync_lock lock; /* protects the sessions' ids, kiosks and keys; what only the handling
                              side uses (counter, used, contact_at, written_at, asks) needs none */
};

struct sync_proof {
    json_t *body; /* NULL or of another type: malformed */
    uint64_t counter;
    bool is_authentic; /* the session stood and the MAC was good */
    bool has_bad_ops;  /* too many, or their head is not signed */
    struct proved_op {
        struct wire_op op;
        enum wire_op_form form;
        bool fits; /* the envelope is the one the op speaks of */
    } * ops;
    size_t ops_len;
    char kiosk[KIOSK_ID_SIZE]; /* if it is authentic */
    /* By sync_server_prepare: the answer to a slow question, or that the database failed. */
    struct buf answer;
    struct access access; /* to be recorded before that answer is sent */
    bool is_unreadable;
    struct arena arena;
};

/* One request under way. */
struct handling {
    struct sync_server *server;
    struct arena *arena;
    const struct sync_call *call;
    const struct sync_proof *proof;
    const json_t *body;
    struct link_session *session; /* NULL before hello */
    uint64_t counter;
    struct sync_reply *reply;
};

/* server.c: the answer, with its MAC when a session stands. */
void server_answer(struct handling *h, int http_status, struct buf *body);
void server_answer_error(struct handling *h, int http_status, const char *error);
instant server_now(const struct handling *h);

/* server_session.c. Finding needs the lock unless it is the handling side that looks. */
/* NULL when there is none of this id. */
struct link_session *server_session_find(struct sync_server *server, const char *id);
/* Takes a slot for the session of a hello and writes its id into it; false: every slot belongs to
 * a kiosk that was heard a moment ago. */
bool server_session_open(struct sync_server *server, struct link_session *session);
/* An authentic request came in it: the kiosk's other sessions are over. */
void server_session_use(struct sync_server *server, struct link_session *session, uint64_t counter);
void server_session_end(struct sync_server *server, struct link_session *session);
void server_lock_take(const struct sync_server *server);
void server_lock_release(const struct sync_server *server);

/* server_desk.c */
void server_ask_desk(struct handling *h, struct buf *out);
void server_ask_copy(struct handling *h, struct buf *out);

/* server_ticket.c */
void server_ask_ticket(struct handling *h, struct buf *out);

/* server_own.c. False: the question is none of own_question.h, or is malformed. */
bool server_ask_own(struct handling *h, struct buf *out);

/* server_full_disk.c */
bool server_must_defer_ops(struct handling *h);

/* server_hello.c */
void server_enroll(struct handling *h);
void server_hello(struct handling *h);

/* server_outdated.c */
/* Turns a run's id into the one that an outdated kiosk sees, and back. The whole feed does not know
 * such a cursor, so the kiosk gets a snapshot once it is no longer outdated. */
void server_outdated_mirror_run(char *run);
void server_outdated_reduce(struct arena *arena, struct buf *rows, struct feed_page *page);

/* server_ops.c */
enum op_answer {
    OP_ANSWERED,
    OP_GAP,         /* ops before it are missing: ask for them */
    OP_SET_BACK,    /* another op stands in its place: the kiosk must begin a new life */
    OP_MALFORMED,   /* not an op at all */
    OP_UNAVAILABLE, /* the store failed: later again */
};
/* Applies the request's ops in order and appends their verdicts; stops at the first that cannot be
 * answered. */
enum op_answer server_ops(struct handling *h, struct buf *verdicts);
/* A part of a box that comes after its op; and what this kiosk's next part is, as JSON. */
void server_take_part(struct handling *h);
void server_put_wants(struct handling *h, struct buf *out);
/* A part of a picture; size 0: it is not here. */
void server_ask_picture(struct handling *h, struct buf *out);

#endif
