/* Answers questions about a station's current offers, so that its kiosk and its phone pages
 * agree. */
#ifndef CORE_CONTENT_CATALOGUE_ON_OFFER_H
#define CORE_CONTENT_CATALOGUE_ON_OFFER_H

#include "core/content/catalogue/presence.h"

/* Returns whether a search may find the object now. A notice must be within its dates, and no
 * object may have ended. */
bool on_offer_is_current(const struct catalogue *catalogue, enum content_kind kind, const char *id,
                         instant now);
/* Whether the station has an event that has not ended. The catalogue may be NULL. */
bool on_offer_has_events(const struct catalogue *catalogue, const char *station, instant now);
/* Returns the time from the start of that day's first event to the end of its last, or zeros. */
struct presence_span on_offer_find_events(const struct catalogue *catalogue, const char *station,
                                          day_number day);
/* Returns the text `hours`, followed by the weekly duties that bring staff to the station on
 * otherwise unstaffed days. */
const char *on_offer_add_duties(const struct catalogue *catalogue, const struct station *station,
                                instant now, const char *hours, enum lang lang,
                                struct arena *arena);

#endif
