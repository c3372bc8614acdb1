/* The state shared by the files that plan an import of errands (errand_plan). */
#ifndef FEATURES_ERRANDS_PLANNING_H
#define FEATURES_ERRANDS_PLANNING_H

#include "features/errands/plan.h"

struct planning {
    struct errand_list *list;
    const json_t *content;
    const char *station;
    day_number today;
    json_t *errands; /* the stored errands, which are the content's pages with a "card" */
    /* The ids of the stored errands that an imported row has been matched with, as keys. No errand
     * may be matched twice. */
    json_t *claimed;
    /* For each imported row, the stored errand that the row updates, or NULL. */
    const json_t **stored;
    /* For each imported row, its name as namesake_simplify gives it. */
    const char **short_names;
    /* For each imported row, its name in a standard spelling, by which errands are compared. */
    const char **identities;
    /* For each imported row, an array of the stored errands that the row replaces. */
    json_t *replaced;
    /* The highest sort position of any page; new errands are put after it. */
    json_int_t order;
    struct errand_plan plan;
};

bool errand_planning_owns(const struct planning *planning, const json_t *page);
bool errand_planning_is_free(const struct planning *planning, const json_t *page);
/* Returns the hash of the text that the last import gave this field of the errand, or NULL if the
 * errand was never imported. A text that differs from the hash has been edited by staff. */
const char *errand_planning_get_digest(const json_t *page, int field, struct arena *arena);
const char *errand_planning_make_digest(const char *text, struct arena *arena);
const char *errand_planning_say_names(const struct errand_list *list, const char *const *names,
                                      size_t n);

/* ---- plan_lacking.c ---- */

/* Asks about errands from earlier imports that this list marks as withdrawn. They are removed
 * unless the user keeps them. */
void errand_planning_ask_withdrawn(struct planning *planning);
/* Asks whether to keep notes from earlier imports that this list lacks. A note often comes from a
 * footnote, whose absence may mean that it no longer holds. */
void errand_planning_ask_old_notes(struct planning *planning);
/* Asks the user whether to remove the errands that came from earlier imports but are missing from
 * this spreadsheet. They are kept by default, because each department may send a spreadsheet with
 * only its own errands. */
void errand_planning_ask_missing(struct planning *planning);

#endif
