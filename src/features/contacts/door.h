/* The questions with which staff correct the address in a request. */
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
/* Asks for the right address, and puts it into "fields" and "shown" of `changes`. Returns the grid
 * to which the request then belongs, or NULL if that stays. */
const char *contact_ask_door(struct ledger_call *call, const char *ticket,
                             const struct request_kind *form, const struct field *door,
                             json_t *changes);

#endif
