/* Works out what loading a list changes in the content.
 *
 * A row updates the errand that it made before, and else becomes a new one. The card's key `loaded`
 * has a digest of each text as the last list gave it. A text that differs from its digest was
 * edited by staff, and is kept. Only the rows that decision.h takes change anything. A new errand
 * hides the unconfirmed one that it stands for, and takes over its everyday words. The hidden one
 * stays in the content, so it returns if the new one goes. */
#ifndef FEATURES_ERRANDS_PLAN_H
#define FEATURES_ERRANDS_PLAN_H

#include "features/errands/list.h"

/* The id of a question that answers all questions about errands shipped with the product at once:
 * "yes" chooses the first matching row for each. */
#define ERRAND_ALL_SAME "all_same"

enum errand_outcome { ERRAND_NEW, ERRAND_CHANGED, ERRAND_SAME, ERRAND_LEFT_OUT, ERRAND_OUTCOMES };

struct errand_change {
    enum errand_outcome outcome;
    const json_t *page; /* the errand's page after the import; NULL if the row is left out */
    /* tells the user what the row replaces, what changes and which edits are kept; may be NULL */
    const char *lines;
};

struct errand_plan {
    json_t *after;                 /* the content after the import; the caller owns it */
    struct errand_change *changes; /* one for each row */
    size_t counts[ERRAND_OUTCOMES], removed;
    size_t replaced; /* how many existing errands the rows hide */
    size_t similar;  /* how many questions ERRAND_ALL_SAME answers */
};

/* Plans the import, and adds its questions and remarks for the user to `list`. `content` is a copy
 * (core/content/diff/copy.h) of the station's content, or of all content if `station` is "". */
struct errand_plan errand_plan_make(struct errand_list *list, const json_t *content,
                                    const char *station, day_number today);
/* Returns the Chinese text of one of the ERRAND_FIELDS, or "". */
const char *errand_plan_get_field(const json_t *page, int field);

/* ---- tile.c ---- */

/* Adds the errand guide's tile to the station's home screens, in place of any tile that leads to a
 * page of links to errands. The first home screen gets the tile anyway, if it has room. Returns
 * whether anything has changed. */
bool errand_tile_add(json_t *content, const char *station);

#endif
