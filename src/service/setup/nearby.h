/* The estates and streets near a station, which a manager types as one line each:
 *
 *     北苑小区 12 栋               buildings 1 to 12; "5-12 栋" begins at 5
 *     武江北路：惠民路口、菜市场   a street and its landmarks
 *
 * A landmark that names another of the streets is their crossing. */
#ifndef SERVICE_SETUP_NEARBY_H
#define SERVICE_SETUP_NEARBY_H

#include <jansson.h>

#include "base/arena.h"
#include "base/lang.h"

enum nearby_list { NEARBY_ESTATES, NEARBY_STREETS, NEARBY_LISTS };

struct nearby {
    const char *lines[NEARBY_LISTS]; /* NULL or "" if the manager has skipped the list */
    /* for each list, the problem of its first line that cannot be used */
    const char *problems[NEARBY_LISTS];
};

struct nearby_target {
    json_t *content; /* a copy (core/content/diff/copy.h) */
    const char *station;
    /* The grid (area) for the new places. If it is NULL, each estate gets a new grid, and the
     * streets share one. */
    const char *grid;
    /* Text that is put into the new ids, so that they differ from those of removed objects. It may
     * be "". */
    const char *salt;
};

/* Adds the places to the content. If it returns false, a list has a problem and the content must be
 * discarded. */
bool nearby_add(struct nearby *nearby, struct nearby_target target, enum lang lang,
                struct arena *arena);
/* Sets the problems that the lists would have at a new station. Returns whether there are none. */
bool nearby_check(struct nearby *nearby, enum lang lang, struct arena *arena);

#endif
