/* Which residents the table shows: its tabs, its filters and its order. */
#ifndef FEATURES_REGISTER_SELECTION_H
#define FEATURES_REGISTER_SELECTION_H

#include "features/residents/listing.h"

struct register_selection {
    struct listing listing;
    const uint32_t *older; /* see alike_find_all */
    const uint32_t *found; /* indexes of the listing's rows, in the table's order */
    size_t n;
    size_t residents, households; /* whatever the filters say */
    const char *tab;
    bool is_by_age;
    const struct estate *estate; /* the filters' choice, or NULL */
    int32_t building;            /* likewise, or 0 */
};

/* Adds the tabs and the filters to the page. False: the path names no tab. */
bool register_select(struct ledger_call *call, struct register_selection *out);
/* The ticked residents whom the member may see. It sets only `listing`, `found` and `n`. */
void register_select_ticked(struct ledger_call *call, struct register_selection *out);

#endif
