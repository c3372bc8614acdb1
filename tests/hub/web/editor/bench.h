/* A test hub with the example content, and helpers that act as a browser on the content editor's
 * pages. */
#ifndef HUB_WEB_EDITOR_BENCH_H
#define HUB_WEB_EDITOR_BENCH_H

#include <jansson.h>

#include "base/arena.h"
#include "hub/web/browser.h"

enum { OK_PAGE = 200, REDIRECT = 303, FORBIDDEN = 403, NOT_FOUND = 404 };

extern struct counter_world home;
extern struct arena arena;

/* Starts a hub with the example content, and adds an audio recording because the example has
 * none. */
void start_with_example(void);
void arrive(struct browser *browser);
void go(struct browser *browser, const char *path);
void begin(struct browser *browser, const char *station, const char *id, enum member_role role,
           char *badge);
const char *field(const struct browser *browser, const char *name);
/* Fills the shown form with `typed`, which is "NAME=VALUE|NAME=VALUE", and submits it `times`
 * times. */
void send_times(struct browser *browser, const char *typed, int times);
void send_form(struct browser *browser, const char *typed);
bool is_at(const struct browser *browser, const char *end);
void publish(struct browser *browser);
/* Returns the published object of this name, which the caller owns. */
json_t *published(const char *kind, const char *name, const char **id);
const char *link_to(const char *kind, const char *page, const char *name);
void check_key(const char *kind, const char *name, const char *key, const char *expected);

#endif
