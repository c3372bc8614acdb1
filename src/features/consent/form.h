/* Gives the facts for a form's consent text, and the outside readers that it asks about. These
 * functions read no database, so a screen's view may call them. */
#ifndef FEATURES_CONSENT_FORM_H
#define FEATURES_CONSENT_FORM_H

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/consent.h"
#include "features/consent/outsiders.h"

/* Returns the outside readers (other systems or partners) that may get a request of this kind,
 * which may be NULL. A new source of readers needs adding only here, because the forms, the
 * request's page and the op all use this list. A confidential kind has none, and nor has the
 * ordinary kind with the same title. */
struct outside_readers consent_list_readers(const struct catalogue *catalogue,
                                            const struct outsiders *outsiders,
                                            const struct request_kind *kind);

struct consent_facts consent_describe_request(const struct catalogue *catalogue,
                                              const struct outsiders *outsiders,
                                              const struct request_kind *kind);
struct consent_facts consent_describe_booking(const struct outsiders *outsiders,
                                              const struct series *series);
struct consent_facts consent_describe_loan(const struct outsiders *outsiders,
                                           const struct contact_policy *policy);

#endif
