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
    const char *path; /* the page's path after COUNTER_ROOT */
    const char *id, *icon, *label;
    const char *line; /* a subtitle, or NULL */
    bool is_used;     /* The station has content or open work for this page. */
    bool is_overview; /* The page only lists the other pages of its entry. */
    /* NULL if this page has a tab. Otherwise the path of the page that has a button for it, or ""
     * if another page of the entry links to it in its own way. */
    const char *under;
};

/* The navigation for one request. Each entry links to the first of its tabs that the station
 * uses. */
struct navigation {
    struct nav_page *pages;
    size_t n;
    enum nav_entry entry;           /* the entry of the page being shown */
    const struct nav_page *current; /* the tab that the shown page is or belongs to, or NULL */
    const struct nav_page *found;   /* like `current`, but may also be a page that has no tab */
    /* the station that the member works at or has chosen; "" if there is no content */
    const char *station;
    /* bit mask of the features for which that station has content (hub/web/usage.h) */
    unsigned uses;
    int64_t counts[NAV_ENTRIES]; /* the amount of waiting work for each entry */
};

/* Builds the navigation for the signed-in member, in the request's arena. */
struct navigation navigation_make(const struct turn *turn);
/* Returns the entry's first tab that is in use, or else its first. Returns NULL if the member may
 * open none. */
const struct nav_page *navigation_find_first(const struct navigation *navigation,
                                             enum nav_entry entry);
/* Returns the name of the navigation entry whose first tab is `first`. */
const char *navigation_name_entry(const struct nav_page *first, enum lang lang);
/* Returns the web-only page that replaces the feature's generic page at this path, or NULL if there
 * is none. */
const char *navigation_find_instead(const char *path);
/* Whether the feature's page at this path refreshes itself. */
bool navigation_is_live(const char *path);

#endif
