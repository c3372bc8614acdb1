/* Asks staff which address in a request they want to correct. */
#ifndef FEATURES_CONTACTS_DOOR_H
#define FEATURES_CONTACTS_DOOR_H

#include <jansson.h>

#include "core/pages/ledger.h"

/* Returns the request's form if it has a door among the answers in `person`, or else NULL. */
const struct request_kind *contact_find_form(struct ledger_call *call, const char *ticket,
                                             const json_t *person);
/* Asks what is wrong. Returns the door's field if staff chose one, and otherwise NULL. */
const struct field *contact_choose_door(struct ledger_call *call, const struct request_kind *form,
                                        const json_t *person);

#endif
