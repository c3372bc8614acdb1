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
    int status; /* of HTTP */
    const char *html;
    int refresh_s; /* 0: it does not load itself again */
};

#define ALARM_PAGE_POLICY                                                                          \
    "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'; "  \
    "base-uri 'none'"

/* Why the form that was just sent changed nothing, where the alarm itself does not show why. */
#define ALARM_PAGE_NO_NAME "name"
#define ALARM_PAGE_NOT_STORED "busy"

struct alarm_page_request {
    const char *alarm;  /* its id; NULL if the link is not genuine */
    const char *member; /* the name that this visitor chose before, or "" */
    const char *why;    /* one of the words above, or "" */
    enum lang lang;
    instant now;
};

/* The status is 200, 403 for a forged link, 404 for an unknown alarm, or 410 for a closed one. */
void alarm_page_write(struct arena *arena, struct store *reader,
                      const struct alarm_page_request *request, struct hub_page *out);

/* Whether this member can take the alarm now. */
bool alarm_page_can_take(struct store *store, const char *alarm, const char *member);
/* Takes the alarm in the writer's transaction, unless somebody else was quicker. */
enum status alarm_page_take(struct store *store, const char *alarm, const char *member,
                            instant now) MUST_CHECK;

#endif
