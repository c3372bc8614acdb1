/* Decides whether staff must confirm a home visit that was ordered from a phone. A stranger can
 * type anybody's address, so staff first ask the resident, unless the visit is urgent. Hub only. */
#ifndef FEATURES_REQUESTS_PHONE_VISIT_H
#define FEATURES_REQUESTS_PHONE_VISIT_H

#include "core/content/catalogue/catalogue.h"

struct store;

/* Returns whether the form orders a home visit, which it does if it asks for a resident's
 * address. */
bool phone_visit_is_ordered_by(const struct request_kind *kind);
/* Returns whether this visit was ordered from a phone, and staff have neither reached the resident,
 * agreed a time nor begun the work. A danger, or a promise that counts minutes or hours around the
 * clock, never waits for confirmation. */
bool phone_visit_is_unconfirmed(struct store *store, const char *ticket);

#endif
