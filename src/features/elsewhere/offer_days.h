/* Says on which days a neighbour's event takes place. Its own station lists the sessions beside the
 * fact `when`. That list does not travel, so the offer itself has the dates. Pure. */
#ifndef FEATURES_ELSEWHERE_OFFER_DAYS_H
#define FEATURES_ELSEWHERE_OFFER_DAYS_H

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/elsewhere.h"
#include "core/i18n/text.h"

/* Gives the offer the coming single dates of its event, or else adds the first day to its fact
 * `when`, if that day lies ahead. */
void offer_days_add(const struct catalogue *catalogue, const struct series *series, instant now,
                    struct arena *arena, struct elsewhere_offer *offer);
/* Returns the dates from today on, and then the fact `when`, or "". A kiosk may keep an offer for
 * weeks, so the past dates are dropped only here. */
const char *offer_days_say(const struct elsewhere_offer *offer, instant now, enum lang lang,
                           struct arena *arena);

#endif
