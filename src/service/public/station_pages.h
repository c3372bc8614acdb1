/* Which of a station's pages are offered on phones, and their addresses. */
#ifndef SERVICE_PUBLIC_STATION_PAGES_H
#define SERVICE_PUBLIC_STATION_PAGES_H

#include "core/content/catalogue/catalogue.h"

/* A page's path is this, the station's id, and then "/" and the page's word. */
#define STATION_PAGES_PATH "/S/"
/* The page with the tickets that a phone keeps. It also leads from a phone number to its bookings.
 */
#define STATION_MINE_WORD "mine"

struct store;

/* Returns the whole address of the station's home page, or NULL if the hub has no public one. */
const char *station_page_link_home(struct store *store, const char *station, struct arena *arena);
const char *station_page_word(enum station_page page);
bool station_page_is_offered(const struct station *station, enum station_page page);

#endif
