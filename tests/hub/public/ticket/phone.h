/* A resident's phone that gets the hub's public pages without sockets or threads. */
#ifndef HUB_PUBLIC_TICKET_PHONE_H
#define HUB_PUBLIC_TICKET_PHONE_H

#include "hub/public/frame/visit.h"

struct phone {
    struct store *store;
    struct env env;
    struct route_host host;
    void *limits;
    struct arena arena; /* keeps every response until phone_close */

    /* A test may change these between requests. */
    uint64_t client;
    struct public_origin origin;
    /* The outcome that the simulated writer reports for each change that a page submits. It starts
     * as ROUTE_RECORDED. */
    enum route_outcome outcome;
    instant now; /* The time of a request, or 0 to use the env's clock. */

    /* The hub's last HTTP response. */
    int status, retry_after_s;
    const char *body, *policy;
    size_t body_len;
    const char *address;  /* The address that was requested. */
    const char *location; /* The target of a redirect, as an address from the hub's root, or "". */
};

/* If `env` is NULL, the real environment is used. Pages that sign or decrypt nothing need no
 * keys. */
void phone_open(struct phone *phone, struct store *store, const struct env *env,
                const struct hub_keys *keys);
void phone_close(struct phone *phone);

/* Requests an address, which is a path with its query, neither of them encoded. If `body` is NULL,
 * the request is a GET. */
void phone_ask(struct phone *phone, const char *address, const char *type, const char *body,
               size_t len);
void phone_get(struct phone *phone, const char *address);
void phone_post(struct phone *phone, const char *address, const char *fields);

/* A form of the last page: where it goes, and its hidden fields as name=value&… */
struct phone_form {
    const char *address, *fields;
};
/* Returns the last page's first form whose markup contains `mark`. Such a form must exist. */
struct phone_form phone_find_form(struct phone *phone, const char *mark);
/* Submits the form with these further fields. */
void phone_send(struct phone *phone, struct phone_form form, const char *fields);
/* Submits the form as multipart, with these files. `fields` is not URL-encoded. */
void phone_upload(struct phone *phone, struct phone_form form, const char *fields,
                  const struct upload *files, size_t n);
/* Requests the page to which the last response redirects. */
void phone_follow(struct phone *phone);
bool phone_shows(const struct phone *phone, const char *text);

#endif
