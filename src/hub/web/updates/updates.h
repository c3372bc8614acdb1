/* The pages on which a manager takes or declines updates of the shipped content
 * (service/updates/updates.h), and what other pages say about them. */
#ifndef HUB_WEB_UPDATES_UPDATES_H
#define HUB_WEB_UPDATES_UPDATES_H

#include <jansson.h>

#include "hub/web/counter_private.h"

/* The list of updates is at UPDATES_ROOT. Below it, each update is at its key, and all together are
 * at UPDATES_ALL. */
#define UPDATES_ROOT "/updates"
#define UPDATES_ALL "all"

/* ---- pages.c ---- */
turn_handler updates_show_list, updates_show_one, updates_take_one;

/* ---- marks.c ---- */
/* Returns the path, after COUNTER_ROOT, of the page for the content update `key`. With the key ""
 * it is the path of the list of updates. */
const char *updates_make_link(struct arena *arena, const char *station, const char *key);

/* Returns the summary (the marks) of updates and local changes for the station's published content.
 * The hub computes it once for each revision. The caller owns the result. */
json_t *updates_read_marks(const struct turn *turn, const char *station);
/* What the summary of content updates says about one content object. Its strings belong to the
 * summary. */
struct update_mark {
    /* the path of the update's page, after COUNTER_ROOT; NULL if no update is waiting */
    const char *href;
    const char *line;
    bool is_changed_here;
};
/* Returns what the summary of content updates, `marks`, says about one content object. `name` is
 * KIND/ID. */
struct update_mark updates_find_mark(const json_t *marks, const char *name);
/* Returns how many content updates in the summary `marks` await a decision by the signed-in staff
 * member. */
int64_t updates_count(const struct turn *turn, const json_t *marks);
/* Writes a reminder on the start page 今天 (Today) for each station whose content updates await the
 * signed-in staff member. Returns whether they include official holidays. */
bool updates_put_reminders(const struct turn *turn, struct html *html);

#endif
