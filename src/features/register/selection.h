/* Which residents the table shows: its tabs, its filters and its order. */
#ifndef FEATURES_REGISTER_SELECTION_H
#define FEATURES_REGISTER_SELECTION_H

#include "features/residents/listing.h"

struct register_selection {
    struct listing listing;
    /* for each row, 1 + the index of an older entry that may be the same person, or 0
     * (alike_find_all) */
    const uint32_t *older;
    const uint32_t *found; /* indexes of the listing's rows, in the table's order */
    size_t n;
    size_t residents, households; /* totals that ignore the filters */
    const char *tab;
    bool is_by_age;
    const struct estate *estate; /* the estate chosen in the filters, or NULL */
    int32_t building;            /* the building chosen in the filters, or 0 */
};

/* Selects the residents to show, and adds the tabs and the filters to the page. Returns false if
 * the path names no tab. */
bool register_select(struct ledger_call *call, struct register_selection *out);
/* Selects the residents who were ticked in the table and whom the staff member may see. It sets
 * only `listing`, `found` and `n`. */
void register_select_ticked(struct ledger_call *call, struct register_selection *out);

#endif
