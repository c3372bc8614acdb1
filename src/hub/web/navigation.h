/* The navigation of the staff web page: its entries, and the pages of each that a member may open.
 */
#ifndef HUB_WEB_NAVIGATION_H
#define HUB_WEB_NAVIGATION_H

#include <stddef.h>
#include <stdint.h>

#include "core/i18n/text.h"

struct turn;

enum nav_entry {
    NAV_NONE,
    NAV_TODAY,
    NAV_REQUESTS,
    NAV_ARRIVALS,
    NAV_TELL,
    NAV_LENDING,
    NAV_EMERGENCY,
    NAV_RESIDENTS,
    NAV_CARE,
    NAV_ACTIVITIES,
    NAV_WISHES,
    NAV_MATCHING,
    NAV_TEAMS,
    NAV_SCREEN,
    NAV_CONTENT,
    NAV_HOURS,
    NAV_FIGURES,
    NAV_ADMIN,
    NAV_SETTINGS,
    NAV_ENTRIES
};

extern const struct nav_label {
    enum msg group;
    const char *icon;
} nav_labels[NAV_ENTRIES];

struct nav_page {
    enum nav_entry entry;
    const char *path; /* after COUNTER_ROOT */
    const char *id, *icon, *label;
    const char *line; /* may be NULL */
    bool is_used;     /* The station has content or open work for it. */
    bool is_overview; /* It only lists the other pages of its entry. */
    /* The path of the page that has a button for this one, in place of a tab. "": a page of the
     * entry links to it by itself. NULL: it has a tab. */
    const char *under;
};

/* An entry leads to the first of its tabs that the station uses. */
struct navigation {
    struct nav_page *pages;
    size_t n;
    enum nav_entry entry;           /* of the page that is shown */
    const struct nav_page *current; /* the tab that it is or lies below; NULL: none */
    const struct nav_page *found;   /* the same, or the page without a tab under it */
    const char *station;            /* that the member works at or has chosen; "": no content */
    unsigned uses;                  /* what that station has content for (hub/web/usage.h) */
    int64_t counts[NAV_ENTRIES];    /* of work that waits */
};

/* For the signed-in member. It lies in the turn's arena. */
struct navigation navigation_make(const struct turn *turn);
/* Returns the entry's first tab that is in use, or else its first. NULL: the member may open none.
 */
const struct nav_page *navigation_find_first(const struct navigation *navigation,
                                             enum nav_entry entry);
/* Returns the name of the entry whose first tab this is. */
const char *navigation_name_entry(const struct nav_page *first, enum lang lang);
/* The hand-written page that shows the same as the ledger's page at this path, and takes its place
 * on the web. NULL: there is none. */
const char *navigation_find_instead(const char *path);
/* Whether the ledger at this path keeps itself up to date. */
bool navigation_is_live(const char *path);

#endif
