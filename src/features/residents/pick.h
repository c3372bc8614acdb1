/* What the register's own ledger shares with the pages on which somebody is picked. All of it is
 * of the call's station and of the grids that the member may see. */
#ifndef FEATURES_RESIDENTS_PICK_H
#define FEATURES_RESIDENTS_PICK_H

#include "core/pages/form.h"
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
bool pick_by_number(struct ledger_call *call, int32_t number, struct entry *out);
/* The op `resident` with these details. It takes over `body`. */
struct ledger_deed *pick_save(struct ledger_call *call, struct json_t *body,
                              const struct person_details *details, const char *then,
                              const char *said);

/* For fields and filters. `estate` may be NULL. */
const struct ledger_option *pick_estate_options(struct ledger_call *call, size_t *n);
const struct ledger_option *pick_building_options(struct ledger_call *call,
                                                  const struct estate *estate, size_t *n);
const struct ledger_option *pick_class_options(struct ledger_call *call, size_t *n);
/* The same, and those of the retired classes that are among `held`; with NULL, all of them. */
const struct ledger_option *pick_class_options_with(struct ledger_call *call, const char *held,
                                                    size_t *n);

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
