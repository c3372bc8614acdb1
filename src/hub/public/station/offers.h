/* What the pages of services, errands and facilities share. It is private to the folder. */
#ifndef HUB_PUBLIC_STATION_OFFERS_H
#define HUB_PUBLIC_STATION_OFFERS_H

#include "hub/public/station/station.h"
#include "service/describe/description.h"
#include "service/describe/offer_news.h"

/* Reads the current data that the offers' descriptions need. Facilities cost several queries, so
 * they are read only if `has_facilities`. */
struct offer_news offers_read_news(const struct station_visit *page, bool has_facilities);
/* Writes the description's lines and actions and the `related` entries below the header, and sets
 * the page as the response. If the main action cannot be taken from a phone, the page says how else
 * to ask. */
enum route_next offers_end(struct station_visit *page, const struct description *description,
                           const struct description *related);

/* Shows an information page of the guide (guide.c). */
enum route_next offers_show_page(struct station_visit *page, const struct page *guide);

#endif
