/* A browser in which somebody has signed in gets this signed cookie, which outlasts the login and
 * the hub's process. It allows only one thing: seeing which kinds of alert wait (hub/web/alerts.h).
 * It stops working when the member leaves or gets a new badge. */
#ifndef HUB_WEB_SESSIONS_WATCH_COOKIE_H
#define HUB_WEB_SESSIONS_WATCH_COOKIE_H

#include "core/crypto/keys.h"
#include "core/domain/member.h"
#include "hub/html/markup.h"

#define WATCH_COOKIE "yizhan_watch"

enum { WATCH_COOKIE_S = 30 * DAY_S };

/* Returns the watch cookie's value, EXPIRES|MEMBER|STATION|SIGNATURE. The time, store and arena are
 * taken from `page`. */
const char *watch_cookie_make(const struct html *page, const struct hub_keys *keys,
                              const struct member *member, const char *station);
/* Reads the watch cookie from `cookies`, which is the Cookie header or NULL. Returns false unless
 * it is valid. */
bool watch_cookie_read(const struct html *page, const struct hub_keys *keys, const char *cookies,
                       struct member *member, const char **station);

#endif
