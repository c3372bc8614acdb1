/* One request from a resident's phone, on its way through the steps of hub/route/route.h.
 *
 * Before `read` is called, the frame has limited the address, chosen the language and checked the
 * operator's switch. It has redirected a link that was damaged on its way. For a POST it has also
 * refused other sites, taken the form apart and checked its nonce. It answers by itself if the hub
 * is busy or a change could not be recorded.
 *
 *   struct wish_work { struct public_visit visit; struct outside_op op; };
 *   static const struct public_steps steps = {read_wish, change_wish, finish_wish, end_wish};
 *   const struct route wish_routes[] = {
 *       {.path = "/W/", .is_prefix = true, PUBLIC_ROUTE(steps, struct wish_work, PUBLIC_FORM_MAX)},
 *       {0}};
 *
 * No page sets a cookie. A signed code in the address is the only thing that gives a right. */
#ifndef HUB_PUBLIC_FRAME_VISIT_H
#define HUB_PUBLIC_FRAME_VISIT_H

#include "core/content/catalogue/catalogue.h"
#include "hub/html/markup.h"
#include "hub/public/frame/posted.h"
#include "hub/route/route.h"
#include "service/intent/outside.h"

enum { PUBLIC_POLICY_SIZE = 384 };
/* A form's script posts typed text to /S/STATION/ followed by this word, to have it checked for
 * signs of a personal crisis. Those posts do not count against the rate limit on forms. */
#define PUBLIC_CHECK_WORD "text.check"

struct public_visit;

struct public_steps {
    /* The first step of handling a request, which only reads the database. It sets the response
     * (hub/public/frame/page.h), or prepares a change and returns ROUTE_CHANGES. */
    enum route_next (*read)(struct public_visit *visit);
    void (*change)(struct public_visit *visit, struct store *store);
    /* The step after `change`, called only once the change is safely in the hub's journal. It must
     * set the HTTP response. */
    void (*finish)(struct public_visit *visit);
    void (*end)(struct public_visit *visit); /* may be NULL */
    bool is_shown_when_off;                  /* A GET works also with --phones off. */
    /* Returns the station that the URL names, or NULL. If the hub runs with --phones off, the page
     * that says so gives that station's phone number. */
    const struct station *(*find_station)(struct public_visit *visit);
};

/* The state of one HTTP request from a phone. It must be the first member of a route's `work`. */
struct public_visit {
    struct route_call *call;
    const struct public_steps *steps;
    /* The page being written. Its arena, language and time are always set, and its store is a
     * reader thread's database connection during the `read` and `finish` steps. */
    struct html html;
    const char *path; /* the request's path, such as "/T/0012345678" */
    /* The relative path from this page to the hub's root, such as "../". The hub's public URL may
     * have a path prefix, so all links are relative; public_link makes them. */
    const char *root;
    bool is_post;
    bool is_on;                /* whether the hub runs with --phones on */
    struct public_posted form; /* empty unless it is a POST */
    /* The station that the page header and the error pages name. Set it again in the `finish` step,
     * because it points into the catalogue of the reader thread that runs the step. */
    const struct station *station;

    /* The remaining fields are private to hub/public/frame. */
    struct public_origin origin;
    const char *script;
    bool has_photo_field, is_kept_for_back;
    bool lacks_photos; /* The form had photos that the hub did not take. */
    /* What the visitor typed exists only in this page, so the page has no link to the other
     * language, which would lose it. */
    bool holds_answers;
    char policy[PUBLIC_POLICY_SIZE];
    bool is_stamped; /* The page has history.js. */
};

#define PUBLIC_ROUTE(its_steps, work_type, its_body_max)                                           \
    .is_public = true, .allow = (its_body_max) > 0 ? "GET, HEAD, POST" : "GET, HEAD",              \
    .body_max = (its_body_max), .service = &public_service, .work_size = sizeof(work_type),        \
    .detail = &(its_steps), .arrive = public_arrive, .read = public_read, .change = public_change, \
    .finish = public_finish, .end = public_end

/* Returns the `source` argument for outside_make. Its seed for op ids comes from the form's nonce,
 * so a form that is sent twice with the same answers makes one op. */
struct outside_source public_source(const struct public_visit *visit, const char *station);

/* Answers a request whose body is too large to be read. It needs no reader thread. */
void public_refuse_large(struct http_request *request);

/* Sets up a visit for an error page, without a route or a reader thread. `call` must be zeroed, and
 * the caller frees its arena. */
void public_begin_refusal(struct public_visit *visit, struct route_call *call,
                          struct http_request *request);
/* Parses the form of a POST that is refused before the `read` step, if it comes from one of the
 * hub's own pages. */
void public_read_refused_form(struct public_visit *visit, const char *body, size_t len);

/* The service and callbacks that the PUBLIC_ROUTE macro puts into a route. */
extern const struct route_service public_service;
enum route_next public_arrive(const struct route *route, struct route_call *call,
                              struct http_request *request);
/* The same as public_arrive, for a request that did not come through a socket. */
enum route_next public_begin(const struct route *route, struct route_call *call, const char *path,
                             const struct public_origin *origin);
enum route_next public_read(struct route_call *call, struct store *reader);
void public_change(struct route_call *call, struct store *store);
void public_finish(struct route_call *call, struct store *reader);
void public_end(struct route_call *call);

#endif
