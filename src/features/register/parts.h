/* The helpers that the pages of the register of residents share. */
#ifndef FEATURES_REGISTER_PARTS_H
#define FEATURES_REGISTER_PARTS_H

#include "core/pages/table.h"
#include "features/residents/pick.h"

/* The body of an op `resident` that leaves the resident where they live. */
struct json_t *register_make_body(const struct person *person);
/* False: the member may not see them, they have moved away or died, or they are erased. */
bool register_open(struct ledger_call *call, const char *id, struct entry *out);
/* Says that the two are different people. */
const struct ledger_deed *register_tell_apart(struct ledger_call *call, const struct entry *one,
                                              const struct person *other, const char *then);
/* The day of the last visit that found them, or 0. */
instant register_find_last_visit(struct ledger_call *call, const char *person);

#endif
