/* Asks for the family's phone number if the register has none. */
#ifndef FEATURES_CARE_PAGE_FAMILY_H
#define FEATURES_CARE_PAGE_FAMILY_H

#include "core/pages/form.h"
#include "features/care/page.h"

/* Returns whether the family's phone number is missing, and the member may enter it. */
bool care_family_is_wanted(const struct ledger_call *call, const struct care_case *one);
/* Begins a form with an optional field for the family's phone number. Returns the action that saves
 * it, or NULL if none was entered. */
struct ledger_deed *care_family_ask(struct ledger_call *call, const struct care_case *one);
/* Like care_family_ask, in a form that has already begun. The caller names and labels the field. */
struct ledger_deed *care_family_add_field(struct ledger_call *call, const struct care_case *one,
                                          struct ledger_field field);
/* Adds a button that leads to care_page_family, if the family's phone number is missing and the
 * staff member may enter it. */
void care_family_offer(struct ledger_call *call, const struct care_case *one);
bool care_page_family(struct ledger_call *call, const struct care_case *one);

#endif
