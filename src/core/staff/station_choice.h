/* Helps to choose the current station for staff who belong to all stations but work in one at a
 * time. hub/web/station.h decides which one. */
#ifndef CORE_STAFF_STATION_CHOICE_H
#define CORE_STAFF_STATION_CHOICE_H

#include "core/content/catalogue/catalogue.h"
#include "core/domain/member.h"
#include "core/store/store.h"

/* Whether the member has several stations to choose from. The catalogue may be NULL. */
bool station_choice_is_offered(const struct catalogue *catalogue, const struct member *member);

/* Returns the oldest station, which is the default when none is chosen, or NULL if there is none. A
 * station is as old as its first kiosk or its first poster, which the setup wizard makes. The order
 * of the ids says nothing, because the wizard's ids are hashes. */
const struct station *station_find_oldest(struct store *store, const struct catalogue *catalogue);
/* Lists up to `most` stations, the oldest first, and returns their number. */
size_t station_list_oldest(struct store *store, const struct catalogue *catalogue,
                           const struct station **out, size_t most);

/* Returns a button's label, extended by the name of the station that the button changes. A station
 * of "" means all of them. */
const char *station_name_on_button(const struct catalogue *catalogue, const char *station,
                                   const char *label, enum lang lang, struct arena *arena);

#endif
