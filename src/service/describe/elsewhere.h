/* Describes what the neighbouring stations offer. Every entry and page names the other station, and
 * none says anything about free places. Every function needs the describer's station. */
#ifndef SERVICE_DESCRIBE_ELSEWHERE_H
#define SERVICE_DESCRIBE_ELSEWHERE_H

#include "core/content/catalogue/elsewhere.h"
#include "service/describe/description.h"

/* Returns the neighbouring stations' offers that this reader may be shown now. A kiosk has the list
 * from the hub, and the hub builds the same list for a phone. */
struct elsewhere elsewhere_list(const struct describer *by);

/* Returns the list entry for another station's offer. It leads to the object `offer->id` of the
 * kind CONTENT_STATION. */
struct description_line describe_elsewhere_entry(const struct describer *by,
                                                 const struct elsewhere_offer *offer);
/* Describes the page of another station's offer, with that station's address, hours and phone, and
 * how to get the offer there. Returns false if it is not on offer. */
bool describe_elsewhere(const struct describer *by, const char *id, struct description *out);

/* ---- for pages that would be empty; each adds a heading and entries, or nothing ---- */

void describe_essential_elsewhere(const struct describer *by, enum essential essential,
                                  struct description *out);
/* Adds the neighbouring stations' events, unless this station has events of its own. */
void describe_events_elsewhere(const struct describer *by, struct description *out);
/* Adds all facilities of the neighbouring stations, for a rider who is not at this station yet. */
void describe_facilities_elsewhere(const struct describer *by, struct description *out);
/* Returns a few words that name the other stations with this essential facility, or NULL. */
const char *elsewhere_say_essential(const struct describer *by, enum essential essential);

#endif
