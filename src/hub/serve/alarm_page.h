/* The page behind an alarm's link (core/crypto/alarm_link.h), for a phone. It needs no login, no
 * script and no cookie. It shows the alarm's kind and public place and the names of staff, and
 * nothing about any resident. */
#ifndef HUB_SERVE_ALARM_PAGE_H
#define HUB_SERVE_ALARM_PAGE_H

#include "base/arena.h"
#include "base/instant.h"
#include "base/lang.h"
#include "core/store/store.h"

struct hub_page {
    int status; /* the page's HTTP status */
    const char *html;
    int refresh_s; /* seconds until the page reloads itself; 0 for never */
};

#define ALARM_PAGE_POLICY                                                                          \
    "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'; "  \
    "base-uri 'none'"

/* Values of alarm_page_request.why. They say why the form that was just sent did not take the
 * alarm: no name was chosen, or the hub could not store it. */
#define ALARM_PAGE_NO_NAME "name"
#define ALARM_PAGE_NOT_STORED "busy"

struct alarm_page_request {
    const char *alarm;  /* the alarm's id; NULL if the link is not genuine */
    const char *member; /* the id of the staff member whose name the visitor chose earlier, or "" */
    const char *why;    /* ALARM_PAGE_NO_NAME, ALARM_PAGE_NOT_STORED or "" */
    enum lang lang;
    instant now;
};

/* Writes the alarm's page into `out`. Its HTTP status is 200, 403 for a forged link, 404 for an
 * unknown alarm, or 410 for a closed one. */
void alarm_page_write(struct arena *arena, struct store *reader,
                      const struct alarm_page_request *request, struct hub_page *out);

/* Returns whether this staff member can take responsibility for the alarm now. */
bool alarm_page_can_take(struct store *store, const char *alarm, const char *member);
/* Records, in the writer's transaction, that the staff member takes responsibility for the alarm,
 * unless somebody else already has. */
enum status alarm_page_take(struct store *store, const char *alarm, const char *member,
                            instant now) MUST_CHECK;

#endif
