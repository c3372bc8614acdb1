/* Which of a station's pages are offered on phones, and their addresses. */
#ifndef SERVICE_PUBLIC_STATION_PAGES_H
#define SERVICE_PUBLIC_STATION_PAGES_H

#include "core/content/catalogue/catalogue.h"

/* A phone page's path is this prefix, the station's id, "/" and the page's name
 * (station_page_word). */
#define STATION_PAGES_PATH "/S/"
/* The name of the page that lists the tickets remembered by a phone's browser. It also finds the
 * bookings of a phone number. */
#define STATION_MINE_WORD "mine"

struct store;

/* Returns the whole address of the station's home page, or NULL if the hub has no public one. */
const char *station_page_link_home(struct store *store, const char *station, struct arena *arena);
const char *station_page_word(enum station_page page);
bool station_page_is_offered(const struct station *station, enum station_page page);

#endif
