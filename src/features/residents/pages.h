/* The ledger 居民名册. Its paths, behind people/:
 *   at/ESTATE/BUILDING   home/HOUSEHOLD   person/ID   search   needs/CLASS   import
 *   lift/ESTATE/BUILDING
 *   new[/ESTATE/BUILDING]   join/ID   (somebody new, in that building or with that person)
 *   move/ID   set/ID/DETAIL   end/ID
 * features/register has the ledger itself, and the pages that only browsers get. */
#ifndef FEATURES_RESIDENTS_PAGES_H
#define FEATURES_RESIDENTS_PAGES_H

#include "core/pages/ledger.h"

struct person_details;

/* The counter's PC shows a page of its own there. Another ledger that leads to it appends the two
 * steps of its own page, to which 返回 then goes. */
#define PEOPLE_IMPORT_PATH "people/import"
#define PEOPLE_PERSON "people/person"
#define PEOPLE_TO_MOVE "moves/out" /* and /ID: a resident who is in care moves away */
/* Paths that lead out of the ledgers, to pages that only browsers have. */
#define PEOPLE_TO_RESIDENT "out/resident"     /* and /ID */
#define PEOPLE_TO_NEW_FILES "out/care_files/" /* and the station */

void people_offer(struct ledger_call *call);
bool people_show(struct ledger_call *call);

/* entry.c */
bool people_show_new(struct ledger_call *call);
bool people_show_join(struct ledger_call *call);
bool people_show_change(struct ledger_call *call);
/* For a resident who comes from another station: adds the fields of the new address, and asks about
 * a namesake. Returns the body of the op `resident`, or NULL until an estate is chosen. `details`
 * become those to save. */
struct json_t *people_ask_arrival(struct ledger_call *call, const char *estate,
                                  struct person_details *details);

#endif
