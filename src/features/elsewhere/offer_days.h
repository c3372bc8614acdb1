/* Describes the days on which a neighbouring station's event takes place. That station shows a list
 * of sessions beside the event's `when` text, but the list is not sent to other stations, so the
 * offer itself carries the dates. The functions have no side effects. */
#ifndef FEATURES_ELSEWHERE_OFFER_DAYS_H
#define FEATURES_ELSEWHERE_OFFER_DAYS_H

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/elsewhere.h"
#include "core/i18n/text.h"

/* If the event is held on individual dates, stores the coming ones in the offer. Otherwise adds the
 * event's first day to the offer's `when` text, if that day lies ahead. */
void offer_days_add(const struct catalogue *catalogue, const struct series *series, instant now,
                    struct arena *arena, struct elsewhere_offer *offer);
/* Returns the offer's dates from today on, followed by its `when` text, or "". A kiosk may keep an
 * offer for weeks, so past dates are dropped only here. */
const char *offer_days_say(const struct elsewhere_offer *offer, instant now, enum lang lang,
                           struct arena *arena);

#endif
