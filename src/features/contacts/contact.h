/* Staff correct the phone number or address on a ticket, or add the names and number of a walk-in.
 *
 *   contact  ticket by   The envelope has the changed ones of "phone", "name" and "children", and
 *                        the contact key of a new number. An address is one answer in "fields" and
 *                        "shown". With "card", that station card is corrected too. The same op
 *                        corrects a request's other answers (amendment.h).
 *
 * The hub writes them into the envelope of every ticket on the slip, so look-ups, lists and texts
 * follow without knowing of corrections. A walk-in's booking gets its envelope in this way. */
#ifndef FEATURES_CONTACTS_CONTACT_H
#define FEATURES_CONTACTS_CONTACT_H

#include "core/pages/ledger.h"

struct contact_cost;

/* The path of the staff page that corrects contact details. The ticket follows it. */
#define CONTACT_PATH "contact/"

/* Returns whether a name is required. A surname is optional, unless staff have nothing else to
 * identify the visitor by: the form asks for no phone, or the visitor is reached through another
 * person. */
bool contact_needs_name(const struct contact_policy *policy, bool is_through_another);
/* Returns whether the ticket is a walk-in's that still lacks contact details which its event
 * requires. A kiosk knows only of its own walk-ins. */
bool contact_is_missing(struct store *store, const char *ticket);
/* Whether the event takes a name or a phone number at all. */
bool contact_is_taken(const struct series *series);
/* Returns whether this session's event requires contact details that a walk-in's booking will
 * lack. */
bool contact_is_required(struct store *store, const char *session);
/* Returns whether the staff member may read the booking, request or loan, and so may correct its
 * contact details. */
bool contact_may_correct(struct store *store, const struct member *member, const char *ticket);

/* Writes newly applied corrections into their tickets' envelopes (encrypted personal data). This is
 * a separate step because an op's effect has no keys to decrypt them. If `cost`, the setting for
 * hashing phone numbers, is NULL, a phone number that its holder has corrected is left for later.
 * Hub only. */
void contact_catch_up(struct store *store, const struct hub_keys *keys,
                      const struct contact_cost *cost);

extern const struct ledger contact_page;

#endif
