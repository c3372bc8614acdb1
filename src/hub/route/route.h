/* How a folder adds HTTP routes to the hub: it defines a list of `struct route`, and
 * src/hub/route_table.c names that list in one line. No lock is held around any step.
 *
 * A request goes through up to four steps, one after the other, each on the thread that suits it:
 *
 *   arrive   on the listener's thread. It reads headers and applies limits, and must be quick.
 *   read     on a reader, with one state of the database. It answers, or prepares a change.
 *   change   on the writer, inside its transaction. It submits ops (service/intent/outside.h).
 *   finish   on a reader again. It answers according to `outcome`.
 *
 * Nothing from outside has a second copy, so `finish` is called with ROUTE_RECORDED only when the
 * journal holds the change too. A request that repeats an earlier one must therefore return
 * ROUTE_CHANGES again, even if `read` finds its op in the database. */
#ifndef HUB_ROUTE_ROUTE_H
#define HUB_ROUTE_ROUTE_H

#include "base/arena.h"
#include "base/env.h"
#include "core/crypto/keys.h"
#include "core/crypto/personal.h"
#include "core/store/store.h"
#include "hub/http/http.h"

/* The parts of the hub that every route may use, from any thread. */
struct route_host {
    const struct env *env;
    const struct hub_keys *keys;
    const struct contact_cost *cost; /* of a contact key */
};

enum route_next {
    ROUTE_ANSWERS, /* The call's answer is set. */
    ROUTE_READS,   /* Only `arrive` returns this. */
    ROUTE_CHANGES, /* Only `read` returns this. */
};

enum route_outcome {
    ROUTE_NOT_STORED, /* Nothing was changed: the hub is busy or stopping, or a disk fails. */
    ROUTE_UNRECORDED, /* The change may be stored, but the journal or the server has failed. */
    ROUTE_RECORDED,
};

struct route_value {
    const char *name, *value;
    struct route_value *next;
};

/* One request. Everything in it lives until the answer has been sent. */
struct route_call {
    const struct route_host *host;
    void *ctx;          /* of the route's service; several threads use it at once */
    void *work;         /* `work_size` zeroed bytes for this request */
    struct arena arena; /* is wiped after the answer */
    const char *method; /* HEAD arrives as GET */
    const char *rest;   /* the decoded path after the route's own */
    const char *body;   /* NUL-terminated; "" if there is none */
    size_t body_len;
    struct route_value *query; /* see route_query */
    uint64_t client;           /* the client's address as a number, also behind a proxy */
    instant now;               /* is set anew before each step */
    bool raises_alarm;         /* `read` sets it to have this change stored on a full disk. */
    enum route_outcome outcome;
    /* `type`, `policy` and `allow` must be constants or lie in `work`. The rest is copied. */
    struct http_answer answer;
};

/* The routes of one service share a context, a place among the readers and a share of the writer's
 * queue, so that a flood of one service does not hold up the others. Its POST requests are read one
 * at a time, and so are its other requests. */
struct route_service {
    const char *name;
    void *(*open)(const struct route_host *host); /* NULL: it has no context. */
    void (*close)(void *ctx);
    /* Sets the answer for a request that found too many others waiting. NULL gives a plain 503. */
    void (*answer_busy)(struct route_call *call);
    /* Changes go to the writer at least so far apart, because the writer must also send each to
     * every kiosk. Such a service expects crowds, so more of its requests may wait, and they also
     * wait for a place in the writer's queue. */
    int change_gap_ms;
    /* These two keep a flood from occupying the listener's thread, which kiosks may share. Each
     * request waits in its lane before it is read, and one that `arrive` or a full lane refuses
     * gets its answer after a pause. */
    int read_gap_ms, refusal_pause_ms;
    /* A stored change counts as recorded even if the journal has failed. A person who is told to
     * try again may never do so, and would hold a place without a ticket. */
    bool outlasts_journal;
    bool
        raises_alarms; /* Its changes are stored even on a full disk (core/store/disk/reserve.h). */
};

struct route {
    const char *path; /* NULL ends a list. The first route that matches is taken. */
    bool is_prefix;
    bool is_public;    /* The listener of --public-listen serves it too. */
    const char *allow; /* as in the header of that name: "GET, HEAD, POST" */
    size_t body_max;
    const struct route_service *service;
    size_t work_size;
    const void *detail; /* is the route's own, for steps that several routes share */
    /* NULL means ROUTE_READS. Values of http_header stay valid for the later steps. */
    enum route_next (*arrive)(const struct route *route, struct route_call *call,
                              struct http_request *request);
    enum route_next (*read)(struct route_call *call, struct store *reader);
    void (*change)(struct route_call *call, struct store *store);
    void (*finish)(struct route_call *call, struct store *reader);
    /* Frees what `work` holds. It is called once for every request, and may be NULL. */
    void (*end)(struct route_call *call);
};

/* For http_each_query, with the call as `ctx`. */
void route_keep_value(void *ctx, const char *name, const char *value);
/* A value from the query of the address; "" if it is not there. It is any bytes. */
const char *route_query(const struct route_call *call, const char *name);
/* Sets the answer. `type` is a constant, and `text` is a constant or lies in the call's arena. */
enum route_next route_answer(struct route_call *call, int status, const char *type,
                             const char *text);

#endif
