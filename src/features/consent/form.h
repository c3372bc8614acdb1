/* The facts for the consent of a form, and the outside readers about whom it asks. These functions
 * read no database, so a screen's view may call them. */
#ifndef FEATURES_CONSENT_FORM_H
#define FEATURES_CONSENT_FORM_H

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/consent.h"
#include "features/consent/outsiders.h"

/* Returns the readers of a request of this kind, which may be NULL. Every source of readers is
 * added here, and the forms, the request's page and the op follow. A confidential kind and its
 * ordinary twin have none. */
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
