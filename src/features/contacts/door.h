/* Asks staff which address in a request they want to correct. */
#ifndef FEATURES_CONTACTS_DOOR_H
#define FEATURES_CONTACTS_DOOR_H

#include <jansson.h>

#include "core/pages/ledger.h"

/* Returns the request's form if the decrypted answers in `person` include a home address (a door),
 * or else NULL. */
const struct request_kind *contact_find_form(struct ledger_call *call, const char *ticket,
                                             const json_t *person);
/* Asks staff which detail of the request is wrong. Returns the form's field for a home address if
 * they chose one, and otherwise NULL. */
const struct field *contact_choose_door(struct ledger_call *call, const struct request_kind *form,
                                        const json_t *person);

#endif
