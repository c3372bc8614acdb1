/* The questions with which staff correct the address in a request. */
#ifndef FEATURES_CONTACTS_DOOR_H
#define FEATURES_CONTACTS_DOOR_H

#include <jansson.h>

#include "core/pages/ledger.h"

/* Asks what is wrong, if the request has a door among the answers in `person`. Returns that door's
 * field if staff chose it, and otherwise NULL. */
const struct field *contact_choose_door(struct ledger_call *call, const char *ticket,
                                        const json_t *person);
/* Asks for the right address, and puts it into "fields" and "shown" of `changes`. */
void contact_ask_door(struct ledger_call *call, const char *ticket, const struct field *door,
                      json_t *changes);

#endif
