/* The helpers that the pages of the register of residents share. */
#ifndef FEATURES_REGISTER_PARTS_H
#define FEATURES_REGISTER_PARTS_H

#include "core/pages/table.h"
#include "features/residents/pick.h"

/* Returns the body of a `resident` op that keeps the resident's present address. */
struct json_t *register_make_body(const struct person *person);
/* Decrypts a resident's register entry. Returns false if the staff member may not see the resident,
 * or the resident has moved away, died or been erased. */
bool register_open(struct ledger_call *call, const char *id, struct entry *out);
/* Returns the page action whose op records that two similar entries are different people. */
const struct ledger_deed *register_tell_apart(struct ledger_call *call, const struct entry *one,
                                              const struct person *other, const char *then);
/* Returns the start of the last day on which a care visit saw the resident, or 0. */
instant register_find_last_visit(struct ledger_call *call, const char *person);

#endif
