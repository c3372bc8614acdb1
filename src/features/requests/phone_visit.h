/* Decides whether staff must confirm a home visit that was ordered from a phone. A stranger can
 * type anybody's address, so staff first ask the resident, unless the visit is urgent. Hub only. */
#ifndef FEATURES_REQUESTS_PHONE_VISIT_H
#define FEATURES_REQUESTS_PHONE_VISIT_H

#include "core/content/catalogue/catalogue.h"

struct store;

/* Whether the form asks for a resident's door. */
bool phone_visit_is_ordered_by(const struct request_kind *kind);
/* Whether a phone has ordered this visit, and staff have neither reached the resident, agreed a
 * time with her nor begun the work. A danger, or a promise that counts minutes or hours around the
 * clock, never waits. */
bool phone_visit_is_unconfirmed(struct store *store, const char *ticket);

#endif
