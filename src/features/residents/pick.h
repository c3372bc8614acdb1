/* What the register's own ledger shares with the pages on which somebody is picked. All of it is
 * of the call's station and of the grids that the member may see. */
#ifndef FEATURES_RESIDENTS_PICK_H
#define FEATURES_RESIDENTS_PICK_H

#include "core/pages/ledger.h"
#include "features/residents/people.h"

struct entry {
    const struct person *person;
    const struct person_details *details; /* NULL: as of people_open */
};
struct entries {
    struct entry *all;
    size_t n;
};

/* Those of one building come door by door. */
struct entries pick_entries(struct ledger_call *call, struct people_filter filter);
/* Those whom `is_wanted` accepts, by building and number. It also searches a large register
 * quickly. */
typedef bool pick_test(const struct entry *entry, const void *ctx);
struct entries pick_entries_if(struct ledger_call *call, struct people_filter filter,
                               pick_test *is_wanted, const void *ctx);
/* Those who live in one building and whose details pass the test, by door. It is the quickest way
 * through a large register. */
typedef bool pick_details_test(const struct person_details *details, const void *ctx);
struct entries pick_by_details(struct ledger_call *call, const char *estate, int32_t building,
                               pick_details_test *is_wanted, const void *ctx);
/* What a step of a path names; NULL and 0: nothing. */
const struct estate *pick_estate(struct ledger_call *call, const char *id);
int32_t pick_building(struct ledger_call *call, const struct estate *estate, const char *step);

const char *pick_address(struct ledger_call *call, const struct entry *entry);
/* Which of n rows stand on the page at `base`/`step`; adds the way to the others. */
struct slice pick_slice(struct ledger_call *call, size_t n, const char *base, const char *step);

/* Rows that lead to `then`/ID, `base`/ESTATE and `base`/ESTATE/NUMBER. */
void pick_row(struct ledger_call *call, const struct entry *entry, const char *then);
void pick_estates(struct ledger_call *call, const char *base);
void pick_buildings(struct ledger_call *call, const struct estate *estate, const char *base);

/* Leads to `base`/search, whose page, and that of the `step` behind it, pick_search makes. */
void pick_search_tool(struct ledger_call *call, const char *base);
bool pick_search(struct ledger_call *call, const char *base, const char *step, const char *then,
                 bool has_ended);

#endif
