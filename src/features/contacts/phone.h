/* The question for the right phone number, as part of another form. */
#ifndef FEATURES_CONTACTS_PHONE_H
#define FEATURES_CONTACTS_PHONE_H

#include <jansson.h>

#include "core/pages/ledger.h"

/* Asks for it, if the ticket takes a number that the member may correct. Returns the op that
 * changes the number, or NULL if the field is empty. */
struct ledger_deed *contact_ask_phone(struct ledger_call *call, const char *ticket, json_t *person);
/* A resident who has left her name may give a number later. An anonymous request gets none. */
bool contact_takes_phone(const struct json_t *person);

#endif
