/* Describes what the neighbouring stations offer. Every entry and page names the other station, and
 * none says anything about free places. Every function needs the describer's station. */
#ifndef SERVICE_DESCRIBE_ELSEWHERE_H
#define SERVICE_DESCRIBE_ELSEWHERE_H

#include "core/content/catalogue/elsewhere.h"
#include "service/describe/description.h"

/* Returns the offers that this reader may be shown now. A kiosk has them from the hub, and the hub
 * makes the same digest for a phone. */
struct elsewhere elsewhere_list(const struct describer *by);

/* The entry leads to the object `offer->id` of the kind CONTENT_STATION. */
struct description_line describe_elsewhere_entry(const struct describer *by,
                                                 const struct elsewhere_offer *offer);
/* The offer's page, with its station's address, hours and phone, and how to get it there. Returns
 * false if it is not on offer. */
bool describe_elsewhere(const struct describer *by, const char *id, struct description *out);

/* ---- for pages that would be empty; each adds a heading and entries, or nothing ---- */

void describe_essential_elsewhere(const struct describer *by, enum essential essential,
                                  struct description *out);
/* Adds nothing at a station that has events of its own. */
void describe_events_elsewhere(const struct describer *by, struct description *out);
/* Adds all their facilities, for a rider who is not at the station yet. */
void describe_facilities_elsewhere(const struct describer *by, struct description *out);
/* Names the stations that have it in a few words, or returns NULL. */
const char *elsewhere_say_essential(const struct describer *by, enum essential essential);

#endif
