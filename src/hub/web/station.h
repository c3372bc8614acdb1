/* Which station a staff page is about. Every page asks turn_station.
 *
 * A member of one station is always in it. For a member of all stations, these count in this order:
 *   1. `station` in the address or the form, or /ledger/at/STATION.
 *   2. `here`, which each form and each refresh of a page sends, so that a switch in another tab
 *      does not change them. Some lists take `station` as a filter, but none takes `here`.
 *   3. The station that this login has named last.
 *   4. The station that was last chosen with the switch in this browser, which a cookie keeps.
 *   5. The oldest station. */
#ifndef HUB_WEB_STATION_H
#define HUB_WEB_STATION_H

#include "hub/web/counter_private.h"

/* turn_station returns the id of the station that the HTTP request is about, or "" if there is
 * none. A staff member must be signed in. */
const char *turn_station(const struct turn *turn);
bool turn_chooses_station(const struct turn *turn);
/* Returns "?station=…" if the signed-in staff member can choose between stations, and otherwise
 * "". */
const char *turn_query_station(const struct turn *turn, const char *station);

/* Sets the selected station of the staff login from the HTTP request, before the route's handler
 * runs. */
void station_follow_request(struct turn *turn);
/* Like station_follow_request, for a handler that has set turn->station from its path. */
void station_remember(struct turn *turn);
/* Answers /ledger/at/STATION?to=PATH: the browser remembers the station, and opens that page. */
enum counter_next station_take_switch(struct turn *turn);
/* Returns the URL of the navigation's page `path` for this station. */
const char *station_link_page(const struct turn *turn, const char *path, const char *station);

#endif
