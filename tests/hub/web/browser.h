/* The counter's pages as a browser gets them, without sockets, from a hub whose greeter is li. */
#ifndef HUB_WEB_BROWSER_H
#define HUB_WEB_BROWSER_H

#include "core/crypto/badge.h"
#include "core/domain/member.h"
#include "hub/web/counter.h"
#include "support/world.h"

enum { MINUTE_MS = 60000 };

/* Everybody's. */
extern const char pin[];

struct counter_world {
    struct world world;
    struct counter *counter;
    char badge[BADGE_CODE_SIZE]; /* li's */
    char ticket[TICKET_SIZE];    /* a request that was filed */
};

/* A browser: its cookies, and the last page. */
struct browser {
    struct counter_world *home;
    char cookies[256];
    int status;
    char location[1024];
    char token[64];
    char address[1024]; /* of the last page that was asked for */
    char *html;
    size_t body_len; /* of `html`, which may be a file */
    size_t form_len; /* of the next form, if that has a file */
    bool is_by_itself, is_english;
    size_t memory_most;  /* of a page; 0: as usual */
    bool is_writer_busy; /* changes are turned away */
};

void start(struct counter_world *home);
void stop(struct counter_world *home);
/* badge: BADGE_CODE_SIZE. */
void hire(struct counter_world *home, const char *id, enum member_role role, char *badge);
/* station "": works at all. */
void hire_at(struct counter_world *home, const char *station, const char *id, enum member_role role,
             char *badge);
void pass(struct counter_world *home, int64_t ms);

/* path is what follows /counter; form NULL: a page is asked for. */
void ask(struct browser *browser, const char *path, const char *form, const char *find);
void look(struct browser *browser, const char *path);
/* Follows the redirect. */
void follow(struct browser *browser);
/* With the last page's token. */
void post(struct browser *browser, const char *path, const char *fields);
/* Sends the last page's first form whose markup contains `mark`: its hidden fields and `fields`. */
void submit(struct browser *browser, const char *mark, const char *fields);
/* The same form, sent to `path` instead of its own address. */
void submit_to(struct browser *browser, const char *path, const char *mark, const char *fields);
/* Signs in on the page that is shown, if that is the sign-in page, and else on the first page. */
void sign_in(struct browser *browser, const char *badge, const char *typed_pin);
/* Of home->ticket; more: "&NAME=VALUE…". */
void move(struct browser *browser, const char *kind, const char *more);
/* Prints what is not there. */
bool says(const struct browser *browser, const char *text);
bool is_at_desk(const struct browser *browser);
void close_browser(struct browser *browser);

#endif
