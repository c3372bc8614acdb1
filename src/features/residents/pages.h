/* The ledger 居民名册. Its paths, behind people/:
 *   at/ESTATE/BUILDING   home/HOUSEHOLD   person/ID   search   needs/CLASS   import
 *   lift/ESTATE/BUILDING
 *   new/ESTATE/BUILDING/UNIT   join/ID   (somebody new, behind that door or with that person)
 *   move/ID/ESTATE/BUILDING/UNIT   set/ID/DETAIL   end/ID */
#ifndef FEATURES_RESIDENTS_PAGES_H
#define FEATURES_RESIDENTS_PAGES_H

#include "core/pages/ledger.h"

/* The counter's PC shows a page of its own there. Another ledger that leads to it appends the two
 * steps of its own page, to which 返回 then goes. */
#define PEOPLE_IMPORT_PATH "people/import"
#define PEOPLE_PERSON "people/person"
/* Paths that lead out of the ledgers, to pages that only browsers have. */
#define PEOPLE_TO_RESIDENT "out/resident"     /* and /ID */
#define PEOPLE_TO_NEW_FILES "out/care_files/" /* and the station */

extern const struct ledger people_ledger;

/* entry.c */
bool people_show_new(struct ledger_call *call);
bool people_show_join(struct ledger_call *call);
bool people_show_move(struct ledger_call *call);
bool people_show_set(struct ledger_call *call);

#endif
