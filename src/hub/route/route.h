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
    /* the cost parameters of the slow hash that turns a phone number into a lookup key */
    const struct contact_cost *cost;
};

enum route_next {
    ROUTE_ANSWERS, /* The HTTP response in `call->answer` is set. */
    ROUTE_READS,   /* Go on to the `read` step. Only `arrive` returns this. */
    ROUTE_CHANGES, /* Go on to the `change` step. Only `read` returns this. */
};

enum route_outcome {
    ROUTE_NOT_STORED, /* Nothing was changed: the hub is busy or stopping, or a disk fails. */
    /* The change may be stored, but writing the journal or reaching the database server has
     * failed. */
    ROUTE_UNRECORDED,
    ROUTE_RECORDED,
};

struct route_value {
    const char *name, *value;
    struct route_value *next;
};

/* One HTTP request to a route. Everything in it lives until the response has been sent. */
struct route_call {
    const struct route_host *host;
    void *ctx;          /* the context of the route's service, which several threads use at once */
    void *work;         /* `work_size` zeroed bytes for this request */
    struct arena arena; /* memory for this request, wiped after the response is sent */
    const char *method; /* the HTTP method; HEAD is given as GET */
    const char *rest;   /* the decoded rest of the path, after the route's own prefix */
    const char *body;   /* the request's body, NUL-terminated; "" if there is none */
    size_t body_len;
    struct route_value *query; /* the URL's query parameters; read them with route_query */
    uint64_t client;           /* the client's address as a number, also behind a proxy */
    instant now;               /* updated before each step */
    /* The `read` step sets this to have the change stored even on a full disk. */
    bool raises_alarm;
    enum route_outcome outcome;
    /* The HTTP response. Its `type`, `policy` and `allow` must be constants or be stored in `work`.
     * The other fields are copied. */
    struct http_answer answer;
};

/* A group of routes that share a context, a queue (lane) for the reader threads and a share of the
 * writer's queue, so that a flood on one service does not hold up the others. The `read` steps of
 * its POST requests run one at a time, and so do those of its other requests. */
struct route_service {
    const char *name;
    /* Creates the service's context; NULL if it needs none. */
    void *(*open)(const struct route_host *host);
    void (*close)(void *ctx);
    /* Sets the response to a request that is turned away because too many others are waiting. If it
     * is NULL, the response is a plain 503. */
    void (*answer_busy)(struct route_call *call);
    /* The minimum time between two database changes of this service, because the writer must also
     * send each change to every kiosk. A gap above 0 marks a service that expects bursts of
     * requests: more of them may queue, and they wait for room in the writer's queue. */
    int change_gap_ms;
    /* These delays keep a flood of requests from occupying the HTTP listener's thread, which kiosks
     * may share. Each request waits read_gap_ms in its queue before its `read` step. A request that
     * `arrive` or a full queue refuses gets its response after refusal_pause_ms. */
    int read_gap_ms, refusal_pause_ms;
    /* If set, a change that is in the database is reported as a success even if writing the journal
     * has failed. A person who is told to try again may never do so, and would hold a place without
     * a ticket. */
    bool outlasts_journal;
    bool
        /* The service's changes are stored even on a full disk (core/store/disk/reserve.h). */
        raises_alarms;
};

struct route {
    const char *path; /* A NULL path ends a list of routes. The first route that matches is used. */
    bool is_prefix;
    bool is_public;    /* The route is also served on the address given by --public-listen. */
    const char *allow; /* the allowed methods, as in the Allow header: "GET, HEAD, POST" */
    size_t body_max;
    const struct route_service *service;
    size_t work_size;
    const void *detail; /* route-specific data, for step functions that several routes share */
    /* The first step; a NULL `arrive` acts as if it returned ROUTE_READS. Values from http_header
     * stay valid for the later steps. */
    enum route_next (*arrive)(const struct route *route, struct route_call *call,
                              struct http_request *request);
    enum route_next (*read)(struct route_call *call, struct store *reader);
    void (*change)(struct route_call *call, struct store *store);
    void (*finish)(struct route_call *call, struct store *reader);
    /* Frees what `work` holds. It is called once for every request, and may be NULL. */
    void (*end)(struct route_call *call);
};

/* A callback for http_each_query that stores one query value in the call, which is `ctx`. */
void route_keep_value(void *ctx, const char *name, const char *value);
/* Returns a value from the address's query, or "" if it is missing. The value is unvalidated and
 * may hold any bytes. */
const char *route_query(const struct route_call *call, const char *name);
/* Sets the call's HTTP response, and returns ROUTE_ANSWERS. The content type `type` must be a
 * constant, and the body `text` a constant or allocated in the call's arena. */
enum route_next route_answer(struct route_call *call, int status, const char *type,
                             const char *text);

#endif
