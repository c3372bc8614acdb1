/* The field for correcting a ticket's phone number, as part of another staff form. */
#ifndef FEATURES_CONTACTS_PHONE_H
#define FEATURES_CONTACTS_PHONE_H

#include <jansson.h>

#include "core/pages/ledger.h"

/* Adds a field for the corrected phone number, if the ticket takes one and the staff member may
 * correct it. Returns the op that changes the phone number, or NULL if the field is empty. */
struct ledger_deed *contact_ask_phone(struct ledger_call *call, const char *ticket, json_t *person);
/* Returns whether staff may enter a phone number for the request with the decrypted personal data
 * `person`. A resident who has left her name may give one later, but an anonymous request gets
 * none. */
bool contact_takes_phone(const struct json_t *person);

#endif
