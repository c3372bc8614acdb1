/* The pages that show figures, as the head of a life's station opens them. */
#ifndef SYSTEM_RECOUNT_TOUR_H
#define SYSTEM_RECOUNT_TOUR_H

#include "core/pages/ledger.h"
#include "system/recount/life.h"

/* Kinds of pages: paths with a word in capitals for each id. Ended by NULL. */
extern const char *const tour_kinds[];

struct tour {
    const char **paths;
    size_t n;
};
/* The paths of one kind for these months (2026-q3), with the ids of the station's content. Not
 * each is a page: not every figure has rows, or a map. */
struct tour tour_list(struct life *life, const char *kind, const char *months, struct arena *arena);
/* False: there is no such page. Else it is appended to `json`, unless that is NULL. */
bool tour_open(struct life *life, const char *path, struct buf *json);

#endif
